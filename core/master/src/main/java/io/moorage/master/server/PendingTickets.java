package io.moorage.master.server;

import io.moorage.api.volume.DataLoss;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.MasterLoop;
import io.moorage.protocol.Empty;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Operators' calls, until they are committed or refused. Every one passes here, so here it is judged whether it is its caller's to give. */
public final class PendingTickets {
    private final Vertx vertx;
    private final MasterLoop loop;
    private final Authority authority;
    private final Duration commitTimeout;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Ticket, Pending> pending = new ConcurrentHashMap<>();

    /** The response to a request that does not name the data that it gives up. */
    public record Unconfirmed(String message, List<DataLoss> losses) {}

    private record Pending(RoutingContext request, Context context, Reply reply) {}

    /** How a caller is answered once the fate of its call is known, or nobody can know it. On the event loop of its request. */
    public interface Reply {
        void confirmed(RoutingContext request, String sequence);

        void refused(RoutingContext request, RefusalCode code, String sentence);

        /** It is not theirs to ask for; nothing was tried. */
        default void forbidden(RoutingContext request, String sentence) {
            Answers.refuse(request, 403, sentence);
        }

        /** It may or may not have taken effect. */
        void unknown(RoutingContext request, String sentence);

        /** The master has no room for it, or does not lead. */
        void later(RoutingContext request, String sentence);
    }

    /** In JSON, as the native routes answer. */
    static class NativeReply implements Reply {
        private final Record response;

        NativeReply(Record response) {
            this.response = response;
        }

        @Override
        public void confirmed(RoutingContext request, String sequence) {
            request.response().putHeader(Sequence.HEADER, sequence);
            Answers.json(request, 200, response);
        }

        @Override
        public void refused(RoutingContext request, RefusalCode code, String sentence) {
            Answers.refuse(request, statusOf(code), sentence);
        }

        @Override
        public void unknown(RoutingContext request, String sentence) {
            Answers.unknown(request, sentence);
        }

        @Override
        public void later(RoutingContext request, String sentence) {
            Answers.later(request, sentence);
        }
    }

    /** A question changes nothing. */
    private static final class QuestionReply extends NativeReply {
        QuestionReply() {
            super(new Empty());
        }

        @Override
        public void unknown(RoutingContext request, String sentence) {
            Answers.later(request, "The master could not process the request in time.");
        }
    }

    public PendingTickets(Vertx vertx, MasterLoop loop, Authority authority, Duration commitTimeout) {
        this.vertx = vertx;
        this.loop = loop;
        this.authority = authority;
        this.commitTimeout = commitTimeout;
    }

    /** Submits a command and answers when its fate is known. On the event loop of the request. */
    public void submit(RoutingContext context, Function<Ticket, Command> command) {
        submit(context, command, new NativeReply(new Empty()));
    }

    /** The same, with this response. */
    public void submitWithResponse(RoutingContext context, Function<Ticket, Command> command, Record response) {
        submit(context, command, new NativeReply(response));
    }

    /** The same without authorization, for a route that has checked a credential of its own. */
    public void submitAuthorized(RoutingContext context, Function<Ticket, Command> command, Record response) {
        submit(context, command, new NativeReply(response), any -> Optional.empty());
    }

    /** The same, but runs {@code next}, which must respond, once it is committed. */
    public void submitAuthorized(RoutingContext context, Function<Ticket, Command> command, Runnable next) {
        submit(
                context,
                command,
                new NativeReply(new Empty()) {
                    @Override
                    public void confirmed(RoutingContext request, String sequence) {
                        next.run();
                    }
                },
                any -> Optional.empty());
    }

    /** Submits a question and answers it. On the event loop of the request. */
    public void ask(RoutingContext context, Function<Ticket, Command> command) {
        submit(context, command, new QuestionReply());
    }

    /** The same, answered in another way. */
    public void submit(RoutingContext context, Function<Ticket, Command> maker, Reply reply) {
        submit(context, maker, reply, command -> authority.refusal(Caller.of(context), command));
    }

    private void submit(
            RoutingContext context,
            Function<Ticket, Command> maker,
            Reply reply,
            Function<Command, Optional<String>> denial) {
        var ticket = new Ticket(numbers.incrementAndGet());
        // Before the leader check, so that a client does not retry an invalid request.
        var command = maker.apply(ticket);
        var epoch = loop.published().epoch();
        if (epoch.isEmpty()) {
            reply.later(context, "This master is not the leader.");
            return;
        }
        var forbidden = denial.apply(command);
        if (forbidden.isPresent()) {
            reply.forbidden(context, forbidden.get());
            return;
        }
        pending.put(ticket, new Pending(context, vertx.getOrCreateContext(), reply));
        if (!loop.offer(epoch.get(), command)) {
            take(ticket, request -> reply.later(request, "The master is overloaded."));
            return;
        }
        long timer = vertx.setTimer(
                commitTimeout.toMillis(),
                t -> take(ticket, request -> reply.unknown(request, "The call has not been committed yet.")));
        context.addEndHandler(done -> vertx.cancelTimer(timer));
    }

    /** On the loop. */
    public void confirmed(Ticket ticket) {
        var sequence = Sequence.of(loop.published()).toString();
        answer(ticket, pending -> pending.reply().confirmed(pending.request(), sequence));
    }

    /** On the loop. */
    public void refused(Effect.Refuse refusal) {
        answer(refusal.ticket(), pending -> {
            if (refusal.losses().isEmpty()) {
                pending.reply().refused(pending.request(), refusal.code(), refusal.sentence());
            } else {
                // Only the native routes can name losses.
                AuditLog.message(pending.request(), refusal.sentence());
                Answers.json(
                        pending.request(),
                        statusOf(refusal.code()),
                        new Unconfirmed(refusal.sentence(), refusal.losses()));
            }
        });
    }

    /** On the loop: this master does not lead any more. */
    public void ended() {
        pending.keySet()
                .forEach(ticket -> answer(
                        ticket,
                        unanswered -> unanswered
                                .reply()
                                .unknown(unanswered.request(), "This master is no longer the leader.")));
    }

    public static int statusOf(RefusalCode code) {
        return switch (code) {
            case CALLER_NOT_FOUND -> 404;
            case CALLER_INVALID -> 400;
            case CALLER_STALE, OPERATOR_FOREIGN_CLUSTER, OPERATOR_OVERCOMMITTED, OPERATOR_UPGRADE_REQUIRED -> 409;
            case OPERATOR_RESTORE_HOLD -> 423;
            case CAPACITY_QUEUE_FULL -> 503;
        };
    }

    /** Responds to a waiting request on its event loop. May be called from any thread; only the first call counts. */
    public void take(Ticket ticket, Consumer<RoutingContext> action) {
        answer(ticket, unanswered -> action.accept(unanswered.request()));
    }

    private void answer(Ticket ticket, Consumer<Pending> action) {
        var entry = pending.remove(ticket);
        if (entry != null) {
            entry.context().runOnContext(nothing -> answer(entry, action));
        }
    }

    /** A caller whose answer breaks is told so; nobody else would ever answer it. */
    private static void answer(Pending entry, Consumer<Pending> action) {
        try {
            action.accept(entry);
        } catch (RuntimeException broken) {
            entry.request().fail(broken);
        }
    }
}
