package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The totals of the cluster. The size of this document does not depend on the size of the cluster. */
final class ClusterSummary {
    private ClusterSummary() {}

    static ObjectNode of(
            Viewer viewer, TaskSnapshot tasks, List<WorkloadRow> workloads, List<Problem> problems, Instant now) {
        var state = viewer.state();
        var epoch = state.live().epoch().orElseThrow();
        var json = JsonText.object()
                .put("clusterId", epoch.clusterId().value())
                .put("term", epoch.term())
                .put("now", now.toString());
        viewer.capacity().writeTo(json, "total");
        viewer.sum(Lending::allocated).writeTo(json, "allocated");
        viewer.offered(viewer.offers()).writeTo(json, "offered");
        viewer.sum(Lending::reclaimed).writeTo(json, "reclaimed");
        viewer.sum(Lending::lent).writeTo(json, "revocableInUse");
        var active = new Allocation();
        tasks.forEachAllocation(viewer, (holder, part) -> active.add(part));
        active.tasksByStatus.forEach(json.putObject("tasks")::put);
        count(
                json.putObject("agents"),
                state.decided().agents().values().stream().map(agent -> AgentRow.status(state, agent)));
        count(
                json.putObject("frameworks"),
                viewer.frameworks().map(framework -> FrameworkRow.status(state, framework)));
        count(json.putObject("problems"), problems.stream().map(Problem::status));
        var kinds = json.putObject("workloads");
        workloads.stream()
                .collect(Collectors.groupingBy(WorkloadRow::kind))
                .forEach((kind, rows) ->
                        count(kinds.putObject(kind), rows.stream().map(WorkloadRow::status)));
        return json;
    }

    private static void count(ObjectNode counts, Stream<String> statuses) {
        statuses.forEach(status -> counts.put(status, counts.path(status).asInt() + 1));
    }
}
