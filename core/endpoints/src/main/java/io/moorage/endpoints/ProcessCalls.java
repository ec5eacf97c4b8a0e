package io.moorage.endpoints;

import static io.moorage.wire.Message.newMessage;

import io.moorage.endpoints.OperatorCalls.Call;
import io.moorage.wire.Message;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** What a master and an agent of Mesos tell of themselves as processes: version, settings, counters, files that they show, their log and its level. */
public final class ProcessCalls {
    /** The one that changes something. */
    public static final String SETTING = "SET_LOGGING_LEVEL";

    private static final Set<String> READING = Set.of(
            "GET_HEALTH", "GET_FLAGS", "GET_VERSION", "GET_METRICS", "LIST_FILES", "READ_FILE", "GET_LOGGING_LEVEL");

    private final WorkerExecutor workers;
    private final String whose;
    private final PublishedFiles files;
    private final LoggingRoutes logging;
    private final Facts facts;
    private final WireCodec codec = new WireCodec(WireLimits.DEFAULT);

    /** What only the process itself knows. For any thread. */
    public interface Facts {
        /** By Mesos' names for them. */
        Map<String, String> flags();

        /** Likewise. */
        Map<String, Double> metrics();
    }

    /** How a request ends that has no body to answer with. */
    public interface Ending {
        /** With this status, 200 among them. */
        void end(RoutingContext context, Refused answer);
    }

    /** @param whose {@code master} or {@code agent} */
    public ProcessCalls(WorkerExecutor workers, String whose, FilePlaces places, ProcessLog log, Facts facts) {
        this.workers = workers;
        this.whose = whose;
        this.files = new PublishedFiles(places);
        this.logging = new LoggingRoutes(log);
        this.facts = facts;
    }

    /** The older endpoints. */
    public void mount(Router router) {
        new FileRoutes(workers, files).mount(router);
        logging.mount(router);
        new HostStats(workers).mount(router);
    }

    public static boolean has(String call) {
        return READING.contains(call) || call.equals(SETTING);
    }

    /** Answers a call that {@link #has} it. */
    public void answer(RoutingContext context, Call call, Ending ending) {
        if (call.type().equals(SETTING)) {
            ending.end(context, set(call));
            return;
        }
        OperatorCalls.answer(
                        workers,
                        context,
                        call.encoding(),
                        () -> Buffer.buffer(codec.encode(call.encoding(), response(call))))
                .onFailure(error -> {
                    if (error instanceof IOException broken) {
                        ending.end(context, FileRoutes.refusal(broken));
                    } else {
                        context.fail(error);
                    }
                });
    }

    private Refused set(Call call) {
        try {
            logging.set(call.member().orElseThrow());
            return new Refused(200, "");
        } catch (IllegalArgumentException refused) {
            return new Refused(400, String.valueOf(refused.getMessage()));
        }
    }

    private Message response(Call call) throws IOException {
        var answer = switch (call.type()) {
            case "GET_HEALTH" ->
                newMessage("master.Response.GetHealth").set("healthy", true).build();
            case "GET_FLAGS" -> listed("master.Response.GetFlags", "flags", "Flag", facts.flags());
            case "GET_VERSION" ->
                newMessage("master.Response.GetVersion")
                        .set("version_info", BuildInfo.CURRENT.message())
                        .build();
            case "GET_METRICS" -> listed("master.Response.GetMetrics", "metrics", "Metric", facts.metrics());
            case "LIST_FILES" -> files.listFiles(call.member().orElseThrow());
            case "READ_FILE" -> files.readFile(call.member().orElseThrow());
            case "GET_LOGGING_LEVEL" -> logging.level();
            default -> throw new IllegalArgumentException("Unsupported call '%s'.".formatted(call.type()));
        };
        return newMessage(whose + ".Response")
                .set("type", call.type())
                .set(call.type().toLowerCase(Locale.ROOT), answer)
                .build();
    }

    private static Message listed(String type, String field, String item, Map<String, ?> values) {
        return newMessage(type)
                .set(
                        field,
                        values.entrySet().stream()
                                .map(value -> newMessage(item)
                                        .set("name", value.getKey())
                                        .set("value", value.getValue())
                                        .build())
                                .toList())
                .build();
    }
}
