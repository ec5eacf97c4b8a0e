package io.moorage.simulation;

import io.moorage.api.AgentInfo;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderCall.CreateMachine;
import io.moorage.link.Capabilities;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The machines that a provider really has. Each one runs a simulated agent once it has booted. */
final class SimCloud {
    private static final Duration BOOT_MAX = Duration.ofSeconds(60);
    private static final Duration NOTICE_MAX = Duration.ofMinutes(2);

    private final SimCluster cluster;
    private final SimWorld world;
    private final Map<String, Instance> instances = new LinkedHashMap<>();

    /** One machine, which is remembered after it has been terminated. */
    static final class Instance {
        final String pool;
        final CreateMachine request;
        final Instant createdAt;
        Optional<Instant> terminatedAt = Optional.empty();
        Optional<SimAgent> agent = Optional.empty();
        boolean booted;
        boolean interrupted;
        boolean tagged = true;

        Instance(String pool, CreateMachine request, Instant createdAt) {
            this.pool = pool;
            this.request = request;
            this.createdAt = createdAt;
        }

        String id() {
            return request.machineId();
        }

        boolean exists() {
            return terminatedAt.isEmpty();
        }

        /** Returns the machine as a list shows it that knows of no termination after the given time. */
        Machine describe(Instant asOf) {
            var running = booted ? Machine.State.RUNNING : Machine.State.STARTING;
            var live = interrupted ? Machine.State.INTERRUPTED : running;
            boolean terminated = terminatedAt.filter(at -> !at.isAfter(asOf)).isPresent();
            return new Machine(id(), "i-" + id(), terminated ? Machine.State.TERMINATED : live);
        }
    }

    SimCloud(SimCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
    }

    Optional<Instance> find(String id) {
        return Optional.ofNullable(instances.get(id));
    }

    List<Instance> all() {
        return List.copyOf(instances.values());
    }

    List<Instance> existing() {
        return instances.values().stream().filter(Instance::exists).toList();
    }

    Instance start(String pool, CreateMachine request, boolean joins) {
        var instance = new Instance(pool, request, world.now());
        instances.put(instance.id(), instance);
        world.trace(
                "cloud: starts %s of type %s; joins: %s",
                instance.id(), request.type().name(), joins);
        world.reach("machine started");
        world.after(world.between(Duration.ofSeconds(1), BOOT_MAX), () -> {
            instance.booted = true;
            if (joins && instance.exists() && world.wallClock().isBefore(request.joinBy())) {
                instance.agent = Optional.of(cluster.addAgent(agent(request), SimHost::asCommandSays));
                instance.agent.get().boot();
            }
        });
        return instance;
    }

    void interrupt(Instance instance) {
        interrupt(instance, world.between(Duration.ofSeconds(5), NOTICE_MAX));
    }

    void interrupt(Instance instance, Duration notice) {
        world.trace("cloud: gives notice for %s", instance.id());
        instance.interrupted = true;
        world.after(notice, () -> terminate(instance));
    }

    void terminate(Instance instance) {
        if (instance.exists()) {
            world.trace("cloud: terminates %s", instance.id());
            instance.terminatedAt = Optional.of(world.now());
            instance.agent.ifPresent(agent -> {
                agent.terminate();
                cluster.agents().remove(agent);
            });
        }
    }

    private static AgentInfo agent(CreateMachine request) {
        var attributes = new TreeMap<String, Value>();
        request.attributes().forEach((name, text) -> attributes.put(name, new Value.Text(text)));
        return new AgentInfo(
                request.machineId(),
                "10.0.1.1",
                5051,
                request.type().resources().with(Resources.PORTS, Value.Ranges.of(31_000, 31_099)),
                attributes,
                "sim",
                request.domain(),
                Capabilities.AGENT);
    }
}
