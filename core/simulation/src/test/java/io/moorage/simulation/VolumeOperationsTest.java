package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.api.volume.VolumeClaim.Writers;
import io.moorage.api.volume.VolumeUse;
import io.moorage.engine.TestTier;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.state.NamedVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two workloads compete for one volume name while an operator and random faults change it. No copy may have two writers, a claimed
 * volume may not be destroyed, and in the end a command must reach every write that no disk failure or deletion has removed.
 */
@Tag("simulation")
@Tag("gate")
class VolumeOperationsTest {
    private static final String NAME = "orders";
    private static final Role ROLE = Role.DEFAULT;

    @Test
    void shouldHaveOneWriterAndKeepAllDataWithinReach() {
        var reached = new HashSet<String>();
        for (int seed = 1; seed <= TestTier.seeds(8, 200); seed++) {
            var run = new Run(seed, Optional.empty());
            run.operate();
            run.restoreEverything();
            reached.addAll(run.world.reached().keySet());
        }
        assertThat(reached)
                .contains(
                        "volume written after Moved",
                        "volume written after Snapshot",
                        "volume written after KeptCopy",
                        "volume resumed on a returning host",
                        "volume passed over a damaged snapshot",
                        "destroyed volume restored beside another",
                        "kept copy restored as a new volume");
    }

    @Test
    void shouldDetectTwoWriters() {
        assertThatThrownBy(() -> new Run(1, Optional.of(Writers.MANY)).operate())
                .hasMessageContaining("two tasks write to one copy");
    }

    @Test
    void shouldDetectAKeptCopyThatIsDeletedUnasked() {
        var run = new Run(1, Optional.empty());
        run.operate();
        run.disks.forEach(SimVolumeDisk::dropKeptCopies);
        assertThatThrownBy(run::restoreEverything).hasMessageContaining("on no disk");
    }

    /** The definition of a workload, which a rename replaces and a removal ends. */
    private static final class Definition {
        final String plugin;
        String id;
        boolean exists = true;

        Definition(String plugin) {
            this.plugin = plugin;
            id = plugin;
        }
    }

    private static final class Run {
        final SimWorld world;
        final List<SimVolumeDisk> disks;
        private final SimCluster cluster;
        private final VolumeHistories histories;
        private final List<Definition> definitions = List.of(new Definition("prod"), new Definition("staging"));
        private final VolumeSettings settings;
        private NamedVolumes volumes = NamedVolumes.NONE;
        private int names;

        Run(long seed, Optional<Writers> writers) {
            cluster = new SimCluster(seed, 3, seed % 3 == 0 ? 3 : 1);
            world = cluster.world();
            boolean leased = seed % 2 == 0;
            histories = new VolumeHistories(world, leased);
            disks = cluster.agents().stream()
                    .map(agent -> new SimVolumeDisk(world, agent, histories))
                    .toList();
            settings = new VolumeSettings(
                    Duration.ofSeconds(30),
                    5,
                    Duration.ofSeconds(5),
                    "",
                    "",
                    Duration.ofSeconds(leased ? 15 : 0),
                    false);
            definitions.forEach(definition -> host(definition, writers));
            cluster.observe((epoch, turn) -> committed(turn.after().decided().volumes()));
            cluster.boot().run(Duration.ofSeconds(10));
            definitions.forEach(definition -> cluster.want(definition.plugin, 1));
            ask(new VolumeChange.StoreAvailable());
            cluster.run(Duration.ofMinutes(2));
        }

        private void host(Definition definition, Optional<Writers> writers) {
            cluster.host(
                    new PluginId(definition.plugin),
                    new CarelessWriter(
                            new KeepRunning(
                                    definition.plugin, ROLE, "run", Resources.of(0.5, 64, 0), Duration.ofDays(7)),
                            () -> VolumeMount.of(definition.id, NAME, "data", 4).with(settings),
                            () -> Stream.of("service:" + definition.id)
                                    .filter(any -> definition.exists)
                                    .map(workload -> new VolumeClaim(
                                            workload, VolumeClaim.Access.WRITE, false, writers, Optional.empty()))
                                    .map(claim -> new VolumeUse(ROLE, NAME, 0, claim))
                                    .toList()));
        }

        private void committed(NamedVolumes latest) {
            for (var volume : latest.all()) {
                histories.of(volume.id()).committed(volume);
                if (volume.destroyedAt().isPresent() && !volume.claims().isEmpty()) {
                    throw world.broken("A volume that a definition mounts was destroyed.");
                }
                volumes.find(volume.id())
                        .filter(before -> before.recovery().isPresent() && before.generation() < volume.generation())
                        .ifPresent(before -> noteSecondChoice(before, volume));
            }
            volumes = latest;
        }

        private void noteSecondChoice(NamedVolume before, NamedVolume after) {
            if (after.source().orElse(null) instanceof VolumeSource.KeptCopy) {
                world.reach("volume resumed on a returning host");
            } else if (before.source().orElse(null) instanceof VolumeSource.Snapshot from
                    && after.snapshots().stream()
                            .anyMatch(snapshot ->
                                    snapshot.damaged() && snapshot.id().equals(from.snapshotId()))) {
                world.reach("volume passed over a damaged snapshot");
            }
        }

        void operate() {
            var faults = new Weather(cluster);
            faults.blow(Duration.ofSeconds(1), Duration.ofSeconds(50));
            for (int i = 0; i < 40; i++) {
                ask(new VolumeChange.StoreAvailable());
                step(definitions.get(world.below(2)));
                cluster.run(world.between(Duration.ZERO, Duration.ofSeconds(40)));
            }
            faults.calm();
            histories.storeAvailable = true;
        }

        private void step(Definition definition) {
            switch (world.below(16)) {
                case 0, 1 -> {
                    definition.exists = true;
                    cluster.want(definition.plugin, world.below(3));
                }
                case 2 -> {
                    definition.id = definition.plugin + "-" + ++names;
                    definition.exists = true;
                    cluster.want(definition.plugin, 2);
                }
                case 3, 4 -> ask(new VolumeChange.Move(ROLE, NAME, Optional.empty()));
                case 5 -> ask(new VolumeChange.Snapshot(ROLE, NAME));
                case 6 -> destroy();
                case 7, 8 -> removeAndDestroy();
                case 9 -> restoreOne();
                case 10 -> recover(world.chance(0.3));
                case 11, 12 -> loseHolder();
                case 13 -> histories.storeAvailable = world.chance(0.6);
                case 14 -> deleteCopy();
                default -> {
                    if (world.chance(0.3)) {
                        int index = world.below(disks.size());
                        disks.get(index).destroy();
                        world.after(Duration.ofSeconds(30), cluster.agents().get(index)::boot);
                    }
                }
            }
        }

        private void destroy() {
            ask(new VolumeChange.Destroy(ROLE, NAME, everything()));
        }

        private void removeAndDestroy() {
            removeWorkloads();
            cluster.run(Duration.ofSeconds(30));
            destroy();
            if (world.chance(0.3)) {
                ask(new VolumeChange.Undestroy(ROLE, NAME));
            }
            var definition = definitions.get(world.below(2));
            definition.exists = true;
            cluster.want(definition.plugin, 1);
        }

        private void removeWorkloads() {
            for (var definition : definitions) {
                definition.exists = false;
                cluster.want(definition.plugin, 0);
            }
        }

        private void restoreOne() {
            volumes.all().stream()
                    .filter(volume -> volume.destroyedAt().isPresent())
                    .min(Comparator.comparing(NamedVolume::id))
                    .ifPresent(volume -> ask(new VolumeChange.Undestroy(ROLE, newName(), Optional.of(volume.id()))));
        }

        private void recover(boolean force) {
            ask(new VolumeChange.Recover(ROLE, NAME, Optional.empty(), Optional.empty(), force, everything()));
        }

        /** The host stays away until the recovery has begun, often without the store or with a damaged snapshot. */
        private void loseHolder() {
            var holder = volumes.find(ROLE, NAME).flatMap(NamedVolume::holder);
            var hosts = cluster.agents().stream()
                    .filter(agent -> holder.isPresent() && agent.agentId().equals(holder))
                    .toList();
            histories.storeAvailable = world.chance(0.4);
            hosts.forEach(SimAgent::losePower);
            cluster.run(Duration.ofSeconds(30));
            recover(false);
            cluster.run(Duration.ofSeconds(30));
            volumes.find(ROLE, NAME)
                    .filter(volume -> volume.snapshots().size() > 1 && world.chance(0.5))
                    .flatMap(NamedVolume::source)
                    .filter(VolumeSource.Snapshot.class::isInstance)
                    .map(VolumeSource.Snapshot.class::cast)
                    .ifPresent(from -> ask(new VolumeChange.Verified(
                            from.volumeId(), Set.of(), Set.of(from.snapshotId()), "a pack is missing")));
            cluster.run(Duration.ofSeconds(10));
            hosts.forEach(SimAgent::boot);
            cluster.run(Duration.ofSeconds(20));
            histories.storeAvailable = true;
        }

        private void deleteCopy() {
            int index = world.below(disks.size());
            var agent = cluster.agents().get(index).agentId();
            disks.get(index).copies().stream()
                    .filter(copy -> agent.isPresent() && copy.state() == VolumeCopy.State.KEPT)
                    .findFirst()
                    .ifPresent(copy -> volumes.find(copy.volume().id())
                            .ifPresent(volume -> ask(new VolumeChange.DeleteCopy(
                                    ROLE, volume.name(), volume.id(), agent.orElseThrow(), copy.generation()))));
        }

        /** Returns every name that a refusal could ask for. */
        private Set<String> everything() {
            var all = new HashSet<>(Set.of(ROLE.value() + "/" + NAME));
            for (int i = 0; i < disks.size(); i++) {
                for (var agent : cluster.agents().get(i).agentId().stream().toList()) {
                    disks.get(i)
                            .copies()
                            .forEach(copy -> all.add(
                                    "%s@%s:%d".formatted(copy.volume().id(), agent.value(), copy.generation())));
                }
            }
            return all;
        }

        void restoreEverything() {
            cluster.run(Duration.ofMinutes(5));
            removeWorkloads();
            cluster.run(Duration.ofMinutes(5));
            for (long content : List.copyOf(histories.latest)) {
                if (!isUsable(content)) {
                    restore(content);
                    cluster.runUntil(
                            "write %d in a volume".formatted(content), Duration.ofMinutes(10), () -> isUsable(content));
                }
            }
        }

        private boolean isUsable(long content) {
            return disks.stream()
                    .flatMap(disk -> disk.copiesWith(content))
                    .anyMatch(copy -> copy.state() == VolumeCopy.State.CURRENT
                            && volumes.find(copy.volume().id())
                                    .filter(volume -> volume.state() == NamedVolume.State.READY
                                            && volume.generation() == copy.generation())
                                    .isPresent());
        }

        private void restore(long content) {
            var found = new TreeMap<Long, Runnable>();
            for (int i = 0; i < disks.size(); i++) {
                var agent = cluster.agents().get(i);
                disks.get(i)
                        .copiesWith(content)
                        .forEach(copy -> found.put(copy.generation(), () -> restore(agent, copy)));
            }
            if (found.isEmpty()) {
                throw world.broken("Write %d is on no disk.".formatted(content));
            }
            found.lastEntry().getValue().run();
        }

        private void restore(SimAgent agent, LocalCopy copy) {
            var volume = volumes.find(copy.volume().id()).orElseThrow();
            if (volume.destroyedAt().isPresent()
                    && volume.generation() == copy.generation()
                    && volume.holder().equals(agent.agentId())) {
                world.reach("destroyed volume restored beside another");
                ask(new VolumeChange.Undestroy(ROLE, newName(), Optional.of(volume.id())));
            } else if (volume.lost()) {
                var source = new VolumeSource.KeptCopy(copy.generation());
                ask(new VolumeChange.Recover(
                        ROLE, volume.name(), Optional.of(source), agent.agentId(), true, everything()));
            } else {
                world.reach("kept copy restored as a new volume");
                var source = new VolumeSource.KeptCopy(copy.generation(), Optional.of(volume.id()));
                ask(new VolumeChange.Create(ROLE, newName(), 4, NamedVolume.UNPROTECTED, source, agent.agentId()));
            }
        }

        private String newName() {
            return "restored-" + ++names;
        }

        private void ask(VolumeChange change) {
            cluster.master().operate(ticket -> new Command.ChangeVolume(ticket, change), () -> {});
        }
    }
}
