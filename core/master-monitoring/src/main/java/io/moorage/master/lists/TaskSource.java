package io.moorage.master.lists;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.WorkloadIds;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.PluginTraits;
import io.moorage.link.PluginTraits.Naming;
import io.moorage.link.WorkloadName;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.RecordedTask;
import io.moorage.master.plugins.status.PluginListing;
import io.moorage.master.taskindex.AgentTasks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads task rows from a state and from the history of the tasks that have left it. */
final class TaskSource {
    private final ClusterState state;
    private final ClusterHistory history;
    private final Map<FrameworkId, Owner> owners = new HashMap<>();

    /** A framework. It has no kinds unless it is a plugin that serves some. */
    record Owner(String name, List<String> kinds, PluginTraits traits) {
        static final Owner UNKNOWN = new Owner("", List.of(), PluginTraits.NONE);

        boolean hasSteps() {
            return traits.naming() == Naming.STEPS;
        }

        String kind(TaskInfo task) {
            if (kinds.isEmpty()) {
                return "";
            }
            return traits.naming() == Naming.INSTANCES && !task.group().isEmpty() ? kinds.getLast() : kinds.getFirst();
        }

        String workload(TaskInfo task) {
            return kinds.isEmpty() ? "" : WorkloadName.submitted(traits, task);
        }
    }

    TaskSource(ClusterState state, ClusterHistory history, List<PluginListing> plugins) {
        this.state = state;
        this.history = history;
        var kinds = new HashMap<PluginId, List<String>>();
        plugins.forEach(plugin -> kinds.put(plugin.id(), plugin.description().kinds()));
        state.decided()
                .frameworks()
                .forEach((id, framework) -> owners.put(
                        id,
                        new Owner(
                                framework.info().name(),
                                framework.plugin().map(kinds::get).orElse(List.of()),
                                framework.traits())));
    }

    ClusterState state() {
        return state;
    }

    /** Returns whether an agent's rows would be the same as those of an earlier source. */
    Predicate<LiveAgent> unchangedSince(TaskSource earlier) {
        boolean sameOwners = owners.equals(earlier.owners);
        var killing = Stream.concat(killingAgents(), earlier.killingAgents()).collect(Collectors.toSet());
        return agent -> sameOwners && !killing.contains(agent.id()) && earlier.hasSame(agent);
    }

    private Stream<AgentId> killingAgents() {
        return state.decided().killIntents().keySet().stream()
                .flatMap(key -> current(key).stream())
                .map(LiveTask::agentId);
    }

    /** An agent's reports of its disk and its use change it all the time, but not its tasks. */
    @SuppressWarnings("ReferenceEquality") // States share their unchanged parts, and equals would visit every task.
    private boolean hasSame(LiveAgent agent) {
        return state.agent(agent.id())
                .filter(known -> known.tasks() == agent.tasks()
                        && known.info().hostname().equals(agent.info().hostname()))
                .isPresent();
    }

    List<TaskRow> rows(LiveAgent agent, AgentTasks.Group group) {
        var place = place(group.frameworkId(), agent.id());
        return group.tasks().stream()
                .<TaskRow>map(task -> new TaskRow.Live(place, task, killing(task.key())))
                .toList();
    }

    private boolean killing(TaskKey key) {
        var intents = state.decided().killIntents();
        return !intents.isEmpty() && intents.containsKey(key);
    }

    /** Returns the ended and unreachable tasks. */
    Stream<TaskRow> removed() {
        // The history may be a turn ahead of the state, and frameworks may reuse task IDs.
        var listed = new HashSet<TaskKey>();
        return owners.keySet().stream()
                .flatMap(this::past)
                .filter(task -> current(task.agentId(), task.key()).isEmpty()
                        && current(task.key()).isEmpty()
                        && listed.add(task.key()))
                .map(this::row);
    }

    Optional<TaskRow> find(TaskKey key) {
        return current(key)
                .<TaskRow>map(task -> new TaskRow.Live(place(key.frameworkId(), task.agentId()), task, killing(key)))
                .or(() -> past(key.frameworkId())
                        .filter(task -> task.key().equals(key))
                        .findFirst()
                        .map(this::row));
    }

    private Optional<LiveTask> current(TaskKey key) {
        return state.live()
                .framework(key.frameworkId())
                .map(framework -> framework.tasks().get(key.taskId()))
                .flatMap(agent -> current(agent, key));
    }

    private Optional<LiveTask> current(AgentId agentId, TaskKey key) {
        return state.agent(agentId).map(agent -> agent.tasks().get(key));
    }

    private Stream<RecordedTask> past(FrameworkId id) {
        var past = history.framework(id);
        return Stream.concat(past.unreachable().stream(), past.completed().reversed().stream());
    }

    private TaskRow row(RecordedTask task) {
        return new TaskRow.Past(place(task.key().frameworkId(), task.agentId()), task, killing(task.key()));
    }

    private TaskRow.Place place(FrameworkId framework, AgentId agent) {
        var hostname = state.agent(agent)
                .map(live -> live.info().hostname())
                .or(() -> state.decided().agent(agent).map(AdmittedAgent::hostname));
        return new TaskRow.Place(owners.getOrDefault(framework, Owner.UNKNOWN), agent, hostname.orElse(""), history);
    }

    /** Returns the kind and the ID of a task's workload. */
    List<String> kindAndWorkload(LiveTask task) {
        var owner = owners.getOrDefault(task.key().frameworkId(), Owner.UNKNOWN);
        return List.of(owner.kind(task.info()), owner.workload(task.info()));
    }

    /** Returns the kind and the ID of each workload that a demand may belong to. Its ID may name a part: {@code ID/PART} or {@code WORKFLOW--STEP}. */
    List<List<String>> kindsAndWorkloads(FrameworkId frameworkId, String demandId) {
        var owner = owners.getOrDefault(frameworkId, Owner.UNKNOWN);
        int end = switch (owner.traits.naming()) {
            case INSTANCES -> -1;
            case STEPS -> demandId.lastIndexOf("--");
            case MEMBERS, NAMES, NUMBERED -> demandId.indexOf('/');
        };
        var ids = end > 0 ? List.of(demandId, WorkloadIds.ofFlat(demandId.substring(0, end))) : List.of(demandId);
        return owner.kinds.stream()
                .flatMap(kind -> ids.stream().map(id -> List.of(kind, id)))
                .toList();
    }
}
