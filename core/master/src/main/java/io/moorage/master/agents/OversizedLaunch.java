package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.codec.RecordCodec;
import io.moorage.link.LaunchUnits;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A launch that exceeds one frame. Each task or task group becomes a launch of its own. One that still does not fit is
 * rejected as its agent would reject it.
 *
 * @param rejections receives the messages that the agent would have sent
 */
record OversizedLaunch(ToAgent.Launch launch, Predicate<ToAgent> fits, Consumer<ToMaster> rejections) {
    private static final Logger LOG = LoggerFactory.getLogger(OversizedLaunch.class);

    /** Returns the launches that fit, in order. */
    List<ToAgent> split(AgentId agentId, Instant now) {
        var parts = new ArrayList<ToAgent>();
        var unstarted = new LinkedHashSet<>(launch.newExecutors());
        for (var unit : LaunchUnits.split(launch.tasks())) {
            var executor = unit.getFirst().executor().map(ExecutorInfo::executorId).filter(unstarted::contains).stream()
                    .toList();
            var part = new ToAgent.Launch(launch.frameworkId(), launch.agentVersion(), unit, launch.terms(), executor);
            if (fits.test(part)) {
                parts.add(part);
                executor.forEach(unstarted::remove);
            } else {
                var message = LaunchUnits.tooLarge(unit, RecordCodec.cborSize(part), LinkProtocol.FRAME_BYTES_MAX);
                LOG.warn("{}", message);
                unit.forEach(task -> reject(task, message, agentId, now));
            }
        }
        unstarted.forEach(id -> rejections.accept(
                new ToMaster.ExecutorExited(new ExecutorKey(launch.frameworkId(), id), new ExitStatus.Unknown())));
        return parts;
    }

    private void reject(TaskInfo task, String message, AgentId agentId, Instant now) {
        var status = new TaskStatus(
                task.taskId(),
                TaskState.TASK_ERROR,
                StatusSource.MASTER,
                Optional.of(StatusReason.TASK_INVALID),
                message,
                Optional.of(agentId),
                now,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        rejections.accept(new ToMaster.StatusUpdates(
                List.of(new ToMaster.StatusUpdate(launch.frameworkId(), status, status.state()))));
    }
}
