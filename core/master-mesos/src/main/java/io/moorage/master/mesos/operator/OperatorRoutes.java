package io.moorage.master.mesos.operator;

import io.moorage.endpoints.LogPlace;
import io.moorage.endpoints.OperatorCalls;
import io.moorage.endpoints.OperatorCalls.Call;
import io.moorage.endpoints.ProcessCalls;
import io.moorage.endpoints.ProcessLog;
import io.moorage.endpoints.Refused;
import io.moorage.engine.state.Sight;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.identity.Action;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.Published;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.ReadBarrier;
import io.moorage.master.server.Routes;
import io.moorage.master.server.SharedRendering;
import io.moorage.protocol.Consistency;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.wire.Encoding;
import io.moorage.wire.RecordIo;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/** Mesos' operator API: one path, and a call in its body. A request is judged in Mesos' order: method, types, body, call, leader. */
public final class OperatorRoutes implements Feature {
    private static final Set<String> FILES = Set.of("LIST_FILES", "READ_FILE");
    private static final Set<String> WITHOUT_TASKS =
            Set.of("GET_MASTER", "GET_QUOTA", "GET_WEIGHTS", "GET_MAINTENANCE_SCHEDULE");

    private final Vertx vertx;
    private final MasterLoop loop;
    private final Visible visible;
    private final ReadBarrier barrier;
    private final OperatorCallDispatcher dispatcher;
    private final ThisMaster master;
    private final ClusterHistory clusterHistory;
    private final OperatorStreams streams;
    private final ProcessCalls process;
    private final WorkerExecutor workers;
    private final OperatorCalls calls;
    private final WireCodec codec = new WireCodec(WireLimits.DEFAULT);
    /** Of the calls that show what is published; there are few of them. */
    private final Map<Asked, SharedRendering> renderings = new ConcurrentHashMap<>();

    private final class Facts implements ProcessCalls.Facts {
        @Override
        public Map<String, String> flags() {
            return master.flags();
        }

        @Override
        public Map<String, Double> metrics() {
            return MetricsSnapshot.of(master, clusterHistory, loop.published());
        }
    }

    private record Asked(String call, Encoding encoding) {}

    public OperatorRoutes(
            Vertx vertx,
            MasterLoop loop,
            Visible visible,
            OperatorCallDispatcher dispatcher,
            ThisMaster master,
            ClusterHistory clusterHistory,
            OperatorStreams streams,
            ProcessLog log) {
        this.vertx = vertx;
        this.loop = loop;
        this.visible = visible;
        this.barrier = new ReadBarrier(loop, MesosAnswers::later);
        this.dispatcher = dispatcher;
        this.master = master;
        this.clusterHistory = clusterHistory;
        this.streams = streams;
        this.workers = ClassicRoutes.workers(vertx);
        this.process = new ProcessCalls(workers, "master", new LogPlace("master", log.file()), log, new Facts());
        this.calls = new OperatorCalls(vertx, workers, "master", new OperatorCalls.Listener() {
            @Override
            public void called(RoutingContext context, Call call) {
                answer(context, call);
            }

            @Override
            public void refused(RoutingContext context, Refused refused) {
                MesosAnswers.refuse(context, refused);
            }
        });
    }

    @Override
    public void mount(Routes routes) {
        routes.include(
                List.of(
                        ClassicRoutes.ofProcess("/files/{rest*}", Permission.MESOS_LOGS),
                        ClassicRoutes.ofProcess("/logging/toggle", Permission.MESOS_WRITE_ENDPOINT),
                        ClassicRoutes.ofProcess("/system/stats.json", Permission.MESOS_READ)),
                process::mount);
        for (var prefix : ClassicRoutes.PREFIXES) {
            // Mesos also serves the paths below it.
            routes.add(
                    Operation.external(Operation.ANY_METHOD, prefix + "/api/v1{rest*}", Permission.MESOS_WRITE)
                            .returns(),
                    calls::read);
        }
    }

    private void answer(RoutingContext context, Call call) {
        var type = call.type();
        if (!mayAsk(context, type)) {
            MesosAnswers.refuse(context, 403, FILES.contains(type) ? "" : "403 Forbidden.");
        } else if (ProcessCalls.has(type)) {
            ofProcess(context, call);
        } else if (!loop.published().leads()) {
            MesosAnswers.later(context, "No leader elected");
        } else if (OperatorAnswers.has(type)) {
            var content = WITHOUT_TASKS.contains(type) ? Consistency.DECISIONS : Consistency.TASKS;
            barrier.pass(context, content, () -> answer(context, new Asked(type, call.encoding())));
        } else if (type.equals("SUBSCRIBE")) {
            barrier.passStream(context, () -> subscribe(context, call.encoding()));
        } else if (OperatorOrders.has(type)) {
            dispatcher.open(context);
            dispatcher.take(context, type, call.member().orElseThrow());
        } else {
            MesosAnswers.refuse(context, 501, "Moorage does not support '%s' yet".formatted(type));
        }
    }

    /** Of calls that answer no more than yes or no to it; what others show is filtered, and what orders change is judged one by one. */
    private boolean mayAsk(RoutingContext context, String type) {
        var authority = visible.authority();
        var caller = Caller.of(context);
        return switch (type) {
            case "GET_FLAGS" -> visible.sight(context).flags();
            case "GET_METRICS" -> authority.reads(caller, "/metrics/snapshot");
            case "SET_LOGGING_LEVEL" ->
                !caller.readOnly() && authority.allows(caller, Action.SET_LOG_LEVEL, Optional.empty());
            case "LIST_FILES", "READ_FILE" -> authority.allows(caller, Action.ACCESS_MESOS_LOG, Optional.empty());
            default -> true;
        };
    }

    private void ofProcess(RoutingContext context, Call call) {
        if (call.type().equals(ProcessCalls.SETTING)) {
            dispatcher.open(context);
            AuditLog.asked(context, new JsonObject(call.message().toString()));
        }
        process.answer(context, call, MesosAnswers::refuse);
    }

    private void answer(RoutingContext context, Asked asked) {
        OperatorCalls.answer(
                        workers,
                        context,
                        asked.encoding(),
                        body(asked, visible.unfiltered(context), visible.sight(context)))
                .onFailure(context::fail);
    }

    private void subscribe(RoutingContext context, Encoding encoding) {
        var state = rendering(
                new Asked("SUBSCRIBE", encoding),
                (published, bytes) -> bytes.write(RecordIo.frame(
                        codec.encode(encoding, OperatorAnswers.subscribed(master, clusterHistory, published)))));
        if (!streams.open(vertx, context.request(), encoding, Caller.of(context), visible.sight(context), state)) {
            MesosAnswers.later(context, "Too many operator streams (limit %d).".formatted(OperatorStreams.STREAMS_MAX));
        }
    }

    private Callable<Buffer> body(Asked asked, Published now, Sight sight) {
        SharedRendering.Writer writer = (published, bytes) -> bytes.write(
                codec.encode(asked.encoding(), OperatorAnswers.to(asked.call(), master, clusterHistory, published)));

        var rendering = rendering(asked, writer);
        return () -> rendering.of(now, sight).body();
    }

    private SharedRendering rendering(Asked asked, SharedRendering.Writer writer) {
        return renderings.computeIfAbsent(asked, any -> new SharedRendering(loop::published, writer));
    }
}
