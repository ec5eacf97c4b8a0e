package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.volumes.VolumeCommands;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A workload of any kind, as its plugin reports it. */
public final class WorkloadReport implements Workload {
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

    private final KindClient client;
    private final JsonNode json;

    /** Whether the user has named the kind, so that the JSON output keeps the shape that all kinds share. */
    private final boolean qualified;

    public WorkloadReport(KindClient client, JsonNode json) {
        this(client, json, false);
    }

    private WorkloadReport(KindClient client, JsonNode json, boolean qualified) {
        this.qualified = qualified;
        this.client = client;
        this.json = json;
    }

    /** Returns the table of workloads that have the same columns. */
    public static Table columns(List<WorkloadReport> workloads, Instant now) {
        var titles = workloads.stream()
                .flatMap(one -> one.json.path("columns").propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                .toList();
        var table = new Table(titles.toArray(String[]::new));
        workloads.forEach(one -> table.row(titles.stream()
                .map(title -> Listing.cell(one.json.path("columns").path(title).asText(), now))
                .toArray(String[]::new)));
        return table;
    }

    @Override
    public List<String> children() {
        return list("children").stream()
                .map(child ->
                        child.path("kind").asText() + ":" + child.path("id").asText())
                .toList();
    }

    /** Returns whether it is work that ends. */
    public boolean isFinite() {
        return json.path("lifetime").asText().equals("finite");
    }

    /** Returns whether its tasks are separate runs. */
    public boolean isRecurring() {
        return json.path("lifetime").asText().equals("recurring");
    }

    public KindClient client() {
        return client;
    }

    public JsonNode json() {
        return json;
    }

    @Override
    public String kind() {
        return client.name();
    }

    @Override
    public String id() {
        return json.path("id").asText();
    }

    /** Returns {@code KIND:ID}, which is unique in the cluster. */
    @Override
    public String label() {
        return client.reference(id());
    }

    /** Returns the ID if the kind has a summary of its own, and otherwise the label. */
    public String name() {
        return json.has("summary") ? id() : label();
    }

    /** Returns the kind of the definition that creates this workload. */
    public String definedAs() {
        return json.path("definedAs").asText(kind());
    }

    public WorkloadReport qualified() {
        return new WorkloadReport(client, json, true);
    }

    public boolean isQualified() {
        return qualified;
    }

    public Optional<Rollout> rollout() {
        return json.optional("rollout").map(Rollout::new);
    }

    @Override
    public boolean replacesTasks() {
        return json.has("rollout");
    }

    /** Returns what a command prints as JSON: the kind's own output, or else this report. */
    public JsonNode output(Verb verb, String command) {
        return verb.json()
                ? client.output(command, id()).map(JsonNode.class::cast).orElseGet(this::stableJson)
                : json;
    }

    /** Returns the report without the rollout, which changes with every read. */
    JsonNode stableJson() {
        return json.<ObjectNode>deepCopy().without("rollout");
    }

    private boolean scalable() {
        return list("components").stream()
                .anyMatch(part -> part.path("scalable").asBoolean());
    }

    /** Returns the tasks whose kind reports their host and health. */
    public List<Task> placedTasks() {
        return list("tasks").stream()
                .filter(task -> task.has("host"))
                .map(Task::new)
                .toList();
    }

    @Override
    public List<Sandbox> sandboxes() {
        if (replacesTasks()) {
            return replacedSandboxes();
        }
        if (json.has("latestRun")) {
            return latestRun().sandboxes();
        }
        var tasks = sharesSandboxes()
                ? Json.elements(client.get(id()).json.path("logs")).stream()
                        .map(log -> Sandbox.of(client.master(), client.frameworkId(), log))
                        .toList()
                : list("tasks").stream().map(this::sandbox).toList();
        if ((tasks.isEmpty() && !isFinite()) || tasks.size() > LOG_TASKS_MAX) {
            throw FailedException.refused(
                    "Cannot show the logs of '%s'.".formatted(label()),
                    tasks.isEmpty() ? "It has no tasks." : TOO_MANY_TASKS,
                    "Inspect it with 'moor describe %s'.".formatted(label()));
        }
        return tasks;
    }

    @Override
    public boolean sharesSandboxes() {
        return json.has("logs");
    }

    private WorkloadReport latestRun() {
        return KindClient.named(client.master(), json.at("/latestRun/kind").asText())
                .get(json.at("/latestRun/id").asText());
    }

    /** Returns the error for a workload that has failed, in its own words if it has any, with the last lines of a log. */
    FailedException failure() {
        var framework = client.frameworkId().isEmpty()
                ? KindClient.named(client.master(), kind()).frameworkId()
                : client.frameworkId();
        var result = json.path("result");
        return FailedException.refused(
                result.path("summary").asText("'%s' has failed.".formatted(label())),
                result.path("cause").asText(progress())
                        + json.optional("failureLog")
                                .map(log -> Sandbox.of(client.master(), framework, log)
                                        .lastLines())
                                .orElse(""),
                result.path("remedy").asText("Read the output with 'moor logs %s --stderr'.".formatted(label())));
    }

    /** A task that is still starting may have no logs yet, so the last one that has ended is more useful. */
    private List<Sandbox> replacedSandboxes() {
        var tasks = placedTasks();
        var started = tasks.stream()
                .filter(task -> !task.state().matches("staging|starting"))
                .toList();
        if (!started.isEmpty() || (!tasks.isEmpty() && lastExit().isEmpty())) {
            return (started.isEmpty() ? tasks : started)
                    .stream().map(task -> sandbox(task.json())).toList();
        }
        // The list of exits leaves out the tasks that were stopped for a sleep.
        var history = new PastTasks(client.master()).of(plugin(), id());
        var last = json.at("/rollout/asleep").asBoolean()
                ? history.lastExit().stream().map(history::sandbox).toList()
                : List.<Sandbox>of();
        return !last.isEmpty()
                ? last
                : List.of(lastExit()
                        .orElseThrow(() -> FailedException.refused(
                                "No logs for '%s'.".formatted(name()),
                                "It has no running or finished tasks.",
                                "Run 'moor explain %s' to see why it is waiting.".formatted(name()))));
    }

    public Optional<Sandbox> lastExit() {
        return json.at("/rollout/exits").valueStream().findFirst().map(this::sandbox);
    }

    /** Prefers running tasks to those that have finished, such as init containers. */
    @Override
    public List<Sandbox> sandboxesToBrowse() {
        return replacesTasks() && !running().isEmpty() ? running() : sandboxes();
    }

    public List<Sandbox> sandboxes(String taskState) {
        return list("tasks").stream()
                .filter(task -> task.path("state").asText().equals(taskState))
                .map(this::sandbox)
                .toList();
    }

    @Override
    public String plugin() {
        return client.plugin();
    }

    @Override
    public List<Sandbox> running() {
        if (json.has("latestRun")) {
            return latestRun().running();
        }
        return (json.has("moreTasks") ? client.withAllTasks(id()) : this).sandboxes("TASK_RUNNING");
    }

    @Override
    public void scale(Verb verb, Optional<String> component, int count, ChangeOptions options)
            throws InterruptedException {
        if (json.has("lifetime") && !scalable()) {
            throw unsupported("scale");
        }
        var result = client.scale(id(), component, count, options.force());
        Json.texts(result.path("warnings")).forEach(verb::warn);
        if (replacesTasks()) {
            verb.say("Scaled %s from %d to %d."
                    .formatted(name(), json.path("desired").asInt(), count));
            var scaled = RolloutFollower.followChange(verb, this, options);
            verb.answer(qualified ? scaled.stableJson() : scaled.output(verb, "run"));
            return;
        }
        verb.say("Scaled %s of %s to %d.".formatted(result.path("component").asText(), label(), count));
        var after =
                options.detach() ? client.get(id()) : ReportFollower.awaitReady(verb, client, id(), options.timeout());
        verb.answer(after.json);
    }

    @Override
    public void remove(Verb verb, boolean purge, boolean detach, boolean force) throws InterruptedException {
        var notes = client.findWithDetails(id())
                .map(detailed -> Json.texts(detailed.json.path("afterRemoval")))
                .orElse(List.of());
        client.remove(verb, id(), purge, force);
        notes.forEach(verb::say);
        if (!purge) {
            new VolumeCommands(verb, client.master()).reportKept(id());
        }
        if (!detach) {
            // A workload that stays listed has a message about what remains.
            new ReportFollower(verb, client, id(), STOP_TIMEOUT, state -> !state.equals("stopping"))
                    .await()
                    .map(WorkloadReport::message)
                    .filter(message -> !message.isEmpty())
                    .ifPresent(verb::say);
        }
    }

    @Override
    public String alternative(String command) {
        return "Change it with 'moor run FILE'%s, or remove it with 'moor rm %s'."
                .formatted(scalable() ? " or 'moor scale'" : "", label());
    }

    String state() {
        return json.path("state").asText().toLowerCase(Locale.ROOT);
    }

    public String shownState() {
        if (json.has("phase")) {
            return json.get("phase").asText();
        }
        if (json.path("paused").asBoolean()) {
            return "paused";
        }
        return json.path("scaling").asBoolean() ? "scaling" : state();
    }

    /** Returns the state and the kind's own summary. */
    public String headline() {
        return shownState() + ", " + counts();
    }

    /** Returns the summary and the message. */
    String progress() {
        return summary() + (message().isEmpty() ? "" : ": " + message());
    }

    /** Returns the summary and the causes, or the message if there are none. */
    public String progress(Causes causes) {
        // A status is a later reading of the message, which the message could contradict.
        var sentences = causes.hasStatus() ? List.<String>of() : List.of(message());
        return causes.all().isEmpty() ? progress() : summary() + ": " + String.join(" ", causes.before(sentences));
    }

    /** Returns a line on who can connect, and one for each endpoint and hint. */
    public List<String> usage() {
        var ports = Stream.ofNullable(json.get("protected"))
                .map(value -> value.asBoolean()
                        ? "  ports: protected; connect with 'moor exec' or 'moor port-forward'"
                        : "  ports: open to everyone on the network");
        return Stream.of(ports, pairs("endpoints", "name", "address"), pairs("hints", "title", "command"))
                .flatMap(lines -> lines)
                .toList();
    }

    /** Returns the state and counts, such as {@code starting (head 1/1, worker 0/2)}. */
    public String summary() {
        return shownState() + (counts().isEmpty() ? "" : " (" + counts() + ")");
    }

    public String message() {
        return json.path("message").asText();
    }

    public String counts() {
        if (json.has("summary")) {
            return json.get("summary").asText();
        }
        return list("components").stream()
                .map(part -> "%s %d/%d"
                        .formatted(
                                part.path("name").asText(),
                                part.path("ready").asInt(),
                                part.path("desired").asInt()))
                .collect(Collectors.joining(", "));
    }

    public static String stateOf(JsonNode child) {
        return child.path("state").asText().toLowerCase(Locale.ROOT);
    }

    public static String readyOf(JsonNode child) {
        return child.path("ready").asInt() + "/" + child.path("desired").asInt();
    }

    private Stream<String> pairs(String field, String key, String value) {
        return list(field).stream()
                .map(item ->
                        "  " + item.path(key).asText() + ": " + item.path(value).asText());
    }

    public Sandbox sandbox(JsonNode task) {
        return new Sandbox(
                client.master(),
                task.path("frameworkId").asText(client.frameworkId()),
                task.path("id").asText(),
                task.path("agentId").asText());
    }

    private List<JsonNode> list(String field) {
        return Json.elements(json.path(field));
    }
}
