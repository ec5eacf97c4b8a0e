package io.moorage.simulation;

import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.agent.engine.volumes.VolumeEffects;
import io.moorage.agent.engine.volumes.VolumeJob;
import io.moorage.agent.engine.volumes.VolumeReconciler;
import io.moorage.api.VolumeMount;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The production reconciler of one agent's named volumes, on a disk that holds no data and never fails. */
public final class SimNamedVolumes implements SimAgent.Attachment, VolumeEffects {
    private static final Duration TICK = Duration.ofMillis(500);

    private final SimWorld world;
    private final SimAgent agent;
    private final Set<String> sentMoves;
    private final Map<String, LocalCopy> records = new TreeMap<>();
    private final Map<VolumeJob, LocalCopy> jobs = new LinkedHashMap<>();
    private final Set<VolumeJob> cancelled = new HashSet<>();
    private Optional<VolumeReconciler> reconciler = Optional.empty();

    private SimNamedVolumes(SimWorld world, SimAgent agent, Set<String> sentMoves) {
        this.world = world;
        this.agent = agent;
        this.sentMoves = sentMoves;
    }

    /**
     * Gives named volumes to an agent that has not started yet.
     *
     * @param sentMoves the moves whose last pass is sent, which all agents of a cluster share
     */
    public static void attach(SimWorld world, SimAgent agent, Set<String> sentMoves) {
        var volumes = new SimNamedVolumes(world, agent, sentMoves);
        agent.attach(volumes);
        world.after(TICK, volumes::tick);
    }

    private void tick() {
        reconciler.filter(any -> agent.up()).ifPresent(running -> {
            jobs.entrySet().removeIf(job -> finish(running, job.getKey(), job.getValue()));
            step(running);
        });
        world.after(TICK, this::tick);
    }

    private boolean finish(VolumeReconciler running, VolumeJob job, LocalCopy copy) {
        if (cancelled.remove(job)) {
            running.finished(job, 0, "the job was interrupted", world.lived());
            return true;
        }
        if (job.kind() == VolumeJob.Kind.RECEIVE && !sentMoves.contains(job.id())) {
            return false;
        } else if (job.kind() == VolumeJob.Kind.SEND_LAST) {
            sentMoves.add(job.id());
        } else if (job.kind() == VolumeJob.Kind.DELETE) {
            records.remove(copy.directory());
        }
        running.finished(job, 1, "", world.lived());
        return true;
    }

    private void step(VolumeReconciler running) {
        running.step(agent.image().volumesInUse(), world.wallClock(), world.lived());
    }

    @Override
    public void started() {
        jobs.clear();
        cancelled.clear();
        reconciler = Optional.of(new VolumeReconciler(this, false, List.copyOf(records.values()), Map.of()));
    }

    @Override
    public void received(ToAgent message) {
        var running = reconciler.orElseThrow();
        if (message instanceof ToAgent.Registered registered) {
            running.registered(registered.agentId());
        } else if (message instanceof ToAgent.VolumeOrders orders) {
            running.ordered(orders);
        } else if (message instanceof ToAgent.DeleteVolumeCopy delete) {
            running.delete(delete);
        }
        step(running);
    }

    @Override
    public void disconnected() {
        reconciler.ifPresent(VolumeReconciler::disconnected);
    }

    @Override
    public Optional<String> obstacle(ContainerConfig config) {
        return config.task().volumes().stream()
                .flatMap(mount -> mount.binding().stream())
                .flatMap(binding -> reconciler.orElseThrow().obstacle(binding, world.lived()).stream())
                .findFirst();
    }

    @Override
    public boolean save(LocalCopy copy) {
        records.put(copy.directory(), copy);
        return true;
    }

    @Override
    public boolean enforceLease(LocalCopy copy, Optional<Duration> until) {
        return true;
    }

    @Override
    public void start(VolumeJob job, List<LocalCopy> copies) {
        jobs.put(job, copies.getFirst());
    }

    @Override
    public void cancel(VolumeJob job) {
        cancelled.add(job);
    }

    @Override
    public void stopTasks(VolumeMount.Binding binding, boolean graceful, String cause) {
        world.after(Duration.ZERO, () -> agent.handle(new AgentInput.ReleaseVolume(binding, graceful, cause)));
    }

    @Override
    public void send(ToMaster.VolumeReport report) {
        agent.sendDirectly(report);
    }
}
