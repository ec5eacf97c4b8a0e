package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.CheckStatus;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.framework.model.Result;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.AppWriter;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RolloutTest extends DeploymentScenario {
    private static final String UNHEALTHY = "{'cmd':'v2','healthChecks':[{'path':'/wrong'}]}";

    private List<TaskId> start(String strategy) {
        send(
                "POST",
                "/v2/apps",
                "{'id':'web','cmd':'v1','instances':3,'portDefinitions':[{'name':'http-api'}],'upgradeStrategy':{%s}}"
                        .formatted(strategy),
                201);
        host.settle(12);
        return tasks("v1");
    }

    private void update(String body, int seconds) {
        send("PUT", "/v2/apps/web?force=true", body, 200);
        host.settle(seconds);
    }

    private void respond(TaskId task, int status) {
        respond(task, Optional.of(status));
    }

    private void respond(TaskId task, Optional<Integer> status) {
        host.send(new TaskStatus(
                task,
                TaskState.TASK_RUNNING,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.empty(),
                host.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(
                        new CheckStatus.Http(status, Optional.of(new CheckStatus.Body("text/plain", "migrating"))))));
    }

    @Test
    void shouldReplaceAnInstanceOnlyWhenItsSuccessorIsReady() {
        start("");
        update(
                "{'cmd':'v2','readinessChecks':[{'path':'/up','httpStatusCodesForReady':[204],'preserveLastResponse':true}]}",
                2);
        tasks("v2").forEach(task -> respond(task, 200));
        host.restart();
        assertThat(tasks("v1")).hasSize(3);
        assertThat(host.get("/v2/deployments").at("/0/currentActions/0/readinessCheckResults/0/lastResponse"))
                .hasToString("{\"status\":200,\"contentType\":\"text/plain\",\"body\":\"migrating\"}");
        assertThat(host.live().stream().flatMap(task -> task.info().check().stream()))
                .isNotEmpty()
                .allMatch(check -> check.reportBodyUntil().equals(List.of(204)));
        assertThat(host.get("/v2/apps/web?embed=moorage.explain").toString()).contains("(HTTP /up): status 200");

        respond(tasks("v2").getFirst(), 204);
        assertThat(tasks("v1")).hasSize(2);

        tasks("v2").forEach(task -> respond(task, 204));
        tasks("v2").forEach(task -> respond(task, 503));
        host.settle(1);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldListAnInstanceOnlyWhileItPassesAContinuousReadinessCheck() {
        var tasks = startReady("{'continuous':true}");
        var task = tasks.getFirst();
        var cursor = host.get("/v2/discovery").path("cursor").asText();

        respond(task, 503);
        assertThat(host.get("/v2/discovery?cursor=" + cursor).at("/services/0/tasks"))
                .hasSize(2);
        host.restart();
        host.settle(30);
        assertThat(discovered()).hasSize(2).doesNotContain(task.value());
        var explanation = host.get("/v2/apps/web?embed=moorage.explain").at("/app/moorage.explain");
        assertThat(explanation.path("unreadyTasks")).hasToString("[\"%s\"]".formatted(task.value()));
        assertThat(explanation.path("failingChecks").toString()).contains("1 instance is", "status 503");

        respond(task, 200);
        assertThat(discovered()).hasSize(3);
        host.restart();
        respond(task, Optional.empty());
        assertThat(discovered()).as("after a timeout").hasSize(2);
        assertThat(tasks("v2")).isEqualTo(tasks);
    }

    @Test
    void shouldKeepAnInstanceReadyByDefault() {
        respond(startReady("{}").getFirst(), 503);

        assertThat(discovered()).hasSize(3);
        assertThat(host.get("/v2/apps/web?embed=moorage.explain").toString()).doesNotContain("continuous", "unready");
    }

    private List<TaskId> startReady(String check) {
        start("");
        update("{'cmd':'v2','readinessChecks':[%s]}".formatted(check), 2);
        tasks("v2").forEach(task -> respond(task, 200));
        host.settle(2);
        return tasks("v2");
    }

    private List<String> discovered() {
        return host.get("/v2/discovery/apps/web").path("tasks").findValuesAsText("id");
    }

    @Test
    void shouldRollBackToTheLastHealthyVersionAndKeepItsInstances() {
        var old = start("'autoRollback':true,'progressDeadlineSeconds':20");
        for (int i = 0; i < 60; i++) {
            update("{'cmd':'bad%d'}".formatted(i), 0);
        }
        update(UNHEALTHY, 19);
        assertThat(tasks("v2")).hasSize(3);

        host.settle(3);

        assertThat(tasks("v1")).isEqualTo(old);
        assertThat(host.live()).hasSize(3);
        assertThat(host.get("/v2/deployments")).isEmpty();
        assertThat(host.get("/v2/history/web").at("/versions/1/failure").asText())
                .contains("20 s", "HTTP /wrong");
    }

    @Test
    void shouldNotCountADownloadOfModelsAgainstAnyDeadline() {
        start("'progressDeadlineSeconds':20");
        update(UNHEALTHY, 2);
        var downloading = tasks("v2");
        for (int seconds = 0; seconds < 400; seconds += 4) {
            downloading.forEach(task -> host.send(new TaskStatus(
                    task,
                    TaskState.TASK_STARTING,
                    StatusSource.EXECUTOR,
                    Optional.empty(),
                    "Preparing (models): Downloading model 'hf://o/n': 1.0 MiB.",
                    Optional.empty(),
                    host.now(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())));
            host.settle(4);
        }
        host.settle(80); // The last report covers 75 s.
        assertThat(progress().get("state").asText()).isEqualTo("running");
        assertThat(tasks("v2")).isEqualTo(downloading);

        host.settle(15);

        assertThat(progress().get("state").asText()).isEqualTo("failed");
    }

    @Test
    void shouldNotCountAnInstanceThatCrashesRightAfterStarting() {
        var old = start("'autoRollback':true,'progressDeadlineSeconds':20");
        update("{'cmd':'v2'}", 0);
        for (int i = 0; i < 12; i++) {
            host.settle(2);
            tasks("v2").forEach(task -> host.update(task, TaskState.TASK_FAILED));
        }
        assertThat(tasks("v1")).isEqualTo(old);
        assertThat(host.get("/v2/apps/web").at("/app/cmd").asText()).isEqualTo("v1");
    }

    @Test
    void shouldExtendTheDeadlineOnProgressAndAcceptAFixAfterFailing() {
        start("'progressDeadlineSeconds':20,'minHealthySeconds':0");
        update(UNHEALTHY, 15);
        host.update(tasks("v2").getFirst(), TaskState.TASK_RUNNING, Optional.of(true), Optional.empty());
        host.settle(15);
        assertThat(progress().get("state").asText()).isEqualTo("running");

        host.settle(6);
        host.restart();
        assertThat(progress().get("state").asText()).isEqualTo("failed");

        var left = tasks("v1");
        send("PUT", "/v2/apps/web", "{'cmd':'v1','healthChecks':[]}", 200);
        host.settle(5);
        assertThat(tasks("v1")).hasSize(3).containsAll(left);
    }

    @Test
    void shouldHoldCanariesThroughCrashesScalingAndFailoverUntilPromoted() {
        var old = start("'canaries':1");
        update("{'cmd':'v2'}", 1);
        control("promote", 409);
        host.update(old.getFirst(), TaskState.TASK_FAILED);
        update("{'instances':4}", 2);
        host.restart();
        host.settle(20);
        assertThat(tasks("v1")).hasSize(4);
        var canaries = tasks("v2");
        assertThat(canaries).hasSize(1);
        assertThat(progress().get("state").asText()).isEqualTo("awaiting-promotion");

        control("promote", 200);
        host.settle(10);

        assertThat(tasks("v2")).hasSize(4).containsAll(canaries);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldPromoteAutomatically() {
        start("'canaries':1,'autoPromote':true");
        update("{'cmd':'v2'}", 4);
        assertThat(tasks("v2")).hasSize(1);
        host.settle(10);
        assertThat(tasks("v2")).hasSize(3);
        assertThat(tasks("v1")).isEmpty();
    }

    @Test
    void shouldNeitherReplaceNorFailWhilePaused() {
        var old = start("'maximumOverCapacity':0,'progressDeadlineSeconds':20");
        update("{'cmd':'v2'}", 1);
        control("pause", 200);
        host.restart();
        host.settle(60);
        assertThat(tasks("v1")).isEqualTo(old);
        assertThat(tasks("v2")).hasSize(1);
        assertThat(progress().get("state").asText()).isEqualTo("paused");

        control("resume", 200);
        host.settle(20);
        assertThat(tasks("v2")).hasSize(3);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldRollBackWithoutCanariesAndKeepTheCount() {
        start("'canaries':1");
        send("POST", "/v2/rollback/web", "", 404);
        update("{'cmd':'v2','instances':2,'upgradeStrategy':{}}", 15);

        send("POST", "/v2/rollback/web", "", 200);
        host.settle(10);

        assertThat(tasks("v1")).hasSize(2);
        assertThat(tasks("v2")).isEmpty();
    }

    @Test
    void shouldStopARestartThatIsRolledBack() {
        var old = start("'canaries':1");
        send("POST", "/v2/apps/web/restart", "", 200);
        host.settle(2);
        send("POST", "/v2/rollback/web", "", 200);
        host.settle(10);
        assertThat(tasks("v1")).isEqualTo(old);
    }

    @Test
    void shouldLeaveDiscoveryBeforeTheKillEvenAcrossAFailover() {
        start("'shutdownDelaySeconds':10");
        send("DELETE", "/v2/apps/web", "", 200);
        host.restart();
        host.settle(9);
        assertThat(host.get("/v2/tasks").findValuesAsText("state")).containsOnly("TASK_KILLING");
        assertThat(tasks("v1")).hasSize(3);
        host.settle(2);
        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldContinueOrRevertADeploymentInTheReleasedFormat() {
        var old = start("");
        update(UNHEALTHY, 2);
        var id = progress().get("id").asText();
        host.committed().keySet().removeIf(key -> key.startsWith("change:") || key.startsWith("history:"));
        host.committed()
                .put(
                        "deployment:" + id,
                        Blob.utf8("{'v':1,'id':'%s','version':1,'steps':[{'app':'/web','action':'RestartApplication'}]}"
                                .formatted(id)
                                .replace('\'', '"')));
        host.restart();

        host.update(tasks("v2").getFirst(), TaskState.TASK_RUNNING, Optional.of(true), Optional.empty());
        assertThat(tasks("v1")).hasSize(2).isSubsetOf(old);

        send("DELETE", "/v2/deployments/" + id, "", 200);
        host.settle(4);
        assertThat(tasks("v1")).hasSize(3);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldRejectInvalidSettingsAtTheirPath() {
        start("");
        Map.of(
                        "{'readinessChecks':[{'portName':'x'}]}",
                        "/readinessChecks(0)/portName",
                        "{'readinessChecks':[{'timeoutSeconds':30}]}",
                        "/readinessChecks(0)/timeoutSeconds",
                        "{'readinessChecks':[{'httpStatusCodesForReady':[]}]}",
                        "/readinessChecks(0)/httpStatusCodesForReady",
                        "{'readinessChecks':[{},{}]}",
                        "/readinessChecks",
                        "{'upgradeStrategy':{'autoPromote':true}}",
                        "/upgradeStrategy/autoPromote",
                        "{'upgradeStrategy':{'autoRollback':true,'minHealthySeconds':600}}",
                        "/upgradeStrategy/progressDeadlineSeconds")
                .forEach((body, path) -> assertThat(send("PUT", "/v2/apps/web", body, 422)
                                .at("/details/0/path")
                                .asText())
                        .isEqualTo(path));
    }

    @Test
    void shouldReadBackEveryStrategyThatItAccepts() {
        var random = new Random(1);
        for (int i = 0; i < 300; i++) {
            var json = JsonText.object().put("id", "web").put("cmd", "run");
            var strategy = json.putObject("upgradeStrategy")
                    .put("autoRollback", random.nextBoolean())
                    .put("autoPromote", random.nextBoolean());
            for (var field :
                    List.of("progressDeadlineSeconds", "canaries", "minHealthySeconds", "shutdownDelaySeconds")) {
                if (random.nextBoolean()) {
                    strategy.put(field, random.nextInt(-1, 12));
                }
            }
            switch (AppReader.read(json, Optional.empty())) {
                case Result.Ok<AppDefinition> ok ->
                    assertThat(AppReader.read(AppWriter.write(ok.value()), Optional.empty()))
                            .as("%s", json)
                            .isEqualTo(ok);
                case Result.Refused<AppDefinition> refused ->
                    assertThat(refused.refusal().details())
                            .allMatch(problem -> problem.path().startsWith("/upgradeStrategy/"));
            }
        }
    }
}
