package io.moorage.workload.operator;

import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.json.RecordMapper;
import io.moorage.workload.kind.Action;
import java.util.List;

/**
 * The base class of a plugin whose workloads consist of other workloads, their <em>children</em>. It is a function from a definition,
 * the last status and the children's state to what should exist. Moorage stores the result, and then creates, updates and removes the
 * children. {@code moor plugin new operator} creates such a project.
 *
 * <p>The methods must not block, and must keep nothing in fields: only the status survives a failover. If one throws, nothing changes,
 * the workload shows the error, and the call is repeated later. They are also called to check a submission, and that result is discarded.
 *
 * @param <D> the definition. Its components, each with a {@link FieldInfo}, are the fields of the kind. Its constructor may throw
 *     {@link IllegalArgumentException} to reject a definition. {@code moor scale} changes an {@code int instances}.
 * @param <S> the status, which everybody who sees the workload can read. Components that a later version adds are read as empty or zero.
 */
@Stable(since = "0.6")
public abstract class Operator<D extends Record, S extends Record> implements SchedulerFactory {
    private final String kind;
    private final Class<D> definitionType;
    private final S firstStatus;

    /** Creates the operator of a kind, whose new workloads have the given status. */
    protected Operator(String kind, Class<D> definitionType, S firstStatus) {
        this.kind = kind;
        this.definitionType = definitionType;
        this.firstStatus = firstStatus;
    }

    /**
     * Declares everything that should exist now, and returns the next status. It is called after each change of the definition, the
     * status or a child, and when a result or an action arrives. A child or an address that a call does not declare is removed.
     */
    protected abstract S reconcile(D definition, S status, Context context);

    /**
     * Returns those of the instances that may stop now. It is called after {@link #reconcile}, with its status, while a drain, a
     * move, an update or scaling waits for some. They stop at their {@link ChildInstance.Stop#deadline} at the latest.
     */
    protected List<ChildInstance> allowStops(List<ChildInstance> waiting, S status, Context context) {
        return waiting;
    }

    /** Returns the kind's own actions, each from {@link #action}. One named {@code restart} or {@code kill} replaces the standard one. */
    protected List<Action> actions() {
        return List.of();
    }

    /** Returns the kind's own rules for roles, versions, reports and pages. */
    @Experimental(since = "0.6")
    protected OperatorHooks hooks() {
        return OperatorHooks.NONE;
    }

    /** Declares an action, whose runs {@link #reconcile} finds in {@link Context#requested}. */
    protected static Action action(String name, String description) {
        return Action.of(name, description, (change, arguments) -> Action.Result.running(""));
    }

    @Override
    public final SchedulerDescription describe() {
        return OperatorScheduler.describeOperator(kind);
    }

    @Override
    public final Scheduler create(Start start) {
        var mapper = new RecordMapper();
        var fields = new RecordFields<>(definitionType, mapper);
        return new OperatorScheduler(
                start,
                new OperatorKind(
                        kind, fields.fields(), actions(), fields::read, input -> call(input, fields, mapper), hooks()));
    }

    private OperatorOutput call(OperatorInput input, RecordFields<D> fields, RecordMapper mapper) {
        @SuppressWarnings("unchecked") // A record class is final.
        var statusType = (Class<S>) firstStatus.getClass();
        var context = new Context(input, mapper);
        var status = reconcile(
                fields.read(input.definition()),
                input.status().map(json -> mapper.read(json, statusType)).orElse(firstStatus),
                context);
        var waiting = input.children().stream()
                .flatMap(child -> child.instances().stream())
                .filter(ChildInstance::awaitsPermission)
                .toList();
        var allowed = waiting.isEmpty() ? waiting : allowStops(waiting, status, context);
        return context.toOutput(mapper.write(status), allowed);
    }
}
