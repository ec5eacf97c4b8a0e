package io.moorage.master.mesos;

import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.endpoints.PostedBody;
import io.moorage.endpoints.Refused;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.OpenStreams;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.secrets.InlineSecrets;
import io.moorage.master.secrets.Secrets;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.MessageSchema;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import io.moorage.wire.scheduler.CallRules;
import io.moorage.wire.scheduler.Permissions;
import io.moorage.wire.scheduler.Subscriptions.Said;
import io.moorage.wire.scheduler.Verdict;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Mesos' scheduler API. A request is judged in Mesos' order: leader, method, types, body, call, stream. */
public final class SchedulerRoutes implements Feature {
    private static final MessageSchema CALL = Schema.mesosV1().message("scheduler.Call");
    /** What a framework says of itself is kept in the registry. */
    static final int DESCRIPTION_BYTES_MAX = 64 << 10;
    /** A longer body is read away from the event loop. */
    private static final int SHORT_BODY_BYTES = 64 << 10;

    private static final String STREAM_ID = "mesos-stream-id";

    private final Vertx vertx;
    private final MasterLoop loop;
    private final PendingTickets tickets;
    private final FrameworkStreams streams;
    private final Authority authority;
    private final AuditLog audit;
    private final ClusterHistory clusterHistory;
    private final Secrets secrets;
    private final WireCodec codec = new WireCodec(WireLimits.DEFAULT);

    public SchedulerRoutes(
            Vertx vertx,
            MasterLoop loop,
            PendingTickets tickets,
            FrameworkStreams streams,
            Authority authority,
            AuditLog audit,
            ClusterHistory clusterHistory,
            Secrets secrets) {
        this.vertx = vertx;
        this.loop = loop;
        this.tickets = tickets;
        this.streams = streams;
        this.authority = authority;
        this.audit = audit;
        this.clusterHistory = clusterHistory;
        this.secrets = secrets;
    }

    @Override
    public void mount(Routes routes) {
        for (var prefix : List.of("", "/master")) {
            routes.add(
                    Operation.external(Operation.ANY_METHOD, prefix + "/api/v1/scheduler", Permission.MESOS_FRAMEWORK)
                            .returns(),
                    this::handle);
        }
    }

    private boolean leads(RoutingContext context) {
        if (loop.published().leads()) {
            return true;
        }
        later(context, "No leader elected");
        return false;
    }

    private void handle(RoutingContext context) {
        if (!leads(context)) {
            return;
        }
        PostedBody.read(
                vertx,
                context.request(),
                refused -> refused.answer(context.response()),
                (encoding, body) -> decode(context, encoding, body));
    }

    private void decode(RoutingContext context, Encoding encoding, Buffer body) {
        if (body.length() <= SHORT_BODY_BYTES) {
            try {
                called(context, body, codec.decode(encoding, body.getBytes(), CALL));
            } catch (WireException e) {
                refuse(context, 400, String.valueOf(e.getMessage()));
            }
            return;
        }
        vertx.executeBlocking(() -> codec.decode(encoding, body.getBytes(), CALL), false)
                .onSuccess(call -> called(context, body, call))
                .onFailure(error -> {
                    if (error instanceof WireException unreadable) {
                        refuse(context, 400, String.valueOf(unreadable.getMessage()));
                    } else {
                        context.fail(error);
                    }
                });
    }

    private void called(RoutingContext context, Buffer body, Message call) {
        var epoch = loop.published().epoch();
        if (epoch.isEmpty()) {
            later(context, "No leader elected");
            return;
        }
        var permissions = authority.permissions(Caller.of(context));
        var problem = CallRules.problem(call).or(() -> CallRules.problem(call, permissions));
        if (problem.isPresent()) {
            refuse(context, 400, problem.get());
            return;
        }
        if (describes(call) && body.length() > DESCRIPTION_BYTES_MAX) {
            refuse(
                    context,
                    400,
                    "The framework description must be at most %d bytes.".formatted(DESCRIPTION_BYTES_MAX));
        } else if (CallRules.subscribes(call)) {
            FrameworkAudit.owe(audit, context, call);
            subscribe(context, epoch.get(), call, permissions);
        } else {
            judge(context, epoch.get(), call, permissions);
        }
    }

    private static boolean describes(Message call) {
        return call.has("subscribe") || call.has("update_framework");
    }

    private static Optional<String> streamId(RoutingContext context) {
        return Optional.ofNullable(context.request().getHeader(STREAM_ID));
    }

    private void subscribe(RoutingContext context, Epoch epoch, Message call, Permissions permissions) {
        var encoding = Encoding.accepted(context.request().getHeader("accept"));
        if (encoding.isEmpty()) {
            refuse(context, 406, "Expecting 'Accept' to allow 'application/x-protobuf' or 'application/json'");
            return;
        }
        var incarnation = streams.next(epoch);
        var streamId = UUID.randomUUID().toString();
        switch (streams.subscriptions().subscribe(call, streamId(context), incarnation, streamId, permissions)) {
            case Verdict.Refused refused -> refuse(context, refused.status(), refused.sentence());
            case Verdict.Rejected rejected ->
                FrameworkStreams.say(
                        open(context, incarnation, streamId, encoding.get()),
                        () -> new Said(List.of(rejected.error()), true));
            case Verdict.Subscribe subscribe -> {
                OpenStreams.keepWhile(context, () -> streams.subscriptions().authorized(incarnation, permissions));
                // The loop may answer before this method returns.
                streams.opened(incarnation, open(context, incarnation, streamId, encoding.get()));
                boolean taken = loop.offer(
                        epoch,
                        new Command.SubscribeFramework(
                                incarnation, subscribe.frameworkId(), subscribe.info(), subscribe.suppressed()));
                if (!taken || !loop.published().epoch().equals(Optional.of(epoch))) {
                    streams.ended(incarnation);
                    // The stream owns the response, so this cannot wait for the audit log.
                    new Refused(503, "The master is overloaded.")
                            .answer(context.response().putHeader("retry-after", "1"));
                }
            }
            case Verdict.Submit submit -> throw new IllegalStateException("Unexpected result for a SUBSCRIBE call.");
            case Verdict.End end -> throw new IllegalStateException("Unexpected result for a SUBSCRIBE call.");
        }
    }

    private RecordStream open(RoutingContext context, Incarnation incarnation, String streamId, Encoding encoding) {
        context.response().putHeader(STREAM_ID, streamId);
        return streams.open(vertx, context.request(), incarnation, encoding);
    }

    private void judge(RoutingContext context, Epoch epoch, Message call, Permissions permissions) {
        FrameworkAudit.owe(audit, context, call);
        switch (streams.subscriptions().judge(call, streamId(context), this::owner, permissions, Instant.now())) {
            case Verdict.Refused refused -> refuse(context, refused.status(), refused.sentence());
            case Verdict.End end -> {
                clusterHistory.counts().called(end.frameworkId(), CallRules.type(call), call);
                tickets.submit(
                        context,
                        ticket -> new Command.EndFramework(ticket, end.frameworkId(), end.incarnation()),
                        new MesosReply(202, nothing -> {}));
            }
            case Verdict.Submit submit -> submit(context, epoch, call, submit);
            case Verdict.Rejected rejected -> throw new IllegalStateException("Only SUBSCRIBE can open a stream.");
            case Verdict.Subscribe subscribe -> throw new IllegalStateException("Only SUBSCRIBE can open a stream.");
        }
    }

    /** The principal of a framework that is not over. */
    private Optional<Optional<String>> owner(FrameworkId id) {
        return loop.published()
                .state()
                .decided()
                .framework(id)
                .filter(framework -> framework.tornDownAt().isEmpty())
                .map(framework -> framework.info().principal());
    }

    private void submit(RoutingContext context, Epoch epoch, Message call, Verdict.Submit submit) {
        clusterHistory.counts().called(submit.frameworkId(), CallRules.type(call), call);
        switch (submit.answer()) {
            case QUEUED -> {
                boolean nothing = submit.batch().calls().isEmpty();
                if (nothing || loop.offer(epoch, command(context, submit, Optional.empty()))) {
                    clusterHistory.counts().read(call, submit.batch());
                    streams.stream(submit.incarnation())
                            .filter(stream -> !submit.told().isEmpty())
                            .ifPresent(stream ->
                                    FrameworkStreams.say(stream, () -> Said.rejections(submit.told(), Instant.now())));
                    FrameworkAudit.tasks(audit, context, call);
                    context.response().setStatusCode(202).end();
                } else {
                    later(context, "The master is overloaded.");
                }
            }
            case COMMITTED ->
                tickets.submit(
                        context,
                        ticket -> command(context, submit, Optional.of(ticket)),
                        new MesosReply(202, done -> FrameworkAudit.killed(audit, done, call, 202)));
            case UPDATED ->
                tickets.submit(
                        context,
                        ticket -> command(context, submit, Optional.of(ticket)),
                        new MesosReply(200, done -> streams.subscriptions().updated(submit.incarnation(), call)));
        }
    }

    private Command command(RoutingContext context, Verdict.Submit submit, Optional<Ticket> ticket) {
        return new Command.FrameworkBatch(
                submit.frameworkId(),
                submit.incarnation(),
                new InlineSecrets(secrets, submit.frameworkId()).encrypt(submit.batch()),
                submit.faults(),
                ticket,
                Caller.of(context).roles());
    }

    /** In Mesos' manner: an empty body, or a sentence. */
    private record MesosReply(int status, Consumer<RoutingContext> onConfirm) implements PendingTickets.Reply {
        @Override
        public void confirmed(RoutingContext request, String sequence) {
            onConfirm.accept(request);
            AuditLog.before(
                    request,
                    status,
                    () -> request.response().setStatusCode(status).end());
        }

        @Override
        public void refused(RoutingContext request, RefusalCode code, String sentence) {
            if (code == RefusalCode.CALLER_STALE) {
                refuse(request, 403, sentence);
            } else if (code == RefusalCode.OPERATOR_RESTORE_HOLD) {
                SchedulerRoutes.later(request, sentence);
            } else {
                refuse(request, 400, "FrameworkInfo update is not valid: " + sentence);
            }
        }

        @Override
        public void unknown(RoutingContext request, String sentence) {
            SchedulerRoutes.later(
                    request, sentence + " The call may or may not have taken effect; reconcile before retrying.");
        }

        @Override
        public void later(RoutingContext request, String sentence) {
            SchedulerRoutes.later(request, sentence);
        }
    }

    private static void later(RoutingContext context, String sentence) {
        context.response().putHeader("retry-after", "1");
        refuse(context, 503, sentence);
    }

    private static void refuse(RoutingContext context, int status, String sentence) {
        AuditLog.message(context, sentence);
        AuditLog.before(context, status, () -> new Refused(status, sentence).answer(context.response()));
    }
}
