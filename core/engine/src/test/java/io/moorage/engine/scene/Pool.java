package io.moorage.engine.scene;

import io.moorage.api.AgentId;
import io.moorage.api.Devices;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.SharingLabels;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Agents of 4 CPUs, and teams that react four times a second. */
public final class Pool {
    private static final Duration STEP = Duration.ofMillis(250);

    private final Scene scene;
    private final List<FakeAgent> agents = new ArrayList<>();
    private final List<Team> teams = new ArrayList<>();

    public Pool(Scene scene, int size) {
        this.scene = scene;
        for (int i = 0; i < size; i++) {
            agents.add(scene.agent("host" + i));
        }
    }

    public Pool(int size, EngineConfig config) {
        this(new Scene(new DrfAllocator(), config), size);
    }

    /** Adds a team whose framework has the labels, given as names and values in turn. */
    public Team team(String role, String... labels) {
        var framework = new FakeFramework(scene, "team" + teams.size()).in(role);
        for (int i = 0; i < labels.length; i += 2) {
            framework.labelled(labels[i], labels[i + 1]);
        }
        var team = new Team(this, new Role(role), framework.subscribe());
        teams.add(team);
        return team;
    }

    /** Adds an agent with many CPUs and that many GPUs. */
    public void addGpus(int count) {
        agents.add(new FakeAgent(scene, "gpu" + agents.size())
                .advertises(Devices.CAPABILITY)
                .has(Resources.of(64, 4096, 0).with(Resources.GPUS, Scalar.of(count)))
                .register());
    }

    /** Adds a team that is offered shares of GPUs. */
    public Team gpuTeam(String role, boolean finite) {
        var team = team(role, Devices.LABEL, "true", SharingLabels.FINITE, Boolean.toString(finite));
        team.framework()
                .capableOf(FrameworkCapability.PARTITION_AWARE, FrameworkCapability.GPU_RESOURCES)
                .update();
        return team;
    }

    public Team batch(String role) {
        return team(role, SharingLabels.FINITE, "true");
    }

    public void run(double seconds) {
        for (int step = 0; step < seconds * 1000 / STEP.toMillis(); step++) {
            teams.forEach(Team::step);
            scene.advance(STEP);
        }
    }

    public void guarantee(String role, double cpus) {
        quota(role, new Quota(cpus(cpus), new TreeMap<>()));
    }

    public void limit(String role, double cpus) {
        quota(role, new Quota(new TreeMap<>(), cpus(cpus)));
    }

    private static SortedMap<String, Scalar> cpus(double amount) {
        return new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(amount)));
    }

    private void quota(String role, Quota quota) {
        scene.submit(new Command.SetQuotas(new Ticket(1), Map.of(new Role(role), quota), true));
    }

    public void weight(String role, double weight) {
        scene.submit(new Command.SetWeights(new Ticket(1), Map.of(new Role(role), weight)));
    }

    public void priority(String role, int value, boolean preemptible) {
        scene.submit(new Command.SetPriorities(
                new Ticket(1), Map.of(new Role(role), Optional.of(new RolePriority(value, preemptible)))));
    }

    public Scene scene() {
        return scene;
    }

    public List<FakeAgent> agents() {
        return agents;
    }

    FakeAgent agent(AgentId id) {
        return agents.stream()
                .filter(agent -> agent.id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}
