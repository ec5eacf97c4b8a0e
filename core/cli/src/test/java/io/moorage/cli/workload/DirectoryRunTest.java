package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryRunTest {
    @TempDir
    Path home;

    private FormatMaster master;

    @BeforeEach
    void start() throws IOException {
        master = new FormatMaster(home);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldWaitForPrerequisitesOfOtherFilesAndKindsEvenIfDetached() throws IOException {
        master.acceptCrews("a")
                .answer("PUT batch", 200, "{'changed': true}")
                .answer("GET batch/migrate", 200, "{'id': 'migrate', 'state': 'succeeded'}");
        master.write("shop/a.yaml", crew("a") + "after: [migrate]\n");
        master.write("shop/jobs/z.json", "{\"moorage\": 1, \"kind\": \"job\", \"id\": \"migrate\"}");

        var result = run("shop", "--detach");

        assertThat(master.writes()).as(result.errors()).containsExactly("PUT batch", "PUT crew");
        assertThat(result.output()).containsSubsequence("batch:migrate: succeeded", "Created crew:a");
        assertThat(master.lastBody().has("after")).isFalse();
    }

    @Test
    void shouldChangeAndPruneNothingIfOneFileIsInvalid() throws IOException {
        master.acceptCrews("a")
                .answer("PUT batch", 422, "{'details': [{'path': '/mem', 'errors': ['No.']}]}")
                .answer("GET crew", 200, "{'ids': ['old']}");
        master.write("shop/a.yaml", crew("a"));
        master.write("shop/b.yaml", "{moorage: 1, kind: job, id: b, mem: 1}");
        assertThat(run("shop", "--prune").errors()).contains("b.yaml, line 1: 'mem': No.");

        master.write("shop/b.yaml", "moorage: 1\nid: [");
        assertThat(run("shop", "--prune").errors()).contains("b.yaml", "invalid YAML");
        assertThat(master.writes()).isEmpty();
    }

    @Test
    void shouldOrderServicesByNamesInTheirGroupAndByGroups() throws IOException {
        master.answer("PUT service", 200, "{'changed': true, 'after': {}}");
        master.write("shop/a.yaml", "{moorage: 1, kind: service, id: shop/web, after: api}");
        master.write("shop/b.yaml", "{moorage: 1, kind: service, id: shop/api, after: /data}");
        master.write("shop/c.yaml", "{moorage: 1, kind: service, id: data/db}");

        assertThat(run("shop", "--dry-run").output())
                .containsSubsequence("service:/data/db", "service:/shop/api", "service:/shop/web");
    }

    @Test
    void shouldGiveEveryCloneOfARepositoryTheSameSource() throws IOException, InterruptedException {
        master.acceptCrews("a");
        for (var clone : Map.of(
                        "laptop", "git@example.org:team/shop.git", "ci", "https://ci:secret@example.org/team/shop")
                .entrySet()) {
            master.write(clone.getKey() + "/deploy/a.yaml", crew("a"));
            assertThat(new ProcessBuilder(
                                    "git",
                                    "init",
                                    "-q",
                                    home.resolve(clone.getKey()).toString())
                            .start()
                            .waitFor())
                    .isZero();
            master.write(clone.getKey() + "/.git/config", "[remote \"origin\"]\nurl = " + clone.getValue() + "\n");

            assertThat(source(clone.getKey() + "/deploy")).isEqualTo("example.org/team/shop/deploy");
        }
    }

    @Test
    void shouldRejectDuplicatesAndCyclesAcrossFiles() throws IOException {
        master.write("shop/a.yaml", crew("a") + "after: b\n");
        master.write("shop/b.yaml", crew("a"));
        assertThat(run("shop").errors()).contains("b.yaml", "'a' is already defined in", "a.yaml' on line 3");

        master.write("shop/b.yaml", "{moorage: 1, kind: job, id: b, after: a}");
        assertThat(run("shop").errors()).contains("form a cycle");
    }

    @Test
    void shouldRejectOneJobWithAndWithoutASchedule() throws IOException {
        master.write("shop/a.yaml", "{moorage: 1, kind: job, id: a, command: x, schedule: '@daily'}");
        master.write("shop/b.yaml", "{moorage: 1, kind: job, id: a, command: x}");

        assertThat(run("shop").errors()).contains("b.yaml", "'a' is already defined in");
        assertThat(master.writes()).isEmpty();
    }

    @Test
    void shouldSkipFilesThatAreNoDefinitions() throws IOException {
        master.acceptCrews("a");
        master.write("shop/a.yaml", crew("a"));
        master.write("shop/.a.yaml", crew("a"));
        master.write("shop/a.yaml~", crew("a"));
        master.write("shop/.git/a.yaml", crew("a"));
        master.write("shop/compose.yaml", "x-moorage: {}\nservices: {web: {image: x}}");
        master.write("shop/code/package.json", "{\"name\": \"x\", \"dependencies\": {\"moorage\": \"1\"}}");
        var broken = master.write("shop/code/broken.yaml", "kind: crew\nid: [");
        master.write("shop/prod.yaml", "TAG: 1");
        var older = master.write("shop/older.json", "{\"id\": \"/older\", \"cmd\": \"x\"}");

        var result = run("shop");

        assertThat(master.writes()).containsExactly("PUT crew");
        assertThat(result.errors())
                .startsWith("moor: warning: " + older + " is skipped")
                .contains("Not read: '%s' is not valid YAML".formatted(broken))
                .hasLineCount(2);
    }

    @Test
    void shouldNotPruneAServiceThatIsReportedAsAPod() throws IOException {
        master.answer("PUT service", 200, "{'id': '/web', 'before': {}, 'after': {}}")
                .answer("GET pod", 200, "{'ids': ['/web']}");
        master.write("shop/web.yaml", "{moorage: 1, kind: service, id: web, containers: {a: {command: x}}}");

        assertThat(run("shop", "--prune", "--dry-run").output()).isEqualTo("= service:/web\nNo changes.\n");
    }

    @Test
    void shouldPruneLastAndOnlyOnRequest() throws IOException {
        master.acceptCrews("a")
                .answer("GET crew", 200, "{'ids': ['a', 'old']}")
                .answer("DELETE crew/old", 200, "{}")
                .answer("GET batch", 422, "{}")
                .answer("GET pod", 200, "{'ids': ['/pod']}")
                .answer("DELETE pod/pod", 200, "{}");
        master.write("shop/a.yaml", crew("a"));

        run("shop");
        assertThat(run("shop", "--prune", "--dry-run").output()).contains("- crew:old");
        assertThat(master.writes()).containsExactly("PUT crew");

        assertThat(run("shop", "--prune").output()).contains("Pruned crew:old.", "Pruned pod:/pod.");
        assertThat(master.writes()).endsWith("PUT crew", "DELETE pod/pod", "DELETE crew/old");
        assertThat(master.fake().requests()).noneMatch(request -> request.contains("purge=true"));
    }

    @Test
    void shouldNotPruneAfterAFailure() throws IOException {
        master.acceptCrews()
                .answer("GET crew/a", 200, "{'id': 'a', 'state': 'failed'}")
                .answer("GET crew", 200, "{'ids': ['old']}");
        master.write("shop/a.yaml", crew("a"));

        assertThat(run("shop", "--prune").exitCode()).isEqualTo(1);
        assertThat(master.writes()).containsExactly("PUT crew");
    }

    @Test
    void shouldFailTheCheckForAPendingPrune() throws IOException {
        master.answer("PUT crew", 200, "{'changed': false, 'before': {}, 'after': {}}")
                .answer("GET crew", 200, "{'ids': ['a']}");
        master.write("shop/a.yaml", crew("a"));
        assertThat(run("shop", "--check").exitCode()).isZero();

        master.answer("GET crew", 200, "{'ids': ['a', 'old']}");
        assertThat(run("shop", "--check").exitCode()).isEqualTo(1);
    }

    @Test
    void shouldRefuseToPruneForAnEmptyDirectoryAFileOrALostMarker() throws IOException {
        master.acceptCrews("a").answer("GET crew", 200, "{'ids': ['a', 'b']}");
        master.write("shop/b.yaml", "kind: crew\nid: b\n");
        assertThat(run("shop", "--prune").errors()).contains("has no YAML or JSON file with 'moorage: 1'");

        master.write("shop/a.yaml", crew("a"));
        assertThat(run("shop/a.yaml", "--prune").errors()).contains("Only a directory owns workloads");
        assertThat(run("shop", "--prune").errors()).contains("Cannot prune 'b'", "lacks 'moorage: 1'");
        assertThat(master.writes()).isEmpty();
    }

    @Test
    void shouldTellApartDirectoriesOfOneNameButNotSpellingsOfOnePath() throws IOException {
        master.acceptCrews("a");
        master.write("one/deploy/a.yaml", crew("a"));
        master.write("two/deploy/a.yaml", crew("a"));

        assertThat(source("one/deploy"))
                .isEqualTo(source("two/../one/deploy/."))
                .isNotEqualTo(source("two/deploy"));
        assertThat(source("one/deploy", "--source", "shop", "--take-over")).isEqualTo("shop");
        assertThat(master.fake().requests()).anyMatch(request -> request.contains("takeOver=true"));
    }

    @Test
    void shouldGiveEachEnvironmentItsOwnSource() throws IOException {
        master.acceptCrews("prod-a", "test-a");
        master.write("shop/a.yaml", crew("${var.STAGE}-a") + "env: {TAG: '${var.TAG}'}\n");
        var prod = master.write("shop/prod.yaml", "STAGE: prod\nTAG: 1.10\n");

        var source = source("shop", "--var-file", prod);

        assertThat(master.lastBody().at("/env/TAG").asText()).isEqualTo("1.10");
        assertThat(source)
                .endsWith("shop STAGE=prod")
                .isEqualTo(source("shop", "--var-file", prod, "--var", "TAG=2"))
                .isNotEqualTo(source("shop", "--var-file", prod, "--var", "STAGE=test"));
    }

    @Test
    void shouldRejectAMalformedFileOfVariables() throws IOException {
        master.write("shop/a.yaml", crew("a"));

        assertThat(run("shop", "--var-file", master.write("v", "A=1")).errors()).contains("NAME: VALUE");
        assertThat(run("shop", "--var-file", master.write("v", "A: 1\nB: [2]")).errors())
                .contains("Line 2");
        assertThat(run("shop", "--var-file", master.write("v", "A: 1\nA: 2")).errors())
                .contains("already set");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "moorage 1\nkind: crew\nid: b",
                "moorage=1\nkind: crew\nid: b",
                "moorage; 1\nkind: crew\nid: b",
                "morage 1\nkind: crew\nid: b",
                "morage: 1\nkind: crew\nid: ${var.UNSET}",
                "top:\n  moorage: 1\n  kind: crew\n  id: b",
                "",
                "---\n",
                "\0GITCRYPT\0",
                "../shared/b.yaml"
            })
    void shouldNotPruneWhileAFileCannotBeRead(String text) throws IOException {
        master.write("shop/b.yaml", text);

        assertRefusesToPrune("b.yaml");
    }

    @Test
    void shouldPruneBesideTheFilesOfOtherTools() throws IOException {
        master.acceptCrews("a").answer("GET crew", 200, "{'ids': ['a', 'b']}").answer("DELETE crew/b", 200, "{}");
        master.write("shop/a.yaml", crew("a"));
        master.write(
                "shop/chart/templates/b.yaml",
                "{{- if .Values.b }}\napiVersion: v1\nkind: ConfigMap\ndata:\n  id: {{ .Values.id }}\n{{- end }}\n");
        master.write("shop/chart/templates/common.yaml", "{{- include \"common.all\" . }}\n");
        master.write("shop/stack.yaml", "Resources:\n  B:\n    Id: !Ref Other\n");
        master.write("shop/roles/b/defaults/main.yml", "---\n# defaults file for b\n");
        master.write("shop/tsconfig.json", "{\n  // strict\n  \"strict\": true,\n}");
        master.write("shop/fixtures.json", "[{\"id\": 1, \"kind\": \"book\"}]");

        var result = run("shop", "--prune");

        assertThat(result.errors()).doesNotContain("Not read");
        assertThat(result.output()).as(result.errors()).contains("Pruned crew:b.");
    }

    @ParameterizedTest
    @ValueSource(strings = {".b.yaml", "b.yam", "b", ".old/b.yaml"})
    void shouldNotPruneWhatAFileOfAnotherNameDefines(String name) throws IOException {
        master.write("shop/" + name, crew("b"));

        assertRefusesToPrune(name + "' still defines it");
    }

    @Test
    void shouldNotPrunePastBrokenLinksHugeFilesAndMissingSubmodules() throws IOException {
        master.write(".gitmodules", "[submodule \"x\"]\n\tpath = shop/module\n");
        Files.createDirectories(home.resolve("shop/module"));
        Files.createSymbolicLink(home.resolve("shop/gone"), Path.of("../unmounted"));
        Files.createSymbolicLink(home.resolve("shop/up"), Path.of(".."));
        try (var huge = new RandomAccessFile(master.write("shop/huge.json", ""), "rw")) {
            huge.setLength(17 << 20);
        }

        assertRefusesToPrune("gone' is a broken link", "up' is a link", "module' is a git", "huge.json' is larger");

        master.answer("GET crew", 200, "{'ids': ['a']}");
        assertThat(run("shop", "--prune").exitCode()).isZero();
    }

    @Test
    void shouldReadALinkedDirectoryOnce() throws IOException {
        master.acceptCrews("a", "b").answer("GET crew", 200, "{'ids': ['a', 'b']}");
        master.write("shop/own/a.yaml", crew("a"));
        master.write("shared/b.yaml", crew("b"));
        Files.createSymbolicLink(home.resolve("shop/common"), Path.of("../shared"));
        Files.createSymbolicLink(home.resolve("shop/current"), Path.of("own"));
        Files.createSymbolicLink(home.resolve("shared/back"), Path.of("../shop"));

        assertThat(run("shop", "--prune").errors()).isEmpty();
        assertThat(master.writes()).containsExactly("PUT crew", "PUT crew");
    }

    @ParameterizedTest
    @ValueSource(strings = {"crew", "job"})
    void shouldRepeatAFailedJobThatHoldsBackAnotherDefinition(String kind) throws IOException {
        finishedEarlier("'state': 'failed', 'failed': 1");
        master.answer("POST batch/migrate", 200, "{'output': {'retried': 1}}")
                .answer("PUT crew", 200, "{'changed': false, 'before': {}, 'after': {}}")
                .answer("GET batch/a", 200, "{'id': 'a', 'state': 'waiting'}");
        master.write("shop/a.yaml", "{moorage: 1, kind: %s, id: a, after: migrate}".formatted(kind));

        var check = run("shop", "--check");
        assertThat(check.output()).as(check.errors()).contains("~ batch:migrate", "Would run again");
        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(master.writes()).isEmpty();

        assertThat(run("shop", "--detach").output()).contains("failed at 2026-01-02T03:04:05Z", "Retrying 1 task");
        assertThat(master.writes()).startsWith("PUT batch", "POST batch/migrate");
    }

    @Test
    void shouldDateTheResultOfAJobThatDoesNotRunAgain() throws IOException {
        finishedEarlier("'state': 'succeeded', 'succeeded': 1");
        assertThat(run("shop").output()).contains("migrate succeeded in an earlier run at 2026-01-02T03:04:05Z.");

        finishedEarlier("'state': 'failed', 'failed': 1");
        assertThat(run("shop").errors()).contains("failed in an earlier run at 2026-01-02T03:04:05Z. Nothing ran now.");
        assertThat(master.writes()).containsOnly("PUT batch");
    }

    private void finishedEarlier(String result) throws IOException {
        master.answer("PUT batch", 200, "{'changed': false, 'before': {}, 'after': {}}")
                .answer(
                        "GET batch/migrate",
                        200,
                        "{'id': 'migrate', 'lifetime': 'finite', 'endedAt': '2026-01-02T03:04:05.678Z', %s}"
                                .formatted(result));
        master.write("shop/migrate.yaml", "{moorage: 1, kind: job, id: migrate}");
    }

    private void assertRefusesToPrune(String... causes) throws IOException {
        master.acceptCrews("a").answer("GET crew", 200, "{'ids': ['a', 'b']}");
        master.write("shop/a.yaml", crew("a"));

        var result = run("shop", "--prune");

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains(causes);
        assertThat(master.writes()).isEmpty();
    }

    private String source(String directory, String... flags) {
        var result = run(directory, flags);
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return master.lastBody().path("source").asText();
    }

    private Terminal.Result run(String directory, String... flags) {
        return master.moor(
                Stream.concat(Stream.of("run", home.resolve(directory).toString()), Stream.of(flags))
                        .toArray(String[]::new));
    }

    private static String crew(String id) {
        return "moorage: 1\nkind: crew\nid: " + id + "\n";
    }
}
