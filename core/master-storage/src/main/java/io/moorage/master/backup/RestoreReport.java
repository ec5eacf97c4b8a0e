package io.moorage.master.backup;

import io.moorage.api.AgentId;
import io.moorage.api.PluginId;
import io.moorage.api.TaskKey;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.command.tokens.RestoredTokens;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.RestoreHold;
import io.moorage.master.volumes.RestoredVolumes;
import io.moorage.master.volumes.VolumeSurvey;
import io.moorage.master.workloads.WorkloadIndex;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.protocol.api.BackupApi;
import io.moorage.protocol.api.BackupApi.AgentDifference;
import io.moorage.protocol.api.BackupApi.MissingFramework;
import io.moorage.protocol.api.BackupApi.RepeatedWork;
import io.moorage.protocol.api.BackupApi.RestoreDetails;
import io.moorage.protocol.api.BackupApi.RestoreStatus;
import io.moorage.protocol.api.BackupApi.RestoredAgent;
import io.moorage.protocol.api.BackupApi.RestoredTask;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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
    public static RestoreStatus status(ClusterState state) {
        var hold = state.decided().hold();
        return new RestoreStatus(
                state.decided().held(),
                state.live().epoch().flatMap(epoch -> ClusterLineage.restoredAt(epoch.clusterId())),
                hold.map(held -> held.start().backupTakenAt()).filter(at -> !at.equals(RestoreHold.NO_BACKUP)),
                hold.map(held -> held.editsAllowedAt().isPresent()));
    }

    /** Returns the whole report, for administrators. */
    public static BackupApi.RestoreReport of(VolumeSurvey volumes, WorkloadIndex.Result workloads) {
        var state = volumes.state();
        var details = state.decided().hold().map(hold -> new RestoreReport(state).details(hold, volumes, workloads));
        return new BackupApi.RestoreReport(status(state), details);
    }

    /** Services keep running and schedules skip their past slots. Finite work repeats whatever it started after the backup. */
    private static List<RepeatedWork> repeatedWork(List<WorkloadRow> workloads) {
        return workloads.stream()
                .filter(row ->
                        row.traits().finite() && row.traits().runsIn().isEmpty() && !FINISHED.contains(row.status()))
                .map(row -> new RepeatedWork(
                        row.kind(),
                        row.id(),
                        row.role().value(),
                        "%d of %d tasks are known to have succeeded; any others that started after the backup run again"
                                .formatted(row.ready(), row.desired())))
                .toList();
    }

    private RestoreDetails details(RestoreHold hold, VolumeSurvey survey, WorkloadIndex.Result workloads) {
        var backedUp = new HashSet<>(hold.start().tasks());
        var volumes = RestoredVolumes.of(survey, workloads.rows());
        var unavailable = Stream.concat(
                workloads.unavailable().stream(), survey.unavailable().stream().map(PluginId::value));
        return new RestoreDetails(
                RestoreHold.confirmationCode(state),
                state.agents().stream().filter(LiveAgent::connected).count(),
                missingAgents(),
                hold.differences().stream()
                        .map(found -> new AgentDifference(agent(found.agentId()), found.description()))
                        .toList(),
                tasks(task -> !backedUp.contains(RestoreHold.hash(task))),
                tasks(this::willBeKilled),
                missingFrameworks(),
                volumes.reattached(),
                volumes.unowned(),
                volumes.destroyed(),
                RestoredNamedVolumes.of(state),
                repeatedWork(workloads.rows()),
                Optional.of(state.decided())
                        .filter(RestoredTokens::areSuspended)
                        .map(decided -> RestoredTokens.suspended(decided).stream()
                                .map(IssuedToken::principal)
                                .distinct()
                                .sorted()
                                .toList()),
                unavailable.distinct().toList());
    }

    private boolean willBeKilled(TaskKey task) {
        return state.decided().killIntents().containsKey(task)
                || state.decided()
                        .framework(task.frameworkId())
                        .filter(framework -> framework.tornDownAt().isEmpty())
                        .isEmpty();
    }

    private List<RestoredAgent> missingAgents() {
        return state.decided().agents().values().stream()
                .filter(agent -> !agent.gone()
                        && state.agent(agent.id()).filter(LiveAgent::connected).isEmpty())
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .map(agent -> agent(agent.id()))
                .toList();
    }

    private List<MissingFramework> missingFrameworks() {
        return state.decided().frameworks().values().stream()
                .filter(framework -> framework.tornDownAt().isEmpty()
                        && framework.failoverDeadline().isPresent())
                .map(framework -> new MissingFramework(
                        framework.id().value(), framework.info().name()))
                .toList();
    }

    private List<RestoredTask> tasks(Predicate<TaskKey> filter) {
        return state.agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> !task.latest().terminal() && filter.test(task.key()))
                .sorted(Comparator.comparing(task -> task.key().taskId().value()))
                .map(task -> new RestoredTask(
                        agent(task.agentId()),
                        task.key().frameworkId().value(),
                        task.key().taskId().value(),
                        task.info().name()))
                .toList();
    }

    private RestoredAgent agent(AgentId id) {
        return new RestoredAgent(
                id.value(),
                state.decided().agent(id).map(AdmittedAgent::hostname).orElse(""));
    }
}
