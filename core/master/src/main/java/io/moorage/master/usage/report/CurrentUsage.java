package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageTable;
import io.moorage.workload.list.ListQuery;
import io.moorage.workload.list.Listing;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The current allocation and the latest measurements, by task, workload, agent or role. Serves one request. */
public final class CurrentUsage {
    private static final Listing<Row> LISTING = new Listing<Row>(
                    "-usedCpus",
                    Comparator.<Row>comparingDouble(row -> -row.used.mem())
                            .thenComparing(row -> row.group, Group.ORDER))
            .search(row -> List.of(
                    row.group.name().role(), row.group.name().workload(), row.group.taskId(), row.group.hostname()))
            .sort("usedCpus", row -> row.used.cpus())
            .sort("usedMem", row -> row.used.mem())
            .sort("cpus", row -> row.allocated.cpus())
            .sort("mem", row -> row.allocated.mem())
            .sort("tasks", row -> row.tasks);

    private final String by;
    private final UsageFilter filter;
    private final Optional<String> agentId;
    private final Optional<String> taskId;
    private final ListQuery<Row> query;
    private final Map<Group, Row> rows = new HashMap<>();

    private record Group(RowName name, String agentId, String hostname, String frameworkId, String taskId) {
        static final Comparator<Group> ORDER = Comparator.comparing(Group::name, RowName.ORDER)
                .thenComparing(Group::taskId)
                .thenComparing(Group::agentId)
                .thenComparing(Group::frameworkId);
    }

    private static final class Row {
        final Group group;
        Quantities allocated = Quantities.NONE;
        Quantities used = Quantities.NONE;
        Optional<Quantities> capacity = Optional.empty();
        int tasks;
        int measuredTasks;

        Row(Group group) {
            this.group = group;
        }

        ObjectNode json() {
            var json = group.name()
                    .json()
                    .put("agentId", group.agentId())
                    .put("hostname", group.hostname())
                    .put("frameworkId", group.frameworkId())
                    .put("taskId", group.taskId())
                    .put("tasks", tasks)
                    .put("measuredTasks", measuredTasks);
            json.set("allocated", UsageJson.all(allocated));
            if (measuredTasks > 0 || tasks == 0) {
                json.set("used", UsageJson.measurable(used));
            }
            capacity.ifPresent(total -> json.set("capacity", UsageJson.all(total)));
            return json;
        }
    }

    public CurrentUsage(UsageParameters parameters) {
        by = parameters.choice("by", "task", "workload", "agent", "role");
        filter = UsageFilter.of(parameters);
        agentId = parameters.take("agent");
        taskId = parameters.take("task");
        query = LISTING.parse(parameters.unread());
    }

    /** Returns one page. The state must hold only what the viewer may see. */
    public ObjectNode read(ClusterState state, UsageTable table, Instant now) {
        for (var agent : state.agents()) {
            if (agentId.map(agent.id().value()::equals).orElse(true)) {
                addTasks(state, agent, table);
                addExecutors(state, agent);
                if (by.equals("agent")) {
                    rows.computeIfAbsent(group(agent), Row::new).capacity =
                            Optional.of(Quantities.of(agent.info().resources()));
                }
            }
        }
        return query.page(rows.values(), Row::json).put("at", now.toString());
    }

    private void addTasks(ClusterState state, LiveAgent agent, UsageTable table) {
        for (var task : agent.tasks().values()) {
            var id = task.key().taskId().value();
            if (task.latest().terminal() || !taskId.map(id::equals).orElse(true)) {
                continue;
            }
            var key = UsageKey.of(state, task.key().frameworkId(), task.role(), task.info());
            if (filter.matches(key)) {
                var group = by.equals("task")
                        ? new Group(
                                RowName.ofWorkload(key),
                                agent.id().value(),
                                agent.info().hostname(),
                                task.key().frameworkId().value(),
                                id)
                        : group(key, agent);
                var row = allocate(group, task.info().resources());
                row.tasks++;
                table.find(task.key()).ifPresent(sample -> {
                    row.used = row.used.plus(Quantities.of(sample.usage()));
                    row.measuredTasks++;
                });
            }
        }
    }

    private void addExecutors(ClusterState state, LiveAgent agent) {
        if (by.equals("task") || taskId.isPresent()) {
            return;
        }
        for (var executor : agent.executors().values()) {
            var key = UsageKey.of(state, executor);
            if (filter.matches(key)) {
                allocate(group(key, agent), executor.info().resources());
            }
        }
    }

    private Row allocate(Group group, Resources resources) {
        var row = rows.computeIfAbsent(group, Row::new);
        row.allocated = row.allocated.plus(Quantities.of(resources));
        return row;
    }

    private Group group(UsageKey key, LiveAgent agent) {
        return by.equals("agent")
                ? group(agent)
                : new Group(by.equals("role") ? RowName.ofRole(key) : RowName.ofWorkload(key), "", "", "", "");
    }

    private static Group group(LiveAgent agent) {
        return new Group(RowName.NONE, agent.id().value(), agent.info().hostname(), "", "");
    }
}
