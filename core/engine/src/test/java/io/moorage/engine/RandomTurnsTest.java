package io.moorage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.Value.Scalar;
import io.moorage.api.VolumeSettings;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.CborChanges;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.PreemptionPlay;
import io.moorage.engine.scene.RandomDemand;
import io.moorage.engine.scene.RandomMachines;
import io.moorage.engine.scene.RandomPlay;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.scene.StateRules;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.PageAppliers;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.engine.turn.Turn;
import io.moorage.link.Capabilities;
import io.moorage.link.DiskAccount;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Agents, frameworks and operators do anything they may do at random. Every state that is released keeps its rules, follows from
 * the one before by its turn's changes alone, is the same taken apart into pages and put together, and its decided part is what
 * the registry's image adds up to.
 */
@Tag("simulation")
class RandomTurnsTest {
    private static final int SEEDS = 100;
    private static final List<Long> CHOSEN_SEEDS = List.of(15L, 36L, 80L, 86L, 88L, 99L, 104L, 107L);
    private static final int SEEDS_WITH_IDENTITY = 10;
    private static final int SEEDS_PER_OPTIMISTS = 10;
    private static final int STEPS = 150;

    /** What must come about in some play, or it proves little. */
    private static final List<String> CHANGES = Stream.of(LiveChange.class, DurableChange.class)
            .flatMap(family -> Stream.of(family.getPermittedSubclasses()))
            .map(Class::getSimpleName)
            // Only snapshots and backups contain these two, never a turn.
            .filter(name -> !name.equals("NumbersGiven") && !name.equals("RestoreStarted"))
            .filter(name -> !name.startsWith("PluginEntr"))
            .toList();

    @Test
    void shouldKeepTheRulesOfTheStateInEveryReleasedTurn() {
        // given
        Set<String> reached = new TreeSet<>();

        // when
        new Play(SEEDS, reached).preempt();
        new Play(SEEDS, reached).runExecutor();
        new Play(SEEDS, reached).restore();
        new Play(SEEDS, reached).exempt();
        new Play(SEEDS, reached).reclaim();
        new Play(SEEDS, reached).nameVolume();
        new Play(SEEDS, reached).joinMesh();
        new Play(SEEDS, reached).hold();
        new Play(SEEDS, reached).holdSeats();
        new Play(SEEDS, reached).shareRevocable();
        TestTier.runSeeds(
                CHOSEN_SEEDS,
                SEEDS + SEEDS_WITH_IDENTITY,
                () -> reached.containsAll(CHANGES),
                seed -> new Play(seed, reached).act());

        // then
        assertThat(reached).containsAll(CHANGES);
    }

    @Test
    void shouldKeepTheRulesOfTheStateWithRandomDemand() {
        for (long seed = 0; seed < TestTier.seeds(4, SEEDS); seed++) {
            new Play(seed, new TreeSet<>()).demand();
        }
    }

    private static final class Play {
        private final long seed;
        private final Set<String> reached;
        private final Scene scene = new Scene(
                new DrfAllocator(),
                EngineConfig.DEFAULT.preemptingAfter(Duration.ofSeconds(1)).sharingFairlyAfter(Duration.ofSeconds(2)));
        private ClusterState before = scene.state();
        private int steps;

        Play(long seed, Set<String> reached) {
            this.seed = seed;
            this.reached = reached;
            scene.observe(released -> check(released.turn()));
        }

        void reclaim() {
            var agent = new FakeAgent(scene, "a").register();
            var framework = new FakeFramework(scene, "f")
                    .capableOf(FrameworkCapability.REVOCABLE_RESOURCES)
                    .subscribe();
            var requested = framework.runs("regular", agent).resources();
            scene.submit(new Command.AgentEstimated(
                    agent.id(),
                    agent.session(),
                    new ReclaimEstimate(requested, requested, Optional.empty(), List.of(), false)));
            scene.submit(new Command.AgentMeasuredDisk(
                    agent.id(),
                    agent.session(),
                    new DiskAccount(true, Optional.of(1L), List.of(), new TreeMap<>(), List.of(), List.of())));
            assertThat(framework.offers()).anyMatch(offer -> offer.resources().anyRevocable());
        }

        void holdSeats() {
            var seat = Resources.NONE.with("seats", Scalar.of(1));
            var agent = new FakeAgent(scene, "a")
                    .advertises(Capabilities.CLUSTER_RESOURCES)
                    .register();
            agent.has(agent.resources().with("fpga", Scalar.of(1))).register();
            scene.submit(new Command.SetClusterResource(new Ticket(1), "seats", Optional.of(Scalar.of(2))));
            var framework = scene.framework("f");
            var offer = framework.offerOf(agent);
            framework.accept(offer, NewTask.named("t").on(offer).with(seat).build());
            assertThat(scene.state().decided().clusterResources().inUse()).isEqualTo(seat);
        }

        void joinMesh() {
            var agent = scene.agent("a");
            var self = new MeshPeer("10.0.0.1", "A".repeat(43) + "=", 5053, "192.168.0.10", "", "", 0);
            scene.submit(new Command.AgentReportedMesh(agent.id(), agent.session(), self, "", Optional.empty()));
        }

        void nameVolume() {
            var agent = scene.agent("a");
            scene.submit(new Command.AgentReportedVolumes(
                    agent.id(), agent.session(), new ToMaster.VolumeReport(1, AgentVolumes.NONE)));
            scene.submit(new Command.ChangeVolume(
                    new Ticket(1),
                    new VolumeChange.Create(
                            Role.DEFAULT,
                            "data",
                            64,
                            VolumeSettings.DEFAULT,
                            new VolumeSource.Empty(),
                            Optional.of(agent.id()))));
            var id = scene.state()
                    .decided()
                    .volumes()
                    .find(Role.DEFAULT, "data")
                    .orElseThrow()
                    .id();
            scene.submit(new Command.ChangeVolume(new Ticket(2), new VolumeChange.Destroy(Role.DEFAULT, "data")));
            scene.submit(new Command.ChangeVolume(new Ticket(3), new VolumeChange.Forget(id)));
        }

        void hold() {
            var pool = new Pool(scene, 1);
            pool.limit("batch", 2);
            var batch = pool.batch("batch");
            batch.submit("small", 1, 1).limitedTo(8);
            pool.run(1);
            var large = batch.submit("large", 2, 1);
            pool.run(9);
            assertThat(large.starts()).hasSize(1);
        }

        void shareRevocable() {
            var pool = new Pool(scene, 0);
            pool.addLending(Resources.of(4, 1024, 0));
            pool.revocableTeam("a").submit("early", 1, 4).revocable();
            pool.run(1);
            var late = pool.revocableTeam("b").submit("late", 1, 1).revocable();
            pool.run(5);
            assertThat(late.starts()).hasSize(1);
        }

        void act() {
            var decided = new RandomPlay(scene, seed).withPriorities();
            decided = seed < SEEDS ? decided : decided.withIdentity();
            var play = seed % 2 == 0 ? decided : decided.withSlices();
            play = seed % SEEDS_PER_OPTIMISTS == 0 ? play.withOptimists() : play;
            try {
                for (; steps < STEPS; steps++) {
                    play.step();
                }
            } catch (RuntimeException e) {
                throw new AssertionError("Seed %d, step %d.".formatted(seed, steps), e);
            }
            sameInTheRegistry();
        }

        void demand() {
            var play = new RandomPlay(scene, seed).withPriorities().withKinds();
            var demand = new RandomDemand(scene, play.frameworks(), seed);
            var machines = seed % 2 == 0
                    ? Optional.<RandomMachines>empty()
                    : Optional.of(new RandomMachines(scene, play, seed));
            try {
                for (; steps < STEPS; steps++) {
                    play.step();
                    demand.step();
                    machines.ifPresent(RandomMachines::step);
                }
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("Seed %d, step %d.".formatted(seed, steps), e);
            }
            sameInTheRegistry();
        }

        void preempt() {
            PreemptionPlay.act(scene);
            sameInTheRegistry();
        }

        void runExecutor() {
            var agent = scene.agent("host1");
            var framework = scene.framework("web");
            var executor = ExecutorInfo.process(
                    new ExecutorId("e"), Resources.of(1, 32, 0), CommandInfo.shell("run", Map.of()));
            framework.accept(
                    framework.offerOf(agent),
                    TaskInfo.builder(new TaskId("t"), agent.id())
                            .resources(Resources.of(1, 32, 0))
                            .executor(Optional.of(executor))
                            .build());
            scene.submit(new Command.ExecutorExited(
                    agent.id(),
                    scene.live(agent.id()).session(),
                    new ExecutorKey(framework.id(), executor.executorId()),
                    new ExitStatus.Unknown()));
        }

        void exempt() {
            scene.enforcing(new LaunchPolicy(Map.of(), Optional.of(LaunchRules.RESTRICTED), false));
            scene.framework("web").call(new SchedulerCall.DeclareStored(List.of("access")));
            sameInTheRegistry();
        }

        void restore() {
            var original = new ClusterId("11111111-2222-4333-8444-555555555555");
            scene.replaceRegistry(original, List.of());
            scene.submit(new Command.InstallPlugin(new PluginId("web"), "1", "sha", Map.of("key", "value")));
            var backup = BackupCommands.of(scene.state(), scene.now(), new CborChanges())
                    .toList();
            var newer = scene.agent("host1");
            scene.advance(Duration.ofSeconds(1))
                    .replaceRegistry(ClusterLineage.successor(original, scene.now()), backup);
            newer.register();
            scene.submit(new Command.AllowRestoreEdits(new Ticket(1)));
            scene.submit(new Command.ConfirmRestore(new Ticket(2), RestoreHold.confirmationCode(scene.state())));
            sameInTheRegistry();
        }

        private void sameInTheRegistry() {
            assertThat(scene.state().decided())
                    .as("seed %d", seed)
                    .isEqualTo(scene.registry().image().decided());
        }

        private void check(Turn turn) {
            Supplier<String> about =
                    () -> "seed %d, step %d, turn %d of %s".formatted(seed, steps, turn.number(), turn.changes());
            assertThat(StateRules.brokenBy(turn.after())).as(about).isEmpty();
            if (turn.number() > 1) { // the first of a leadership follows from the image
                var replayed = before;
                for (var change : turn.changes()) {
                    replayed = ClusterAppliers.apply(replayed, change);
                }
                assertThat(turn.after()).as(about).isEqualTo(replayed);
            }
            assertThat(PageAppliers.assemble(PageAppliers.pagesOf(turn.after()).values()))
                    .as(about)
                    .isEqualTo(turn.after());
            before = turn.after();
            turn.changes().forEach(change -> reached.add(change.getClass().getSimpleName()));
        }
    }
}
