package io.moorage.agent.engine;

import io.moorage.api.FrameworkId;
import io.moorage.link.ToMaster;
import java.util.Optional;

/** Ends whole frameworks. */
final class Frameworks {
    private final Streams streams;

    private final ExecutorLifecycle executors;
    private final EndedTasks ended;

    Frameworks(Streams streams, EndedTasks ended, ExecutorLifecycle executors) {
        this.executors = executors;
        this.streams = streams;

        this.ended = ended;
    }

    void shutdown(Turn turn, Session session, FrameworkId frameworkId) {
        var tasks = turn.image().heldTasks(frameworkId).toList();
        if (!tasks.isEmpty() && !turn.image().shuttingDown().contains(frameworkId)) {
            turn.journal(new JournalRecord.FrameworkShutdownAsked(frameworkId));
        }
        for (var held : tasks) {
            streams.forget(held.key());
            ended.add(held.key(), turn.now());
            if (held.live()) {
                executors.stop(turn, held.containerId(), Optional.empty());
            } else {
                turn.order(new AgentOutput.Abandoned(held));
            }
        }
        turn.image().heldExecutors().stream()
                .filter(executor -> executor.key().frameworkId().equals(frameworkId))
                .forEach(executor -> executors.stop(turn, executor.containerId(), Optional.empty()));
        finish(turn, session, frameworkId);
    }

    /** Completes the shutdown of frameworks whose last task has terminated. */
    void finishAll(Turn turn, Session session) {
        turn.image().shuttingDown().forEach(frameworkId -> finish(turn, session, frameworkId));
    }

    /** Says so once nothing of the framework is left. */
    private void finish(Turn turn, Session session, FrameworkId frameworkId) {
        if (turn.image().tasks().containsKey(frameworkId)) {
            return;
        }
        if (turn.image().shuttingDown().contains(frameworkId)) {
            turn.journal(new JournalRecord.FrameworkShutDown(frameworkId));
        }
        if (session.registered()) {
            session.send(turn, new ToMaster.FrameworkShutDown(frameworkId));
        }
    }
}
