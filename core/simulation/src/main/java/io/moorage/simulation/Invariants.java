package io.moorage.simulation;

import io.moorage.agent.engine.HeldExecutor;
import io.moorage.agent.engine.VolumeLayout;
import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.KillIntent;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.WantedPlugin;
import io.moorage.engine.turn.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What must hold: I1, I2, I3, I7, I13, I14, I16 and I17 after every step, I9 when the world is healed. */
@SuppressWarnings("ReferenceEquality") // of lists that are new when something is
final class Invariants {
    /** The plugin that keeps volumes, where there is one. */
    static final PluginId VOLUMES = new PluginId("volumes");

    private final SimWorld world;
    private final SimMasters masters;
    private final List<SimAgent> agents;
    private final Map<PluginId, String> confirmed = new HashMap<>();
    private final Map<SimAgent, List<ContainerConfig>> looked = new IdentityHashMap<>();
    private final List<Runnable> taskChecks = new ArrayList<>();
    private ClusterState before = ClusterState.EMPTY;

    /** The highest total of each cluster resource so far. */
    private Resources clusterTotal = Resources.NONE;

    private final QuotaInvariant quotas = new QuotaInvariant();
    private final PreemptionInvariant preemptions = new PreemptionInvariant(SimCluster.PREEMPT_AFTER);
    private final OptimisticInvariant optimistic = new OptimisticInvariant();
    private final StarvationInvariant starvation = new StarvationInvariant(OfferRules.of(SimCluster.ALLOCATION));
    private final RulesInvariant rules = new RulesInvariant(OfferRules.of(SimCluster.ALLOCATION));

    Invariants(SimWorld world, SimMasters masters, List<SimAgent> agents) {
        this.world = world;
        this.masters = masters;
        this.agents = agents;
    }

    void add(Runnable taskCheck) {
        taskChecks.add(taskCheck);
    }

    void check() {
        boolean nothingNew = true;
        for (var agent : agents) {
            var runs = agent.host().running();
            nothingNew &= runs == looked.put(agent, runs);
        }
        if (nothingNew) {
            return;
        }
        taskChecks.forEach(Runnable::run);
        Set<TaskKey> running = new HashSet<>();
        var ofCluster = Resources.NONE;
        for (var agent : agents) {
            var used = Resources.NONE;
            for (var config : agent.runningTasks()) {
                if (!running.add(key(config))) {
                    throw world.broken("I1: task '%s' runs twice."
                            .formatted(config.task().taskId().value()));
                }
                used = used.plus(config.task().resources().nonRevocable());
            }
            ofCluster = ofCluster.plus(before.decided().clusterResources().within(used));
            if (!clusterTotal.contains(ofCluster)) {
                throw world.broken("I2: tasks use %s, but the cluster has only %s.".formatted(ofCluster, clusterTotal));
            }
            used = before.decided().clusterResources().without(used);
            var all = agent.info().resources().flattened();
            if (!all.contains(used.flattened())) { // a volume that is shared counts once
                throw world.broken(
                        "I2: %s runs tasks that use %s, but has only %s.".formatted(agent.name(), used, all));
            }
        }
    }

    /** Each released state holds no agent beyond its size, and gives nothing that is reserved to another role. */
    void released(Turn turn) {
        quotas.brokenBy(turn).ifPresent(sentence -> {
            throw world.broken(sentence);
        });
        var master = masters.current();
        var preemption = preemptions.brokenBy(turn, world.now(), master.lastTurnDecidedAt(), master::decidedAt);
        preemption.ifPresent(sentence -> {
            throw world.broken(sentence);
        });
        optimistic.brokenBy(turn).ifPresent(sentence -> {
            throw world.broken(sentence);
        });
        starvation.brokenBy(turn).ifPresent(sentence -> {
            throw world.broken(sentence);
        });
        RevocableInvariant.brokenBy(turn).ifPresent(sentence -> {
            throw world.broken(sentence);
        });
        var news = new Novelty(before, turn.after());
        before = turn.after();
        clusterTotal =
                clusterTotal.plus(before.decided().clusterResources().total().minusUpTo(clusterTotal));
        if (news.nothing()) {
            return;
        }
        var offers = news.offers();
        rules.brokenBy(turn.after(), offers).ifPresent(sentence -> {
            throw world.broken(sentence);
        });
        Set<AgentId> touched = new HashSet<>();
        for (var offer : offers) {
            if (!offer.resources().allocatableTo(offer.role()).equals(offer.resources())) {
                throw world.broken("I2: an offer to role '%s' includes resources reserved for another role: %s."
                        .formatted(offer.role().value(), offer.resources()));
            }
            touched.add(offer.agentId());
        }
        for (var agent : news.agents()) {
            requireConserved(agent);
            agent.tasks().values().forEach(this::requireOwn);
            touched.add(agent.id());
        }
        touched.forEach(agent -> turn.after().agent(agent).ifPresent(known -> requireRoom(turn.after(), known)));
        if (news.decided()) {
            requireKept(turn.after().decided());
            requireConfirmed(turn.after().decided());
        }
    }

    private void requireRoom(ClusterState state, LiveAgent agent) {
        var offered = Resources.sum(state.live().offers().all().stream()
                .filter(offer -> offer.agentId().equals(agent.id()))
                .map(MadeOffer::resources)
                .toList());
        var taken = state.decided().clusterResources().without(agent.used().plus(offered));
        if (!agent.info().resources().contains(taken.nonRevocable().exclusive())) {
            throw world.broken("I2: agent '%s' has %s, but %s is used and %s offered."
                    .formatted(agent.id().value(), agent.info().resources(), agent.used(), offered));
        }
    }

    private void requireConfirmed(Decided decided) {
        confirmed
                .keySet()
                .removeIf(plugin -> decided.plugin(plugin).wanted().stream()
                        .anyMatch(wanted -> wanted.standing() == WantedPlugin.Standing.REMOVED));
        confirmed.forEach((plugin, wanted) -> {
            var kept = decided.plugin(plugin).entries().get(KeepRunning.WANTED);
            if (kept == null) {
                throw world.broken("I3: the state that plugin '%s' confirmed was lost.".formatted(plugin.value()));
            }
        });
    }

    /** Operations make nothing more or less: no resource is in two reservations, and none is lost. */
    private void requireConserved(LiveAgent agent) {
        var host = agents.stream()
                .filter(known -> known.name().equals(agent.info().hostname()))
                .findFirst();
        if (host.isEmpty() && MachineAttributes.machineId(agent.info()).isPresent()) {
            return; // The machine has been terminated.
        }
        var configured = host.orElseThrow().info().resources();
        if (!agent.info().resources().flattened().equals(configured.flattened())) {
            throw world.broken("I2: agent '%s' is configured with %s, but the master records %s."
                    .formatted(agent.id().value(), configured, agent.info().resources()));
        }
    }

    /** What a scheduler was told that it has is there until it gives it up. */
    private void requireKept(Decided decided) {
        decided.plugin(VOLUMES).entries().forEach((key, agent) -> {
            var id = key.substring(VolumeKeeper.KEPT.length());
            if (decided.agent(new AgentId(agent.toUtf8()))
                    .filter(AdmittedAgent::gone)
                    .isPresent()) {
                return;
            }
            boolean there = decided.agent(new AgentId(agent.toUtf8())).stream()
                    .flatMap(known -> known.converted().persistentVolumes().special().stream())
                    .flatMap(volume -> volume.kind().disk().flatMap(Disk::persistence).stream())
                    .anyMatch(persistence -> persistence.id().equals(id));
            if (!there) {
                throw world.broken("I3: volume '%s' of agent '%s' was lost.".formatted(id, agent.toUtf8()));
            }
        });
    }

    /** Which agent's disk has other volumes than were decided. */
    private Optional<String> strayVolumes(ClusterState state) {
        for (var agent : agents) {
            var wanted = agent.image()
                    .agentId()
                    .flatMap(state.decided()::agent)
                    .map(known -> VolumeLayout.volumes(agent.workDir(), known.converted()))
                    .orElse(List.of());
            if (!agent.host().volumes().equals(Set.copyOf(wanted))) {
                return Optional.of("%s has the volumes %s, but the registry lists %s"
                        .formatted(agent.name(), agent.host().volumes(), wanted));
            }
        }
        return Optional.empty();
    }

    /** A framework may have left that role since. */
    private void requireOwn(LiveTask task) {
        var held = task.info().resources();
        if (!held.allocatableTo(task.role()).equals(held)) {
            throw world.broken("I2: task '%s' of role '%s' uses resources reserved for another role: %s."
                    .formatted(task.key().taskId().value(), task.role().value(), held));
        }
    }

    /** The answer left: from now on every image of the registry has it, or something later. */
    void confirmed(PluginId plugin, int count) {
        var image = masters.current().image().decided().plugin(plugin).entries().get(KeepRunning.WANTED);
        if (image == null) {
            throw world.broken("I3: plugin '%s' confirmed %d tasks before the change was committed."
                    .formatted(plugin.value(), count));
        }
        confirmed.put(plugin, Integer.toString(count));
    }

    /** The first view that differs from what runs; empty when all agree. */
    Optional<String> disagreement(Set<PluginId> plugins) {
        var released = masters.current().released();
        if (released.isEmpty()) {
            return Optional.of("there is no leader");
        }
        var state = released.get();
        Set<String> kernels = new TreeSet<>();
        Set<String> agentViews = new TreeSet<>();
        for (var agent : agents) {
            agent.runningTasks()
                    .forEach(config -> kernels.add(key(config).taskId().value()));
            if (!agent.up()) {
                return Optional.of(agent.name() + " is down");
            }
            agent.image()
                    .heldTasks()
                    .filter(held -> held.live())
                    .forEach(held -> agentViews.add(held.taskId().value()));
        }
        Set<String> masterView = new TreeSet<>();
        for (LiveAgent agent : state.agents()) {
            if (!agent.connected()) {
                return Optional.of(
                        "agent %s is not connected".formatted(agent.id().value()));
            }
            for (LiveTask task : agent.tasks().values()) {
                if (!task.latest().terminal()) {
                    masterView.add(task.key().taskId().value());
                }
            }
        }
        Set<String> frameworks = new TreeSet<>();
        for (var plugin : plugins) {
            var entries = state.decided().plugin(plugin).entries();
            var wanted = entries.get(KeepRunning.WANTED);
            long count = entries.keySet().stream()
                    .filter(key -> key.startsWith("instance/"))
                    .count();
            if (wanted != null && count != Integer.parseInt(wanted.toUtf8())) {
                return Optional.of("%s has %d instances and wants %s: %s"
                        .formatted(plugin.value(), count, wanted.toUtf8(), entries.keySet()));
            }
            entries.keySet().stream()
                    .filter(key -> key.startsWith("instance/"))
                    .forEach(key -> frameworks.add(key.substring("instance/".length())));
        }
        var stray = strayVolumes(state).or(() -> strayExecutors(state));
        if (stray.isPresent()) {
            return stray;
        }
        if (!kernels.equals(agentViews)) {
            return Optional.of("the hosts run %s, but the agents report %s".formatted(kernels, agentViews));
        }
        if (!kernels.equals(masterView)) {
            return Optional.of("the hosts run %s, but the master reports %s".formatted(kernels, masterView));
        }
        kernels.removeIf(task -> plugins.stream().noneMatch(plugin -> task.startsWith(plugin.value() + ".")));
        if (!kernels.equals(frameworks)) {
            return Optional.of("the hosts run %s, but the frameworks report %s".formatted(kernels, frameworks));
        }
        if (!state.live().awaited().isEmpty()) {
            return Optional.of(
                    "agents have not reregistered: " + state.live().awaited().keySet());
        }
        var unheard = state.decided().frameworks().values().stream()
                .filter(framework -> !framework.operations().isEmpty())
                .findFirst();
        if (unheard.isPresent()) {
            return Optional.of("'%s' has not acknowledged the status of operations %s"
                    .formatted(unheard.get().info().name(), unheard.get().operations()));
        }
        var owed = state.decided().killIntents().values().stream()
                .filter(intent -> !lost(state, intent))
                .toList();
        if (!owed.isEmpty()) {
            return Optional.of("kills are still pending: " + owed);
        }
        return Optional.empty();
    }

    /**
     * Whether it is owed to an agent that will never be back: power or network was lost before its name was on its disk, and it joined
     * under another. Nothing ever ran on it; who knows that it is gone is the operator, who can say so.
     */
    private boolean lost(ClusterState state, KillIntent intent) {
        return intent.agentId()
                .flatMap(state.decided()::agent)
                .filter(agent -> agent.standing() == Standing.UNREACHABLE)
                .filter(agent -> agents.stream().noneMatch(one -> one.agentId().equals(Optional.of(agent.id()))))
                .isPresent();
    }

    private static TaskKey key(ContainerConfig config) {
        return new TaskKey(config.frameworkId(), config.task().taskId());
    }

    private Optional<String> strayExecutors(ClusterState state) {
        for (var agent : agents) {
            var own = agent.image().heldExecutors().stream()
                    .map(HeldExecutor::key)
                    .collect(Collectors.toSet());
            var known = agent.agentId()
                    .flatMap(state::agent)
                    .map(live -> live.executors().keySet())
                    .orElse(Set.of());
            if (!own.equals(known)) {
                return Optional.of(
                        "%s runs the executors %s, but the master reports %s".formatted(agent.name(), own, known));
            }
        }
        return Optional.empty();
    }
}
