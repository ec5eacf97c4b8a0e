package io.moorage.testkit.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Stable;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.testkit.cluster.SimulatedResponse;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/**
 * The contract tests of the verbs that every kind of workload has. They use only HTTP, so they also run against a real cluster. Each
 * test needs a cluster with room for the workload, on which it does not exist. Most kinds extend {@link SimulatedKindContract}.
 */
@Stable(since = "0.6")
public abstract class KindContract {
    private static final Set<String> VERBS = Set.of("restart", "kill", "pause", "resume", "rollback");
    private static final int STEPS_MAX = 300;

    /** Creates the contract. */
    protected KindContract() {}

    /** Sends a request to the master. The body is JSON or empty. */
    protected abstract SimulatedResponse request(String method, String pathAndQuery, String body);

    /** Lets the cluster work for about a second. */
    protected abstract void advance();

    /** Replaces the leading master or restarts the scheduler, and returns when requests are served again. */
    protected abstract void failOver();

    /** Returns a definition with {@code moorage: 1} as JSON. Its tasks must keep running. */
    protected abstract String definition();

    /** Returns the definition with another value in a field other than {@code instances}. */
    protected abstract String changedDefinition();

    /** Returns those of restart, kill, pause, resume and rollback that have a meaning for the kind. By default, all have. */
    protected Set<String> verbs() {
        return VERBS;
    }

    /** Returns the path of the kind's routes. By default, it ends with the definition's {@code kind}. */
    protected String kindPath() {
        return SchedulerDescription.WORKLOADS_PATH + "/" + given().path("kind").asText();
    }

    /** Called after the workload is created. Returns when its tasks run. */
    protected void awaitTasks() {
        await(
                "the tasks",
                () -> !runningTasks().isEmpty()
                        && !Set.of("WAITING", "STARTING", "STOPPING")
                                .contains(report().path("state").asText()));
    }

    /** Runs an action on the workload. */
    protected final SimulatedResponse act(String action, String arguments) {
        return request("POST", path() + "?confirm=true&action=" + action, arguments);
    }

    /** Creates the workload, and waits for its tasks. */
    protected final void create() {
        submit(definition());
        awaitTasks();
    }

    @Test
    void shouldListDescribeExplainAndRemoveAWorkload() {
        assertThat(ok(request("PUT", kindPath() + "?dryRun=true", definition()))
                        .path("created")
                        .asBoolean())
                .isTrue();
        assertThat(request("GET", path(), "").status()).as("after a dry run").isEqualTo(404);
        create();

        var id = report().path("id").asText();
        assertThat(get(kindPath() + "?view=ids").path("ids"))
                .map(JsonNode::asText)
                .contains(id);
        assertThat(report().path("waiting").isArray()).isTrue();
        assertThat(get(kindPath() + "?view=fields").at("/schema/properties/kind/enum"))
                .contains(given().path("kind"));
        assertThat(submit(get(path() + "?view=definition").path("definition").toString())
                        .path("changed")
                        .asBoolean())
                .as("The reported definition means the same as the submitted one")
                .isFalse();

        ok(request("DELETE", path(), ""));
        await("the removal", () -> request("GET", path(), "").status() == 404);
        assertThat(act("restart", "").status()).isEqualTo(404);
    }

    @Test
    void shouldDeclareItsActionsAndRejectBadRequests() {
        create();
        var tasks = runningTasks();
        var actions = get(path() + "?view=actions").path("actions");

        assertThat(actions.valueStream()
                        .map(action -> action.path("name").asText())
                        .filter(VERBS::contains))
                .containsExactlyInAnyOrderElementsOf(verbs());
        for (var action : actions) {
            var name = action.path("name").asText();
            assertThat(action.path("description").asText()).as(name).isNotBlank();
            assertThat(act(name, "{\"noSuchArgument\": 1}").status()).as(name).isEqualTo(422);
            assertThat(act(name, "[]").status()).as(name).isEqualTo(400);
            if (!action.path("available").asBoolean()) {
                assertThat(action.path("reason").asText()).as(name).isNotBlank();
                assertThat(act(name, "").status()).as(name).isIn(409, 422);
            } else if (action.has("confirmation")) {
                assertThat(request("POST", path() + "?action=" + name, "").status())
                        .as(name)
                        .isIn(422, 428);
            }
        }
        assertThat(act("no-such-action", "").status()).isEqualTo(422);
        assertThat(request("GET", path() + "?action=kill", "").status()).isEqualTo(405);
        advance();
        assertThat(runningTasks()).as("Rejected requests change nothing").isEqualTo(tasks);
    }

    @Test
    void shouldReplaceAllTasksInARestart() {
        create();
        if (isRejectedAsOmitted("restart")) {
            return;
        }
        var before = runningTasks();

        succeed("restart", "");

        await(
                "new tasks",
                () -> runningTasks().size() == before.size() && Collections.disjoint(runningTasks(), before));
    }

    @Test
    void shouldKillAllTasksAndKeepTheDefinition() {
        create();
        if (isRejectedAsOmitted("kill")) {
            return;
        }
        var before = runningTasks();
        var definition = current();

        succeed("kill", "");

        await("the end of the tasks", () -> Collections.disjoint(runningTasks(), before));
        assertThat(current()).isEqualTo(definition);
    }

    @Test
    void shouldStayPausedThroughAFailoverWithItsTasksRunning() {
        create();
        if (isRejectedAsOmitted("pause")) {
            return;
        }
        var before = runningTasks();
        assertThat(isAvailable("resume")).isFalse();
        if (!isAvailable("pause")) {
            submit(changedDefinition()); // Some kinds can pause only a change in progress.
        }

        succeed("pause", "");
        failOver();
        for (int i = 0; i < 3; i++) {
            advance();
        }

        assertThat(report().path("paused").asBoolean())
                .as("'paused' in the report")
                .isTrue();
        assertThat(isAvailable("pause")).isFalse();
        await("the tasks from before the pause", () -> runningTasks().containsAll(before));
        succeed("resume", "");
        assertThat(report().path("paused").asBoolean()).isFalse();
        assertThat(isAvailable("resume")).isFalse();
    }

    @Test
    void shouldKeepCompareAndRestoreVersions() {
        create();
        if (isRejectedAsOmitted("rollback")) {
            return;
        }
        var first = current();
        assertThat(act("rollback", "").status()).as("with one version").isEqualTo(409);
        submit(definition());
        assertThat(versions()).as("An unchanged definition is no version").hasSize(1);
        submit(changedDefinition());
        await("the end of the update", this::isAtRest);
        var second = current();
        failOver();

        assertThat(versions()).hasSize(2).allSatisfy(version -> {
            assertThat(version.path("at").asText()).isNotBlank();
            assertThat(version.at("/definition/moorage").asInt()).isOne();
        });
        var diff = get(path() + "?view=diff");
        assertThat(diff.path("before")).isEqualTo(first).isNotEqualTo(second);
        assertThat(diff.path("after")).isEqualTo(second);
        assertThat(diff.path("changed")).isNotEmpty().isEqualTo(versions().at("/0/changed"));
        assertThat(act("rollback", "{\"to\": \"99\"}").status()).isEqualTo(404);
        var secondName = versions().at("/0/version").asText();

        succeed("rollback", "");
        assertThat(current()).isEqualTo(first);
        assertThat(versions()).hasSize(3);
        await("the end of the rollback", this::isAtRest);
        succeed("rollback", "{\"to\": \"%s\"}".formatted(secondName));
        assertThat(current()).isEqualTo(second);

        ok(request("DELETE", path(), ""));
        await("the removal", () -> request("GET", path(), "").status() == 404);
        await(
                "the ID to be free",
                () -> request("PUT", kindPath(), definition()).status() != 409);
        assertThat(versions()).as("A new workload inherits no versions").hasSize(1);
    }

    /** Returns whether the kind omits a verb, which it must then reject. */
    private boolean isRejectedAsOmitted(String verb) {
        if (verbs().contains(verb)) {
            return false;
        }
        assertThat(act(verb, "").status()).as("The omitted verb '%s'", verb).isEqualTo(422);
        return true;
    }

    /** Runs an action, and follows it to its end. */
    private void succeed(String action, String arguments) {
        var number = ok(act(action, arguments)).path("run");
        await(
                "the end of " + action,
                () -> get(path() + "?view=actions")
                        .path("runs")
                        .valueStream()
                        .filter(run -> run.path("run").equals(number))
                        .anyMatch(run -> {
                            assertThat(run.path("state").asText()).as("%s", run).isNotEqualTo("FAILED");
                            return run.path("state").asText().equals("SUCCEEDED");
                        }));
    }

    private boolean isAvailable(String name) {
        return get(path() + "?view=actions")
                .path("actions")
                .valueStream()
                .anyMatch(action -> action.path("name").asText().equals(name)
                        && action.path("available").asBoolean());
    }

    private boolean isAtRest() {
        return !Set.of("STARTING", "STOPPING").contains(report().path("state").asText());
    }

    /** The tasks of a schedule are those of its latest run. */
    private List<String> runningTasks() {
        var report = report();
        var run = report.path("latestRun");
        var runPath = "%s/%s/%s"
                .formatted(
                        SchedulerDescription.WORKLOADS_PATH,
                        run.path("kind").asText(),
                        run.path("id").asText());
        return (run.isObject() ? request("GET", runPath, "").json() : report)
                .path("tasks")
                .valueStream()
                .filter(task -> task.path("state").asText().equals("TASK_RUNNING"))
                .map(task -> task.path("id").asText())
                .sorted()
                .toList();
    }

    private void await(String what, BooleanSupplier condition) {
        for (int step = 0; !condition.getAsBoolean(); step++) {
            if (step == STEPS_MAX) {
                throw new AssertionError("Waited in vain for %s. The report is: %s"
                        .formatted(what, request("GET", path(), "").body()));
            }
            advance();
        }
    }

    private JsonNode submit(String definition) {
        return ok(request("PUT", kindPath(), definition));
    }

    private JsonNode report() {
        return get(path());
    }

    private JsonNode current() {
        return get(path() + "?view=definition").path("complete");
    }

    private JsonNode versions() {
        return get(path() + "?view=versions").path("versions");
    }

    private JsonNode get(String pathAndQuery) {
        return ok(request("GET", pathAndQuery, ""));
    }

    private static JsonNode ok(SimulatedResponse answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 299);
        return answer.json();
    }

    private ObjectNode given() {
        return (ObjectNode) new SimulatedResponse(200, definition()).json();
    }

    private String path() {
        return kindPath() + "/" + given().path("id").asText();
    }
}
