package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files of a directory count, and what identifies it. */
class DirectoryRunTest {
    @TempDir
    Path home;

    private FormatMaster master;

    @BeforeEach
    void start() throws IOException {
        master = new FormatMaster(home).answer("PUT application", 200, "{}");
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldOrderServicesByNamesInTheirGroupAndByGroups() throws IOException {
        master.write("shop/a.yaml", "{moorage: 1, kind: service, id: shop/web, after: api}");
        master.write("shop/b.yaml", "{moorage: 1, kind: service, id: shop/api, after: /data}");
        master.write("shop/c.yaml", "{moorage: 1, kind: service, id: data/db}");

        assertThat(run("shop", "--dry-run").output())
                .containsSubsequence("service:/data/db", "service:/shop/api", "service:/shop/web");
    }

    @Test
    void shouldOrderAServiceAfterAJobInItsGroup() throws IOException {
        master.write("shop/a.yaml", "{moorage: 1, kind: service, id: shop/web, after: migrate}");
        master.write("shop/b.yaml", "{moorage: 1, kind: job, id: shop/migrate, command: x}");

        assertThat(run("shop", "--dry-run").output()).containsSubsequence("batch:shop/migrate", "service:/shop/web");
    }

    @Test
    void shouldOrderAJobAfterThePartsInItsGroup() throws IOException {
        master.write("shop/a.yaml", "{moorage: 1, kind: job, id: shop/seed, command: x, after: migrate}");
        master.write("shop/b.yaml", "{moorage: 1, kind: job, id: shop/migrate, command: x, after: db}");
        master.write("shop/c.yaml", "{moorage: 1, kind: service, id: shop/db}");

        assertThat(run("shop", "--dry-run").output())
                .containsSubsequence("service:/shop/db", "batch:shop/migrate", "batch:shop/seed");
    }

    @Test
    void shouldNotPointToTheLogsOfAFailureWithoutAFailedTask() throws IOException {
        master.acceptCrews("a")
                .answer(
                        "GET crew/a",
                        200,
                        "{'id': 'a', 'state': 'failed', 'tasks': [{'id': 't', 'state': 'TASK_RUNNING'}]}");

        assertThat(master.moor("run", master.write("a.yaml", crew("a"))).errors())
                .contains("'crew:a' has failed", "Fix the cause")
                .doesNotContain("moor logs");
    }

    @Test
    void shouldGiveEveryCloneOfARepositoryTheSameSource() throws IOException, InterruptedException {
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
            assertThat(master.lastBody().path("id").asText()).isEqualTo("shop-deploy-01b625");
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

        assertThat(partIds()).containsExactly("a");
        assertThat(result.errors())
                .startsWith("moor: warning: " + older + " is skipped")
                .contains("Not read: '%s' is not valid YAML".formatted(broken))
                .hasLineCount(2);
    }

    @Test
    void shouldRefuseToPruneForAnEmptyDirectoryAFileOrALostMarker() throws IOException {
        master.answer("PUT application", 200, "{'removed': ['crew:b']}");
        master.write("shop/b.yaml", "kind: crew\nid: b\n");
        assertThat(run("shop", "--prune").errors()).contains("has no YAML or JSON file with 'moorage: 1'");

        master.write("shop/a.yaml", crew("a"));
        assertThat(run("shop/a.yaml", "--prune").errors()).contains("A file owns workloads only with --source");
        assertThat(run("shop", "--prune").errors()).contains("Cannot prune 'b'", "lacks 'moorage: 1'");
        assertThat(master.writes()).isEmpty();
    }

    @Test
    void shouldTellApartDirectoriesOfOneNameButNotSpellingsOfOnePath() throws IOException {
        master.write("one/deploy/a.yaml", crew("a"));
        master.write("two/deploy/a.yaml", crew("a"));

        assertThat(source("one/deploy"))
                .isEqualTo(source("two/../one/deploy/."))
                .isNotEqualTo(source("two/deploy"));
        assertThat(source("one/deploy", "--source", "shop", "--take-over")).isEqualTo("shop");
        assertThat(master.lastBody().path("id").asText()).isEqualTo("shop");
        assertThat(master.lastBody().path("takeOver").asBoolean()).isTrue();
    }

    @Test
    void shouldGiveEachEnvironmentItsOwnSource() throws IOException {
        master.write("shop/a.yaml", crew("${var.STAGE}-a") + "env: {TAG: '${var.TAG}'}\n");
        var prod = master.write("shop/prod.yaml", "STAGE: prod\nTAG: 1.10\n");

        var source = source("shop", "--var-file", prod);

        assertThat(master.lastBody().at("/variables/TAG").asText()).isEqualTo("1.10");
        assertThat(source)
                .endsWith("shop STAGE=prod")
                .isEqualTo(source("shop", "--var-file", prod, "--var", "TAG=2"))
                .isNotEqualTo(source("shop", "--var-file", prod, "--var", "STAGE=test"));
    }

    @Test
    void shouldSendTheSameCodeWhicheverFileOfVariablesIsNamedOrEdited() throws IOException {
        master.answer(
                "GET /moorage/v1/bundle-limits", 200, "{'bundleBytes': 9999, 'quotaBytes': 9999, 'defaultRole': '*'}");
        master.write("shop/a.yaml", "{moorage: 1, kind: service, id: a, workdir: ., command: '${var.A} ${var.B:-b}'}");
        master.write("shop/vars/settings.yaml", "A: 1\nown: 1\n");
        var prod = master.write("shop/vars/prod.yaml", "A: 1\n");
        var staging = master.write("shop/vars/staging.yaml", "A: 2\nB: 2\n");
        var first = workdir(prod);

        master.write("shop/vars/prod.yaml", "A: 3\n");
        master.write("shop/vars/staging.yaml", "A: 4\nB: 4\n");

        assertThat(workdir(prod)).isEqualTo(first).isEqualTo(workdir(staging));
        assertThat(run("shop", "--dry-run", "--var-file", prod).errors())
                .contains("only with '!FILE' in .moorignore: 'vars/prod.yaml', 'vars/staging.yaml'.");

        master.write("shop/vars/settings.yaml", "A: 1\nown: 2\n");

        assertThat(workdir(prod)).isNotEqualTo(first);
    }

    private String workdir(String variables) {
        var result = run("shop", "--dry-run", "--var-file", variables);
        var workdir = master.lastBody().at("/parts/0/workdir").asText();
        assertThat(workdir).as(result.errors()).hasSizeGreaterThan(".".length());
        return workdir;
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
        master.answer("PUT application", 200, "{'removed': ['crew:b']}");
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
        assertThat(master.writes()).as(result.errors()).containsExactly("PUT application");
        assertThat(master.lastBody().path("prune").asBoolean()).isTrue();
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

        master.answer("PUT application", 200, "{}");
        assertThat(run("shop", "--prune").exitCode()).isZero();
    }

    @Test
    void shouldReadALinkedDirectoryOnce() throws IOException {
        master.write("shop/own/a.yaml", crew("a"));
        master.write("shared/b.yaml", crew("b"));
        Files.createSymbolicLink(home.resolve("shop/common"), Path.of("../shared"));
        Files.createSymbolicLink(home.resolve("shop/current"), Path.of("own"));
        Files.createSymbolicLink(home.resolve("shared/back"), Path.of("../shop"));

        assertThat(run("shop", "--prune").errors()).isEmpty();
        assertThat(partIds()).containsExactlyInAnyOrder("a", "b");
    }

    private void assertRefusesToPrune(String... causes) throws IOException {
        master.answer("PUT application", 200, "{'removed': ['crew:b']}");
        master.write("shop/a.yaml", crew("a"));

        var result = run("shop", "--prune");

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains(causes);
        assertThat(master.writes()).isEmpty();
    }

    private List<String> partIds() {
        return master.lastBody().path("parts").findValuesAsText("id");
    }

    private String source(String directory, String... flags) {
        var result = run(directory, flags);
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return master.lastBody().path("formerSource").asText();
    }

    private Terminal.Result run(String directory, String... flags) {
        return master.moor(
                Stream.concat(Stream.of("run", home.resolve(directory).toString(), "--detach"), Stream.of(flags))
                        .toArray(String[]::new));
    }

    private static String crew(String id) {
        return "moorage: 1\nkind: crew\nid: " + id + "\n";
    }
}
