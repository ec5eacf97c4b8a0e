package io.moorage.master.maintenance;

import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Unavailability;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.InverseStanding;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.identity.Visible;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.JsonBody;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.MaintenanceApi;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The maintenance of machines: what is planned, and which are down for it. */
public final class MaintenanceRoutes implements Feature {
    /** Of a schedule; {@link MaintenanceSchedule#MACHINES_MAX} machines with their names fit. */
    private static final int BYTES_MAX = 4 * 1024 * 1024;

    private static final String WINDOWS = "windows";
    private static final String MACHINES = "machines";
    private static final String START = "start";
    private static final String DURATION = "durationSeconds";
    private static final String HOSTNAME = "hostname";
    private static final String IP = "ip";

    private final Vertx vertx;
    private final Visible visible;
    private final PendingTickets tickets;

    public MaintenanceRoutes(Vertx vertx, Visible visible, PendingTickets tickets) {
        this.vertx = vertx;
        this.visible = visible;
        this.tickets = tickets;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(MaintenanceApi.GET_MAINTENANCE_SCHEDULE, context -> answer(context, MaintenanceRoutes::schedule));
        routes.add(MaintenanceApi.GET_MAINTENANCE_STATUS, context -> answer(context, MaintenanceRoutes::status));
        routes.add(MaintenanceApi.SET_MAINTENANCE_SCHEDULE, this::setSchedule);
        post(routes, MaintenanceApi.START_MAINTENANCE, Command.StartMaintenance::new);
        post(routes, MaintenanceApi.FINISH_MAINTENANCE, Command.StopMaintenance::new);
    }

    private void post(Routes routes, Operation<?, ?> operation, BiFunction<Ticket, List<MachineId>, Command> command) {
        routes.add(
                operation,
                context -> JsonBody.read(vertx, context, BYTES_MAX, Set.of(MACHINES), body -> {
                    var machines = machines(body);
                    if (machines.isEmpty()) {
                        throw new IllegalArgumentException("'%s' must list at least one machine.".formatted(MACHINES));
                    }
                    tickets.submit(context, ticket -> command.apply(ticket, machines));
                }));
    }

    private void setSchedule(RoutingContext context) {
        JsonBody.read(vertx, context, BYTES_MAX, Set.of(WINDOWS), body -> {
            var schedule = new MaintenanceSchedule(objects(body, WINDOWS).stream()
                    .map(MaintenanceRoutes::window)
                    .toList());
            tickets.submit(context, ticket -> new Command.UpdateMaintenanceSchedule(ticket, schedule));
        });
    }

    private static MaintenanceWindow window(JsonObject json) {
        requireKnown(json, Set.of(MACHINES, START, DURATION));
        return new MaintenanceWindow(machines(json), new Unavailability(start(json), duration(json)));
    }

    private static Instant start(JsonObject json) {
        if (json.getValue(START) instanceof String text) {
            try {
                return OffsetDateTime.parse(text).toInstant();
            } catch (DateTimeException noTime) {
                // said below
            }
        }
        throw new IllegalArgumentException("'%s' must be a timestamp such as 2026-01-31T22:00:00Z.".formatted(START));
    }

    private static Optional<Duration> duration(JsonObject json) {
        var given = json.getValue(DURATION);
        if (given == null) {
            return Optional.empty();
        }
        if (given instanceof Number seconds && Math.abs(seconds.doubleValue()) <= Integer.MAX_VALUE) {
            return Optional.of(Duration.ofMillis(Math.round(seconds.doubleValue() * 1000)));
        }
        throw new IllegalArgumentException("'%s' must be a number of seconds.".formatted(DURATION));
    }

    private static List<MachineId> machines(JsonObject json) {
        return objects(json, MACHINES).stream()
                .map(machine -> {
                    requireKnown(machine, Set.of(HOSTNAME, IP));
                    return new MachineId(text(machine, HOSTNAME), text(machine, IP));
                })
                .toList();
    }

    private static Optional<String> text(JsonObject json, String field) {
        var given = json.getValue(field);
        if (given == null || given instanceof String) {
            return Optional.ofNullable((String) given);
        }
        throw new IllegalArgumentException("'%s' must be a string.".formatted(field));
    }

    private static List<JsonObject> objects(JsonObject json, String field) {
        if (json.getValue(field) instanceof JsonArray array && array.stream().allMatch(JsonObject.class::isInstance)) {
            return array.stream().map(JsonObject.class::cast).toList();
        }
        throw new IllegalArgumentException("'%s' must be a list of objects.".formatted(field));
    }

    private static void requireKnown(JsonObject json, Set<String> known) {
        json.fieldNames().stream()
                .filter(name -> !known.contains(name))
                .findFirst()
                .ifPresent(other -> {
                    throw new IllegalArgumentException("Unknown field '%s'. Valid fields: %s."
                            .formatted(other, known.stream().sorted().collect(Collectors.joining(", "))));
                });
    }

    private void answer(RoutingContext context, Function<ClusterState, JsonObject> json) {
        var published = visible.to(context);
        Answers.json(context.response(), 200, json.apply(published.state()));
    }

    private static JsonObject schedule(ClusterState state) {
        var windows = new JsonArray();
        state.decided().maintenance().schedule().windows().forEach(window -> {
            var machines = new JsonArray();
            window.machines().forEach(machine -> machines.add(json(machine)));
            windows.add(json(window.unavailability()).put(MACHINES, machines));
        });
        return new JsonObject().put(WINDOWS, windows);
    }

    public static JsonObject json(Unavailability unavailability) {
        var json = new JsonObject().put(START, unavailability.start().toString());
        unavailability.duration().ifPresent(time -> json.put(DURATION, time.toMillis() / 1000.0));
        return json;
    }

    private static JsonObject json(MachineId machine) {
        var json = new JsonObject();
        machine.hostname().ifPresent(name -> json.put(HOSTNAME, name));
        machine.ip().ifPresent(address -> json.put(IP, address));
        return json;
    }

    /** Every machine of the schedule with the agents that are here of it. */
    private static JsonObject status(ClusterState state) {
        var maintenance = state.decided().maintenance();
        var agents = state.agents().stream()
                .filter(agent -> maintenance.machineOf(agent.info()).isPresent())
                .collect(Collectors.groupingBy(
                        agent -> maintenance.machineOf(agent.info()).orElseThrow()));
        var machines = new JsonArray();
        for (var window : maintenance.schedule().windows()) {
            for (var machine : window.machines()) {
                var here = new JsonArray();
                agents.getOrDefault(machine, List.of()).forEach(agent -> here.add(json(state, agent)));
                machines.add(json(machine)
                        .put("mode", maintenance.mode(machine).name())
                        .mergeIn(json(window.unavailability()))
                        .put("agents", here));
            }
        }
        return new JsonObject().put(MACHINES, machines);
    }

    private static JsonObject json(ClusterState state, LiveAgent agent) {
        var asked = new JsonArray();
        state.live().inverseOffers().of(agent.id()).forEach(standing -> asked.add(json(state, agent, standing)));
        return new JsonObject()
                .put("id", agent.id().value())
                .put("hostname", agent.info().hostname())
                .put("connected", agent.connected())
                .put("tasks", agent.tasks().size())
                .put("inverseOffers", asked);
    }

    /** What a framework was asked and said, and how much of it is still there. */
    private static JsonObject json(ClusterState state, LiveAgent agent, InverseStanding standing) {
        var framework = standing.frameworkId();
        var json = new JsonObject()
                .put("frameworkId", framework.value())
                .put("status", standing.status().name())
                .put("at", standing.statusAt().toString())
                .put(
                        "tasks",
                        agent.tasks().keySet().stream()
                                .filter(task -> task.frameworkId().equals(framework))
                                .count());
        state.live()
                .framework(framework)
                .ifPresent(known -> json.put("framework", known.info().name()));
        return json;
    }
}
