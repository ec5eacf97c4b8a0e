package io.moorage.engine.sharing;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.TaskStatus;
import io.moorage.api.demand.SharingLabels;
import io.moorage.engine.allocation.QuotaBounds;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.state.LiveTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An active task during a pass of the planner. */
final class Running implements QuotaBounds.Holder {
    final LiveTask task;
    final Claimant owner;
    final AgentSpace space;
    /** The unreserved, regular amounts that others can use once it has ended. */
    final long[] frees;
    /** Whether it is expected to end by itself. */
    final boolean finite;
    /** When its time limit ends it, or {@link Instant#MAX}. */
    final Instant end;
    /** Whether it is stopping, or was asked to, and its resources will then be free for all. */
    boolean leaving;
    /** Whether this pass stops it by a request rather than by preemption. */
    boolean asked;
    /** Whether it is in {@link PlannerState#onTurn}. */
    boolean onTurn;
    /** Whether a hold already counts on its resources. */
    boolean awaited;

    /** The tasks that are lost with it, itself included. The members of a gang or task group share one list. */
    List<Running> group = List.of(this);

    Running(LiveTask task, FrameworkInfo framework, AgentSpace space, long[] frees, Instant now) {
        this.task = task;
        this.space = space;
        this.frees = frees;
        owner = new Claimant(task.key().frameworkId(), task.role());
        var limit = task.info().maxCompletionTime().filter(Duration::isPositive);
        finite = limit.isPresent() || SharingLabels.finite(framework, task.info());
        // The latest status is the start unless a check has changed since, which only makes the estimate later.
        var start = Times.earlier(now, task.status().map(TaskStatus::timestamp).orElse(now));
        end = limit.map(length -> Times.plus(start, length)).orElse(Instant.MAX);
    }

    boolean timed() {
        return end.isBefore(Instant.MAX);
    }

    @Override
    public Role role() {
        return task.role();
    }

    @Override
    public long[] amounts() {
        return frees;
    }

    /** Returns a value that is equal for the members of one gang or task group; empty for other tasks. */
    static Optional<List<?>> groupOf(LiveTask task) {
        var gang = task.info().labels().get(SharingLabels.GANG);
        if (gang != null) {
            return Optional.of(List.of(task.key().frameworkId(), task.role(), gang));
        }
        var members = task.info().group();
        return members.size() < 2
                ? Optional.empty()
                : Optional.of(List.of(task.key().frameworkId(), members.getFirst()));
    }
}
