package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.Sight;
import io.moorage.engine.state.VolumeDisk;
import io.moorage.link.volume.NamedVolume;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.reclaim.Lending;
import io.moorage.master.usage.EvictionLog;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.UsageKey;
import io.moorage.workload.list.ListQuery;
import io.moorage.workload.list.Listing;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The current allocation and the latest measurements, by task, workload, agent or role. Serves one request. */
public final class CurrentUsage {
    private static final Duration EVICTIONS_PERIOD = Duration.ofHours(1);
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
        Quantities lent = Quantities.NONE;
        Quantities usedByRevocable = Quantities.NONE;
        Optional<Quantities> capacity = Optional.empty();
        Quantities reclaimed = Quantities.NONE;
        int revocableTasks;
        int evictions;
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
                    .put("measuredTasks", measuredTasks)
                    .put("revocableTasks", revocableTasks)
                    .put("evictions", evictions);
            // A task shows its own size; a sum leaves out what overlaps other requests.
            json.set("allocated", UsageJson.all(group.taskId().isEmpty() ? allocated : allocated.plus(lent)));
            json.set("revocableInUse", UsageJson.all(lent));
            if (measuredTasks > 0 || tasks == 0) {
                json.set("used", UsageJson.measurable(used));
                json.set("usedByRevocable", UsageJson.measurable(usedByRevocable));
            }
            capacity.ifPresent(total -> {
                json.set("capacity", UsageJson.all(total));
                json.set("reclaimed", UsageJson.measurable(reclaimed));
            });
            return json;
        }

        void add(Row other) {
            allocated = allocated.plus(other.allocated);
            used = used.plus(other.used);
            lent = lent.plus(other.lent);
            usedByRevocable = usedByRevocable.plus(other.usedByRevocable);
            capacity = other.capacity.map(capacity.orElse(Quantities.NONE)::plus);
            reclaimed = reclaimed.plus(other.reclaimed);
            tasks += other.tasks;
            measuredTasks += other.measuredTasks;
            revocableTasks += other.revocableTasks;
            evictions += other.evictions;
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
    public ObjectNode read(ClusterState state, UsageTable table, EvictionLog log, Sight sight, Instant now) {
        for (var agent : state.agents()) {
            if (agentId.map(agent.id().value()::equals).orElse(true)) {
                addTasks(state, agent, table);
                addExecutors(state, agent);
                if (by.equals("agent")) {
                    var row = rows.computeIfAbsent(group(agent), Row::new);
                    row.capacity = Optional.of(Quantities.of(agent.info().resources()));
                    row.reclaimed = Quantities.of(Lending.reclaimed(agent));
                }
            }
        }
        if (!by.equals("task") && taskId.isEmpty()) {
            state.decided().volumes().all().forEach(volume -> addVolume(state, volume));
            RecentEvictions.select(log, sight, filter, agentId).stream()
                    .filter(eviction -> eviction.at().isAfter(now.minus(EVICTIONS_PERIOD)))
                    .forEach(eviction -> addEviction(state, eviction));
        }
        var totals = new Row(new Group(RowName.NONE, "", "", "", ""));
        rows.values().forEach(totals::add);
        return query.page(rows.values(), Row::json).put("at", now.toString()).set("totals", totals.json());
    }

    private void addVolume(ClusterState state, NamedVolume volume) {
        var key = UsageKey.of(volume);
        boolean elsewhere =
                agentId.isPresent() && !agentId.equals(volume.holder().map(AgentId::value));
        if (volume.destroyedAt().isPresent() || elsewhere || !filter.matches(key)) {
            return;
        }
        var group = by.equals("agent")
                ? volume.holder().flatMap(state::agent).map(CurrentUsage::group)
                : Optional.of(group(key));
        group.map(known -> rows.computeIfAbsent(known, Row::new))
                .ifPresent(row -> row.allocated = row.allocated.plus(Quantities.of(VolumeDisk.of(volume))));
    }

    /** A role or workload whose tasks were all evicted still gets a row. */
    private void addEviction(ClusterState state, EvictionLog.Entry eviction) {
        var group = by.equals("agent")
                ? state.agent(eviction.agentId()).map(CurrentUsage::group)
                : Optional.of(group(eviction.account()));
        group.ifPresent(known -> rows.computeIfAbsent(known, Row::new).evictions++);
    }

    private void addTasks(ClusterState state, LiveAgent agent, UsageTable table) {
        for (var task : agent.tasks().values()) {
            var id = task.key().taskId().value();
            if (task.latest().terminal() || !taskId.map(id::equals).orElse(true)) {
                continue;
            }
            var key = UsageKey.charged(state, task.key().frameworkId(), task.role(), task.info());
            if (filter.matches(key)) {
                var group = by.equals("task")
                        ? new Group(
                                RowName.ofWorkload(key),
                                agent.id().value(),
                                agent.info().hostname(),
                                task.key().frameworkId().value(),
                                id)
                        : group(key, agent);
                var row = allocate(group, agent, task.info().resources());
                boolean revocable = Lending.revocable(task.info());
                row.tasks++;
                row.revocableTasks += revocable ? 1 : 0;
                table.find(task.key()).ifPresent(sample -> {
                    var used = Quantities.of(sample.usage());
                    row.used = row.used.plus(used);
                    row.usedByRevocable = row.usedByRevocable.plus(revocable ? used : Quantities.NONE);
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
                allocate(group(key, agent), agent, executor.info().resources());
            }
        }
    }

    private Row allocate(Group group, LiveAgent agent, Resources resources) {
        var row = rows.computeIfAbsent(group, Row::new);
        row.allocated = row.allocated.plus(Quantities.of(Lending.allocated(agent, resources)));
        row.lent = row.lent.plus(Quantities.of(Lending.lent(agent, resources)));
        return row;
    }

    private Group group(UsageKey key, LiveAgent agent) {
        return by.equals("agent") ? group(agent) : group(key);
    }

    private Group group(UsageKey key) {
        return new Group(by.equals("role") ? RowName.ofRole(key) : RowName.ofWorkload(key), "", "", "", "");
    }

    private static Group group(LiveAgent agent) {
        return new Group(RowName.NONE, agent.id().value(), agent.info().hostname(), "", "");
    }
}
