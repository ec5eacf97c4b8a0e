package io.moorage.engines;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.engines.cluster.Cluster;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.cluster.Instance;
import io.moorage.engines.records.EngineRecords;
import io.moorage.engines.records.Leases;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.RejectedException;
import java.util.Map;
import java.util.Optional;

/** The route through which an engine's tasks elect a leader and keep its records. The module's README describes it. */
record RecordRoutes(Clusters clusters, Turn turn) {
    static final String PATH = EnginesSchedulerFactory.PATH + "/records";

    private static final int KEY_LENGTH_MAX = 200;
    private static final int ADDRESSES_MAX = 500;
    private static final int CHARS_WHEN_FULL_MAX = 32 * 1024;
    private static final String TASK_PRINCIPAL = "task:";

    Response answer(Request request) {
        var call = Call.of(request);
        try {
            return switch (call.method()) {
                case "GET" -> read(call);
                case "POST" ->
                    call.body() instanceof Parsed.Document(ObjectNode body)
                            ? write(new Cursor(body, new Problems(Dialect.NATIVE)))
                            : Answer.message(400, "The request body must be a JSON object.");
                default -> Answer.message(405, "Use GET or POST.");
            };
        } catch (RejectedException rejected) {
            return rejected.response();
        }
    }

    /** Returns whether a request is accepted although the plugin's state is full. Running jobs need that for every checkpoint. */
    boolean isModest(Request request) {
        return !(Call.of(request).body() instanceof Parsed.Document(var body))
                || (body.path("put").isEmpty() && body.path("addresses").isEmpty())
                || request.body().length()
                                + clusters.records().chars(body.path("engine").asText())
                        <= CHARS_WHEN_FULL_MAX;
    }

    private Response read(Call call) {
        var cluster = cluster(call.parameter("engine").orElse(""));
        var component = call.parameter("component").orElse("");
        var json = describe(cluster);
        var addresses = json.putObject("addresses");
        clusters.records()
                .leases()
                .current(cluster.id(), component, turn.now())
                .ifPresent(lease -> lease.addresses().forEach(addresses::put));
        var records = json.putObject("records");
        if (call.flag("records", false)) {
            clusters.records().of(cluster.id(), component).forEach(records::put);
        }
        return Answer.json(200, json);
    }

    private Response write(Cursor body) {
        var engine = body.requiredText("engine", Cursor.NAME_LENGTH_MAX);
        var taskId = body.requiredText("task", Cursor.NAME_LENGTH_MAX);
        boolean acquire = body.bool("acquire", false);
        long sequence = body.get("sequence").asLong();
        var put = body.textByName("put", EngineRecords.RECORDS_MAX);
        var remove = body.texts("remove", EngineRecords.RECORDS_MAX, KEY_LENGTH_MAX);
        var addresses = Optional.<Map<String, String>>of(body.textByName("addresses", ADDRESSES_MAX))
                .filter(any -> body.has("addresses"));
        if (put.keySet().stream().anyMatch(key -> key.length() > KEY_LENGTH_MAX)) {
            body.invalidAt("put", "A key can have at most %d characters.", KEY_LENGTH_MAX);
        }
        if (body.get("addresses").toString().length() > EngineRecords.CHARS_MAX / 2) {
            body.invalidAt("addresses", "Must have at most %d characters.", EngineRecords.CHARS_MAX / 2);
        }
        if (sequence < 1 && !(put.isEmpty() && remove.isEmpty() && addresses.isEmpty())) {
            body.invalidAt("sequence", "A change needs a positive number, greater than that of the previous change.");
        }
        if (!body.problems().all().isEmpty()) {
            throw RejectedException.invalid(body.problems());
        }
        var cluster = cluster(engine);
        var task = task(cluster, taskId);
        var component = task.launch().component();
        var records = clusters.records();
        var lease = records.leases()
                .hold(engine, component, task.taskId(), acquire && task.goal() == Instance.Goal.RUN, turn.now())
                .orElseThrow(() -> new RejectedException(
                        409, "Task '%s' does not hold the lease of '%s'.".formatted(taskId, component)));
        if (sequence > lease.sequence()) {
            if (!records.change(engine, component, put, remove)) {
                return Answer.message(
                        413,
                        "Component '%s' can have %d records with %d characters in all. Run fewer jobs in one engine."
                                .formatted(component, EngineRecords.RECORDS_MAX, EngineRecords.CHARS_MAX));
            }
            records.leases()
                    .put(
                            component,
                            new Leases.Lease(engine, task.taskId(), sequence, addresses.orElse(lease.addresses())));
        }
        var json = describe(cluster)
                .put("leaseSeconds", Leases.DURATION.toSeconds())
                .put("version", version(task));
        if (acquire) {
            records.of(engine, component).forEach(json.putObject("records")::put);
        }
        return Answer.json(200, json);
    }

    /** Returns a digest of the settings with which a task was launched. */
    static String version(Instance task) {
        return task.launch().inputs().getOrDefault(task.launch().component(), "");
    }

    private ObjectNode describe(Cluster cluster) {
        var owner = clusters.records().owner(cluster.id()).orElseThrow();
        return JsonText.object()
                .put("role", cluster.role().value())
                .put("directory", owner.directory())
                .put("submissions", owner.submissions());
    }

    /** A task reaches only the engines of its own role, and not those of the roles below it. */
    private Cluster cluster(String id) {
        var caller = turn.caller();
        var taskRole = caller.principal()
                .filter(name -> name.startsWith(TASK_PRINCIPAL))
                .map(name -> name.substring(TASK_PRINCIPAL.length()));
        return clusters.find(id)
                .filter(cluster -> caller.owns(cluster.role())
                        && taskRole.map(cluster.role().value()::equals).orElse(true)
                        && clusters.records().owner(id).isPresent())
                .orElseThrow(() -> new RejectedException(
                        404, "No engine with ID '%.200s' exists in the format 'moorage: 1'.".formatted(id)));
    }

    private Instance task(Cluster cluster, String id) {
        return clusters.instances(cluster.id()).stream()
                .filter(task -> task.taskId().value().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> new RejectedException(409, "Engine '%s' runs no task '%s'.".formatted(cluster.id(), id)));
    }
}
