package io.moorage.master.mesos.operator;

import io.moorage.engine.command.Command;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.ClusterState;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.PendingTickets;
import io.moorage.wire.Message;
import io.moorage.wire.WireException;
import io.moorage.wire.scheduler.OperationAccess;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** Takes orders of operators, however they came, to the loop, and answers as Mesos does; each has its line in the audit log. */
public final class OperatorCallDispatcher {
    private final MasterLoop loop;
    private final PendingTickets tickets;
    private final AuditLog audit;
    private final Authority authority;

    public OperatorCallDispatcher(MasterLoop loop, PendingTickets tickets, AuditLog audit, Authority authority) {
        this.loop = loop;
        this.tickets = tickets;
        this.audit = audit;
        this.authority = authority;
    }

    /** What is refused from here on stands in the audit log, too. */
    void open(RoutingContext context) {
        audit.owe(context);
    }

    /** On the event loop of the request, which is {@link #open}. */
    void take(RoutingContext context, String type, Message body) {
        AuditLog.asked(context, new JsonObject().put("type", type).put("call", new JsonObject(body.toString())));
        var state = loop.published().state();
        try {
            var order = OperatorOrders.of(type, body, state);
            requireOwnName(context, order, state);
            tickets.submit(context, order.command(), new MesosReply(order));
        } catch (WireException | IllegalArgumentException refused) {
            MesosAnswers.refuse(context, 400, String.valueOf(refused.getMessage()));
        }
    }

    /** Whoever reserves says so by their own name. */
    private void requireOwnName(RoutingContext context, Order order, ClusterState state) {
        if (order.command().apply(new Ticket(0)) instanceof Command.ConvertResources asked) {
            var agent = state.agent(asked.agentId());
            var wrong = OperationAccess.wrongPrincipal(asked.change(), authority.permissions(Caller.of(context)));
            if (agent.isPresent() && wrong.isPresent()) {
                var info = agent.get().info();
                throw new IllegalArgumentException("Invalid RESERVE operation on agent %s at slave(1)@%s:%d (%s): %s"
                        .formatted(asked.agentId().value(), info.ip(), info.port(), info.hostname(), wrong.get()));
            }
        }
    }

    private final class MesosReply implements PendingTickets.Reply {
        private final Order order;

        private MesosReply(Order order) {
            this.order = order;
        }

        @Override
        public void confirmed(RoutingContext request, String sequence) {
            MesosAnswers.done(request, order.done());
        }

        @Override
        public void refused(RoutingContext request, RefusalCode code, String sentence) {
            boolean unknown =
                    code == RefusalCode.CALLER_NOT_FOUND && !order.notFound().isEmpty();
            MesosAnswers.refuse(
                    request,
                    code == RefusalCode.OPERATOR_RESTORE_HOLD
                            ? 423
                            : order.refused().apply(code, loop.published().state()),
                    unknown ? order.notFound() : sentence);
        }

        @Override
        public void forbidden(RoutingContext request, String sentence) {
            MesosAnswers.forbidden(request);
        }

        @Override
        public void unknown(RoutingContext request, String sentence) {
            MesosAnswers.later(
                    request, sentence + " The request may or may not have taken effect; check before retrying.");
        }

        @Override
        public void later(RoutingContext request, String sentence) {
            MesosAnswers.later(request, sentence);
        }
    }
}
