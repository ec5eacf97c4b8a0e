package io.moorage.wire.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.ExecutorId;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferId;
import io.moorage.api.OperationId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.OperationReference;
import io.moorage.api.scheduler.SchedulerCall.TaskReference;
import io.moorage.wire.ExecutorMessages;
import io.moorage.wire.Message;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.WireException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Calls of Mesos' API as ours. A name that cannot be one names nothing: as in Mesos the call is accepted, and what it names is not
 * there.
 */
final class CallMessages {
    /** No offer and no agent of ours has this id. */
    private static final String NOTHING = "-";

    private CallMessages() {}

    /**
     * What the call asks, except for a subscription and a teardown.
     *
     * @param suppressed roles of the framework that want no offers now
     * @param permissions of who calls
     * @throws WireException if a framework's new description or its demand is invalid
     */
    static ReadCall read(
            Message call, FrameworkInfo framework, Set<Role> suppressed, Permissions permissions, Instant now)
            throws WireException {
        var type = CallRules.type(call);
        var member = Optional.of(type.toLowerCase(Locale.ROOT))
                .filter(name -> !type.equals("UNKNOWN"))
                .flatMap(call::message);
        return switch (type) {
            case "ACCEPT" ->
                OperationMessages.accept(
                        member.orElseThrow(), CallRules.id(call, "framework_id").orElse(""), framework, permissions);
            case "DECLINE" -> decline(member.orElseThrow());
            case "ACCEPT_INVERSE_OFFERS" -> inverse(member.orElseThrow(), SchedulerCall.AcceptInverseOffers::new);
            case "DECLINE_INVERSE_OFFERS" -> inverse(member.orElseThrow(), SchedulerCall.DeclineInverseOffers::new);
            case "SUPPRESS" -> ofRoles(member, framework, SchedulerCall.Suppress::new);
            case "REVIVE" -> ofRoles(member, framework, SchedulerCall.Revive::new);
            case "SHUTDOWN" -> toExecutor(member.orElseThrow(), SchedulerCall.ShutdownExecutor::new);
            case "MESSAGE" -> message(member.orElseThrow());
            case "KILL" -> kill(member.orElseThrow());
            case "ACKNOWLEDGE" -> acknowledge(member.orElseThrow());
            case "RECONCILE" -> reconcile(member.orElseThrow());
            case "UPDATE_FRAMEWORK" -> updateFramework(member.orElseThrow(), framework, suppressed);
            case "ACKNOWLEDGE_OPERATION_STATUS" -> acknowledgeOperation(member.orElseThrow());
            case "RECONCILE_OPERATIONS" -> reconcileOperations(member.orElseThrow());
            case "REQUEST" -> DemandMessages.read(member.orElseThrow(), framework, now);
            default -> ReadCall.NOTHING;
        };
    }

    static List<OfferId> offerIds(Message message) {
        return offerIds(message, "offer_ids");
    }

    private static List<OfferId> offerIds(Message message, String field) {
        return message.messages(field).stream()
                .map(id -> id.text("value").orElseThrow())
                .map(value -> named(value, OfferId::new).orElse(new OfferId(NOTHING)))
                .toList();
    }

    static Filters filters(Message message) {
        return message.message("filters")
                .map(filters -> filters.decimal("refuse_seconds").orElseThrow())
                .map(seconds -> seconds < 0 ? Filters.DEFAULT : new Filters(FrameworkMessages.seconds(seconds)))
                .orElse(Filters.DEFAULT);
    }

    /** The id in that field, unless it is absent or cannot be one. */
    static <T> Optional<T> id(Message message, String field, Function<String, T> maker) {
        return CallRules.id(message, field).flatMap(value -> named(value, maker));
    }

    static AgentId agentOrNobody(Message message) {
        return id(message, "agent_id", AgentId::new).orElse(new AgentId(NOTHING));
    }

    private static <T> Optional<T> named(String value, Function<String, T> maker) {
        try {
            return Optional.of(maker.apply(value));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static ReadCall decline(Message decline) {
        return ReadCall.of(Batch.of(new SchedulerCall.Decline(offerIds(decline), filters(decline))));
    }

    private static ReadCall inverse(Message answer, BiFunction<List<OfferId>, Filters, SchedulerCall> maker) {
        return ReadCall.of(Batch.of(maker.apply(offerIds(answer, "inverse_offer_ids"), filters(answer))));
    }

    /** A role that the framework does not have voids the whole call. */
    private static ReadCall ofRoles(
            Optional<Message> member, FrameworkInfo framework, Function<Set<Role>, SchedulerCall> maker) {
        try {
            var roles = FrameworkMessages.roles(
                    member.map(message -> message.texts("roles")).orElse(List.of()));
            return framework.roles().containsAll(roles) ? ReadCall.of(Batch.of(maker.apply(roles))) : ReadCall.NOTHING;
        } catch (WireException e) {
            return ReadCall.NOTHING;
        }
    }

    private static ReadCall kill(Message kill) {
        return id(kill, "task_id", TaskId::new)
                .map(task -> new SchedulerCall.Kill(
                        task, id(kill, "agent_id", AgentId::new), TaskMessages.gracePeriod(kill)))
                .map(call -> ReadCall.of(Batch.of(call)))
                .orElse(ReadCall.NOTHING);
    }

    private static ReadCall acknowledge(Message acknowledge) throws WireException {
        var uuid = StatusMessages.uuid(acknowledge.bytes("uuid").orElseThrow());
        var task = id(acknowledge, "task_id", TaskId::new);
        var agent = id(acknowledge, "agent_id", AgentId::new);
        return task.isEmpty() || agent.isEmpty()
                ? ReadCall.NOTHING
                : ReadCall.of(Batch.of(new SchedulerCall.Acknowledge(task.get(), agent.get(), uuid)));
    }

    private static ReadCall acknowledgeOperation(Message acknowledge) throws WireException {
        var uuid = StatusMessages.uuid(acknowledge.bytes("uuid").orElseThrow());
        return id(acknowledge, "operation_id", OperationId::new)
                .map(operation -> ReadCall.of(Batch.of(new SchedulerCall.AcknowledgeOperationStatus(operation, uuid))))
                .orElse(ReadCall.NOTHING);
    }

    private static ReadCall reconcileOperations(Message reconcile) {
        var named = reconcile.messages("operations");
        var operations = named.stream()
                .flatMap(operation -> id(operation, "operation_id", OperationId::new)
                        .map(id -> new OperationReference(id, id(operation, "agent_id", AgentId::new)))
                        .stream())
                .toList();
        // Without any operation it would ask for all.
        return operations.isEmpty() && !named.isEmpty()
                ? ReadCall.NOTHING
                : ReadCall.of(Batch.of(new SchedulerCall.ReconcileOperations(operations)));
    }

    private static ReadCall reconcile(Message reconcile) {
        var named = reconcile.messages("tasks");
        var tasks = named.stream()
                .flatMap(task -> id(task, "task_id", TaskId::new)
                        .map(id -> new TaskReference(id, id(task, "agent_id", AgentId::new)))
                        .stream())
                .toList();
        // Without any task it would ask for all.
        return tasks.isEmpty() && !named.isEmpty()
                ? ReadCall.NOTHING
                : ReadCall.of(Batch.of(new SchedulerCall.Reconcile(tasks)));
    }

    /** Which roles are suppressed is said anew, too. */
    private static ReadCall updateFramework(Message update, FrameworkInfo before, Set<Role> suppressed)
            throws WireException {
        var info = FrameworkMessages.read(update);
        var wanted = FrameworkMessages.suppressed(update, info);
        var revived = new HashSet<>(suppressed);
        revived.removeAll(wanted);
        revived.retainAll(info.roles());
        var calls = new ArrayList<SchedulerCall>(List.of(new SchedulerCall.UpdateFramework(info)));
        DemandMessages.withdrawal(before, info).ifPresent(calls::add);
        if (!wanted.isEmpty()) {
            calls.add(new SchedulerCall.Suppress(wanted));
        }
        if (!revived.isEmpty()) {
            calls.add(new SchedulerCall.Revive(revived));
        }
        return ReadCall.of(new Batch(calls));
    }

    private static ReadCall message(Message message) throws WireException {
        var data = ExecutorMessages.data(message);
        return toExecutor(message, (agent, executor) -> new SchedulerCall.MessageExecutor(agent, executor, data));
    }

    private static ReadCall toExecutor(Message call, BiFunction<AgentId, ExecutorId, SchedulerCall> maker) {
        return id(call, "executor_id", ExecutorId::new)
                .map(executor -> ReadCall.of(Batch.of(maker.apply(agentOrNobody(call), executor))))
                .orElse(ReadCall.NOTHING);
    }
}
