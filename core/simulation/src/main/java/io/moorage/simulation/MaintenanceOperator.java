package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.MachineId;
import io.moorage.api.MachineMode;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Unavailability;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Maintenance;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An operator who plans maintenance, cancels it, takes machines down and brings them up. A machine that was confirmed to be down stays
 * so until it is brought up, none of its agents is known to be here, and none comes back with a task that was told to be over.
 */
public final class MaintenanceOperator {
    private final SimWorld world;
    private final SimMasters masters;
    private final List<SimAgent> agents;
    private final Set<MachineId> confirmed = new HashSet<>();
    private final Map<MachineId, Long> undone = new HashMap<>();
    private final Map<AgentId, Set<?>> over = new HashMap<>();
    private long orders;

    MaintenanceOperator(SimWorld world, SimMasters masters, List<SimAgent> agents) {
        this.world = world;
        this.masters = masters;
        this.agents = agents;
    }

    private static MachineId machine(SimAgent agent) {
        return MachineId.named(agent.name());
    }

    /** Something at random. */
    void decide(SimAgent agent) {
        switch (world.below(5)) {
            case 0 -> schedule(List.of(agent), world.between(Duration.ZERO, Duration.ofHours(1)));
            case 1 -> {
                schedule(List.of(agent));
                down(agent);
            }
            case 2 -> down(agent);
            default -> up(agent);
        }
    }

    /** Maintenance of these and of all that are down, from now on. */
    public void schedule(List<SimAgent> planned) {
        schedule(planned, Duration.ZERO);
    }

    /** The same after that time. */
    public void schedule(List<SimAgent> planned, Duration after) {
        var machines = Stream.concat(planned.stream().map(MaintenanceOperator::machine), down().stream())
                .distinct()
                .toList();
        world.trace("operator: schedules maintenance of %s", machines);
        var unavailability = new Unavailability(world.now().plus(after), Optional.of(Duration.ofMinutes(1)));
        var schedule = machines.isEmpty()
                ? MaintenanceSchedule.NONE
                : new MaintenanceSchedule(List.of(new MaintenanceWindow(machines, unavailability)));
        masters.current().operate(ticket -> new Command.UpdateMaintenanceSchedule(ticket, schedule), () -> {});
    }

    public void down(SimAgent agent) {
        var machine = machine(agent);
        world.trace("operator: takes machine %s down", machine);
        long number = ++orders;
        masters.current().operate(ticket -> new Command.StartMaintenance(ticket, List.of(machine)), () -> {
            if (number > undone.getOrDefault(machine, 0L)) {
                confirmed.add(machine);
            }
        });
    }

    public void up(SimAgent agent) {
        up(machine(agent));
    }

    private void up(MachineId machine) {
        world.trace("operator: brings machine %s up", machine);
        confirmed.remove(machine);
        undone.put(machine, ++orders);
        masters.current().operate(ticket -> new Command.StopMaintenance(ticket, List.of(machine)), () -> {});
    }

    private List<MachineId> down() {
        return maintenance().map(known -> known.down().stream().toList()).orElse(List.of());
    }

    private Optional<Maintenance> maintenance() {
        return masters.current().released().map(state -> state.decided().maintenance());
    }

    /** Brings all up and cancels what is planned. */
    void undo() {
        if (!undone()) {
            down().forEach(this::up);
            schedule(List.of());
        }
    }

    boolean undone() {
        return maintenance()
                .filter(known -> known.schedule().windows().isEmpty())
                .isPresent();
    }

    /** A turn was released. */
    void released(ClusterState state) {
        var maintenance = state.decided().maintenance();
        for (var machine : confirmed) {
            if (maintenance.mode(machine) != MachineMode.DOWN) {
                throw world.broken(
                        "I3: machine '%s' is no longer down, although the master confirmed it.".formatted(machine));
            }
        }
        for (var agent : agents) {
            agent.agentId().ifPresent(id -> look(state, agent, id));
        }
    }

    private void look(ClusterState state, SimAgent agent, AgentId id) {
        var standing = state.decided().agent(id).map(known -> known.standing());
        var live = state.agent(id);
        if (live.flatMap(known -> state.decided().maintenance().downMachineOf(known.info()))
                .isPresent()) {
            throw world.broken("Agent '%s' is registered although its machine is down.".formatted(id.value()));
        }
        if (standing.filter(Standing.DOWN::equals).isPresent()) {
            over.computeIfAbsent(id, known -> Set.copyOf(agent.host().running()));
        } else if (live.isPresent() && over.containsKey(id)) {
            var told = new HashSet<>(over.remove(id));
            told.retainAll(agent.host().running());
            if (!told.isEmpty()) {
                throw world.broken("Agent '%s' reregistered with %s, which was already reported as terminal."
                        .formatted(id.value(), told));
            }
        }
    }
}
