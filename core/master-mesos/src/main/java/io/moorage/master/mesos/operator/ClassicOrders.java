package io.moorage.master.mesos.operator;

import io.moorage.endpoints.BoundedBody;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.MessageSchema;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** What is older than the operator API and changes something: each body made a call of that API. */
final class ClassicOrders {
    /** As of the native routes: a schedule with as many machines as one may have fits. */
    private static final int BYTES_MAX = 4 << 20;

    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);

    private final Vertx vertx;
    private final WorkerExecutor workers;
    private final OperatorCallDispatcher dispatcher;

    ClassicOrders(Vertx vertx, WorkerExecutor workers, OperatorCallDispatcher dispatcher) {
        this.vertx = vertx;
        this.workers = workers;
        this.dispatcher = dispatcher;
    }

    Handler<RoutingContext> weights() {
        return order("UPDATE_WEIGHTS", "UpdateWeights", body -> "{\"weight_infos\":%s}".formatted(body));
    }

    Handler<RoutingContext> setQuota() {
        return order("SET_QUOTA", "SetQuota", body -> "{\"quota_request\":%s}".formatted(body));
    }

    /** The rest of the path is the role. */
    Handler<RoutingContext> removeQuota() {
        return context -> {
            var member = new JsonObject().put("role", context.pathParam("*"));
            order("REMOVE_QUOTA", "RemoveQuota", nothing -> member.encode()).handle(context);
        };
    }

    Handler<RoutingContext> schedule() {
        return order(
                "UPDATE_MAINTENANCE_SCHEDULE",
                "UpdateMaintenanceSchedule",
                body -> "{\"schedule\":%s}".formatted(body));
    }

    Handler<RoutingContext> machinesDown() {
        return order("START_MAINTENANCE", "StartMaintenance", ClassicOrders::machines);
    }

    Handler<RoutingContext> machinesUp() {
        return order("STOP_MAINTENANCE", "StopMaintenance", ClassicOrders::machines);
    }

    private static String machines(String body) {
        return "{\"machines\":%s}".formatted(body);
    }

    Handler<RoutingContext> tearDown() {
        return order(
                "TEARDOWN",
                "Teardown",
                body -> new JsonObject()
                        .put("framework_id", id(parameter(form(body), "frameworkId")))
                        .encode());
    }

    Handler<RoutingContext> reserve() {
        return order(
                "RESERVE_RESOURCES",
                "ReserveResources",
                body -> form(body).containsKey("source")
                        ? ofAgent(body, "source", "resources")
                        : ofAgent(body, "resources"));
    }

    Handler<RoutingContext> unreserve() {
        return order("UNRESERVE_RESOURCES", "UnreserveResources", body -> ofAgent(body, "resources"));
    }

    Handler<RoutingContext> createVolumes() {
        return order("CREATE_VOLUMES", "CreateVolumes", body -> ofAgent(body, "volumes"));
    }

    Handler<RoutingContext> destroyVolumes() {
        return order("DESTROY_VOLUMES", "DestroyVolumes", body -> ofAgent(body, "volumes"));
    }

    private static String ofAgent(String body, String... fields) {
        var form = form(body);
        var call = new JsonObject().put("agent_id", id(parameter(form, "slaveId")));
        for (var field : fields) {
            call.put(field, list(parameter(form, field), field));
        }
        return call.encode();
    }

    private static JsonArray list(String resources, String field) {
        try {
            return new JsonArray(resources);
        } catch (DecodeException e) {
            throw new IllegalArgumentException(
                    "Error in parsing '%s' query parameter in the request body".formatted(field), e);
        }
    }

    private static JsonObject id(String value) {
        return new JsonObject().put("value", value);
    }

    private static Map<String, List<String>> form(String body) {
        return new QueryStringDecoder(body, false).parameters();
    }

    private static String parameter(Map<String, List<String>> form, String name) {
        var given = form.get(name);
        if (given == null) {
            throw new IllegalArgumentException("Missing '%s' query parameter in the request body".formatted(name));
        }
        return given.get(0);
    }

    private Handler<RoutingContext> order(String type, String member, UnaryOperator<String> json) {
        var schema = Schema.mesosV1().message("master.Call." + member);
        return context -> {
            dispatcher.open(context);
            BoundedBody.read(vertx, context.request(), BYTES_MAX, body -> read(context, type, schema, json, body));
        };
    }

    private void read(
            RoutingContext context, String type, MessageSchema schema, UnaryOperator<String> json, Buffer body) {
        workers.executeBlocking(() -> member(schema, json, body), false)
                .onSuccess(member -> dispatcher.take(context, type, member))
                .onFailure(error -> {
                    if (error instanceof WireException || error instanceof IllegalArgumentException) {
                        MesosAnswers.refuse(context, 400, String.valueOf(error.getMessage()));
                    } else {
                        context.fail(error);
                    }
                });
    }

    private static Message member(MessageSchema schema, UnaryOperator<String> json, Buffer body) throws WireException {
        return CODEC.decode(
                Encoding.JSON, Buffer.buffer(json.apply(body.toString())).getBytes(), schema);
    }
}
