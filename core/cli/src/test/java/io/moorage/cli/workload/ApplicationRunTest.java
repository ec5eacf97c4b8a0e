package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The request that {@code moor run} sends for an application, and how it follows the release. */
class ApplicationRunTest {
    private static final String CREATES_A =
            "{'changed': true, 'submission': 3, 'children': [{'kind': 'crew', 'id': 'a', 'created': true, 'changed': true}]}";

    @TempDir
    Path home;

    private FormatMaster master;

    @BeforeEach
    void start() throws IOException {
        master = new FormatMaster(home).acceptCrews("a").answer("PUT application", 200, CREATES_A);
        master.write("shop/a.yaml", "{moorage: 1, kind: crew, id: a}");
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldSendVariablesUnfilledAndOtherTextEscaped() throws IOException {
        master.write("shop/a.yaml", """
                moorage: 1
                kind: service
                id: a
                instances: ${var.N}
                cpus: 2
                env: {A: "$${var.N}"}
                passEnv: [PASSED]
                """);
        var terminal = new Terminal(home, Map.of("MOOR_MASTER", master.fake().address(), "PASSED", "${var.N}"));

        terminal.run("run", home.resolve("shop").toString(), "--var", "N=3", "--detach");

        assertThat(master.lastBody().at("/parts/0").toString().replace('"', '\''))
                .endsWith("'instances':'${var.N}','cpus':2,'env':{'A':'$${var.N}','PASSED':'$${var.N}'}}");
        assertThat(master.lastBody().at("/variables/N").asText()).isEqualTo("3");
    }

    @Test
    void shouldNameAPythonVersionThatOnlyTheProjectStates() throws IOException {
        master.write("shop/a.yaml", "{moorage: 1, kind: service, id: a, command: serve, python: requirements.txt}");
        master.write("shop/requirements.txt", "six");
        master.write("shop/.python-version", "3.9");

        assertThat(run("--dry-run").errors()).contains(".python-version' asks for Python 3.9");
    }

    @Test
    void shouldSendNoRequestForEachPart() throws IOException {
        master.answer("PUT application", 200, "{'submission': 3}").answer("GET batch/seed", 200, "{'id': 'seed'}");
        release("'phase': 'SUCCEEDED'");
        master.write(
                "shop/a.yaml",
                IntStream.range(0, 1_000)
                        .mapToObj("{moorage: 1, kind: crew, id: a%d, after: seed}"::formatted)
                        .collect(Collectors.joining("\n---\n")));

        assertThat(run().output()).isEqualTo("application:shop is unchanged.\n");
        assertThat(master.fake().requests()).hasSizeLessThan(30);
        assertThat(master.lastBody().at("/parts/999/after/0").asText()).isEqualTo("batch:seed");
    }

    @Test
    void shouldAdoptTheWorkloadsOfTheDirectoryOnlyForANewApplication() {
        master.answer("GET crew", 200, "{'ids': ['old']}")
                .answer("GET batch", 422, "{}")
                .answer("GET crew/old", 200, "{'definition': {'id': 'old'}}");

        run("--detach");
        assertThat(master.lastBody().path("adopt").toString()).isEqualTo("[{\"id\":\"old\"}]");

        run("--detach", "--env", "test", "--expire", "3d", "--volumes-from", "application:shop");
        assertThat(master.lastBody().toString())
                .contains("\"id\":\"shop/test\"", "\"expire\":\"3d\"", "\"volumesFrom\":\"shop\"")
                .doesNotContain("adopt", "formerSource");

        release("'phase': 'SUCCEEDED'");
        run("--detach");
        assertThat(master.lastBody().has("adopt")).isFalse();
    }

    @Test
    void shouldNameTheFileAndLineOfARejectedPart() throws IOException {
        master.answer(
                "PUT application", 422, "{'child': 'batch:b-test', 'details': [{'path': '/mem', 'errors': ['No.']}]}");
        master.write("shop/b.yaml", "moorage: 1\nkind: job\nid: b\nmem: 1");

        assertThat(run("--env", "test").errors()).contains("b.yaml, line 4: 'mem': No.");
    }

    @Test
    void shouldPrintWhatTheReleaseHasAppliedAndPruned() throws IOException {
        release("'phase': 'SUCCEEDED', 'applied': ['crew:a'], 'pruned': ['service:old']");

        assertThat(run("--prune").output())
                .containsSubsequence("Created crew:a.", "crew:a: ready", "Pruned service:/old.")
                .endsWith("Release 7 of application:shop succeeded.\n");
        assertThat(run("--prune", "-o", "json").json().findValuesAsText("id")).containsExactly("a", "/old");
    }

    @Test
    void shouldFailOnlyOnceTheRollbackHasEnded() {
        release("'phase': 'ROLLING_BACK', 'message': 'It crashed.'");
        master.fake().answer("GET " + FormatMaster.ROOT + "/application/shop?view=definition", 200, "{}");
        master.fake()
                .answer(
                        "GET " + FormatMaster.ROOT + "/application/shop",
                        200,
                        report("'phase': 'ROLLED_BACK', 'message': 'All parts are back.'")
                                .replace('\'', '"'));

        var result = run();

        assertThat(result.exitCode()).isOne();
        assertThat(result.output()).contains("Rolling back: It crashed.").doesNotContain("Created");
        assertThat(result.errors()).contains("failed and was rolled back", "All parts are back.");
    }

    @ParameterizedTest
    @CsvSource({"true, 0, is on hold: Waiting.", "false, 1, The release continues."})
    void shouldStopWaitingAtAHoldOrTimeout(boolean onHold, int exitCode, String text) {
        release("'phase': 'UPDATING', 'message': 'Waiting.', 'onHold': " + onHold);

        var result = run("--timeout", "0");

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.output() + result.errors()).contains(text);
    }

    @Test
    void shouldFailTheCheckForAPendingPruneOrRepetition() {
        master.answer("PUT application", 200, "{}");
        assertThat(run("--check").output()).isEqualTo("= crew:a\nNo changes.\n");

        master.answer("PUT application", 200, "{'removed': ['crew:old']}");
        assertThat(run("--check").exitCode()).isOne();
        assertThat(run("--dry-run").errors()).contains("no longer defines crew:old");
        assertThat(run("--dry-run", "--prune").output()).contains("- crew:old");

        master.answer("PUT application", 200, "{'children': [{'kind': 'crew', 'id': 'a', 'repeats': true}]}");
        assertThat(run("--check").output()).contains("~ crew:a", "Would run again");
        assertThat(master.writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', PUT application",
        "owner:application:plain, PUT application",
        "owner:application:shop, PUT crew",
        "host:/shop, PUT crew"
    })
    void shouldApplyAPlainFileOneByOneIfAnotherOwnsItsWorkloads(String source, String request) throws IOException {
        master.acceptCrews("b")
                .answer("GET crew/a?view=definition", 200, "{'definition': {'source': '%s'}}".formatted(source))
                .answer("GET application/plain", 200, "{'definition': {'shared': true}}");
        var file = master.write("two.yaml", "[{moorage: 1, kind: crew, id: a}, {moorage: 1, kind: crew, id: b}]");

        master.moor("run", file, "--detach");

        assertThat(master.writes()).containsOnly(request);
    }

    @Test
    void shouldFollowTheReleaseThatAnActionSubmits() {
        master.answer("GET application/shop/test", 200, "{'id': 'shop/test', 'actions': [{'name': 'promote'}]}")
                .answer("POST application/shop/test", 200, "{'output': {'id': 'shop', 'submission': 3}}");
        release("'phase': 'SUCCEEDED'");

        var result = master.moor("promote", "application:shop/test", "--to", "application:shop");

        assertThat(result.output()).as(result.errors()).isEqualTo("Release 7 of application:shop succeeded.\n");
        assertThat(master.lastBody().path("to").asText()).isEqualTo("shop");
    }

    @Test
    void shouldListCommitsAndPreferAPartWithTheNameOfItsApplication() {
        var versions = "'versions': [{'version': 'r1', 'commit': '3f2a1c9'}]";
        master.answer("GET application/a", 200, "{'id': 'a', 'children': [{'id': 'a'}], %s}".formatted(versions));

        assertThat(master.moor("history", "application:a").output()).contains("COMMIT", "3f2a1c9");
        assertThat(master.moor("history", "a").output()).contains("VERSION").doesNotContain("COMMIT");
    }

    private void release(String fields) {
        master.answer("GET application/shop", 200, report(fields));
    }

    private static String report(String fields) {
        return "{'id': 'shop', 'status': {'submission': 3, 'releases': [{'number': 7, 'submission': 3, %s}]}}"
                .formatted(fields);
    }

    private Terminal.Result run(String... flags) {
        return master.moor(
                Stream.concat(Stream.of("run", home.resolve("shop").toString(), "--source", "shop"), Stream.of(flags))
                        .toArray(String[]::new));
    }
}
