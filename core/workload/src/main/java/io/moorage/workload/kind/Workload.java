package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.offer.WaitingWork;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A builder for the report on one workload that the CLI and the web UI show. */
@Stable
public final class Workload {
    /** The progress of a workload. {@code moor run} waits until it is ready, has succeeded or has failed. */
    public enum State {
        WAITING,
        STARTING,
        READY,
        /** Work that will finish is in progress. {@code moor run} waits for it without a timeout. */
        RUNNING,
        STOPPING,
        SUCCEEDED,
        FAILED
    }

    private final Role role;
    private final ObjectNode json = JsonText.object();
    private final List<String> scalable = new ArrayList<>();
    private final List<WaitingWork> waiting = new ArrayList<>();
    private final List<AgentId> unreachable = new ArrayList<>();
    private final Set<AgentId> volumeAgents = new HashSet<>();
    private Optional<State> state = Optional.empty();
    private Optional<String> fault = Optional.empty();
    private Optional<String> alert = Optional.empty();
    private Optional<TaskId> failedTask = Optional.empty();
    private List<Action> actions = List.of();
    private Optional<BiConsumer<Change, TaskId>> replacement = Optional.empty();
    private long readyTotal;
    private long desiredTotal;
    private boolean complete = true;
    private Optional<Runnable> moreTasks = Optional.empty();

    /** Starts a report. Callers that are confined to other roles do not see it. */
    public Workload(String id, Role role) {
        this.role = role;
        json.put("id", id).put("role", role.value()).put("message", "");
        Stream.of("components", "endpoints", "hints", "tasks", "waiting").forEach(json::putArray);
    }

    /** Sets the state. The default is READY when each component has its desired count, else STARTING or WAITING. */
    public Workload state(State value) {
        state = Optional.of(value);
        return this;
    }

    /** Sets one line on the current step or the cause of a failure. A new message counts as progress. */
    public Workload message(String message) {
        json.put("message", message);
        return this;
    }

    /** Adds a lasting fact. Unlike the message, it is no progress and no cause of waiting. */
    public Workload note(String text) {
        json.withArrayProperty("notes").add(text);
        return this;
    }

    /**
     * Adds a lasting fault that does not stop the workload. It is a note, and the first one also follows the message.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload fault(String text) {
        fault = fault.or(() -> Optional.of(text));
        return note(text);
    }

    /**
     * Adds a {@link #fault} that needs a person, such as backups that fail. The first one is a problem of the cluster, and is alerted.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload alert(String text) {
        alert = alert.or(() -> Optional.of(text));
        return fault(text);
    }

    /** Marks a workload that works while its size changes. It is shown as scaling instead of starting. */
    public Workload scaling() {
        json.put("scaling", true);
        return this;
    }

    /** Adds a named set of similar tasks whose size is fixed, such as a cluster's head. */
    public Workload component(String name, int ready, int desired) {
        readyTotal += ready;
        desiredTotal += desired;
        complete &= ready == desired;
        add("components")
                .put("name", name)
                .put("ready", ready)
                .put("desired", desired)
                .put("scalable", scalable.contains(name));
        return this;
    }

    /** Adds a component that {@code moor scale} can resize, such as a cluster's workers. */
    public Workload scalableComponent(String name, int ready, int desired) {
        scalable.add(name);
        return component(name, ready, desired);
    }

    /** Adds an address at which users reach the workload. The web UI links HTTP and HTTPS URLs. */
    public Workload endpoint(String name, String address) {
        add("endpoints").put("name", name).put("address", address);
        return this;
    }

    /** Adds a suggested next step, such as the command that submits a job. */
    public Workload hint(String title, String command) {
        add("hints").put("title", title).put("command", command);
        return this;
    }

    /** Adds a task. Include recent terminal tasks whose output {@code moor logs} should print. */
    public Workload task(String component, TaskId taskId, AgentId agentId, TaskState taskState) {
        if (taskState == TaskState.TASK_UNREACHABLE) {
            unreachable.add(agentId);
        } else if (taskState == TaskState.TASK_FAILED || taskState == TaskState.TASK_ERROR) {
            failedTask = Optional.of(taskId);
        }
        add("tasks")
                .put("id", taskId.value())
                .put("component", component)
                .put("agentId", agentId.value())
                .put("state", taskState.name());
        return this;
    }

    /**
     * Adds a task of a revocable component.
     *
     * @param revocable false if the task holds regular resources after too many evictions
     * @param evictions the evictions of the tasks that it replaces
     */
    public Workload task(
            String component, TaskId taskId, AgentId agentId, TaskState taskState, boolean revocable, int evictions) {
        task(component, taskId, agentId, taskState);
        json.withObject("/tasks/" + (json.path("tasks").size() - 1))
                .put("revocable", revocable)
                .put("evictions", evictions);
        return this;
    }

    /** Marks a workload that has revocable tasks, and sets the sum of their evictions. */
    public Workload revocable(int evictions) {
        json.put("revocable", true).put("evictions", evictions);
        return this;
    }

    /** Notes that an agent holds a persistent volume of the workload, for the warning that marking it gone loses data. */
    public Workload volumeOn(AgentId agentId) {
        volumeAgents.add(agentId);
        return this;
    }

    /** Reports whether only tasks of the workload's user can connect to its ports. By default nothing is shown. */
    public Workload portsProtected(boolean protect) {
        json.put("protected", protect);
        return this;
    }

    /** Names the task that a notification refers to. By default, it is the failed task that was added last. */
    public Workload latestFailure(TaskId task) {
        failedTask = Optional.of(task);
        return this;
    }

    /** Adds the placement report of a component, for {@code moor explain}. */
    @Experimental
    public Workload waiting(WaitingWork work) {
        waiting.add(work);
        add("waiting").setAll(work.toJson());
        return this;
    }

    /**
     * Adds a workload that this one owns, with its tasks and the reasons why it waits.
     *
     * @param report the report of the child's own kind; empty if the child does not exist yet
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload child(String kind, String id, String component, JsonNode report) {
        var entry = add("children")
                .put("kind", kind)
                .put("id", report.path("id").asText(id))
                .put("state", report.path("state").asText(State.WAITING.name()))
                .put("message", report.path("message").asText())
                .put("ready", report.path("ready").asLong())
                .put("desired", report.path("desired").asLong());
        report.optional("children").ifPresent(nested -> entry.set("children", nested));
        for (var task : report.path("tasks")) {
            task(
                    component,
                    new TaskId(task.path("id").asText()),
                    new AgentId(task.path("agentId").asText()),
                    TaskState.valueOf(task.path("state").asText()));
            task.optional("frameworkId")
                    .ifPresent(framework -> json.withObject(
                                    "/tasks/" + (json.path("tasks").size() - 1))
                            .set("frameworkId", framework));
        }
        report.path("waiting").forEach(json.withArrayProperty("waiting")::add);
        return this;
    }

    /**
     * Sets the kind's own status, for scripts. It must not contain secret values.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload status(JsonNode status) {
        json.set("status", status);
        return this;
    }

    /** Sets the current definition. It must not contain secret values. */
    public Workload definition(JsonNode definition) {
        json.set("definition", definition);
        return this;
    }

    /**
     * Marks a workload that a user has paused.
     *
     * @since 0.6
     */
    public Workload paused() {
        json.put("paused", true);
        return this;
    }

    /**
     * Marks a workload that has no tasks until a request wakes it. It counts as ready, and its list entry desires no task.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload asleep() {
        json.put("asleep", true);
        return state(State.READY);
    }

    /**
     * Adds the actions and the replacement of single tasks that a supervisor provides, unless the kind has its own.
     *
     * @since 0.6
     */
    @Experimental
    public Workload supervised(List<Action> provided, BiConsumer<Change, TaskId> replace) {
        actions = provided;
        replacement = Optional.of(replace);
        return this;
    }

    /**
     * Marks work that ends. {@code moor run} fails if it can never be placed, and does not repeat it once it has ended.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload finite(Optional<Instant> endedAt) {
        json.put("lifetime", "finite");
        endedAt.ifPresent(at -> json.put("endedAt", at.toString()));
        return this;
    }

    /**
     * Marks a workload whose tasks are separate runs. {@code moor logs --follow} ends with the current one.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload recurring() {
        json.put("lifetime", "recurring");
        return this;
    }

    /**
     * Names the workload that is the latest run. Its tasks stand for those of this one.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload latestRun(String kind, String id) {
        json.putObject("latestRun").put("kind", kind).put("id", id);
        return this;
    }

    /**
     * Sets the words with which {@code moor run} ends. The cause and the remedy are printed only for a failure.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload result(String summary, String cause, String remedy) {
        json.withObjectProperty("result")
                .put("summary", summary)
                .put("cause", cause)
                .put("remedy", remedy);
        return this;
    }

    /**
     * Sets a sentence that {@code moor run} prints once while it waits.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload advice(String text) {
        json.put("advice", text);
        return this;
    }

    /**
     * Adds a cell to the workload's row. The kind then has a table of its own in {@code moor ps}, with these columns only.
     * The CLI shows a cell that is a past time in ISO 8601 as "5 min ago", and does the same for the times in a {@link #detail}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload column(String title, String text) {
        json.withObjectProperty("columns").put(title, text);
        return this;
    }

    /**
     * Adds a log that {@code moor logs} prints instead of those of the tasks.
     *
     * @param filePrefix what precedes {@code stdout} and {@code stderr} in the sandbox
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload log(TaskId task, AgentId agent, String filePrefix) {
        writeLog(add("logs"), task, agent, filePrefix);
        return this;
    }

    /**
     * Names the {@link #log} whose last lines explain a failure. By default, it is that of the first failed task.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload failureLog(TaskId task, AgentId agent, String filePrefix) {
        writeLog(json.putObject("failureLog"), task, agent, filePrefix);
        return this;
    }

    /**
     * Sets what adds the running tasks that a long report leaves out. It runs only for a request that needs them all.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Workload moreTasks(Runnable adder) {
        moreTasks = Optional.of(adder);
        return this;
    }

    /** Adds the {@link #moreTasks}, or else reports that there are some. */
    Workload withAllTasks(boolean wanted) {
        moreTasks.ifPresent(adder -> {
            if (wanted) {
                adder.run();
            } else {
                json.put("moreTasks", true);
            }
        });
        return this;
    }

    private static void writeLog(ObjectNode log, TaskId task, AgentId agent, String filePrefix) {
        log.put("taskId", task.value()).put("agentId", agent.value()).put("filePrefix", filePrefix);
    }

    /** Sets the kind's own word for the state, such as "asleep". The CLI shows it instead of the state. */
    @Experimental(since = "0.6")
    public Workload phase(String word) {
        json.put("phase", word);
        return this;
    }

    /** Sets the text after the phase in the first line of {@code moor describe}, instead of the components' counts. */
    @Experimental(since = "0.6")
    public Workload summary(String text) {
        json.put("summary", text);
        return this;
    }

    /** Adds a labelled line to {@code moor describe}. A label may be repeated. */
    @Experimental(since = "0.6")
    public Workload detail(String label, String text) {
        add("details").put("label", label).put("text", text);
        return this;
    }

    /** Adds a table to {@code moor describe}. The CLI shows the IDs in a column "AGENT" as names. */
    @Experimental(since = "0.6")
    public Workload table(List<String> titles, List<List<String>> rows) {
        if (rows.stream().anyMatch(row -> row.size() != titles.size())) {
            throw new IllegalArgumentException(
                    "Each row of the table %s needs a cell for each title.".formatted(titles));
        }
        var table = add("tables");
        titles.forEach(table.putArray("titles")::add);
        var list = table.putArray("rows");
        rows.forEach(row -> row.forEach(list.addArray()::add));
        return this;
    }

    /** Adds a line that {@code moor run} prints once the workload works, such as its public URL. */
    @Experimental(since = "0.6")
    public Workload afterRun(String text) {
        json.withArrayProperty("afterRun").add(text);
        return this;
    }

    /** Adds a line that {@code moor rm} prints, such as where the workload's data stays. */
    @Experimental(since = "0.6")
    public Workload afterRemoval(String text) {
        json.withArrayProperty("afterRemoval").add(text);
        return this;
    }

    /** Has {@code moor rm --purge} destroy the volumes that the definition declares without a name. */
    @Experimental(since = "0.6")
    public Workload ownsVolumes() {
        json.put("ownsVolumes", true);
        return this;
    }

    /** Keeps the definition out of {@code moor describe} and the console, because a client generates it. */
    @Experimental(since = "0.6")
    public Workload generatedDefinition() {
        json.put("generatedDefinition", true);
        return this;
    }

    /** Has {@code moor describe} show the certificates that the master keeps for the workload's routes. */
    @Experimental(since = "0.6")
    public Workload usesCertificates() {
        json.put("usesCertificates", true);
        return this;
    }

    /**
     * Adds facts to the task that was added last.
     *
     * @param health such as "healthy" or "not ready"; empty if the task has no check
     * @param outdated whether it runs an earlier version
     */
    @Experimental(since = "0.6")
    public Workload taskDetails(
            String host, List<Integer> ports, String health, Optional<Instant> startedAt, boolean outdated) {
        var task = json.withObject("/tasks/" + (json.path("tasks").size() - 1))
                .put("host", host)
                .put("health", health)
                .put("outdated", outdated);
        ports.forEach(task.putArray("ports")::add);
        startedAt.ifPresent(at -> task.put("startedAt", at.toString()));
        return this;
    }

    String id() {
        return json.path("id").asText();
    }

    boolean isPaused() {
        return json.has("paused");
    }

    List<Action> actions() {
        return actions;
    }

    Optional<BiConsumer<Change, TaskId>> replacement() {
        return replacement;
    }

    Optional<ObjectNode> definition() {
        return json.get("definition") instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
    }

    Role role() {
        return role;
    }

    /** Returns whether a scalable component, or the only one if the name is empty, has at least this desired count. */
    boolean desires(String component, int count) {
        var name = component.isEmpty() && scalable.size() == 1 ? scalable.getFirst() : component;
        return json.path("components")
                .valueStream()
                .anyMatch(each -> each.path("name").asText().equals(name)
                        && each.path("desired").asInt() >= count);
    }

    List<String> scalable() {
        return scalable;
    }

    State state() {
        var incomplete = readyTotal == 0 && json.path("tasks").isEmpty() ? State.WAITING : State.STARTING;
        return state.orElse(complete ? State.READY : incomplete);
    }

    ListEntry toListEntry(Instant now) {
        var entry = new ListEntry(id(), role, readyTotal, json.has("asleep") ? 0 : desiredTotal)
                .status(
                        isPaused() && state() != State.FAILED
                                ? ListEntry.Status.PAUSED
                                : ListEntry.Status.valueOf(state().name()),
                        json.path("message").asText());
        failedTask.ifPresent(entry::failedTask);
        alert.ifPresent(entry::alert);
        if (json.has("revocable")) {
            entry.revocable(json.path("evictions").asInt());
        }
        unreachable.forEach(agent -> entry.unreachable(agent, volumeAgents.contains(agent)));
        waiting.stream().filter(work -> work.waiting() > 0).findFirst().ifPresent(work -> entry.waiting(work, false));
        if (state() == State.WAITING || state() == State.STARTING) {
            waiting.stream()
                    .filter(work -> work.waiting() > 0
                            && work.ledger()
                                    .map(ledger -> ListEntry.overdue(ledger, now))
                                    .orElse(true))
                    .findFirst()
                    .ifPresent(entry::unschedulable);
        }
        return entry;
    }

    ObjectNode toJson(String kind) {
        if (state() != State.STARTING) {
            json.remove("scaling");
        }
        ObjectNode report = JsonText.object()
                .put("kind", kind)
                .put("state", state().name())
                .put("ready", readyTotal)
                .put("desired", desiredTotal)
                .setAll(json);
        var message = json.path("message").asText();
        fault.ifPresent(
                text -> report.put("message", message.isEmpty() ? text : message.replaceFirst("\\.?$", ". ") + text));
        return report;
    }

    private ObjectNode add(String array) {
        return json.withArrayProperty(array).addObject();
    }
}
