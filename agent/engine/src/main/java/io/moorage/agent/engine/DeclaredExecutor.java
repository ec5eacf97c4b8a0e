package io.moorage.agent.engine;

import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An executor that its framework declared with an {@code ExecutorInfo}: a custom one, or that of a task group. */
record DeclaredExecutor(HeldExecutor held, ExecutorTasks connections, Session session) implements Executor {
    @Override
    public ContainerConfig container() {
        return held.container();
    }

    @Override
    public boolean hasProcess() {
        return held.info().custom();
    }

    @Override
    public List<HeldTask> tasks(Turn turn) {
        return turn.image().tasksOf(held);
    }

    @Override
    public Duration gracePeriod(AgentConfig config) {
        return config.executors().gracePeriod(held.info());
    }

    @Override
    public Optional<Instant> killDeadline() {
        return held.killDeadline();
    }

    @Override
    public JournalRecord stopping(Instant deadline) {
        return new JournalRecord.ExecutorHeld(held.killBy(deadline));
    }

    /** As in Mesos, tasks stage until their executor reports them, unless its image or files take long to arrive. */
    @Override
    public void progressed(Turn turn, String message, boolean repeated) {
        if (repeated && !held.subscribed()) {
            tasks(turn).stream()
                    .filter(task -> task.pending().isEmpty())
                    .forEach(task -> connections.starting(turn, task, message));
        }
    }

    @Override
    public void started(Turn turn, ContainerEvent.Started started) {
        turn.journal(new JournalRecord.ExecutorHeld(held.started(started.pid(), started.ip(), turn.now())));
        connections.awaitSubscription(turn, held);
    }

    @Override
    public void requestStop(Turn turn) {
        connections.send(turn, held, new ExecutorEvent.Shutdown());
        if (hasProcess() && held.pid() == 0 && !held.subscribed()) {
            // The signal cancels the launch.
            turn.order(new AgentOutput.Signal(held.containerId(), SignalNames.SIGKILL));
        }
    }

    @Override
    public void terminated(Turn turn, Termination termination) {
        var message = "Executor '%s' %s".formatted(held.info().executorId().value(), describe(termination));
        connections.disconnect(held);
        tasks(turn).forEach(task -> connections.orphan(turn, task, reason(termination), message));
        turn.journal(new JournalRecord.ExecutorEnded(held.containerId()));
        turn.note(message);
        session.correct(turn, new ToMaster.ExecutorExited(held.key(), termination.exit()));
    }

    private static StatusReason reason(Termination termination) {
        if (termination.violation().isPresent()) {
            return termination.violation().get().reason();
        }
        if (!termination.started()) {
            return StatusReason.CONTAINER_LAUNCH_FAILED;
        }
        return termination.exit() instanceof ExitStatus.OutOfMemory
                ? StatusReason.CONTAINER_LIMITATION_MEMORY
                : StatusReason.EXECUTOR_TERMINATED;
    }

    private String describe(Termination termination) {
        if (termination.violation().isPresent()) {
            return "was killed. " + termination.violation().get().message();
        }
        if (!termination.started()) {
            return "failed to start: " + termination.message();
        }
        if (held.killDeadline().isPresent()) {
            return "was shut down.";
        }
        return switch (termination.exit()) {
            case ExitStatus.Exited exited -> "exited with status %d.".formatted(exited.code());
            case ExitStatus.Signalled signalled ->
                "terminated with signal %s.".formatted(SignalNames.of(signalled.signal()));
            case ExitStatus.OutOfMemory killed -> "exceeded its memory limit.";
            case ExitStatus.Unknown unknown ->
                termination.message().isEmpty()
                        ? "terminated; its exit status is unknown."
                        : "terminated. " + termination.message();
        };
    }
}
