package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.explain.causes.WaitingWork;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.VolumeCommands;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A workload of any kind, as its plugin reports it. */
public class WorkloadReport implements Workload {
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

    private final KindClient client;
    private final JsonNode json;

    public WorkloadReport(KindClient client, JsonNode json) {
        this.client = client;
        this.json = json;
    }

    public static Listing listing(List<WorkloadReport> workloads) {
        var table = new Table("WORKLOAD", "KIND", "STATE", "READY", "ROLE");
        for (var one : workloads) {
            table.row(
                    one.id(),
                    one.kind(),
                    one.shownState(),
                    one.counts(),
                    one.json.path("role").asText());
            for (var child : one.list("children")) {
                table.row(
                        "  " + child.path("id").asText(),
                        child.path("kind").asText(),
                        stateOf(child),
                        readyOf(child),
                        "");
            }
        }
        return new Listing(
                "workloads", workloads.stream().map(WorkloadReport::json).toList(), table);
    }

    /** Returns a listing for each kind that declares columns, and then one for all others. */
    public static List<Listing> listings(List<WorkloadReport> workloads) {
        var byKind = workloads.stream()
                .filter(one -> one.json.has("columns"))
                .collect(Collectors.groupingBy(WorkloadReport::kind, LinkedHashMap::new, Collectors.toList()));
        var own = byKind.values().stream()
                .map(same -> new Listing(
                        "workloads", same.stream().map(WorkloadReport::json).toList(), columns(same)));
        var others = workloads.stream().filter(one -> !one.json.has("columns")).toList();
        return Stream.concat(own, Stream.of(listing(others))).toList();
    }

    /** Returns the table of workloads that have the same columns. */
    public static Table columns(List<WorkloadReport> workloads) {
        var titles = workloads.stream()
                .flatMap(one -> one.json.path("columns").propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                .toList();
        var table = new Table(titles.toArray(String[]::new));
        workloads.forEach(one -> table.row(titles.stream()
                .map(title -> one.json.path("columns").path(title).asText())
                .toArray(String[]::new)));
        return table;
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

    public boolean scalable() {
        return list("components").stream()
                .anyMatch(part -> part.path("scalable").asBoolean());
    }

    @Override
    public void describe(Verb verb) {
        var causes = Causes.of(client.master(), kind(), id());
        verb.answer(causes.addTo(json));
        verb.say(label() + ": " + progress(causes));
        verb.say("  role: " + json.path("role").asText());
        json.optional("owner").ifPresent(owner -> verb.say("  owner: " + owner.asText()));
        for (var child : list("children")) {
            var name = child.path("kind").asText() + ":" + child.path("id").asText();
            verb.say("  child %s: %s (%s)".formatted(name, stateOf(child), readyOf(child)));
        }
        Revocability.of(json).ifPresent(text -> verb.say("  resources: " + text));
        if (json.has("lifetime") && json.path("definition").has("cpus")) {
            verb.say("  per task: " + TaskResources.of(json.path("definition")).summary());
        }
        Json.texts(json.path("notes")).stream()
                .filter(note -> !causes.covers(note))
                .forEach(note -> verb.say("  " + note));
        usage().forEach(verb::say);
        var agentName = new Agents(client.master()).names();
        var tasks = new Table("TASK", "COMPONENT", "STATE", "AGENT");
        for (var task : list("tasks")) {
            tasks.row(
                    task.path("id").asText(),
                    task.path("component").asText(),
                    new Task(task).state()
                            + Revocability.of(task).map(" (%s)"::formatted).orElse(""),
                    agentName.apply(task.path("agentId").asText()));
        }
        verb.say((Object) (tasks.isEmpty() ? "" : "\n" + tasks));
    }

    @Override
    public List<Sandbox> sandboxes() {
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
                    tasks.isEmpty()
                            ? "It has no tasks."
                            : "It has more than %d tasks; specify one of them.".formatted(LOG_TASKS_MAX),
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
                                .map(log -> Sandbox.of(client.master(), framework, log).lastLines())
                                .orElse(""),
                result.path("remedy").asText("Read the output with 'moor logs %s --stderr'.".formatted(label())));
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
    public void explain(Verb verb, PlacementPrinter printer) {
        verb.say(label() + ": " + summary());
        printer.causes(kind(), id(), (ObjectNode) json);
        boolean repeated = list("waiting").stream()
                .anyMatch(
                        report -> message().startsWith(report.at("/sentences/0").asText("\n")));
        printer.sentences(repeated || message().isEmpty() ? List.of() : List.of(message()));
        for (var waiting : list("waiting")) {
            if (waiting instanceof ObjectNode report) {
                var framework = report.path("frameworkId").asText(client.frameworkId());
                var work = new WaitingWork(client.plugin(), report.put("frameworkId", framework));
                printer.sentences(List.of(
                        "%s: %s waiting".formatted(report.path("id").asText(), Words.count(work.waiting(), "task"))));
                printer.placement(work, report);
            }
        }
        verb.answer(json);
    }

    @Override
    public void scale(Verb verb, Optional<String> component, int count, ChangeOptions options)
            throws InterruptedException {
        if (json.has("lifetime") && !scalable()) {
            throw unsupported("scale");
        }
        var result = client.scale(id(), component, count, options.force());
        Json.texts(result.path("warnings")).forEach(verb::warn);
        verb.say("Scaled %s of %s to %d.".formatted(result.path("component").asText(), label(), count));
        var after = options.detach()
                ? client.get(id())
                : ReportFollower.awaitReady(verb, client, id(), options.timeout(), () -> false);
        verb.answer(after.json);
    }

    @Override
    public void remove(Verb verb, boolean purge, boolean detach) throws InterruptedException {
        remove(verb, purge, detach, false);
    }

    /** Removes the workload. With {@code force}, its tasks do not finish their work first. */
    public void remove(Verb verb, boolean purge, boolean detach, boolean force) throws InterruptedException {
        client.remove(verb, id(), purge, force);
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

    private String shownState() {
        if (json.path("paused").asBoolean()) {
            return "paused";
        }
        return json.path("scaling").asBoolean() ? "scaling" : suspension().isPresent() ? "suspended" : state();
    }

    Optional<String> suspension() {
        return kind().matches("service|pod") && state().equals("ready")
                ? Suspension.notice(id(), json.path("definition"))
                : Optional.empty();
    }

    /** Returns the summary and the message. */
    String progress() {
        return summary() + (message().isEmpty() ? "" : ": " + message());
    }

    /** Returns the summary and the causes, or the message if there are none. */
    String progress(Causes causes) {
        // A status is a later reading of the message, which the message could contradict.
        var sentences = causes.hasStatus() ? List.<String>of() : List.of(message());
        return causes.all().isEmpty() ? progress() : summary() + ": " + String.join(" ", causes.before(sentences));
    }

    /** Returns a line on who can connect, and one for each endpoint and hint. */
    List<String> usage() {
        var ports = Stream.ofNullable(json.get("protected"))
                .map(value -> value.asBoolean()
                        ? "  ports: protected; connect with 'moor exec' or 'moor port-forward'"
                        : "  ports: open to everyone on the network");
        return Stream.of(ports, pairs("endpoints", "name", "address"), pairs("hints", "title", "command"))
                .flatMap(lines -> lines)
                .toList();
    }

    /** Returns the state and counts, such as {@code starting (head 1/1, worker 0/2)}. */
    private String summary() {
        return shownState() + (counts().isEmpty() ? "" : " (" + counts() + ")");
    }

    private String message() {
        return json.path("message").asText();
    }

    private String counts() {
        return list("components").stream()
                .map(part -> "%s %d/%d"
                        .formatted(
                                part.path("name").asText(),
                                part.path("ready").asInt(),
                                part.path("desired").asInt()))
                .collect(Collectors.joining(", "));
    }

    private static String stateOf(JsonNode child) {
        return child.path("state").asText().toLowerCase(Locale.ROOT);
    }

    private static String readyOf(JsonNode child) {
        return child.path("ready").asInt() + "/" + child.path("desired").asInt();
    }

    private Stream<String> pairs(String field, String key, String value) {
        return list(field).stream()
                .map(item ->
                        "  " + item.path(key).asText() + ": " + item.path(value).asText());
    }

    private Sandbox sandbox(JsonNode task) {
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
