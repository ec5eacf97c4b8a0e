package io.moorage.master.mesos.operator;

import io.moorage.api.AgentId;
import io.moorage.api.DrainConfig;
import io.moorage.api.FrameworkId;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Quota;
import io.moorage.api.Resource;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Unavailability;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.ClusterState;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.WireException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The calls of Mesos' operator API that change something, as commands of ours. */
final class OperatorOrders {
    private static final Set<String> ALL = Set.of(
            "UPDATE_WEIGHTS",
            "UPDATE_QUOTA",
            "SET_QUOTA",
            "REMOVE_QUOTA",
            "UPDATE_MAINTENANCE_SCHEDULE",
            "START_MAINTENANCE",
            "STOP_MAINTENANCE",
            "DRAIN_AGENT",
            "DEACTIVATE_AGENT",
            "REACTIVATE_AGENT",
            "MARK_AGENT_GONE",
            "TEARDOWN",
            "RESERVE_RESOURCES",
            "UNRESERVE_RESOURCES",
            "CREATE_VOLUMES",
            "DESTROY_VOLUMES",
            "GROW_VOLUME",
            "SHRINK_VOLUME");

    private OperatorOrders() {}

    static boolean has(String call) {
        return ALL.contains(call);
    }

    /**
     * The order that a call of {@code type} is.
     *
     * @param body its member of that name
     * @param state by which Mesos judges it before anything is tried
     * @throws WireException with a sentence if a resource is not legal
     * @throws IllegalArgumentException with a sentence if anything else is not
     */
    static Order of(String type, Message body, ClusterState state) throws WireException {
        return switch (type) {
            case "UPDATE_WEIGHTS" -> plain(weights(body));
            case "UPDATE_QUOTA" -> plain(quotas(body));
            case "SET_QUOTA" ->
                Order.ofQuota(setQuota(body.message("quota_request").orElseThrow(), state));
            case "REMOVE_QUOTA" -> plain(removeQuota(new Role(body.text("role").orElseThrow()), state));
            case "UPDATE_MAINTENANCE_SCHEDULE" -> {
                var schedule = schedule(body.message("schedule").orElseThrow());
                yield plain(ticket -> new Command.UpdateMaintenanceSchedule(ticket, schedule));
            }
            case "START_MAINTENANCE" -> {
                var machines = machines(body, "machines");
                requireNotDown(machines, state);
                yield plain(ticket -> new Command.StartMaintenance(ticket, machines));
            }
            case "STOP_MAINTENANCE" -> {
                var machines = machines(body, "machines");
                yield plain(ticket -> new Command.StopMaintenance(ticket, machines));
            }
            case "DRAIN_AGENT" -> {
                var config = new DrainConfig(
                        body.message("max_grace_period").map(OperatorOrders::duration),
                        body.flag("mark_gone").orElse(false));
                yield ofAgent(agent(body), (ticket, id) -> new Command.DrainAgent(ticket, id, config));
            }
            case "DEACTIVATE_AGENT" -> ofAgent(agent(body), Command.DeactivateAgent::new);
            case "REACTIVATE_AGENT" -> ofAgent(agent(body), Command.ReactivateAgent::new);
            case "MARK_AGENT_GONE" -> {
                var id = agent(body);
                yield Order.markGone(id, ticket -> new Command.MarkAgentGone(ticket, id));
            }
            case "TEARDOWN" -> {
                var id = new FrameworkId(named(body, "framework_id"));
                yield Order.of(
                        ticket -> new Command.TearDownFramework(ticket, id), "No framework found with specified ID");
            }
            case "RESERVE_RESOURCES" -> {
                var source = ResourceMessages.read(body.messages("source"));
                yield converted(
                        body,
                        new ResourceOperation.Reserve(
                                Optional.of(source).filter(named -> !named.isEmpty()), resources(body, "resources")));
            }
            case "UNRESERVE_RESOURCES" ->
                converted(body, new ResourceOperation.Unreserve(resources(body, "resources")));
            case "CREATE_VOLUMES" -> converted(body, new ResourceOperation.Create(resources(body, "volumes")));
            case "DESTROY_VOLUMES" -> converted(body, new ResourceOperation.Destroy(resources(body, "volumes")));
            case "GROW_VOLUME" -> {
                var addition =
                        ResourceMessages.read(List.of(body.message("addition").orElseThrow()));
                yield converted(
                        body,
                        ResourceOperation.Grow.by(
                                volume(body),
                                addition.stream()
                                        .findFirst()
                                        .orElseThrow(() ->
                                                new IllegalArgumentException("'addition' must be greater than 0"))));
            }
            case "SHRINK_VOLUME" ->
                converted(
                        body, new ResourceOperation.Shrink(volume(body), amount(body.message("subtract"), "subtract")));
            default -> throw new IllegalArgumentException("'%s' is not a mutating call.".formatted(type));
        };
    }

    private static void requireNotDown(List<MachineId> machines, ClusterState state) {
        for (var machine : machines) {
            if (state.decided().maintenance().down().contains(machine)) {
                throw new IllegalArgumentException("Machine '%s' is already down.".formatted(machine));
            }
        }
    }

    private static Order plain(Function<Ticket, Command> command) {
        return Order.of(command, "");
    }

    private interface OfAgent {
        Command command(Ticket ticket, AgentId id);
    }

    private static Order ofAgent(AgentId id, OfAgent command) {
        return Order.of(ticket -> command.command(ticket, id), "Unknown agent");
    }

    private static Order converted(Message body, ResourceOperation change) {
        var id = agent(body);
        return Order.conversion(id, change);
    }

    private static AgentId agent(Message body) {
        return new AgentId(named(body, "agent_id"));
    }

    /** The value of an id. */
    private static String named(Message body, String field) {
        return body.message(field)
                .flatMap(id -> id.text("value"))
                .orElseThrow(() -> new IllegalArgumentException("Expecting '%s' to be present".formatted(field)));
    }

    private static Resources resources(Message body, String field) throws WireException {
        var resources = body.messages(field);
        if (resources.isEmpty()) {
            throw new IllegalArgumentException("'%s' must list at least one resource".formatted(field));
        }
        return ResourceMessages.read(resources);
    }

    private static Resource volume(Message body) throws WireException {
        return ResourceMessages.read(List.of(body.message("volume").orElseThrow())).special().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'volume' is not a persistent volume"));
    }

    private static Scalar amount(Optional<Message> scalar, String field) {
        return scalar.flatMap(given -> given.decimal("value"))
                .filter(value -> value > 0)
                .map(Scalar::of)
                .orElseThrow(() -> new IllegalArgumentException("'%s' must be greater than 0".formatted(field)));
    }

    private static Function<Ticket, Command> weights(Message body) {
        var weights = new LinkedHashMap<Role, Double>();
        for (var info : body.messages("weight_infos")) {
            var role = new Role(info.text("role").orElse(""));
            if (weights.put(role, info.decimal("weight").orElseThrow()) != null) {
                throw new IllegalArgumentException("Role '%s' has more than one weight".formatted(role.value()));
            }
        }
        return ticket -> new Command.SetWeights(ticket, weights);
    }

    private static Function<Ticket, Command> quotas(Message body) {
        var quotas = new LinkedHashMap<Role, Quota>();
        for (var config : body.messages("quota_configs")) {
            // Of two for one role the last counts, as in Mesos.
            quotas.put(
                    new Role(config.text("role").orElseThrow()),
                    new Quota(amounts(config.entries("guarantees")), amounts(config.entries("limits"))));
        }
        boolean force = body.flag("force").orElse(false);
        return ticket -> new Command.SetQuotas(ticket, quotas, force);
    }

    private static SortedMap<String, Scalar> amounts(Map<String, Message> scalars) {
        var amounts = new TreeMap<String, Scalar>();
        scalars.forEach((name, scalar) ->
                amounts.put(name, Scalar.of(scalar.decimal("value").orElseThrow())));
        return amounts;
    }

    /** What is guaranteed is the limit, too, as in the Mesos that had no limits. */
    private static Function<Ticket, Command> setQuota(Message request, ClusterState state) throws WireException {
        var role = new Role(request.text("role").orElse(""));
        if (hasQuota(role, state)) {
            throw new IllegalArgumentException(
                    "Failed to validate set quota request: Cannot set quota for role '%s' which already has quota"
                            .formatted(role.value()));
        }
        var amounts = new TreeMap<String, Scalar>();
        ResourceMessages.read(request.messages("guarantee")).byName().forEach((name, value) -> {
            if (!(value instanceof Scalar scalar)) {
                throw new IllegalArgumentException("The guarantee for '%s' must be a scalar".formatted(name));
            }
            amounts.put(name, scalar);
        });
        boolean force = request.flag("force").orElse(false);
        return ticket -> new Command.SetQuotas(ticket, Map.of(role, new Quota(amounts, amounts)), force);
    }

    private static Function<Ticket, Command> removeQuota(Role role, ClusterState state) {
        if (!hasQuota(role, state)) {
            throw new IllegalArgumentException(
                    "Failed to remove quota: Role '%s' has no quota set".formatted(role.value()));
        }
        return ticket -> new Command.SetQuotas(ticket, Map.of(role, Quota.NONE), false);
    }

    private static boolean hasQuota(Role role, ClusterState state) {
        return !state.decided().role(role).quota().equals(Quota.NONE);
    }

    private static MaintenanceSchedule schedule(Message schedule) {
        return new MaintenanceSchedule(schedule.messages("windows").stream()
                .map(window -> new MaintenanceWindow(
                        machines(window, "machine_ids"),
                        unavailability(window.message("unavailability").orElseThrow())))
                .toList());
    }

    private static List<MachineId> machines(Message of, String field) {
        var machines = of.messages(field).stream()
                .map(machine -> new MachineId(machine.text("hostname"), machine.text("ip")))
                .toList();
        if (machines.isEmpty()) {
            throw new IllegalArgumentException("'%s' must list at least one machine".formatted(field));
        }
        return machines;
    }

    private static Unavailability unavailability(Message window) {
        return new Unavailability(
                Instant.EPOCH.plusNanos(nanoseconds(window.message("start").orElseThrow())),
                window.message("duration").map(time -> Duration.ofNanos(nanoseconds(time))));
    }

    private static long nanoseconds(Message time) {
        return time.number("nanoseconds").orElseThrow();
    }

    /** Of {@code google.protobuf.Duration}, which is not Mesos' own. */
    private static Duration duration(Message time) {
        try {
            return Duration.ofSeconds(
                    time.number("seconds").orElse(0L), time.number("nanos").orElse(0L));
        } catch (ArithmeticException tooLong) {
            throw new IllegalArgumentException("'max_grace_period' is too long", tooLong);
        }
    }
}
