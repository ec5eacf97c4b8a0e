package io.moorage.engine.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ClusterId;
import io.moorage.api.FaultDomain;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.api.volume.VolumeUse;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeCopy.Phase;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two agents with 1,024 MiB of disk each, whose reports of volumes the test controls. */
abstract class VolumeScene {
    static final Role SHOP = new Role("shop");
    static final Ticket TICKET = new Ticket(1);
    static final ClusterId CLUSTER = new ClusterId("11111111-2222-4333-8444-555555555555");

    private final Map<FakeAgent, Map<String, VolumeCopy>> disks = new HashMap<>();
    private int count;
    final Scene scene = new Scene(
                    new DrfAllocator(), new AllocationConfig(true, Optional.of(new FaultDomain("eu", "a"))))
            .replaceRegistry(CLUSTER, List.of());
    final FakeAgent one = join(new FakeAgent(scene, "one"));
    final FakeAgent two = join(new FakeAgent(scene, "two"));
    final FakeFramework framework = new FakeFramework(scene, "db").in("shop").subscribe();

    final FakeAgent join(FakeAgent agent) {
        report(agent.advertises(VolumeCopy.CAPABILITY).register());
        return agent;
    }

    final void report(FakeAgent agent) {
        scene.submit(new Command.AgentReportedVolumes(
                agent.id(),
                agent.session(),
                new ToMaster.VolumeReport(
                        ++count, new AgentVolumes(List.copyOf(disk(agent).values()), false))));
    }

    final Map<String, VolumeCopy> disk(FakeAgent agent) {
        return disks.computeIfAbsent(agent, any -> new TreeMap<>());
    }

    private void report(
            FakeAgent agent,
            String name,
            Optional<VolumeCopy.Transfer> transfer,
            Optional<VolumeCopy.SnapshotResult> snapshot) {
        var volume = volume(name);
        boolean holds = volume.heldBy(agent.id());
        disk(agent)
                .put(
                        name,
                        new VolumeCopy(
                                volume.forAgent(),
                                volume.generation() + (holds ? 0 : 1),
                                holds ? VolumeCopy.State.CURRENT : VolumeCopy.State.INCOMING,
                                scene.now(),
                                1,
                                false,
                                volume.settings().lease(),
                                "",
                                transfer,
                                snapshot));
        report(agent);
    }

    void holds(FakeAgent agent, String name) {
        report(agent, name, Optional.empty(), Optional.empty());
    }

    void reaches(FakeAgent agent, String name, Phase phase) {
        report(
                agent,
                name,
                Optional.of(new VolumeCopy.Transfer(
                        volume(name).move().orElseThrow().id(), phase, 1, "the disk is full")),
                Optional.empty());
    }

    void completeMove(FakeAgent from, FakeAgent to, String name) {
        reaches(from, name, Phase.COPIED_AHEAD);
        reaches(to, name, Phase.RECEIVED);
        holds(to, name);
    }

    void finishSnapshot(FakeAgent agent, String name, String error) {
        report(
                agent,
                name,
                Optional.empty(),
                Optional.of(new VolumeCopy.SnapshotResult(
                        volume(name).snapshotRequest().orElseThrow().id(),
                        "%064x".formatted(++count),
                        1,
                        Duration.ZERO,
                        error)));
    }

    String snapshot(FakeAgent agent, String name) {
        ask(new VolumeChange.StoreAvailable());
        ask(new VolumeChange.Snapshot(SHOP, name));
        finishSnapshot(agent, name, "");
        return volume(name).snapshots().getLast().id();
    }

    static VolumeMount mount(String name, long sizeMib) {
        return VolumeMount.of("/db", name, name, sizeMib);
    }

    TaskInfo task(FakeAgent agent, VolumeMount... mounts) {
        return NewTask.named("t" + ++count).on(agent.id()).with(Resources.of(1, 64, 0)).build().toBuilder()
                .volumes(List.of(mounts))
                .build();
    }

    void launch(FakeAgent agent, TaskInfo... tasks) {
        framework.accept(
                framework.offers().stream()
                        .filter(offer -> offer.agentId().equals(agent.id()))
                        .map(Offer::id)
                        .toList(),
                new Filters(Duration.ZERO),
                tasks);
    }

    /** Returns the master's status for a launch, or an empty string if it was accepted. */
    String tryLaunch(FakeAgent agent, VolumeMount... mounts) {
        var task = task(agent, mounts);
        launch(agent, task);
        return framework.statuses(task.taskId().value()).stream()
                .map(status -> status.state() + " " + status.message())
                .findFirst()
                .orElse("");
    }

    TaskId run(FakeAgent agent, VolumeMount... mounts) {
        var task = task(agent, mounts);
        launch(agent, task);
        Stream.of(mounts).forEach(mount -> holds(agent, mount.name()));
        return task.taskId();
    }

    /** Creates a volume that no task mounts. */
    void create(FakeAgent agent, String name, long sizeMib) {
        assertThat(ask(new VolumeChange.Create(
                        SHOP,
                        name,
                        sizeMib,
                        VolumeSettings.DEFAULT,
                        new VolumeSource.Empty(),
                        Optional.of(agent.id()))))
                .isEmpty();
        holds(agent, name);
    }

    /** Returns the refusal, or an empty string. */
    String ask(VolumeChange change) {
        int before = scene.answers().size();
        scene.submit(new Command.ChangeVolume(TICKET, change));
        return scene.answers().stream()
                .skip(before)
                .map(effect -> effect instanceof Effect.Refuse refusal ? refusal.sentence() : "")
                .collect(Collectors.joining());
    }

    String move(String name) {
        return ask(new VolumeChange.Move(SHOP, name, Optional.empty()));
    }

    String recover(String name) {
        return ask(new VolumeChange.Recover(SHOP, name, Optional.empty(), Optional.empty(), false, allNames()));
    }

    void markGone(FakeAgent agent) {
        scene.submit(new Command.MarkAgentGone(TICKET, agent.id(), Optional.of(allNames())));
    }

    /** Returns what a request names to give up the data of any volume. */
    Set<String> allNames() {
        return scene.state().decided().volumes().all().stream()
                .map(volume -> volume.role().value() + "/" + volume.name())
                .collect(Collectors.toSet());
    }

    NamedVolume volume(String name) {
        return scene.state().decided().volumes().find(SHOP, name).orElseThrow();
    }

    String event(String name, Kind kind) {
        return volume(name).lastEvent(kind).orElseThrow().message();
    }

    CapacitySurvey survey(MachineTemplate... templates) {
        return framework
                .call(new SchedulerCall.SurveyCapacity(List.of(templates)))
                .heard(SchedulerEvent.CapacitySurveyed.class)
                .getLast()
                .survey();
    }

    static OfferConstraints onHost(String hostname) {
        return OfferConstraints.all(new OfferConstraints.Constraint(
                new OfferConstraints.Hostname(), new OfferConstraints.TextEquals(hostname)));
    }

    static VolumeMount pinnedTo(String hostname) {
        return new VolumeMount(
                "data",
                "data",
                false,
                100,
                Optional.empty(),
                new VolumeMount.Placement("/db", onHost(hostname), List.of()),
                Optional.empty());
    }

    /** Declares the claim of a workload, as a plugin does. */
    void claim(String workload, String name, VolumeClaim.Access access, Optional<VolumeClaim.Writers> writers) {
        var claim = new VolumeClaim(workload, access, false, writers, Optional.empty());
        framework.call(new SchedulerCall.ClaimVolumes(false, List.of(), List.of(new VolumeUse(SHOP, name, 0, claim))));
    }

    void allowManyWriters(String name) {
        claim("service:settings", name, VolumeClaim.Access.READ, Optional.of(VolumeClaim.Writers.MANY));
    }
}
