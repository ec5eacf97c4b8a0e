package io.moorage.wire.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OperationId;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.Resource;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.api.scheduler.SchedulerCall.Operation;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.WireException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What an ACCEPT does with its offers. What cannot be done is in error one by one; the rest goes on.
 *
 * <p>RESERVE with {@code source} replaces a reservation, and needs permission to remove the old one and to create the
 * new one. Within {@code source} and within {@code resources}, all reservations must be equal, and volumes are
 * rejected.
 */
final class OperationMessages {
    /** As whom a task runs that names nobody: as its agent does, which may be root. */
    private static final String NOBODY_NAMED = "root";

    private final Map<TaskId, String> faults = new HashMap<>();
    private final List<Message> told = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();

    private final String frameworkId;
    private final FrameworkInfo framework;
    private final Permissions permissions;

    private OperationMessages(String frameworkId, FrameworkInfo framework, Permissions permissions) {
        this.frameworkId = frameworkId;
        this.framework = framework;
        this.permissions = permissions;
    }

    static ReadCall accept(Message accept, String frameworkId, FrameworkInfo framework, Permissions permissions) {
        var read = new OperationMessages(frameworkId, framework, permissions);
        accept.messages("operations").forEach(read::operation);
        var call =
                new SchedulerCall.Accept(CallMessages.offerIds(accept), read.operations, CallMessages.filters(accept));
        return new ReadCall(Batch.of(call), read.faults, read.told);
    }

    private void operation(Message operation) {
        var type = operation.text("type").orElse("UNKNOWN");
        try {
            switch (type) {
                case "LAUNCH" -> launch(operation, of(operation, "launch").messages("task_infos"));
                case "LAUNCH_GROUP" -> launchGroup(operation, of(operation, "launch_group"));
                case "RESERVE" -> convert(operation, reserve(of(operation, "reserve")));
                case "UNRESERVE" ->
                    convert(operation, new ResourceOperation.Unreserve(read(of(operation, "unreserve"), "resources")));
                case "CREATE" ->
                    convert(operation, new ResourceOperation.Create(read(of(operation, "create"), "volumes")));
                case "DESTROY" ->
                    convert(operation, new ResourceOperation.Destroy(read(of(operation, "destroy"), "volumes")));
                case "GROW_VOLUME" -> convert(operation, grow(of(operation, "grow_volume")));
                case "SHRINK_VOLUME" -> convert(operation, shrink(of(operation, "shrink_volume")));
                default -> throw new WireException("Operations of type %s are not supported.".formatted(type));
            }
        } catch (WireException | IllegalArgumentException | ArithmeticException e) {
            inError(operation, String.valueOf(e.getMessage()));
        }
    }

    private void launch(Message operation, List<Message> tasks) {
        if (operation.has("id")) {
            refuse(
                    tasks,
                    "A LAUNCH operation must not have an 'id': its outcome is reported through task status updates. Remove the field.");
            return;
        }
        operations.add(new Launch(
                tasks.stream().flatMap(task -> task(task, false).stream()).toList()));
    }

    private Optional<TaskInfo> task(Message task, boolean grouped) {
        var agent = CallMessages.agentOrNobody(task);
        var id = CallMessages.id(task, "task_id", TaskId::new);
        if (id.isEmpty()) {
            told.add(EventMessages.unnamed(task));
            return Optional.empty();
        }
        var user = TaskMessages.user(task).orElse(framework.user());
        if (!permissions.allows(
                Permissions.Deed.RUN_TASK, Optional.empty(), Optional.of(user.isEmpty() ? NOBODY_NAMED : user))) {
            told.add(EventMessages.unauthorized(
                    task,
                    "%s no authorized to launch task %s of framework %s under user '%s'"
                            .formatted(principal(), id.get().value(), frameworkId, user)));
            return Optional.empty();
        }
        try {
            requireOwnRoles(task);
            if (task.has("executor")) {
                requireOwnExecutor(task.message("executor").orElseThrow());
            }
            return Optional.of(TaskMessages.read(id.get(), agent, task, user, grouped));
        } catch (WireException e) {
            return Optional.of(faulty(id.get(), agent, String.valueOf(e.getMessage())));
        }
    }

    private void requireOwnRoles(Message task) throws WireException {
        for (var resource : task.messages("resources")) {
            var role = resource.message("allocation_info").flatMap(allocation -> allocation.text("role"));
            if (role.isPresent()
                    && framework.roles().stream().noneMatch(own -> own.value().equals(role.get()))) {
                throw new WireException(
                        "Resource '%s' is allocated to role '%s', which the framework is not subscribed to. Use the role from the offer, or omit it."
                                .formatted(resource.text("name").orElseThrow(), role.get()));
            }
        }
    }

    private TaskInfo faulty(TaskId id, AgentId agent, String sentence) {
        faults.put(id, sentence);
        return TaskMessages.bare(id, agent);
    }

    /** Tasks that share an executor need one. */
    private void launchGroup(Message operation, Message group) {
        var executor = group.message("executor").orElseThrow();
        var written = group.message("task_group").orElseThrow().messages("tasks");
        var tasks = written.stream()
                .flatMap(task -> task(task.toBuilder().set("executor", executor).build(), true).stream())
                .toList();
        if (tasks.size() < written.size()) {
            tasks.forEach(task ->
                    faults.put(task.taskId(), "Another task of the group is unauthorized or has an invalid ID."));
        } else if (operation.has("id")) {
            tasks.forEach(task ->
                    faults.put(task.taskId(), "A LAUNCH_GROUP operation must not have an 'id'. Remove the field."));
        } else if (written.stream()
                .anyMatch(task -> !task.message("executor").orElse(executor).equals(executor))) {
            tasks.forEach(task -> faults.put(
                    task.taskId(), "A task specifies an executor that differs from its group's. Remove it."));
        }
        // No task has an executor only if all are faulty, and then the master rejects the group before using it.
        var info = tasks.stream()
                .flatMap(task -> task.executor().stream())
                .findFirst()
                .orElseGet(() -> ExecutorInfo.builtIn(new ExecutorId("invalid"), Resources.NONE));
        operations.add(new SchedulerCall.LaunchGroup(info, tasks));
    }

    /** All of them are in error. */
    private void refuse(List<Message> tasks, String sentence) {
        var refused = new ArrayList<TaskInfo>();
        for (var task : tasks) {
            CallMessages.id(task, "task_id", TaskId::new)
                    .ifPresentOrElse(
                            id -> refused.add(faulty(id, CallMessages.agentOrNobody(task), sentence)),
                            () -> told.add(EventMessages.unnamed(task)));
        }
        operations.add(new Launch(refused));
    }

    private static ResourceOperation reserve(Message reserve) throws WireException {
        var resources = read(reserve, "resources");
        return reserve.messages("source").isEmpty()
                ? new ResourceOperation.Reserve(resources)
                : new ResourceOperation.Reserve(Optional.of(read(reserve, "source")), resources);
    }

    private static ResourceOperation grow(Message grow) throws WireException {
        return ResourceOperation.Grow.by(one(grow, "volume"), one(grow, "addition"));
    }

    private static ResourceOperation shrink(Message shrink) throws WireException {
        var subtraction = shrink.message("subtract").orElseThrow();
        return new ResourceOperation.Shrink(
                one(shrink, "volume"), Scalar.of(subtraction.decimal("value").orElseThrow()));
    }

    private static Resource one(Message message, String field) throws WireException {
        var read = ResourceMessages.read(List.of(message.message(field).orElseThrow()));
        return read.stream()
                .findFirst()
                .orElseThrow(() -> new WireException("The operation's '%s' must be greater than 0.".formatted(field)));
    }

    private static Resources read(Message message, String field) throws WireException {
        return ResourceMessages.read(message.messages(field));
    }

    private static Message of(Message operation, String member) throws WireException {
        return operation
                .message(member)
                .orElseThrow(() -> new WireException("Expecting '%s' to be present".formatted(member)));
    }

    private String principal() {
        return permissions.principal().map("Principal '%s'"::formatted).orElse("Any principal");
    }

    private void convert(Message operation, ResourceOperation change) throws WireException {
        var member = of(operation, operation.text("type").orElseThrow().toLowerCase(Locale.ROOT));
        var wrong = OperationAccess.wrongPrincipal(change, permissions);
        if (wrong.isPresent()) {
            throw new WireException(wrong.get());
        }
        var denied = OperationAccess.claims(change)
                .filter(claim -> !OperationAccess.allowed(claim, permissions))
                .findFirst();
        if (denied.isPresent()) {
            throw new WireException(denied(denied.get(), named(change, member)));
        }
        operations.add(new Convert(CallMessages.id(operation, "id", OperationId::new), change));
    }

    /** Mesos tells the resource as the framework wrote it, if it did. */
    private String denied(OperationAccess.Claim claim, List<Message> written) throws WireException {
        var resource = Resources.NONE.with(claim.resource());
        var told = ResourceMessages.write(resource, new ResourceMessages.Form(Optional.empty(), true))
                .getFirst();
        for (var message : written) {
            if (ResourceMessages.read(List.of(message)).equals(resource)) {
                told = message;
            }
        }
        var owner = claim.resource().kind().reservation();
        return "%s no authorized to perform action %s on object {\"value\":\"%s\",\"resource\":%s}"
                .formatted(
                        principal(),
                        claim.deed(),
                        owner.map(by -> by.role().value()).orElse("*"),
                        told);
    }

    /** The resources that an operation is about. */
    private static List<Message> named(ResourceOperation change, Message operation) {
        return switch (change) {
            case ResourceOperation.Reserve c -> operation.messages("resources");
            case ResourceOperation.Unreserve c -> operation.messages("resources");
            case ResourceOperation.Create c -> operation.messages("volumes");
            case ResourceOperation.Destroy c -> operation.messages("volumes");
            case ResourceOperation.Grow c ->
                operation.message("volume").stream().toList();
            case ResourceOperation.Shrink c ->
                operation.message("volume").stream().toList();
        };
    }

    private void inError(Message operation, String sentence) {
        CallMessages.id(operation, "id", OperationId::new)
                .map(id -> new OperationStatus(
                        id, OperationState.OPERATION_ERROR, sentence, Resources.NONE, Optional.empty()))
                .map(SchedulerEvent.UpdateOperationStatus::new)
                .ifPresent(update -> told.add(EventMessages.of(update)));
    }

    private void requireOwnExecutor(Message executor) throws WireException {
        requireOwnRoles(executor);
        var owner = CallRules.id(executor, "framework_id").orElse(frameworkId);
        if (!owner.equals(frameworkId)) {
            throw new WireException(
                    "The executor specifies framework '%s', but the call is from '%s'.".formatted(owner, frameworkId));
        }
    }
}
