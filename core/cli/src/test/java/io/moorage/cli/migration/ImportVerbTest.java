package io.moorage.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportVerbTest {
    private static final String SITE = "src/fixtures/resources/recorded/site";

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | [{"name": "a"}, {"na    | incomplete or not JSON
            200 | <html>Sign in</html>    | incomplete or not JSON
            200 | {"message": "No leader"} | lacks the expected fields
            200 | [{"command": "true"}]   | lacks the expected fields
            503 | {}                      | status 503
            401 | {}                      | MOOR_IMPORT_CHRONOS_USER
            404 | {}                      | /scheduler/jobs
            """)
    void shouldCreateNothingIfTheLastSourceIsBroken(int status, String body, String cause) throws IOException {
        try (var master = new FakeMaster();
                var chronos = new FakeMaster().answer("GET /v1/scheduler/jobs", status, body)) {
            var result = Terminal.at(master, home)
                    .run("import", "--apply", "--marathon", SITE, "--chronos", "http://" + chronos.address());

            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.errors()).contains(cause, chronos.address());
            assertThat(master.requests()).isEmpty();
        }
    }

    @Test
    void shouldReportSavedResponsesWithoutControlCharacters() throws IOException {
        try (var master = new FakeMaster()
                .answer("GET /master/slaves", 200, "{\"slaves\": []}")
                .answer("GET /master/state-summary", 200, "{\"frameworks\": []}")
                .answer("GET /master/quota", 200, "{}")
                .answer("GET /master/weights", 200, "[]")
                .answer("GET /master/maintenance/schedule", 200, "{}")) {
            var terminal = Terminal.at(master, home);
            var saved = home.resolve("saved");

            var first = terminal.run("import", "--mesos", SITE, "--save", saved.toString());

            assertThat(first.output())
                    .contains("kafka\\u001B[2J", "Nothing was changed")
                    .doesNotContain("\u001b");
            assertThat(terminal.run("import", "--mesos", saved.toString())).isEqualTo(first);
            assertThat(master.requests()).allMatch(request -> request.startsWith("GET "));
            Files.delete(saved.resolve("quota.json"));
            assertThat(terminal.run("import", "--mesos", saved.toString()).errors())
                    .contains("quota.json", "does not exist");
        }
    }

    @Test
    void shouldWarnIfTheFirewallClosesAnImportedService() throws IOException {
        try (var master = new FakeMaster()
                .answerNow("GET /v2/info", 200, "{\"version\": \"1.10\"}")
                .answer("GET /v2/groups", 200, "{\"id\": \"/\", \"groups\": []}")
                .answer("POST /v2/definition", 200, "{}")
                .answer("GET /v2/discovery/apps/shop/web", 200, "{}")
                .answer("GET /v2/discovery/apps/shop/web", 200, "{\"protection\": {}}")) {
            var terminal = Terminal.at(master, home);

            assertThat(terminal.run("import", "--apply", "--marathon", SITE).errors())
                    .isEmpty();
            assertThat(terminal.run("import", "--apply", "--marathon", SITE).errors())
                    .contains("The firewall closes services such as '/shop/web'");
        }
    }

    @Test
    void shouldSendCredentialsOnlyToAnAddressFromTheCommandLine() throws IOException {
        try (var master = new FakeMaster();
                var chronos = new FakeMaster()) {
            master.answer("GET /v1/scheduler/job/a", 200, """
                    {"environmentVariables": [{"name": "MOORAGE_IMPORT_SOURCE", "value": "http://%s"}]}""".formatted(chronos.address()));
            var terminal =
                    new Terminal(home, Map.of("MOOR_MASTER", master.address(), "MOOR_IMPORT_CHRONOS_TOKEN", "secret"));

            assertThat(terminal.run("import", "cutover", "job:a").errors()).contains("Specify --chronos URL");
            assertThat(chronos.requests()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "import, at least one source",
        "import cutover, Specify the ID",
        "import undo a --apply, do not belong",
        "import --marathon http://ops:hunter2@127.0.0.1:1, MOOR_IMPORT_MARATHON_USER",
        "import --marathon nowhere, directory of saved responses"
    })
    void shouldRejectInvalidArguments(String line, String advice) {
        var result = new Terminal(home, Map.of()).run(line.split(" ", -1));

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors()).contains(advice).doesNotContain("hunter2");
    }
}
