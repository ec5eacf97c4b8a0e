package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.explain.Cause;
import io.moorage.master.explain.Remedies;
import io.moorage.master.explain.WorkloadCauses;
import io.moorage.master.taskindex.AgentTasks;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.protocol.api.ExplainApi.WorkloadCause;
import io.moorage.protocol.api.ExplainApi.WorkloadExplanation;
import io.moorage.protocol.json.RecordWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds the master's causes to the workload rows of one request. */
final class RowExplainer {
    private static final int DOWNLOADS_MAX = 3;

    private final WorkloadCauses causes;

    /** By kind and workload ID. Schedulers do not learn that an agent is disconnected until it is unreachable. */
    private final Map<List<String>, Map<String, Boolean>> disconnected = new HashMap<>();

    /** By kind and workload ID. */
    private final Map<List<String>, List<Remedies.Reported>> demands = new HashMap<>();

    /** By kind and workload ID. */
    private final Map<List<String>, List<Cause>> preparations = new HashMap<>();

    RowExplainer(Viewer viewer, TaskSource tasks, Remedies remedies) {
        causes = new WorkloadCauses(viewer.state(), viewer.sight(), remedies);
        remedies.demands()
                .sorted(Remedies.Reported.OLDEST_FIRST)
                .forEach(work -> tasks.kindsAndWorkloads(
                                work.frameworkId(), work.demand().id())
                        .forEach(key -> demands.computeIfAbsent(key, absent -> new ArrayList<>())
                                .add(work)));
        viewer.state().agents().stream()
                .filter(agent -> !agent.connected())
                .forEach(agent -> agent.tasks().values().stream()
                        .filter(task -> !task.latest().terminal())
                        .forEach(task -> disconnected
                                .computeIfAbsent(tasks.kindAndWorkload(task), key -> new TreeMap<>())
                                .merge(agent.id().value(), agent.usesVolume(task), Boolean::logicalOr)));
        viewer.state().agents().stream()
                .filter(LiveAgent::connected)
                .forEach(agent -> AgentTasks.of(agent)
                        .preparing()
                        .forEach(task -> preparations
                                .computeIfAbsent(tasks.kindAndWorkload(task), key -> new ArrayList<>())
                                .add(new Cause(
                                        Cause.Type.STATUS,
                                        agent.info().hostname() + ": "
                                                + task.status().orElseThrow().message(),
                                        ""))));
    }

    /** Returns the row with its first cause as the message. */
    WorkloadRow explained(WorkloadRow row) {
        return row.withMessage(of(row).stream().findFirst().map(Cause::text).orElse(""));
    }

    ObjectNode toJson(WorkloadRow row) {
        var all = of(row).stream()
                .map(cause ->
                        new WorkloadCause(cause.type().name().toLowerCase(Locale.ROOT), cause.message(), cause.fix()));
        var undelivered = row.notifyError()
                .map(error -> new WorkloadCause("notification", "The last notification failed: " + error, ""));
        var lost = row.dataLoss().map(cause -> new WorkloadCause("volume", cause, ""));
        return RecordWriter.write(new WorkloadExplanation(
                row.kind(),
                row.id(),
                row.role().value(),
                row.status(),
                Stream.concat(all, Stream.concat(lost.stream(), undelivered.stream()))
                        .toList()));
    }

    private List<Cause> of(WorkloadRow row) {
        var preparing = preparations.getOrDefault(List.of(row.kind(), row.id()), List.of()).stream()
                .distinct()
                .sorted(Comparator.comparing(Cause::message))
                .limit(DOWNLOADS_MAX);
        return Stream.concat(preparing, ofScheduler(row).stream()).toList();
    }

    private List<Cause> ofScheduler(WorkloadRow row) {
        return causes.of(new WorkloadCauses.Report(
                row.role(),
                row.status(),
                row.message(),
                row.obstacles(),
                disconnected.getOrDefault(List.of(row.kind(), row.id()), Map.of()),
                demands.getOrDefault(List.of(row.kind(), row.id()), List.of())));
    }
}
