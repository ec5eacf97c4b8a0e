package io.moorage.agent.engine;

import io.moorage.agent.engine.Timers.Purpose;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns what became of containers into facts about tasks. */
final class Containers {
    private final Timers timers;
    private final Streams streams;
    private final Kills kills;
    private final Frameworks frameworks;

    /** Why containers are being killed for disk usage. Not journalled, so that the kill needs no disk space. */
    private final Map<ContainerId, String> diskKills = new HashMap<>();

    Containers(Timers timers, Streams streams, Kills kills, Frameworks frameworks) {
        this.timers = timers;
        this.streams = streams;
        this.kills = kills;
        this.frameworks = frameworks;
    }

    void on(Turn turn, Session session, ContainerEvent event) {
        var held = held(turn, event.containerId());
        if (held == null) {
            stranger(turn, event);
            return;
        }
        switch (event) {
            case ContainerEvent.Progress progress -> progressed(turn, session, held, progress);
            case ContainerEvent.Started started -> started(turn, session, held, started);
            case ContainerEvent.Exited exited ->
                ended(turn, session, held, exited.exit(), exitStatus(turn, held, exited));
            case ContainerEvent.Failed failed ->
                ended(turn, session, held, new ExitStatus.Unknown(), Statuses.failed(turn, held, failed.sentence()));
        }
    }

    private TaskStatus exitStatus(Turn turn, HeldTask held, ContainerEvent.Exited exited) {
        var diskKill = diskKills.get(exited.containerId());
        return diskKill == null
                        || held.killDeadline().isPresent()
                        || exited.exit().equals(new ExitStatus.Exited(0))
                ? Statuses.ended(turn, held, exited.exit(), exited.message())
                : Statuses.diskExceeded(turn, held, exited.exit(), diskKill);
    }

    /** Kills without a grace period, during which the task would keep writing. */
    void diskExceeded(Turn turn, AgentInput.DiskExceeded exceeded) {
        if (held(turn, exceeded.containerId()) != null) {
            diskKills.putIfAbsent(exceeded.containerId(), exceeded.message());
            turn.order(new AgentOutput.Signal(exceeded.containerId(), SignalNames.SIGKILL));
        }
    }

    /** A health check counted; what it says of a task that is not running, or is being ended, matters no more. */
    void health(Turn turn, Session session, AgentInput.HealthChanged changed) {
        var held = held(turn, changed.containerId());
        if (held == null || !runsOn(held)) {
            return;
        }
        if (!turn.image().abandoned(held.key())) {
            streams.queue(turn, session, held, Statuses.health(turn, held, changed.healthy(), changed.message()));
        }
        if (changed.kill()) {
            turn.image().task(held.key()).ifPresent(now -> kills.end(turn, now, Optional.empty()));
        }
    }

    /** A check found something; it is told when it is new, also to who was told by an earlier life. */
    void checked(Turn turn, Session session, AgentInput.Checked checked) {
        var held = held(turn, checked.containerId());
        if (held != null
                && runsOn(held)
                && !turn.image().abandoned(held.key())
                && !held.check().equals(Optional.of(checked.status()))) {
            streams.queue(turn, session, held, Statuses.checked(turn, held, checked.status()));
        }
    }

    private static boolean runsOn(HeldTask held) {
        return held.state() == TaskState.TASK_RUNNING && held.killDeadline().isEmpty();
    }

    /** A container that nothing here knows of: it is ended and forgotten. */
    private static void stranger(Turn turn, ContainerEvent event) {
        switch (event) {
            case ContainerEvent.Progress progress -> {}
            case ContainerEvent.Started started ->
                turn.order(new AgentOutput.Signal(started.containerId(), SignalNames.SIGKILL));
            case ContainerEvent.Exited exited -> turn.order(new AgentOutput.Remove(exited.containerId()));
            case ContainerEvent.Failed failed -> turn.order(new AgentOutput.Remove(failed.containerId()));
        }
    }

    private void progressed(Turn turn, Session session, HeldTask held, ContainerEvent.Progress progress) {
        if (held.state() == TaskState.TASK_STAGING && !turn.image().abandoned(held.key())) {
            streams.queue(turn, session, held, Statuses.starting(turn, held, progress.message()));
        }
    }

    private void started(Turn turn, Session session, HeldTask held, ContainerEvent.Started started) {
        if (!held.pid().equals(Optional.of(started.pid()))) {
            turn.journal(new JournalRecord.ContainerStarted(
                    held.frameworkId(), held.taskId(), started.pid(), started.ip(), Optional.of(turn.now())));
        }
        boolean told = held.state() == TaskState.TASK_RUNNING || held.state() == TaskState.TASK_KILLING;
        if (!told && !turn.image().abandoned(held.key())) {
            var up = turn.image().task(held.key()).orElseThrow();
            if (up.terms().startingState() && up.state() == TaskState.TASK_STAGING) {
                streams.queue(turn, session, up, Statuses.starting(turn, up, ""));
                up = turn.image().task(held.key()).orElseThrow();
            }
            streams.queue(turn, session, up, Statuses.running(turn, up));
        }
        if (held.killDeadline().isPresent()) {
            kills.remind(turn, held, held.killDeadline().orElseThrow());
            return;
        }
        kills.limit(turn, held.key());
        if (held.watched()) {
            turn.order(new AgentOutput.WatchHealth(held.container().orElseThrow()));
        }
    }

    private void ended(Turn turn, Session session, HeldTask held, ExitStatus exit, TaskStatus status) {
        var containerId = held.container().orElseThrow().containerId();
        diskKills.remove(containerId);
        timers.cancel(Purpose.KILL, held.key());
        timers.cancel(Purpose.TIME, held.key());
        if (held.watched()) {
            turn.order(new AgentOutput.UnwatchHealth(containerId));
        }
        if (turn.image().abandoned(held.key())) {
            turn.journal(new JournalRecord.ContainerEnded(held.frameworkId(), held.taskId(), exit));
            turn.order(new AgentOutput.Remove(containerId));
            if (turn.image().shuttingDown().contains(held.frameworkId())) {
                frameworks.finish(turn, session, held.frameworkId());
            }
        } else {
            streams.queue(turn, session, held, status);
            turn.order(new AgentOutput.Remove(containerId));
        }
    }

    private static @Nullable HeldTask held(Turn turn, ContainerId containerId) {
        return turn.image().containers().get(containerId);
    }
}
