package io.moorage.agent.engine;

import io.moorage.api.TaskKey;
import io.moorage.api.task.CutOffStop;
import io.moorage.link.PeerMessage;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Kills the tasks with a {@link CutOffStop} when the {@link CutOffDetector} finds this agent cut off, and acts as a witness for
 * other agents. Rounds run only while there are such tasks. Nothing is journalled, so an agent that restarts without a leader
 * has no witnesses and kills nothing.
 */
final class CutOffStops {
    /** Leaves most of {@link CutOffStop#WAIT} for late rounds. */
    private static final Duration GRACE_PERIOD_MAX = Duration.ofSeconds(10);

    private final Timers timers;
    private final Session session;
    private final Kills kills;
    private final CutOffDetector detector = new CutOffDetector();
    private final Map<TaskKey, CutOffStop> overrides = new HashMap<>();
    private boolean watching;
    private Instant askedAt = Instant.EPOCH;
    private Instant confirmedAt = Instant.EPOCH;

    CutOffStops(Timers timers, Session session, Kills kills) {
        this.timers = timers;
        this.session = session;
        this.kills = kills;
    }

    void resume(Turn turn) {
        if (!guarded(turn).isEmpty()) {
            watch(turn);
        }
    }

    void launched(Turn turn, ToAgent.Launch launch) {
        if (launch.tasks().stream().anyMatch(task -> task.labels().containsKey(CutOffStop.LABEL))) {
            watch(turn);
        }
    }

    void override(Turn turn, TaskKey task, CutOffStop stop) {
        if (turn.image().task(task).isPresent()) {
            overrides.put(task, stop);
            watch(turn);
        }
    }

    void registered(Turn turn) {
        if (!session.acceptsCheckIns()) {
            detector.reset();
        } else if (watching) {
            checkIn(turn);
        }
    }

    void checkedIn(Turn turn, ToAgent.CheckedIn response) {
        confirmedAt = turn.now();
        detector.checkedIn(response);
    }

    void round(Turn turn) {
        overrides.keySet().removeIf(task -> turn.image().task(task).isEmpty());
        watching = !guarded(turn).isEmpty();
        if (!watching) {
            return;
        }
        var nonce = turn.entropy().token();
        detector.nextRound(nonce);
        killOverdue(turn);
        if (detector.isCheckInDue()) {
            checkIn(turn);
        }
        for (var witness : detector.witnesses()) {
            var query = new PeerMessage.Query(witness.agentId(), nonce, detector.inDoubt());
            turn.order(new AgentOutput.SendToPeer(witness.ip(), witness.port(), query));
        }
        timers.set(new Timers.CutOffRound(), turn.now().plus(detector.roundTime()));
    }

    void received(Turn turn, AgentInput.FromPeer from) {
        switch (from.message()) {
            case PeerMessage.Query query -> reply(turn, from, query);
            case PeerMessage.Reply reply -> {
                detector.replied(reply);
                killOverdue(turn);
            }
        }
    }

    private void reply(Turn turn, AgentInput.FromPeer from, PeerMessage.Query query) {
        if (!turn.image().agentId().equals(Optional.of(query.witness()))) {
            return;
        }
        if (query.inDoubt() && !isWithin(turn, askedAt, detector.roundTime().dividedBy(2))) {
            checkIn(turn);
        }
        boolean hasLeader = isWithin(turn, confirmedAt, detector.roundTime().multipliedBy(2));
        var reply = new PeerMessage.Reply(query.witness(), query.nonce(), hasLeader, from.besideMaster());
        turn.order(new AgentOutput.SendToPeer(from.ip(), from.port(), reply));
    }

    private static boolean isWithin(Turn turn, Instant earlier, Duration time) {
        return Duration.between(earlier, turn.now()).abs().compareTo(time) < 0;
    }

    private void watch(Turn turn) {
        if (!watching) {
            watching = true;
            detector.reset();
            checkIn(turn);
            // The response has named the witnesses by then.
            timers.set(new Timers.CutOffRound(), turn.now().plusSeconds(1));
        }
    }

    private void checkIn(Turn turn) {
        if (session.acceptsCheckIns()) {
            askedAt = turn.now();
            session.send(turn, new ToMaster.CheckIn(detector.round()));
        }
    }

    private void killOverdue(Turn turn) {
        var overdue = detector.overdue().orElse(null);
        if (overdue == null) {
            return;
        }
        var due = guarded(turn).stream()
                .filter(held -> delay(held).orElseThrow().compareTo(overdue) <= 0
                        && !turn.displaced().containsKey(held.containerId()))
                .map(HeldTask::key)
                .toList();
        var cause =
                "Killed so that it does not run beside its replacement: the agent is cut off from the leader, and %s."
                        .formatted(detector.evidence());
        due.forEach(task -> turn.note("Task '%s': %s".formatted(task.taskId().value(), cause)));
        kills.displace(turn, due, cause, GRACE_PERIOD_MAX);
    }

    private List<HeldTask> guarded(Turn turn) {
        return turn.image()
                .heldTasks()
                .filter(held -> held.live() && delay(held).isPresent())
                .toList();
    }

    private Optional<Duration> delay(HeldTask held) {
        return Optional.ofNullable(overrides.get(held.key()))
                .or(() -> held.task()
                        .map(task -> task.labels().get(CutOffStop.LABEL))
                        .map(CutOffStop::parse))
                .flatMap(CutOffStop::delay);
    }
}
