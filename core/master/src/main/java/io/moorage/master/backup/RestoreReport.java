package io.moorage.master.backup;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterLineage;
import io.moorage.api.PluginId;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.RestoreHold;
import io.moorage.master.lists.WorkloadIndex;
import io.moorage.master.lists.WorkloadRow;
import io.moorage.master.volumes.RestoredVolumes;
import io.moorage.master.volumes.VolumeSurvey;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The differences between a restored cluster and its backup, and what a confirmation would do. */
public final class RestoreReport {
    private static final Set<String> FINISHED = Set.of("succeeded", "failed", "stopping");

    private final ClusterState state;

    private RestoreReport(ClusterState state) {
        this.state = state;
    }

    /** Returns the part that every client may read. */
    public static JsonObject summary(ClusterState state) {
        var json = new JsonObject().put("held", state.decided().held());
        state.live()
                .epoch()
                .flatMap(epoch -> ClusterLineage.restoredAt(epoch.clusterId()))
                .ifPresent(at -> json.put("restoredAt", at.toString()));
        state.decided()
                .hold()
                .ifPresent(hold -> json.put(
                                "backupTakenAt", hold.start().backupTakenAt().toString())
                        .put("editsAllowed", hold.editsAllowedAt().isPresent()));
        return json;
    }

    /** Returns the whole report, for administrators. */
    public static JsonObject of(VolumeSurvey volumes, WorkloadIndex.Result workloads) {
        var state = volumes.state();
        var hold = state.decided().hold();
        if (hold.isEmpty()) {
            return summary(state);
        }
        var json = new RestoreReport(state).details(hold.get());
        RestoredVolumes.addTo(json, volumes, workloads.rows());
        return json.put("repeatedWork", repeatedWork(workloads.rows()))
                .put(
                        "unavailable",
                        Stream.concat(
                                        workloads.unavailable().stream(),
                                        volumes.unavailable().stream().map(PluginId::value))
                                .distinct()
                                .toList());
    }

    /** Services keep running and cron skips its past slots. A batch job repeats whatever it started after the backup. */
    private static List<JsonObject> repeatedWork(List<WorkloadRow> workloads) {
        return workloads.stream()
                .filter(row -> row.kind().equals("batch") && !FINISHED.contains(row.status()))
                .map(row -> JsonObject.of(
                        "kind", row.kind(),
                        "id", row.id(),
                        "role", row.role().value(),
                        "description",
                                "%d of %d tasks are known to have succeeded; any others that started after the backup run again"
                                        .formatted(row.ready(), row.desired())))
                .toList();
    }

    private JsonObject details(RestoreHold hold) {
        var backedUp = new HashSet<>(hold.start().tasks());
        return summary(state)
                .put("code", RestoreHold.confirmationCode(state))
                .put(
                        "connectedAgents",
                        state.agents().stream().filter(LiveAgent::connected).count())
                .put("missingAgents", missingAgents())
                .put(
                        "differences",
                        hold.differences().stream()
                                .map(found -> agent(found.agentId()).put("description", found.description()))
                                .toList())
                .put("newerTasks", tasks(task -> !backedUp.contains(RestoreHold.hash(task))))
                .put("pendingKills", tasks(this::willBeKilled))
                .put("missingFrameworks", missingFrameworks());
    }

    private boolean willBeKilled(TaskKey task) {
        return state.decided().killIntents().containsKey(task)
                || state.decided()
                        .framework(task.frameworkId())
                        .filter(framework -> framework.tornDownAt().isEmpty())
                        .isEmpty();
    }

    private List<JsonObject> missingAgents() {
        return state.decided().agents().values().stream()
                .filter(agent -> !agent.gone()
                        && state.agent(agent.id()).filter(LiveAgent::connected).isEmpty())
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .map(agent -> agent(agent.id()))
                .toList();
    }

    private List<JsonObject> missingFrameworks() {
        return state.decided().frameworks().values().stream()
                .filter(framework -> framework.tornDownAt().isEmpty()
                        && framework.failoverDeadline().isPresent())
                .map(framework -> new JsonObject()
                        .put("frameworkId", framework.id().value())
                        .put("name", framework.info().name()))
                .toList();
    }

    private List<JsonObject> tasks(Predicate<TaskKey> filter) {
        return state.agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> !task.latest().terminal() && filter.test(task.key()))
                .sorted(Comparator.comparing(task -> task.key().taskId().value()))
                .map(task -> agent(task.agentId())
                        .put("frameworkId", task.key().frameworkId().value())
                        .put("taskId", task.key().taskId().value())
                        .put("name", task.info().name()))
                .toList();
    }

    private JsonObject agent(AgentId id) {
        return new JsonObject()
                .put("agentId", id.value())
                .put(
                        "hostname",
                        state.decided().agent(id).map(AdmittedAgent::hostname).orElse(""));
    }
}
