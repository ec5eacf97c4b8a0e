package io.moorage.engine.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentInfo;
import io.moorage.api.DrainConfig;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.api.VolumeMount;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.Retirement;
import io.moorage.api.machine.Shortage;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.link.ToAgent;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.NamedVolume.State;
import io.moorage.link.volume.VolumeCopy.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeMovesTest extends VolumeScene {
    private void drain(FakeAgent agent) {
        scene.submit(new Command.DrainAgent(
                TICKET, agent.id(), new DrainConfig(Optional.empty(), true), Duration.ofMinutes(5)));
    }

    private AdmittedAgent admitted(FakeAgent agent) {
        return scene.state().decided().agent(agent.id()).orElseThrow();
    }

    @Test
    void shouldCommitTheVolumesOfOneTaskTogetherAndAdmitNoTaskBefore() {
        run(one, mount("data", 100), mount("log", 100));
        move("data");
        reaches(one, "data", Phase.COPIED_AHEAD);
        assertThat(volume("data").state()).isEqualTo(State.READY);
        reaches(one, "log", Phase.COPIED_AHEAD);
        reaches(two, "data", Phase.RECEIVED);
        assertThat(List.of(tryLaunch(one, mount("data", 0)), tryLaunch(two, mount("data", 0))))
                .allMatch(status -> status.contains("it is moving"));
        reaches(two, "log", Phase.RECEIVED);
        assertThat(List.of(volume("data"), volume("log")))
                .allMatch(volume -> volume.heldBy(two.id()) && volume.generation() == 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "target", "leader", "full", "cancelled"})
    void shouldResumeTheSourceAfterAFailureBeforeTheCommit(String failure) {
        run(one, mount("data", 100));
        move("data");
        reaches(one, "data", Phase.COPIED_AHEAD);
        switch (failure) {
            case "source" -> one.losesLinkAfter(Duration.ofSeconds(15));
            case "target" -> {
                two.closeLink();
                scene.advance(Duration.ofSeconds(15));
            }
            case "leader" -> scene.takeOver();
            case "full" -> reaches(two, "data", Phase.FAILED);
            default -> ask(new VolumeChange.Move(SHOP, "data", Optional.of(one.id())));
        }
        assertThat(volume("data"))
                .matches(volume -> volume.heldBy(one.id())
                        && volume.state() == State.READY
                        && volume.move().isEmpty()
                        && volume.generation() == 1);
    }

    @Test
    void shouldContinueWhileAnAgentRegistersAgain() {
        run(one, mount("data", 100));
        move("data");
        one.closeLink();
        scene.advance(Duration.ofSeconds(5));
        completeMove(join(one), two, "data");
        assertThat(volume("data").holder()).contains(two.id());
    }

    @Test
    void shouldNeverResumeTheSourceAfterTheCommit() {
        run(one, mount("data", 100));
        move("data");
        reaches(one, "data", Phase.COPIED_AHEAD);
        reaches(two, "data", Phase.RECEIVED);
        disk(two).clear();
        join(two);
        assertThat(tryLaunch(one, mount("data", 100))).contains("it is lost");
    }

    @Test
    void shouldNotStopTheTaskIfTheTargetHasFilledUp() {
        run(one, mount("data", 100));
        move("data");
        launch(two, task(two).with(Resources.of(4, 64, 0)));
        reaches(one, "data", Phase.COPIED_AHEAD);
        assertThat(event("data", Kind.MOVE_FAILED)).contains("no room for the tasks");
    }

    @Test
    void shouldNotChooseAnAgentThatHasOnlyJustRegistered() {
        create(one, "data", 100);
        two.register();
        assertThat(move("data")).contains("not yet reported its volumes");
    }

    @Test
    void shouldKeepInstancesApart() {
        var apart = new VolumeMount.Placement("/db", OfferConstraints.NONE, List.of("hostname"));
        run(one, new VolumeMount("a", "data", false, 10, Optional.empty(), apart, Optional.empty()));
        run(two, new VolumeMount("b", "data", false, 10, Optional.empty(), apart, Optional.empty()));
        assertThat(move("a")).contains("constraints of '/db'");
    }

    @Test
    void shouldNotChooseAnAgentThatTheSchedulerExcluded() {
        var three = join(new FakeAgent(scene, "three"));
        run(one, ruled("a", VolumeMount.Rules.NONE.excluding(List.of(two.id()))));

        move("a");

        assertThat(volume("a").movingTo(three.id())).isTrue();
    }

    /** The siblings are in the racks r1, r1 and r2. Each rack has a free agent, and one agent has no rack. */
    @ParameterizedTest
    @CsvSource({"perValueMax, 2, r2 r3", "perValueMax, 3, r1 r2 r3", "balanced, 0, r3", "balanced, 2, r2", "same, 0, ''"
    })
    void shouldObeyTheRulesThatDependOnOtherInstances(String rule, int number, String racks) {
        var limit = new TreeMap<>(Map.of("rack", number));
        var rules = new VolumeMount.Rules(
                List.of(),
                rule.equals("perValueMax") ? limit : new TreeMap<>(),
                rule.equals("same") ? List.of("rack") : List.of(),
                rule.equals("balanced") ? limit : new TreeMap<>());
        var siblings = List.of("r1", "r1", "r2");
        for (int i = 0; i < siblings.size(); i++) {
            run(inRack("s" + i, siblings.get(i)), ruled("s" + i, rules));
        }
        run(one, ruled("a", rules));
        var free = new TreeMap<>(Map.of("none", two));
        List.of("r1", "r2", "r3").forEach(rack -> free.put(rack, inRack("free-" + rack, rack)));
        var placement = new VolumePlacement(scene.state(), EngineConfig.DEFAULT, List.of(volume("a")));

        free.values().removeIf(agent -> placement.problem(agent.id()).isPresent());

        assertThat(String.join(" ", free.keySet())).isEqualTo(racks);
    }

    private FakeAgent inRack(String hostname, String rack) {
        return join(new FakeAgent(scene, hostname).like("rack", new Value.Text(rack)));
    }

    private static VolumeMount ruled(String name, VolumeMount.Rules rules) {
        var placement = new VolumeMount.Placement("/db", OfferConstraints.NONE, List.of(), Optional.of(rules));
        return new VolumeMount(name, "data", false, 10, Optional.empty(), placement, Optional.empty());
    }

    @Test
    void shouldFinishADrainOnlyAfterAnUnusedVolumeHasMoved() {
        create(one, "data", 100);
        drain(one);
        scene.advance(Duration.ofMinutes(10));
        assertThat(admitted(one).draining()).isTrue();
        completeMove(one, two, "data");
        assertThat(admitted(one).gone()).isTrue();
    }

    @Test
    void shouldKeepTheTaskRunningWhileADrainCopiesAheadAndTryAnotherTarget() {
        var three = join(new FakeAgent(scene, "three"));
        run(one, mount("data", 100));
        drain(one);
        reaches(two, "data", Phase.FAILED);
        scene.advance(Duration.ofMinutes(1));
        assertThat(volume("data").movingTo(three.id())).isTrue();
        assertThat(one.heard(ToAgent.Drain.class)).isEmpty();
    }

    @Test
    void shouldExplainABlockedDrainAndLetItBeCancelled() {
        create(one, "a", 200);
        create(one, "b", 200);
        create(two, "c", 200);
        assertThat(VolumePlacement.plan(scene.state(), EngineConfig.DEFAULT, one.id()))
                .extracting(VolumePlacement.Step::obstacle)
                .satisfiesExactly(
                        first -> assertThat(first).isEmpty(),
                        second -> assertThat(second).contains("224 MiB of free disk"));
        drain(one);
        scene.submit(new Command.ReactivateAgent(TICKET, one.id()));
        assertThat(admitted(one).withheld()).isEmpty();
    }

    @Test
    void shouldReturnAnIdleRentedMachineOnlyIfItsVolumeCanMove() {
        var rented = join(new FakeAgent(scene, "rented")
                .like(MachineAttributes.MACHINE, new Value.Text("m1"))
                .like(MachineAttributes.POOL, new Value.Text("pool")));
        create(rented, "data", 100);
        var retire = new SchedulerCall.RetireAgent(rented.id(), Retirement.IF_IDLE, Optional.empty());
        one.closeLink();
        two.closeLink();
        framework.call(retire);
        assertThat(admitted(rented).drain()).isEmpty();
        join(two);
        framework.call(retire);
        assertThat(survey().agents().getFirst().keptBy()).containsExactly("volume 'data' of role 'shop'");
        completeMove(rented, two, "data");
        assertThat(admitted(rented).gone()).isTrue();
    }

    @Test
    void shouldMoveASharedVolumeWithThoseOfAllInstances() {
        allowManyWriters("shared");
        run(one, mount("shared", 10), mount("own-0", 10));
        run(one, mount("shared", 10), mount("own-1", 10));
        move("shared");
        assertThat(scene.state().decided().volumes().on(two.id())).hasSize(3);
    }

    @Test
    void shouldUseARemoteOrInterruptibleAgentOnlyIfAsked() {
        create(one, "data", 100);
        two.closeLink();
        var far = join(new FakeAgent(scene, "far").in("us/a"));
        join(new FakeAgent(scene, "spot").like(MachineAttributes.INTERRUPTIBLE, new Value.Text("true")));
        assertThat(move("data")).contains("remote region", "interruptible");
        assertThat(ask(new VolumeChange.Move(SHOP, "data", Optional.of(far.id()))))
                .isEmpty();
    }

    @Test
    void shouldMoveToAChosenAgentOnceAPinnedWorkloadHasStopped() {
        var task = run(one, pinnedTo("one"));
        drain(one);
        var move = new VolumeChange.Move(SHOP, "data", Optional.of(two.id()));
        assertThat(ask(move)).contains("constraints");
        one.says(framework.id(), task, TaskState.TASK_KILLED);
        ask(move);
        completeMove(one, two, "data");
        assertThat(volume("data").holder()).contains(two.id());
    }

    private void waitForOne(double cpus, OfferConstraints constraints) {
        var shape = new Shape(
                Resources.of(cpus, 64, 0), 1, new AgentChoice(constraints, List.of(one.id()), List.of(), 1, List.of()));
        framework.call(
                new SchedulerCall.ReportDemand(List.of(Demand.of("/db", SHOP, shape, scene.now())), List.of(), false));
        scene.advance(Duration.ofSeconds(70));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFollowAnUpdatedWorkloadOnceNoTaskMountsTheVolume(boolean grown) {
        var big = join(new FakeAgent(scene, "big").has(Resources.of(16, 1024, 1024)));
        var task = run(one, pinnedTo("one"));
        waitForOne(grown ? 8 : 1, grown ? OfferConstraints.NONE : onHost("big"));
        assertThat(volume("data").move()).isEmpty();
        one.says(framework.id(), task, TaskState.TASK_KILLED);
        scene.advance(Duration.ofSeconds(10));
        completeMove(one, big, "data");
        assertThat(volume("data").holder()).contains(big.id());
    }

    @Test
    void shouldLeaveAVolumeOnAHolderThatIsOnlyBusy() {
        var task = task(one, mount("data", 100));
        launch(one, task);
        holds(one, "data");
        one.says(framework.id(), task.taskId(), TaskState.TASK_FINISHED);
        launch(one, task(one).with(Resources.of(4, 64, 0)));
        assertThat(scene.live(one.id()).unused().units(Resources.CPUS)).isZero();
        waitForOne(1, OfferConstraints.NONE);
        assertThat(volume("data").move()).isEmpty();
    }

    private static MachineTemplate template(String pool, double diskMib) {
        return new MachineTemplate(
                pool,
                new AgentInfo(
                        "new",
                        "0.0.0.0",
                        0,
                        Resources.of(16, 1024, diskMib),
                        new TreeMap<>(Map.of(MachineAttributes.POOL, new Value.Text(pool))),
                        "0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "recovery", "update"})
    void shouldAskPoolsForOneMachineIfNoAgentCanTakeAVolume(String cause) {
        var task = run(one, mount("data", 100), mount("log", 100));
        snapshot(one, "data");
        finishSnapshot(one, "log", "");
        two.closeLink();
        var large = template("large", 1024);
        assertThat(survey(large).shortages()).isEmpty();
        switch (cause) {
            case "drain" -> drain(one);
            case "recovery" -> markGone(one);
            default -> {
                one.says(framework.id(), task, TaskState.TASK_KILLED);
                waitForOne(8, OfferConstraints.NONE);
            }
        }
        assertThat(survey(template("small", 300), large).shortages())
                .flatMap(Shortage::options)
                .flatMap(Shortage.Option::tasks)
                .flatMap(Shortage.Tasks::templates)
                .containsExactly("large");
        var rented = new FakeAgent(scene, "rented")
                .has(large.agent().resources())
                .like(MachineAttributes.POOL, new Value.Text("large"))
                .register();
        assertThat(survey(large).shortages()).flatMap(Shortage::options).isEmpty();
        report(rented);
        scene.advance(Duration.ofSeconds(5));
        assertThat(scene.state().decided().volumes().on(rented.id())).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldStopTheInstancesOfAWorkloadOneAtATime(boolean firstStarts) {
        run(one, mount("a", 10));
        run(one, mount("b", 10));
        drain(one);
        reaches(one, "a", Phase.COPIED_AHEAD);
        reaches(one, "b", Phase.COPIED_AHEAD);
        completeMove(one, two, "a");
        scene.advance(Duration.ofSeconds(10));
        assertThat(volume("b").move().orElseThrow().last()).isFalse();

        if (firstStarts) {
            two.says(framework.id(), run(two, mount("a", 10)), TaskState.TASK_RUNNING);
        }
        scene.advance(Duration.ofSeconds(firstStarts ? 5 : 60));
        assertThat(volume("b").move().orElseThrow().last()).isTrue();
    }
}
