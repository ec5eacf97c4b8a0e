package io.moorage.master.maintenance;

import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Unavailability;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.InverseStanding;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.MaintenanceApi;
import io.moorage.protocol.api.MaintenanceApi.InverseOfferStatus;
import io.moorage.protocol.api.MaintenanceApi.Machine;
import io.moorage.protocol.api.MaintenanceApi.MachineAgent;
import io.moorage.protocol.api.MaintenanceApi.MachineList;
import io.moorage.protocol.api.MaintenanceApi.MachineStatus;
import io.moorage.protocol.json.RecordWriter;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Serves the maintenance schedule, and takes machines down and up. */
public final class MaintenanceRoutes implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.read(MaintenanceApi.GET_MAINTENANCE_SCHEDULE, call -> schedule(call.state()));
        routes.read(MaintenanceApi.GET_MAINTENANCE_STATUS, call -> status(call.state()));
        routes.command(MaintenanceApi.SET_MAINTENANCE_SCHEDULE, (call, ticket) -> {
            var windows = call.body().windows().stream()
                    .map(MaintenanceRoutes::window)
                    .toList();
            return new Command.UpdateMaintenanceSchedule(ticket, new MaintenanceSchedule(windows));
        });
        routes.command(
                MaintenanceApi.START_MAINTENANCE,
                (call, ticket) -> new Command.StartMaintenance(ticket, atLeastOne(call.body())));
        routes.command(
                MaintenanceApi.FINISH_MAINTENANCE,
                (call, ticket) -> new Command.StopMaintenance(ticket, atLeastOne(call.body())));
    }

    private static MaintenanceWindow window(MaintenanceApi.MaintenanceWindow window) {
        var time = window.time();
        return new MaintenanceWindow(ids(window.machines()), new Unavailability(time.start(), time.durationSeconds()));
    }

    private static List<MachineId> atLeastOne(MachineList request) {
        if (request.machines().isEmpty()) {
            throw new IllegalArgumentException("'machines' must list at least one machine.");
        }
        return ids(request.machines());
    }

    private static List<MachineId> ids(List<Machine> machines) {
        return machines.stream()
                .map(machine -> new MachineId(machine.hostname(), machine.ip()))
                .toList();
    }

    private static MaintenanceApi.MaintenanceSchedule schedule(ClusterState state) {
        var windows = state.decided().maintenance().schedule().windows();
        return new MaintenanceApi.MaintenanceSchedule(windows.stream()
                .map(window -> new MaintenanceApi.MaintenanceWindow(
                        time(window.unavailability()),
                        window.machines().stream()
                                .map(MaintenanceRoutes::machine)
                                .toList()))
                .toList());
    }

    /** Returns the window's time as part of an agent's JSON. */
    public static JsonObject json(Unavailability unavailability) {
        return new JsonObject(RecordWriter.write(time(unavailability)).toString());
    }

    private static MaintenanceApi.Unavailability time(Unavailability unavailability) {
        return new MaintenanceApi.Unavailability(unavailability.start(), unavailability.duration());
    }

    private static Machine machine(MachineId id) {
        return new Machine(id.hostname(), id.ip());
    }

    /** Lists every machine of the schedule with its registered agents. */
    private static MaintenanceApi.MaintenanceStatus status(ClusterState state) {
        var maintenance = state.decided().maintenance();
        var agents = state.agents().stream()
                .filter(agent -> maintenance.machineOf(agent.info()).isPresent())
                .collect(Collectors.groupingBy(
                        agent -> maintenance.machineOf(agent.info()).orElseThrow()));
        var machines = new ArrayList<MachineStatus>();
        for (var window : maintenance.schedule().windows()) {
            for (var id : window.machines()) {
                var registered = agents.getOrDefault(id, List.of()).stream()
                        .map(agent -> agent(state, agent))
                        .toList();
                machines.add(new MachineStatus(
                        machine(id), maintenance.mode(id).name(), time(window.unavailability()), registered));
            }
        }
        return new MaintenanceApi.MaintenanceStatus(machines);
    }

    private static MachineAgent agent(ClusterState state, LiveAgent agent) {
        var offers = new ArrayList<InverseOfferStatus>();
        state.live().inverseOffers().of(agent.id()).forEach(standing -> offers.add(offer(state, agent, standing)));
        return new MachineAgent(
                agent.id().value(),
                agent.info().hostname(),
                agent.connected(),
                agent.tasks().size(),
                offers);
    }

    private static InverseOfferStatus offer(ClusterState state, LiveAgent agent, InverseStanding standing) {
        var framework = standing.frameworkId();
        long tasks = agent.tasks().keySet().stream()
                .filter(task -> task.frameworkId().equals(framework))
                .count();
        var name = state.live().framework(framework).map(known -> known.info().name());
        return new InverseOfferStatus(framework.value(), standing.status().name(), standing.statusAt(), tasks, name);
    }
}
