package io.moorage.benchmarks.replay;

import io.moorage.api.TaskInfo;
import io.moorage.api.Value;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderCall;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A node provider that never fails. It bills each machine from the call that creates it to the call that deletes it. */
public final class ReplayProvider {
    private final ReplayCluster cluster;
    private final ReplayClock clock;
    private final Duration boot;
    private final Function<TaskInfo, TaskProgram> programs;
    /** The agent is empty while the machine boots. */
    private final Map<String, Optional<ReplayAgent>> machines = new LinkedHashMap<>();

    private long billedUntil;
    private long billedMillis;
    private int started;
    private int peak;

    public ReplayProvider(ReplayCluster cluster, Duration boot, Function<TaskInfo, TaskProgram> programs) {
        this.cluster = cluster;
        this.boot = boot;
        this.programs = programs;
        clock = cluster.clock();
    }

    public int machines() {
        return machines.size();
    }

    public int started() {
        return started;
    }

    public int peak() {
        return peak;
    }

    /** Returns the hours billed until the last call. */
    public double machineHours() {
        return billedMillis / 3_600_000.0;
    }

    List<Machine> answer(ProviderCall call) {
        billedMillis += machines.size() * (clock.millis() - billedUntil);
        billedUntil = clock.millis();
        return switch (call) {
            case ProviderCall.CheckSettings check -> List.of();
            case ProviderCall.CreateMachine create -> List.of(create(create));
            case ProviderCall.ListMachines list ->
                machines.keySet().stream().map(this::describe).toList();
            case ProviderCall.DeleteMachine delete -> {
                agent(delete.machineId()).ifPresent(ReplayAgent::stop);
                machines.remove(delete.machineId());
                yield List.of();
            }
        };
    }

    private Machine create(ProviderCall.CreateMachine call) {
        var id = call.machineId();
        if (machines.putIfAbsent(id, Optional.empty()) == null) {
            started++;
            peak = Math.max(peak, machines.size());
            var attributes = new HashMap<String, Value>();
            call.attributes().forEach((name, text) -> attributes.put(name, new Value.Text(text)));
            clock.at(
                    clock.millis() + boot.toMillis(),
                    () -> machines.computeIfPresent(
                            id,
                            (key, booting) ->
                                    Optional.of(cluster.addAgent(call.type().resources(), attributes, programs))));
        }
        return describe(id);
    }

    private Optional<ReplayAgent> agent(String id) {
        return machines.getOrDefault(id, Optional.empty());
    }

    private Machine describe(String id) {
        return new Machine(id, id, agent(id).isPresent() ? Machine.State.RUNNING : Machine.State.STARTING);
    }
}
