package io.moorage.replay.cluster;

import io.moorage.api.Resources;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.ProviderCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Node providers that never fail. They bill each machine from the call that creates it to the call that deletes it. */
public final class ReplayProvider {
    private final ReplayClock clock;
    private final Function<String, Duration> boot;
    private final BiFunction<Resources, Map<String, String>, ReplayAgent> agents;
    private final Map<String, Rented> machines = new LinkedHashMap<>();
    private final List<Rental> returned = new ArrayList<>();

    /** The billed time of one machine. It ends at {@link Long#MAX_VALUE} while the machine is rented. */
    public record Rental(ProviderCall.CreateMachine order, long fromMillis, long toMillis) {}

    /** The agent is empty while the machine boots. */
    private record Rented(
            String provider, ProviderCall.CreateMachine order, long fromMillis, Optional<ReplayAgent> agent) {}

    /**
     * Creates providers without machines.
     *
     * @param boot how long the machines of a pool take to join
     * @param agents starts the agent of a machine with these resources and attributes
     */
    public ReplayProvider(
            ReplayClock clock,
            Function<String, Duration> boot,
            BiFunction<Resources, Map<String, String>, ReplayAgent> agents) {
        this.clock = clock;
        this.boot = boot;
        this.agents = agents;
    }

    public List<Rental> rentals() {
        var all = new ArrayList<>(returned);
        machines.values()
                .forEach(machine -> all.add(new Rental(machine.order(), machine.fromMillis(), Long.MAX_VALUE)));
        return all;
    }

    List<Machine> answer(String provider, ProviderCall call) {
        return switch (call) {
            case ProviderCall.CheckSettings check -> List.of();
            case ProviderCall.CreateMachine order ->
                List.of(describe(machines.computeIfAbsent(order.machineId(), id -> create(provider, order))));
            case ProviderCall.ListMachines list ->
                machines.values().stream()
                        .filter(machine -> machine.provider().equals(provider))
                        .map(ReplayProvider::describe)
                        .toList();
            case ProviderCall.DeleteMachine delete -> {
                Optional.ofNullable(machines.remove(delete.machineId())).ifPresent(machine -> {
                    machine.agent().ifPresent(ReplayAgent::stop);
                    returned.add(new Rental(machine.order(), machine.fromMillis(), clock.millis()));
                });
                yield List.of();
            }
        };
    }

    private Rented create(String provider, ProviderCall.CreateMachine order) {
        long now = clock.millis();
        clock.at(
                now
                        + boot.apply(order.attributes().getOrDefault(MachineAttributes.POOL, ""))
                                .toMillis(),
                () -> machines.computeIfPresent(
                        order.machineId(),
                        (id, booting) -> new Rented(
                                provider,
                                order,
                                now,
                                Optional.of(agents.apply(order.type().resources(), order.attributes())))));
        return new Rented(provider, order, now, Optional.empty());
    }

    private static Machine describe(Rented machine) {
        var id = machine.order().machineId();
        return new Machine(id, id, machine.agent().isPresent() ? Machine.State.RUNNING : Machine.State.STARTING);
    }
}
