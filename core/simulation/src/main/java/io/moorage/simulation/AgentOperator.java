package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.DrainConfig;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceOperation;
import io.moorage.api.ResourceOperation.Create;
import io.moorage.api.ResourceOperation.Destroy;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.ResourceOperation.Unreserve;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.change.DurableChange.AgentDrainStarted;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.DrainInfo;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An operator of the agents, who drains, deactivates and reactivates them, marks some gone, and reserves and makes volumes. What was
 * confirmed must hold until it is undone: such an agent is offered to nobody, what drains starts no task, and what is drained has none.
 */
public final class AgentOperator {
    /** For a role that nobody is in. */
    private static final Reservation OWN = Reservation.dynamic(new Role("operator"), Optional.empty());

    private static final Resources SIZE = Resources.of(0.5, 64, 64);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    /** Longer than the registry's disk ever stands still. */
    private static final Duration ORDERS_TAKE = Duration.ofMinutes(1);

    private final SimWorld world;
    private final SimMasters masters;
    private final List<SimAgent> agents;
    private final Map<AgentId, Promise> confirmed = new LinkedHashMap<>();
    private final Map<Resource, AgentId> kept = new HashMap<>();
    private final Map<AgentId, Long> undone = new HashMap<>();
    private final Set<AgentId> retired = new HashSet<>();
    private final MaintenanceOperator maintenance;
    private long orders;
    private Instant settled = Instant.MAX;

    /** What was confirmed of an agent. */
    private enum Promise {
        DEACTIVATED,
        DRAINED,
        GONE;

        boolean kept(AdmittedAgent agent) {
            return agent.gone()
                    || switch (this) {
                        case DEACTIVATED -> agent.deactivatedAt().isPresent();
                        case DRAINED -> agent.drain().isPresent();
                        case GONE -> false;
                    };
        }
    }

    AgentOperator(SimWorld world, SimMasters masters, List<SimAgent> agents) {
        this.world = world;
        this.masters = masters;
        this.agents = agents;
        maintenance = new MaintenanceOperator(world, masters, agents);
    }

    public MaintenanceOperator maintenance() {
        return maintenance;
    }

    /** Something at random, of an agent at random. */
    void decide() {
        var owned = agents.stream().filter(one -> !one.rented()).toList();
        var agent = owned.get(world.below(owned.size()));
        if (world.chance(0.2)) {
            maintenance.decide(agent);
            return;
        }
        var id = agent.agentId();
        if (id.isPresent()) {
            switch (world.below(16)) {
                case 0, 1, 2, 3 -> drain(id.get());
                case 4, 5 -> deactivate(id.get());
                case 6 -> {
                    if (orders % 2 == 0) {
                        markGone(id.get());
                    } else {
                        retired.add(id.get());
                        agent.unregister();
                    }
                }
                case 7, 8, 9, 10 -> convert(id.get());
                default -> reactivate(id.get());
            }
        }
    }

    /** Reserves, makes a volume, wipes it, unreserves, in turns. */
    private void convert(AgentId id) {
        var volume = volumes(id).findFirst();
        var reserved = own(id).minusUpTo(own(id).persistentVolumes());
        if (volume.isPresent()) {
            destroy(id, volume.get());
        } else if (reserved.isEmpty()) {
            convert(id, new Reserve(SIZE.reserve(OWN)), () -> {});
        } else if (world.chance(0.5)) {
            convert(id, new Unreserve(reserved), () -> {});
        } else {
            var made = volume("o%016x".formatted(world.bits()));
            convert(id, new Create(Resources.NONE.with(made)), () -> kept.put(made, id));
        }
    }

    private void destroy(AgentId id, Resource volume) {
        kept.remove(volume);
        convert(id, new Destroy(Resources.NONE.with(volume)), () -> {});
    }

    private void convert(AgentId id, ResourceOperation change, Runnable onConfirm) {
        world.trace("operator: on %s, %s", id.value(), change);
        masters.current().operate(ticket -> new Command.ConvertResources(ticket, id, change), onConfirm);
    }

    private static Resource volume(String id) {
        var disk = new Disk(
                Optional.of(new Disk.Persistence(id, Optional.empty())),
                Optional.of(new Disk.Volume("data", Disk.Volume.Mode.RW)),
                Optional.empty());
        return Resource.of(
                Resources.DISK,
                new Scalar(SIZE.thousandths(Resources.DISK)),
                ResourceKind.reserved(OWN).on(Optional.of(disk), false));
    }

    private Resources own(AgentId id) {
        return masters.current()
                .released()
                .flatMap(state -> state.decided().agent(id))
                .map(agent -> agent.converted().reserved(OWN.role()))
                .orElse(Resources.NONE);
    }

    private Stream<Resource> volumes(AgentId id) {
        return own(id).persistentVolumes().special().stream();
    }

    private DrainConfig config() {
        return new DrainConfig(
                world.chance(0.5) ? Optional.of(world.between(Duration.ZERO, Duration.ofSeconds(5))) : Optional.empty(),
                world.chance(0.2));
    }

    /** Whether this operator has ever tried to drain or remove the agent. */
    boolean retired(AgentId id) {
        return retired.contains(id);
    }

    /** Drains the agent with a random configuration, unless it belongs to a node pool. */
    void drain(AgentId id) {
        if (agents.stream().noneMatch(agent -> agent.rented() && agent.agentId().equals(Optional.of(id)))) {
            drain(id, config());
        }
    }

    public void drain(AgentId id, DrainConfig config) {
        world.trace("operator: drains %s, %s", id.value(), config);
        order(id, Promise.DRAINED, ticket -> new Command.DrainAgent(ticket, id, config));
    }

    /** Drains the agent after plugins have had up to the given time to move their tasks. */
    public void move(AgentId id, Duration time) {
        world.trace("operator: drains %s within %s", id.value(), time);
        order(
                id,
                Promise.DRAINED,
                ticket -> new Command.DrainAgent(ticket, id, new DrainConfig(Optional.empty(), false), time));
    }

    public void deactivate(AgentId id) {
        world.trace("operator: deactivates %s", id.value());
        order(id, Promise.DEACTIVATED, ticket -> new Command.DeactivateAgent(ticket, id));
    }

    public void signal(TaskKey task, int signal, Runnable onConfirm) {
        world.trace("operator: sends signal %d to %s", signal, task.taskId().value());
        masters.current().operate(ticket -> new Command.SignalTask(ticket, task, signal), onConfirm);
    }

    public void markGone(AgentId id) {
        world.trace("operator: marks %s gone", id.value());
        order(id, Promise.GONE, ticket -> new Command.MarkAgentGone(ticket, id));
    }

    private void order(AgentId id, Promise promise, Function<Ticket, Command> command) {
        long number = ++orders;
        if (promise != Promise.DEACTIVATED) {
            retired.add(id);
        }
        masters.current().operate(command, () -> {
            if (promise == Promise.GONE || number > undone.getOrDefault(id, 0L)) {
                confirmed.merge(id, promise, (one, other) -> one.compareTo(other) > 0 ? one : other);
            }
        });
    }

    /** From here on nobody knows whether it is still so, until it is ordered again; what is gone stays gone. */
    public void reactivate(AgentId id) {
        world.trace("operator: reactivates %s", id.value());
        confirmed.computeIfPresent(id, (key, promise) -> promise == Promise.GONE ? promise : null);
        undone.put(id, ++orders);
        masters.current().operate(ticket -> new Command.ReactivateAgent(ticket, id), () -> {});
    }

    /** Gives no more orders; what was ordered may take effect for a while still. */
    void calm() {
        settled = world.now().plus(ORDERS_TAKE);
        undoAll();
    }

    /** Reactivates all that drained or was deactivated, as soon as it is drained, and gives back what is reserved. */
    private void undoAll() {
        maintenance.undo();
        if (!allActive()) {
            agents.stream().flatMap(agent -> agent.agentId().stream()).forEach(this::giveBack);
            masters.current().released().stream()
                    .flatMap(state -> state.decided().agents().values().stream())
                    .filter(this::awaitsReactivation)
                    .forEach(agent -> reactivate(agent.id()));
            world.after(LOOK_EVERY, this::undoAll);
        }
    }

    /** The agents of rented machines are left to their pool. */
    private boolean awaitsReactivation(AdmittedAgent agent) {
        return !agent.gone()
                && agent.deactivatedAt().isPresent()
                && agents.stream().anyMatch(one -> !one.rented() && one.name().equals(agent.hostname()));
    }

    private void giveBack(AgentId id) {
        volumes(id).forEach(volume -> destroy(id, volume));
        if (!own(id).isEmpty() && own(id).persistentVolumes().isEmpty()) {
            convert(id, new Unreserve(own(id)), () -> {});
        }
    }

    boolean allActive() {
        boolean reserved =
                agents.stream().flatMap(agent -> agent.agentId().stream()).anyMatch(id -> !own(id).isEmpty());
        return !reserved
                && maintenance.undone()
                && !world.now().isBefore(settled)
                && masters.current()
                        .released()
                        .filter(state ->
                                state.decided().agents().values().stream().noneMatch(this::awaitsReactivation))
                        .isPresent();
    }

    private void countOverlapsWithPreemption(Turn turn) {
        var decided = turn.after().decided();
        if (!PreemptionInvariant.victims(turn).isEmpty()) {
            decided.agents().values().stream()
                    .filter(agent -> !agent.gone())
                    .flatMap(agent -> agent.drain().stream())
                    .forEach(drain -> world.reach("preemption while an agent is " + drain.state()));
        }
        for (var change : turn.changes()) {
            if (change instanceof AgentDrainStarted drain
                    && decided.killIntents().values().stream()
                            .anyMatch(kill -> kill.preemption().isPresent()
                                    && kill.agentId().equals(Optional.of(drain.agentId())))) {
                world.reach("drain of an agent with a preemption victim");
            }
        }
    }

    /** A turn was released. */
    void released(Turn turn) {
        var state = turn.after();
        countOverlapsWithPreemption(turn);
        maintenance.released(state);
        confirmed.forEach((id, promise) -> {
            if (state.decided().agent(id).filter(promise::kept).isEmpty()) {
                throw world.broken("I3: agent '%s' is no longer %s, although the master confirmed it."
                        .formatted(id.value(), promise));
            }
        });
        kept.forEach((volume, id) -> {
            var agent = state.decided().agent(id).filter(known -> !known.gone());
            if (agent.isPresent() && !agent.get().converted().contains(Resources.NONE.with(volume))) {
                throw world.broken("I3: agent '%s' lost the confirmed volume %s.".formatted(id.value(), volume));
            }
        });
        state.live()
                .offers()
                .all()
                .forEach(offer -> state.decided()
                        .agent(offer.agentId())
                        .flatMap(AdmittedAgent::withheld)
                        .ifPresent(why -> {
                            throw world.broken("I2: a withheld agent was offered: " + why);
                        }));
        agents.forEach(agent -> agent.agentId()
                .flatMap(state.decided()::agent)
                .filter(known -> known.drain()
                        .filter(drain -> drain.state() == DrainInfo.State.DRAINED)
                        .isPresent())
                .filter(known -> !agent.host().running().isEmpty())
                .ifPresent(known -> {
                    throw world.broken("Agent '%s' is drained but still runs %s."
                            .formatted(known.id().value(), agent.host().running()));
                }));
    }
}
