package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangingVerbsTest {
    private static final String NEW = "{\"id\": \"/new\", \"cmd\": \"true\", \"cpus\": 0.25, \"mem\": 64}";
    private static final String REPORT = FakeMaster.SERVICES + "/new";
    private static final String WEB = "/moorage/v1/workloads/service/web";
    private static final String EVENTS = "event: TASK_UPDATED\ndata: {}\n\n";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        master.answer("GET /moorage/v1/events", 200, "text/event-stream", EVENTS.repeat(50));
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldShowPlacementAndStartAndEndWithTheAddress() throws IOException {
        // given
        master.answer("GET /v2/apps/new", 404, "{}")
                .answer("GET /v2/apps/new", 404, "{}")
                .answer("POST /v2/apps", 201, "{\"id\":\"/new\"}")
                .answer(REPORT, 200, FakeMaster.recorded("service-new-waiting.json"))
                .answer(REPORT, 200, FakeMaster.recorded("service-new-staged.json"))
                .answer(REPORT, 200, FakeMaster.recorded("service-new-running.json"));

        // when
        var result = terminal.run("run", file(NEW));

        // then
        assertThat(result.errors()).isEmpty();
        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).isEqualTo("""
                Created /new.
                  new.ffffffff on harbour, port 31005: staging
                  new.ffffffff on harbour, port 31005: running
                /new is running: 1 of 1 instance.
                127.0.0.1:31005
                """);
        assertThat(master.bodies()).containsExactly(NEW.replace(" ", ""));
    }

    @Test
    void shouldFollowAnAppThroughTheStartOfAnotherMaster() throws IOException {
        // given a master whose service framework does not run yet when it is asked again
        master.answerNow("GET /moorage/v1/ready", 503, "{}")
                .answer("GET /v2/apps/new", 404, "{}")
                .answer("GET /v2/apps/new", 404, "{}")
                .answer("POST /v2/apps", 201, "{\"id\":\"/new\"}")
                .answer(REPORT, 200, FakeMaster.recorded("service-new-waiting.json"))
                .answer(REPORT, 404, "{}")
                .answer(REPORT, 200, FakeMaster.recorded("service-new-running.json"));

        // when
        var result = terminal.run("run", file(NEW));

        // then
        assertThat(result.errors()).isEmpty();
        assertThat(result.output()).contains("The master is unavailable: ", "Reconnected to the master.");
    }

    @Test
    void shouldNotWaitWhenDetached() throws IOException {
        // given
        master.answer("GET /v2/apps/new", 404, "{}").answer("POST /v2/apps", 201, "{\"id\":\"/new\"}");

        // when
        var result = terminal.run("run", file(NEW), "--detach", "--output", "json");

        // then
        assertThat(result.exitCode()).isZero();
        assertThat(result.json().path("id").asText()).isEqualTo("/new");
    }

    @Test
    void shouldSayAtOnceWithAmountsThatNoAgentCanEverRunIt() throws IOException {
        // given
        master.answer("GET /v2/apps/new", 404, "{}").answer("POST /v2/apps", 201, "{\"id\":\"/new\"}");

        master.answer("GET /moorage/v1/explain/fit", 200, "{\"cause\": \"It needs 64 cpus.\"}");

        // when
        var result = terminal.run("run", file(NEW.replace("0.25", "64")));

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).isEqualTo("Created /new.\n");
        assertThat(result.errors())
                .contains("cannot be placed on any agent")
                .contains("It needs 64 cpus.")
                .contains("moor rm /new");
    }

    @Test
    void shouldNotJudgeWhileTheMasterCannotTell() throws IOException {
        // given: as another master leads since a second ago
        master.answer("GET /v2/apps/new", 404, "{}").answer("POST /v2/apps", 201, "{\"id\":\"/new\"}");
        master.answer("GET /moorage/v1/explain/fit", 503, "{\"cause\": \"No leader.\"}");

        // when
        var result = terminal.run("run", file(NEW.replace("0.25", "64")), "--dry-run");

        // then
        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).doesNotContain("Cannot be placed");
    }

    @Test
    void shouldGiveUpWaitingAfterABoundAndSayWhyItWaits() throws IOException {
        // given
        master.answer("GET /v2/apps/new", 404, "{}")
                .answer("GET /v2/apps/new", 404, "{}")
                .answer("POST /v2/apps", 201, "{\"id\":\"/new\"}")
                .answer(REPORT, 200, FakeMaster.recorded("service-new-waiting.json"));

        // when
        var result = terminal.run("run", file(NEW), "--timeout", "0");

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains("Timed out waiting for '/new': 0 of 1 running.")
                .contains("1 instance is waiting for an offer; none received yet.");
    }

    @Test
    void shouldPreviewWithoutValidationForAReadOnlyCaller() throws IOException {
        // given
        master.answer("GET /v2/apps/web", 200, FakeMaster.recorded("app-web.json"))
                .answer("POST /v2/dry-run", 403, "{}");

        // when
        var result = terminal.run("run", file("{\"id\":\"/web\",\"instances\":5}"), "--dry-run");

        // then
        assertThat(master.requests()).anyMatch(request -> request.startsWith("POST /v2/dry-run"));
        assertThat(result.exitCode()).as(result.errors()).isZero();
        assertThat(result.output()).contains("instances");
        assertThat(result.errors()).contains("was not validated: you have no write access");
    }

    @Test
    void shouldShowFieldByFieldWhatWouldChangeAndChangeNothing() throws IOException {
        // given
        master.answer("GET /v2/apps/web", 200, FakeMaster.recorded("app-web.json"));
        String changed =
                "{\"id\": \"web\", \"cpus\": 0.25, \"mem\": 128.0, \"env\": {\"SIZE\": \"L\"}, \"instances\": 2}";

        // when
        var result = terminal.run("run", file(changed), "--dry-run");
        var json = terminal.run("run", file(changed), "--dry-run", "-o", "json").json();

        // then
        assertThat(result.exitCode()).isZero();
        assertThat(result.output())
                .contains("~ /web\n  ~ mem: 64 -> 128.0\n  + env.SIZE: \"L\"\n  - env.COLOR: \"blue\"\n")
                .contains("Would replace 2 running instances.");
        assertThat(json.path("changes")).hasSize(3);
        assertThat(json.path("replacesInstances").asBoolean()).isTrue();
        assertThat(json.path("fits").asBoolean()).isTrue();
        assertThat(master.requests())
                .allMatch(request -> request.startsWith("GET ") || request.startsWith("POST /v2/dry-run?"));
    }

    @Test
    void shouldSayInADryRunThatAScaleUpKeepsTheOthersAndWhyMoreWouldNotFit() throws IOException {
        // given
        master.answer("GET /v2/apps/web", 200, FakeMaster.recorded("app-web.json"));

        // when
        var scale = terminal.run("run", file("{\"id\":\"/web\",\"instances\":5}"), "--dry-run");
        var same = terminal.run("run", file("{\"id\":\"/web\",\"cpus\":0.250}"), "--dry-run");
        master.answer("GET /moorage/v1/explain/fit", 200, "{}");
        master.answer("GET /moorage/v1/explain/fit", 200, "{\"cause\": \"It is full.\"}");
        var large = terminal.run("run", file("{\"id\":\"/web\",\"cpus\":7.75}"), "--dry-run");

        // then
        assertThat(scale.output()).contains("Would start 3 more; existing instances keep running.");
        assertThat(large.output()).contains("Would have to wait: It is full.");
        assertThat(master.requests()).anyMatch(request -> request.matches(".*/explain/fit.*cpus=7.75.*now=true"));
        assertThat(same.output()).contains("No changes.");
    }

    @Test
    void shouldRefuseShapesThatNoFrameworkTakesAndFilesThatAreNone() throws IOException {
        // when
        var noId = terminal.run("run", file("{\"cmd\":\"true\"}"));
        var noJson = terminal.run("run", file("{\n  \"id\": /web\n}"));
        var none = terminal.run("run", "/nowhere/web.json");

        // then
        assertThat(noId.exitCode()).isEqualTo(2);
        assertThat(noJson.exitCode()).isEqualTo(2);
        assertThat(noJson.errors()).contains("Line 2, column");
        assertThat(none.errors()).contains("File '/nowhere/web.json' does not exist.");
    }

    @Test
    void shouldTellTheMastersOwnReasonWhenItRefuses() throws IOException {
        // given
        master.answer("GET /v2/apps/new", 404, "{}");
        master.answer(
                "POST /v2/apps",
                422,
                "{\"message\":\"Object is not valid\",\"details\":[{\"path\":\"/cpus\",\"errors\":[\"must be >= 0\"]}]}");

        // when
        var result = terminal.run("run", file(NEW));

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains("Object is not valid: /cpus must be >= 0.", "Fix the file");
    }

    @Test
    void shouldPointToForceWhenADeploymentIsInTheWay() throws IOException {
        // given
        master.answer("GET /v2/apps/web", 200, FakeMaster.recorded("app-web.json"));
        master.answer("POST " + WEB, 409, """
                {"message": "App is locked by one or more deployments. Override with the option '?force=true'.",
                 "deployments": [{"id": "d-17"}]}""");

        // when
        var result = terminal.run("scale", "/web", "3");

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains("locked by deployment 'd-17'", "--force")
                .doesNotContain("force=true");
    }

    @Test
    void shouldNotSuggestForceForAConflictWithoutADeployment() throws IOException {
        master.answer("GET /v2/apps/web", 200, FakeMaster.recorded("app-web.json"));
        master.answer("POST " + WEB, 409, "{\"message\": \"Volume 'orders' allows one writer.\"}");

        assertThat(terminal.run("scale", "/web", "3").errors())
                .contains("allows one writer")
                .doesNotContain("--force");
    }

    @Test
    void shouldScaleRestartKillAndRemove() {
        // given
        master.answer("POST " + WEB, 200, "{}")
                .answer(
                        "POST " + WEB + "?action=restart&force=false&confirm=false",
                        200,
                        "{\"message\":\"Restarting /web.\"}")
                .answer(
                        "GET " + WEB + "?view=actions",
                        200,
                        "{\"actions\":[{\"name\":\"restart\"},{\"name\":\"kill\"}]}")
                .answer("DELETE " + WEB, 200, "{}");

        // when
        var scale = terminal.run("scale", "/web", "3", "--force");
        var restart = terminal.run("restart", "/web", "--detach");
        var killOne = terminal.run("kill", "web.aaaabbbb");
        var killAll = terminal.run("kill", "/web");
        var removed = terminal.run("rm", "/web");
        var wrong = terminal.run("rm", "web.aaaabbbb");

        // then
        assertThat(scale.output()).startsWith("Scaled /web from 2 to 3.\n");
        assertThat(master.bodies()).startsWith("{\"count\":3}");
        assertThat(master.requests()).contains("POST " + WEB + "?force=true");
        assertThat(restart.output()).isEqualTo("Restarting /web.\n");
        assertThat(killOne.output()).contains("Stopping web.aaaabbbb on quay");
        assertThat(killAll.exitCode()).isZero();
        assertThat(master.requests()).anyMatch(request -> request.contains("?action=kill"));
        assertThat(removed.output()).isEqualTo("Removed service:/web.\n");
        assertThat(wrong.exitCode()).isEqualTo(1);
        assertThat(wrong.errors()).contains("It is a task of '/web'", "moor kill web.aaaabbbb");
    }

    private String file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(home, "app", ".json"), text)
                .toString();
    }
}
