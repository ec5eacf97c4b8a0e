package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.command.Verb;
import io.moorage.workload.format.bundled.BundledFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The routes of one workload kind. */
public record KindClient(MasterClient master, String name, String plugin, String frameworkId) {
    /** The number of matching tasks at which a plugin stops searching. */
    public static final int MATCHES_MAX = 100;

    private static final String ROOT = SchedulerDescription.WORKLOADS_PATH;
    private static final String REMEDY = "Check the plugins with 'moor plugin list'.";

    /**
     * Returns the kinds that the caller may use.
     *
     * @param incomplete receives a failure if the master is still loading its plugins
     */
    public static List<KindClient> all(MasterClient master, Consumer<FailedException> incomplete) {
        var answer = master.get(ROOT);
        var what = "Cannot list the workload kinds.";
        if (answer.orFail(what, REMEDY).json().path("loading").asBoolean()) {
            incomplete.accept(new FailedException(
                    ExitCode.UNREACHABLE, what, "The master is still loading its plugins.", "Retry in a moment."));
        }
        return Json.elements(answer.json().path("kinds")).stream()
                .map(kind -> new KindClient(
                        master,
                        kind.path("name").asText(),
                        kind.path("plugin").asText(),
                        kind.path("frameworkId").asText()))
                .toList();
    }

    public static KindClient named(MasterClient master, String name) {
        var incomplete = new ArrayList<FailedException>();
        var all = all(master, incomplete::add);
        for (var kind : all) {
            if (kind.name.equals(name)) {
                return kind;
            }
        }
        if (!incomplete.isEmpty()) {
            throw incomplete.getFirst();
        }
        if (!BundledFields.route(Json.object().put("kind", name)).equals(name)) {
            throw FailedException.refused(
                    "Cannot select the kind '%s'.".formatted(name),
                    "Jobs and workflows run as the kind 'batch', or as 'cron' if they have a schedule.",
                    "Use one of these two.");
        }
        var names = all.stream().map(KindClient::name).collect(Collectors.joining(", "));
        throw FailedException.refused(
                "Unknown kind '%s'.".formatted(name),
                "No plugin that you may use serves it. Available kinds: %s.".formatted(all.isEmpty() ? "none" : names),
                "Correct the kind, or install its plugin with 'moor plugin install'.");
    }

    /** Returns a kind without asking the master whether a plugin serves it. Its plugin and framework are unknown. */
    public static KindClient at(MasterClient master, String name) {
        return new KindClient(master, name, name, "");
    }

    public String reference(String id) {
        return name + ":" + id;
    }

    /** Returns whether {@code KIND:ID} names this kind, or a kind of definition that runs as this one. */
    public boolean isNamedIn(String reference) {
        var named = Json.object().put("kind", reference.substring(0, Math.max(0, reference.indexOf(':'))));
        return BundledFields.route(named).equals(name)
                || BundledFields.route(named.put("schedule", "")).equals(name);
    }

    public List<WorkloadReport> list() {
        var answer = master.get(path("")).orFail("Cannot list the workloads of kind '%s'.".formatted(name), REMEDY);
        return Json.elements(answer.json().path("workloads")).stream()
                .map(json -> new WorkloadReport(this, json))
                .toList();
    }

    public Optional<WorkloadReport> find(String id) {
        return find(id, "?include=rollout");
    }

    /** Finds a workload with the lines that are expensive to report. */
    public Optional<WorkloadReport> findWithDetails(String id) {
        return find(id, "?include=rollout&include=details");
    }

    /** Finds the workload that a definition of this kind has created. Its plugin may report it under another kind. */
    public Optional<WorkloadReport> findDefined(String id) {
        return find(id).or(() -> all(master, loading -> {}).stream()
                .filter(other -> other.plugin.equals(plugin) && !other.name.equals(name))
                .flatMap(other -> other.find(id).stream())
                .filter(report -> report.definedAs().equals(name))
                .findFirst());
    }

    /** Returns the entries of the list {@code tasks} or {@code deployments}. A plugin from an earlier release has none. */
    public List<JsonNode> entries(String view) {
        return entries(view, "");
    }

    /** Returns at least the tasks that this text abbreviates, up to {@link #MATCHES_MAX}. An earlier release returns all. */
    public List<JsonNode> tasksStartingWith(String text) {
        return entries("tasks", "&task=" + MasterClient.query(text));
    }

    private List<JsonNode> entries(String view, String filter) {
        var answer = view("", view + filter);
        return answer.invalid()
                ? List.of()
                : Json.elements(answer.orFail("Cannot list the %s of kind '%s'.".formatted(view, name), REMEDY)
                        .json()
                        .path(view));
    }

    /** Returns the kind's own JSON output of a command, for one workload or, with an empty ID, for all. */
    public Optional<ObjectNode> output(String command, String id) {
        var answer = view(id, "output&command=" + command);
        return answer.invalid() || answer.notFound()
                ? Optional.empty()
                : answer.orFail("Cannot read '%s'.".formatted(reference(id)), REMEDY)
                        .json()
                        .optional("output")
                        .map(ObjectNode.class::cast);
    }

    /** Returns the warnings about a workload, which need not exist in a dry run. */
    public List<String> warnings(String id, boolean dryRun) {
        return DnsNames.warningsIn(view(id, "warnings&dryRun=" + dryRun).json());
    }

    private Optional<WorkloadReport> find(String id, String query) {
        if (path(id).equals(path(""))) {
            return Optional.empty();
        }
        return Optional.of(master.get(path(id) + query))
                .filter(answer -> !answer.notFound())
                .map(answer -> answer.orFail("Cannot read '%s'.".formatted(reference(id)), REMEDY))
                .map(answer -> new WorkloadReport(this, answer.json()));
    }

    /** Returns the status in a workload's row of the list; an empty string if the master does not tell. */
    String listedStatus(String id) {
        return master.get(path("") + "?view=rows&id=" + MasterClient.query(id))
                .json()
                .at("/workloads/0/status")
                .asText();
    }

    public WorkloadReport get(String id) {
        return find(id).orElseThrow(() -> FailedException.refused(
                "'%s' no longer exists.".formatted(reference(id)),
                "The workload was removed.",
                "List the workloads with 'moor ps'."));
    }

    /** Sends a request of the format {@code moorage: 1}. */
    public Answer put(String query, JsonNode definition) {
        return master.put(path("") + "?" + query, definition);
    }

    /** Reads a view of the format {@code moorage: 1}, of one workload or, with an empty ID, of the kind. */
    public Answer view(String id, String view) {
        return master.get(path(id) + "?view=" + view);
    }

    /** Starts an action that needs no confirmation. */
    public Answer act(String id, String action, JsonNode arguments) {
        return post(id, "action=" + action, arguments);
    }

    /** Returns the report with every running task. */
    WorkloadReport withAllTasks(String id) {
        var answer =
                master.get(path(id) + "?allTasks=true").orFail("Cannot read '%s'.".formatted(reference(id)), REMEDY);
        return new WorkloadReport(this, answer.json());
    }

    Answer post(String id, String query, JsonNode body) {
        return master.post(path(id) + "?" + query, Optional.of(body));
    }

    /** Removes a workload and keeps its volumes. */
    public Answer delete(String id) {
        return master.delete(path(id) + "?purge=false");
    }

    public Answer submit(JsonNode definition, boolean dryRun, boolean force, boolean replace) {
        return master.post(
                path("") + "?dryRun=%b&force=%b&replace=%b&include=rollout".formatted(dryRun, force, replace),
                Optional.of(definition));
    }

    JsonNode scale(String id, Optional<String> component, int count, boolean force) {
        var body = Json.object().put("count", count);
        component.ifPresent(value -> body.put("component", value));
        return changed(master.post(path(id) + "?force=" + force, Optional.of(body)), "scale", id);
    }

    /** Has a workload replace one of its tasks. */
    public JsonNode replace(String id, String task, boolean force) {
        var query = "replace=%s&force=%b".formatted(MasterClient.query(task), force);
        return changed(post(id, query, Json.object()), "replace a task of", id);
    }

    /** Removes a workload and prints the result. */
    void remove(Verb verb, String id, boolean purge, boolean force) {
        verb.answer(changed(delete(verb, id, "?purge=" + purge + (force ? "&force=true" : "")), "remove", id));
        verb.say("Removed %s.".formatted(reference(id)));
    }

    private Answer delete(Verb verb, String id, String query) {
        return new LossConfirmation(verb, "Cannot remove '%s'.".formatted(reference(id)))
                .send(lose -> master.delete(path(id)
                        + query
                        + lose.orElse(List.of()).stream()
                                .map(name -> "&lose=" + MasterClient.query(name))
                                .collect(Collectors.joining())));
    }

    private JsonNode changed(Answer answer, String action, String id) {
        return answer.orFail("Cannot %s '%s'.".formatted(action, reference(id)), remedy(answer, id))
                .json();
    }

    /** Returns what to do about a rejected change. */
    String remedy(Answer answer, String id) {
        return (answer.conflict() && answer.json().has("deployments")
                        ? "Wait for the current deployment ('moor describe %s'), or override it with --force."
                        : "Inspect it with 'moor describe %s'.")
                .formatted(reference(id));
    }

    private String path(String id) {
        return MasterClient.path(ROOT, name, id);
    }

    /** Returns the plugin that serves a kind, or the name itself if none does. */
    public static String pluginOf(MasterClient master, String kind) {
        return all(master, unavailable -> {}).stream()
                .filter(client -> client.name().equals(kind))
                .map(KindClient::plugin)
                .findFirst()
                .orElse(kind);
    }
}
