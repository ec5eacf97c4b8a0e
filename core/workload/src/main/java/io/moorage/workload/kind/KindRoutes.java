package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.volume.DataLoss;
import io.moorage.workload.Turn;
import io.moorage.workload.child.Owner;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.Problems;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.NotifySpec;
import io.moorage.workload.spec.Origin;
import io.moorage.workload.spec.SpecReader;
import java.util.List;
import java.util.Optional;

/** Serves a {@link WorkloadKind} at {@code /moorage/v1/workloads/KIND}. */
@Experimental
public final class KindRoutes {
    public static final int COUNT_MAX = 100_000;
    /** A search for a task ends with the workload in which it has found so many. */
    private static final int MATCHING_TASKS_MAX = 100;

    private static final int PREFIX_SEGMENTS = 3;
    private static final List<String> VERB_VIEWS = List.of("actions", "versions", "diff");
    private static final List<String> PAGE_VIEWS = List.of("page", "table");

    private final WorkloadKind kind;
    private final Turn turn;
    private final Call call;
    private final Problems problems = new Problems(Dialect.NATIVE);

    private KindRoutes(WorkloadKind kind, Turn turn, Request request) {
        this.kind = kind;
        this.turn = turn;
        this.call = Call.of(request).from(PREFIX_SEGMENTS);
    }

    /** Returns the name of the kind that a request addresses, or empty for any other path. */
    public static Optional<String> kindOf(Request request) {
        return request.path().startsWith(SchedulerDescription.WORKLOADS_PATH + "/")
                ? Optional.of(Call.of(request).from(PREFIX_SEGMENTS).resource())
                : Optional.empty();
    }

    public static Response answer(WorkloadKind kind, Turn turn, Request request) {
        if (kindOf(request).isEmpty()) {
            return Answer.message(404, "No such endpoint: %.200s.".formatted(request.path()));
        }
        try {
            return new KindRoutes(kind, turn, request).route();
        } catch (RejectedException rejected) {
            return rejected.response();
        }
    }

    /**
     * Returns whether a workload or an unlisted definition has this ID.
     *
     * @since 0.6
     */
    public static boolean exists(WorkloadKind kind, Turn turn, String id) {
        return isUnlisted(kind, id) || kind.summary(turn, id).isPresent();
    }

    /** Submits a definition in any syntax for the caller of a change. Returns the warnings, or throws {@link RejectedException}. */
    static List<String> submit(WorkloadKind kind, Change change, ObjectNode definition) {
        var response = new KindRoutes(kind, change.turn(), change.call().request()).submit(definition);
        var result = (Parsed.Document) JsonText.parse(response.body().toUtf8());
        return result.node()
                .path("warnings")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    static void track(WorkloadKind kind, Turn turn, String id, boolean scales, Runnable change) {
        StoredVersions.track(kind, turn, id, scales, () -> {
            change.run();
            return id;
        });
    }

    /** Returns whether a request is a dry run, kills or pauses, or scales a component to at most its desired count. */
    public static boolean addsNothing(WorkloadKind kind, Turn turn, Request request) {
        if (kindOf(request).isEmpty()) {
            return false;
        }
        var call = Call.of(request).from(PREFIX_SEGMENTS);
        if (call.rest().isEmpty()) {
            return call.parameter("dryRun").equals(Optional.of("true"));
        }
        if (call.parameter("action").isPresent()) {
            return call.parameter("action")
                    .filter(List.of("kill", "pause")::contains)
                    .isPresent();
        }
        return call.body() instanceof Parsed.Document(ObjectNode body)
                && body.path("count").isInt()
                && kind.summary(turn, String.join("/", call.rest()))
                        .filter(workload -> workload.desires(
                                body.path("component").asText(""),
                                body.path("count").intValue()))
                        .isPresent();
    }

    private Response route() {
        var id = String.join("/", call.rest());
        if (id.isEmpty() && call.parameter("view").equals(Optional.of("rebalance"))) {
            return kind.rebalance(turn, call)
                    .orElseGet(() -> Answer.message(501, "The kind '%s' moves no tasks.".formatted(call.resource())));
        }
        if (id.isEmpty()) {
            return switch (call.method()) {
                case "GET", "HEAD" -> list();
                case "POST" -> submit(body());
                case "PUT" ->
                    call.flag("convert", false)
                            ? formatRoutes().convert(body())
                            : formatRoutes().submit(body());
                default -> Answer.message(405, "Use GET, POST or PUT.");
            };
        }
        if (call.method().equals("GET") && call.parameter("view").equals(Optional.of("definition"))) {
            return formatRoutes().definition(id);
        }
        if (call.method().equals("GET") && call.parameter("view").equals(Optional.of("warnings"))) {
            kind.summary(turn, id).ifPresent(any -> find(id));
            return Answer.json(200, withWarnings(kind, turn, call, id, JsonText.object()));
        }
        if (call.method().equals("GET")
                && call.parameter("view").filter(PAGE_VIEWS::contains).isPresent()) {
            return page(id);
        }
        if (call.parameter("action").isPresent()
                || call.parameter("view").filter(VERB_VIEWS::contains).isPresent()) {
            return verb(id);
        }
        if (call.method().equals("DELETE") && isUnlisted(kind, id)) {
            remove(new Change(turn, id, formatRoutes().roleOf(id), call));
            turn.volumes().claims().removed(id);
            kind.workloadHistory().ifPresent(history -> history.forget(id));
            return Answer.json(200, result(id));
        }
        var workload = find(id);
        var change = new Change(turn, id, workload.role(), call);
        return switch (call.method()) {
            case "GET", "HEAD" ->
                call.parameter("view").equals(Optional.of("output"))
                        ? output(workload.id())
                        : Answer.json(200, report(id, workload.withAllTasks(call.flag("allTasks", false))));
            // The JDK's HttpURLConnection cannot send PATCH.
            case "PATCH", "POST" ->
                call.parameter("replace")
                        .map(task -> replace(change, task))
                        .orElseGet(() -> scale(change, workload.scalable()));
            case "DELETE" -> {
                remove(change);
                turn.volumes().claims().removed(id);
                ownNotifier(kind).ifPresent(notifier -> notifier.forget(id));
                kind.workloadHistory().ifPresent(history -> history.forget(workload.id()));
                yield Answer.json(200, result(id));
            }
            default -> Answer.message(405, "Use GET, PATCH, POST or DELETE.");
        };
    }

    private Workload find(String id) {
        return kind.find(turn, id)
                .filter(this::visible)
                .orElseThrow(() ->
                        new RejectedException(404, "No %s with ID '%.200s' exists.".formatted(call.resource(), id)));
    }

    private static boolean isUnlisted(WorkloadKind kind, String id) {
        return kind.format().filter(format -> format.unlistedIds().contains(id)).isPresent();
    }

    /** Serves actions and versions. A kind may accept several spellings of an ID, so they get the reported one. */
    private Response verb(String id) {
        var workload = isUnlisted(kind, id) ? new Workload(id, formatRoutes().roleOf(id)) : find(id);
        var change = new Change(turn, workload.id(), workload.role(), call);
        var actions = new ActionRoutes(kind, workload.actions());
        var action = call.parameter("action");
        if (!call.method().equals(action.isPresent() ? "POST" : "GET")) {
            return Answer.message(405, "Use POST with 'action', and GET with 'view'.");
        }
        if (action.isPresent()) {
            return actions.run(change, action.get(), call.request().body().length() == 0 ? JsonText.object() : body());
        }
        return switch (call.parameter("view").orElseThrow()) {
            case "versions" -> versionRoutes().list(change);
            case "diff" -> versionRoutes().diff(change);
            default -> actions.list(change);
        };
    }

    /** Serves a declared page with the summary, whose size does not grow, or else the whole report. */
    private Response page(String id) {
        var summary = isUnlisted(kind, id)
                ? new Workload(id, formatRoutes().roleOf(id))
                : kind.summary(turn, id).filter(this::visible).orElseGet(() -> find(id));
        var page = kind.page(turn, summary.id());
        if (call.parameter("view").equals(Optional.of("table"))) {
            return page.map(own -> own.rows(call.request())).orElseGet(KindRoutes::noTables);
        }
        return Answer.json(
                200,
                page.map(own -> withOwner(id, summary.toJson(call.resource()))
                                .<ObjectNode>without("definition")
                                .<ObjectNode>set("page", own.toJson().put("listed", !isUnlisted(kind, id))))
                        .orElseGet(() -> report(id, isUnlisted(kind, id) ? summary : find(id))));
    }

    private Response kindPage() {
        var json = JsonText.object().put("kind", call.resource());
        var formats = json.putArray("formats");
        kind.format().ifPresent(format -> format.tables().forEach(table -> formats.add(table.kind())));
        kind.kindPage(turn).ifPresent(page -> json.setAll(page.toJson()));
        return Answer.json(200, json);
    }

    private static Response noTables() {
        return Answer.message(404, "This kind declares no tables.");
    }

    private VersionRoutes versionRoutes() {
        return VersionRoutes.of(kind)
                .orElseThrow(() ->
                        new RejectedException(422, "The kind '%s' keeps no versions.".formatted(call.resource())));
    }

    private void remove(Change change) {
        var losses = change.purge() ? kind.purgeLosses(change) : List.<DataLoss>of();
        if (!DataLoss.allNamed(losses, call.parameters("lose"))) {
            var json = JsonText.object().put("message", DataLoss.refusal("purge '%s'".formatted(change.id()), losses));
            var list = json.putArray("losses");
            losses.forEach(loss -> list.addObject().put("name", loss.name()).put("description", loss.description()));
            throw new RejectedException(Answer.json(409, json));
        }
        kind.remove(change);
    }

    private FormatRoutes formatRoutes() {
        var format = kind.format()
                .orElseThrow(() -> new RejectedException(
                        422,
                        "The kind '%s' does not support the format 'moorage: 1'. Remove that line."
                                .formatted(call.resource())));
        return new FormatRoutes(kind, format, ownNotifier(kind), turn, call);
    }

    /** Returns the notifier if these routes handle the field {@code notify} for the kind. */
    static Optional<Notifier> ownNotifier(WorkloadKind kind) {
        return kind.storesNotifyField() ? Optional.empty() : kind.workloadNotifier();
    }

    /** Returns a copy of a reported definition, with the field {@code notify} if these routes store it. */
    static ObjectNode withNotify(WorkloadKind kind, String id, ObjectNode stored) {
        var definition = stored.deepCopy();
        ownNotifier(kind).flatMap(notifier -> notifier.spec(id)).ifPresent(spec -> {
            if (FieldTable.selects(definition)) {
                NotifyField.write(definition, spec);
            } else {
                spec.write(definition);
            }
        });
        return definition;
    }

    private ObjectNode report(String id, Workload workload) {
        var included = call.parameters("include");
        if (included.contains("details")) {
            kind.addDetails(turn, workload.id(), workload);
        }
        var report = workload.toJson(call.resource());
        kind.definedAs().ifPresent(name -> report.put("definedAs", name));
        kind.format()
                .ifPresent(format -> format.images(turn, workload.id())
                        .forEach((tag, digest) ->
                                report.withObjectProperty("images").put(tag, digest)));
        if (included.contains("details")) {
            kind.dnsRivals(turn, id).ifPresent(rivals -> report.set("dns", rivals));
        }
        if (included.contains("rollout")) {
            kind.rollout(turn, workload.id()).ifPresent(rollout -> report.set("rollout", rollout.toJson()));
        }
        workload.definition().ifPresent(stored -> report.set("definition", withNotify(kind, id, stored)));
        return withOwner(id, report);
    }

    private Response output(String id) {
        var json = JsonText.object();
        kind.output(turn, call.parameter("command").orElse(""), id).ifPresent(found -> json.set("output", found));
        return Answer.json(200, json);
    }

    /** Adds the warnings and the new version to the response to a submission, if the client will follow it. */
    static ObjectNode withOutcome(WorkloadKind kind, Turn turn, Call call, String id, ObjectNode result) {
        if (!call.parameters("include").contains("rollout")) {
            return result;
        }
        if (!call.flag("dryRun", false)) {
            kind.rollout(turn, id)
                    .ifPresent(rollout -> result.set("version", rollout.toJson().get("version")));
        }
        return withWarnings(kind, turn, call, id, result);
    }

    private static ObjectNode withWarnings(WorkloadKind kind, Turn turn, Call call, String id, ObjectNode json) {
        kind.warnings(turn, id, call.flag("dryRun", false)).forEach(json.withArrayProperty("warnings")::add);
        kind.dnsRivals(turn, id).ifPresent(rivals -> json.set("dns", rivals));
        return json;
    }

    private ObjectNode withOwner(String id, ObjectNode report) {
        ownerOf(id).ifPresent(owner -> report.put("owner", owner));
        return report;
    }

    private Optional<String> ownerOf(String id) {
        return kind.format()
                .flatMap(format -> format.origin(turn, id))
                .flatMap(Origin::source)
                .flatMap(Owner::ofSource)
                .map(Owner::name);
    }

    /** Takes {@code notify} out of the definition, and returns the action that stores it. */
    private Runnable prepareNotify(Notifier notifier, Change change, Cursor definition) {
        var spec = NotifySpec.read(definition);
        requireValid();
        ((ObjectNode) definition.node()).remove(NotifySpec.FIELD);
        spec.flatMap(given -> given.violation(turn.caller().policy(), change.role()))
                .ifPresent(message -> {
                    throw new RejectedException(403, message);
                });
        // The kind may store the workload in another role than the one that the definition names.
        return () -> notifier.watch(
                call.resource(),
                change.id(),
                kind.summary(turn, change.id()).map(Workload::role).orElse(change.role()),
                spec);
    }

    private boolean visible(Workload workload) {
        return turn.caller().owns(workload.role())
                && call.parameter("role").map(workload.role().value()::equals).orElse(true);
    }

    /** The master reads the IDs and then a few rows per request, so that a long list never blocks the scheduler. */
    private Response list() {
        return switch (call.parameter("view").orElse("")) {
            case "" -> summaries();
            case "ids" -> ids();
            case "rows" -> rows();
            case "fields" -> formatRoutes().fields();
            case "sources" -> formatRoutes().sources();
            case "actions" -> new ActionRoutes(kind, List.of()).declaration(call.resource());
            case "page" -> kindPage();
            case "table" ->
                kind.kindPage(turn).map(page -> page.rows(call.request())).orElseGet(KindRoutes::noTables);
            case "tasks" -> tasks();
            case "deployments" -> deployments();
            case "costs" -> kind.costs(turn, call).orElseGet(() -> Answer.json(200, JsonText.object()));
            case "output" -> output("");
            default ->
                Answer.message(
                        400,
                        "'view' must be 'ids', 'rows', 'fields', 'sources', 'actions', 'tasks', 'deployments', 'rebalance', 'costs', 'page', 'table' or 'output'.");
        };
    }

    private Response ids() {
        var json = JsonText.object();
        kind.ids().stream()
                .filter(id -> !turn.caller().confined()
                        || kind.summary(turn, id).filter(this::visible).isPresent())
                .forEach(json.putArray("ids")::add);
        return Answer.json(200, json);
    }

    private Response tasks() {
        var json = JsonText.object();
        var list = json.putArray("tasks");
        var start = call.parameter("task").orElse("");
        for (var id : kind.ids()) {
            if (!start.isEmpty() && list.size() >= MATCHING_TASKS_MAX) {
                break;
            }
            kind.listedTasks(turn, id, start)
                    .filter(this::visible)
                    .ifPresent(workload -> workload.toJson(call.resource())
                            .path("tasks")
                            .forEach(task -> list.add(((ObjectNode) task).put("workload", workload.id()))));
        }
        return Answer.json(200, json);
    }

    private Response deployments() {
        var json = JsonText.object();
        kind.deployments(turn).stream().map(Rollout.Step::toJson).forEach(json.putArray("deployments")::add);
        return Answer.json(200, json);
    }

    private Response rows() {
        var json = JsonText.object();
        var list = json.putArray("workloads");
        for (var id : call.parameters("id")) {
            kind.listEntry(turn, id)
                    .filter(entry -> turn.caller().owns(entry.role()))
                    .ifPresent(entry -> {
                        // A kind may accept several spellings of an ID.
                        var stored = entry.toJson().path("id").asText();
                        kind.workloadNotifier()
                                .filter(notifier -> notifier.spec(stored).isPresent())
                                .ifPresent(notifier -> entry.notifies(notifier.error(stored)));
                        ownerOf(stored).ifPresent(owner -> entry.column("owner", owner));
                        list.add(entry.toJson());
                    });
        }
        return Answer.json(200, json);
    }

    private Response summaries() {
        var json = JsonText.object();
        var list = json.putArray("workloads");
        for (var id : kind.ids()) {
            kind.listed(turn, id)
                    .filter(this::visible)
                    .ifPresent(workload -> list.add(withOwner(id, workload.toJson(call.resource()))
                            .remove(List.of("tasks", "hints", "waiting", "definition"))));
        }
        return Answer.json(200, json);
    }

    private Response submit(ObjectNode json) {
        if (FieldTable.selects(json) && kind.format().isPresent()) {
            return formatRoutes().submit(json);
        }
        var definition = new Cursor(json, problems);
        if (!definition.text("kind", call.resource(), Cursor.NAME_LENGTH_MAX).equals(call.resource())) {
            definition.invalidAt("kind", "Must be '%s'.", call.resource());
        }
        var id = kind.readId(definition);
        var named = SpecReader.role(definition);
        requireValid();
        var existing = kind.summary(turn, id);
        var role = authorizedRole(turn.caller(), id, named, existing.map(Workload::role));
        if (kind.format().flatMap(format -> format.origin(turn, id)).isPresent()) {
            throw new RejectedException(409, Origin.olderSyntaxError(id));
        }
        if (!role.equals(Role.DEFAULT)) {
            json.put("role", role.value());
        }
        var change = new Change(turn, id, role, call);
        var storeNotify = ownNotifier(kind).map(notifier -> prepareNotify(notifier, change, definition));
        var action = kind.prepare(change, definition);
        definition.rejectUnknown();
        requireValid();
        boolean dryRun = call.flag("dryRun", false);
        if (!dryRun) {
            track(kind, turn, id, false, () -> {
                action.run();
                storeNotify.ifPresent(Runnable::run);
            });
        }
        var result = result(id).put("created", existing.isEmpty()).put("dryRun", dryRun);
        if (dryRun) {
            result.put("role", kind.roleOf(change, definition).value());
        }
        return Answer.json(existing.isEmpty() && !dryRun ? 201 : 200, withOutcome(kind, turn, call, id, result));
    }

    /** Returns the role of a submitted workload, or rejects a caller who may not use that role or ID. */
    static Role authorizedRole(Requester caller, String id, Optional<Role> named, Optional<Role> existing) {
        if (existing.isPresent() && !caller.owns(existing.get())) {
            throw new RejectedException(409, Admission.taken(id));
        }
        var role = named.or(() -> existing).orElseGet(caller::defaultRole);
        caller.violation(role)
                .or(() -> existing.equals(Optional.of(role))
                        ? Optional.empty()
                        : caller.policy().idViolation(role, id))
                .ifPresent(message -> {
                    throw new RejectedException(403, message);
                });
        return role;
    }

    private Response replace(Change change, String task) {
        TaskId taskId;
        try {
            taskId = new TaskId(task);
        } catch (IllegalArgumentException e) {
            return Answer.message(400, "'replace' must be the ID of a task.");
        }
        kind.replace(change, taskId);
        return Answer.json(200, result(change.id()).put("task", task));
    }

    private Response scale(Change change, List<String> scalable) {
        if (scalable.isEmpty()) {
            throw new RejectedException(422, "'%s' has no scalable component.".formatted(change.id()));
        }
        var body = new Cursor(body(), problems);
        var component = body.text("component", scalable.size() == 1 ? scalable.getFirst() : "", Cursor.NAME_LENGTH_MAX);
        if (!scalable.contains(component)) {
            body.invalidAt("component", "Must name a scalable component: %s.", String.join(", ", scalable));
        }
        if (!body.has("count")) {
            body.invalidAt("count", "Is required.");
        }
        int count = body.integer("count", 0, 0, Math.min(COUNT_MAX, kind.countMax()));
        body.rejectUnknown();
        requireValid();
        track(kind, turn, change.id(), true, () -> kind.scale(change, component, count));
        turn.volumes().claims().changed(change.id());
        return Answer.json(200, result(change.id()).put("component", component).put("count", count));
    }

    private ObjectNode result(String id) {
        return JsonText.object().put("kind", call.resource()).put("id", id);
    }

    private ObjectNode body() {
        return switch (call.body()) {
            case Parsed.Document(ObjectNode object) -> object;
            case Parsed.Document other -> throw new RejectedException(400, "The request body must be a JSON object.");
            case Parsed.Malformed malformed -> throw new RejectedException(400, malformed.sentence());
        };
    }

    private void requireValid() {
        if (!problems.all().isEmpty()) {
            throw RejectedException.invalid(problems);
        }
    }
}
