package io.moorage.master.lists;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskStatus;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.WorkloadName;
import io.moorage.master.history.Chronicle;
import io.moorage.master.history.TaskStory;
import io.moorage.master.plugins.status.PluginListing;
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
    private final Chronicle history;
    private final Map<FrameworkId, Owner> owners = new HashMap<>();

    /** A framework. The plugin and kind are empty unless it serves a workload kind. */
    private record Owner(String name, String plugin, String kind) {}

    TaskSource(ClusterState state, Chronicle history, List<PluginListing> plugins) {
        this.state = state;
        this.history = history;
        var kinds = new HashMap<PluginId, String>();
        plugins.forEach(plugin -> plugin.description().kinds().forEach(kind -> kinds.putIfAbsent(plugin.id(), kind)));
        state.decided().frameworks().forEach((id, framework) -> {
            var plugin = framework.plugin().filter(kinds::containsKey);
            owners.put(
                    id,
                    new Owner(
                            framework.info().name(),
                            plugin.map(PluginId::value).orElse(""),
                            plugin.map(kinds::get).orElse("")));
        });
    }

    ClusterState state() {
        return state;
    }

    /** Returns whether an agent's rows would be the same as those of an earlier source. */
    Predicate<LiveAgent> unchangedSince(TaskSource earlier) {
        boolean sameOwners = owners.equals(earlier.owners);
        var killing = state.decided().killIntents().keySet().stream()
                .flatMap(key -> current(key).stream())
                .map(LiveTask::agentId)
                .collect(Collectors.toSet());
        return agent -> sameOwners && !killing.contains(agent.id()) && earlier.hasSame(agent);
    }

    @SuppressWarnings("ReferenceEquality") // States share their unchanged agents, and equals would visit every task.
    private boolean hasSame(LiveAgent agent) {
        return state.agent(agent.id()).filter(known -> known == agent).isPresent();
    }

    Stream<TaskRow> on(LiveAgent agent) {
        return agent.tasks().values().stream()
                .map(task -> row(story(task), agent.info().hostname()));
    }

    /** Adds the latest update if the history has not recorded it yet, because the row may be reused for long. */
    private TaskStory story(LiveTask task) {
        var story = history.story(task);
        var missing = task.status()
                .filter(update ->
                        update.timestamp().isAfter(story.statuses().getLast().timestamp()));
        return missing.isEmpty()
                ? story
                : new TaskStory(
                        task.key(),
                        task.info(),
                        task.role(),
                        task.agentId(),
                        task.latest(),
                        Stream.concat(story.statuses().stream(), missing.stream())
                                .toList());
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
                .map(this::story)
                .or(() -> past(key.frameworkId())
                        .filter(task -> task.key().equals(key))
                        .findFirst())
                .map(this::row);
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

    private Stream<TaskStory> past(FrameworkId id) {
        var past = history.framework(id);
        return Stream.concat(past.unreachable().stream(), past.completed().reversed().stream());
    }

    private TaskRow row(TaskStory task) {
        return row(
                task,
                state.decided()
                        .agent(task.agentId())
                        .map(AdmittedAgent::hostname)
                        .orElse(""));
    }

    private TaskRow row(TaskStory task, String hostname) {
        var owner = owners.getOrDefault(task.key().frameworkId(), new Owner("", "", ""));
        return new TaskRow(
                task,
                owner.name,
                hostname,
                kind(owner, task.info()),
                workload(owner, task.info()),
                TaskRow.status(task, state.decided().killIntents().containsKey(task.key())),
                TaskRow.latest(task).map(TaskStatus::timestamp).orElse(null));
    }

    /** Returns the kind and the ID of a task's workload. */
    List<String> kindAndWorkload(LiveTask task) {
        var owner = owners.getOrDefault(task.key().frameworkId(), new Owner("", "", ""));
        return List.of(kind(owner, task.info()), workload(owner, task.info()));
    }

    /** Returns the kind and the ID of each workload that a demand may belong to. Its ID may name a part: {@code ID/PART} or {@code WORKFLOW--STEP}. */
    List<List<String>> kindsAndWorkloads(FrameworkId frameworkId, String demandId) {
        var owner = owners.getOrDefault(frameworkId, new Owner("", "", ""));
        if (owner.plugin.equals("service")) {
            return List.of(List.of("service", demandId), List.of("pod", demandId));
        }
        int end = owner.plugin.equals("batch") ? demandId.lastIndexOf("--") : demandId.indexOf('/');
        var own = List.of(owner.kind, demandId);
        return end > 0 ? List.of(own, List.of(owner.kind, demandId.substring(0, end))) : List.of(own);
    }

    private static String kind(Owner owner, TaskInfo task) {
        if (owner.plugin.equals("service")) {
            return task.group().isEmpty() ? "service" : "pod";
        }
        return owner.kind;
    }

    private static String workload(Owner owner, TaskInfo task) {
        return switch (owner.plugin) {
            case "" -> "";
            case "batch" -> submission(task);
            default -> WorkloadName.of(owner.plugin, task).id();
        };
    }

    /** The history drops the environment, which leaves only the name of a step's task: {@code WORKFLOW--STEP}. */
    private static String submission(TaskInfo task) {
        var environment = task.command().environment();
        int separator = task.name().lastIndexOf("--");
        return environment.isEmpty() && separator > 0
                ? task.name().substring(0, separator)
                : environment.getOrDefault("MOORAGE_WORKFLOW", task.name());
    }
}
