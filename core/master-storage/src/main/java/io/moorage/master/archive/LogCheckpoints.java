package io.moorage.master.archive;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.LiveAgent;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Decides when the logs of running tasks are uploaded, one task of an agent at a time. One thread calls it. */
final class LogCheckpoints {
    /** With the pause between checks and the upload itself, the archive is at most about a minute behind. */
    static final Duration INTERVAL = Duration.ofSeconds(50);

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /** Each check is two requests to an agent, so a cluster with many tasks has a longer interval. */
    static final int TASKS_PER_INTERVAL = 25_000;

    private final Uploader uploader;
    private final Executor threads;
    private final LongSupplier nanoTime;
    private final int tasksPerInterval;
    private Map<AgentId, AgentLogs> agents = Map.of();
    private long checks;

    /** The access to the agents and the store. Blocks. */
    interface Uploader {
        /** Returns the sizes of the task's logs that are not empty, without a call to the store. */
        Map<String, Long> logSizes(AgentId agentId, TaskKey task) throws IOException;

        void checkpoint(AgentId agentId, TaskKey task) throws IOException;

        void failed(AgentId agentId, Exception cause);
    }

    private record Progress(long checkedNanos, Map<String, Long> uploadedSizes) {}

    LogCheckpoints(Uploader uploader, Executor threads, LongSupplier nanoTime, int tasksPerInterval) {
        this.tasksPerInterval = tasksPerInterval;
        this.uploader = uploader;
        this.threads = threads;
        this.nanoTime = nanoTime;
    }

    /** Starts the uploads that are due. Each agent has at most one job in the executor. */
    void check(List<LiveAgent> live) {
        var current = new HashMap<AgentId, AgentLogs>();
        int stretch = Math.max(
                1,
                Math.ceilDiv(
                        live.stream().mapToInt(agent -> agent.tasks().size()).sum(), tasksPerInterval));
        checks++;
        for (var agent : live) {
            var logs = agents.getOrDefault(agent.id(), new AgentLogs());
            current.put(agent.id(), logs);
            if (agent.connected() && !logs.busy && (checks + agent.slot()) % stretch == 0) {
                logs.busy = true;
                threads.execute(() -> logs.uploadDue(agent, INTERVAL.multipliedBy(stretch)));
            }
        }
        agents = current;
    }

    private final class AgentLogs {
        private final Map<TaskKey, Progress> tasks = new HashMap<>();
        private volatile boolean busy;

        /** A failure leaves the remaining tasks to the next check, so that a silent agent does not hold a thread for each. */
        void uploadDue(LiveAgent agent, Duration interval) {
            try {
                tasks.keySet().removeIf(task -> !agent.tasks().containsKey(task));
                for (var task : agent.tasks().values()) {
                    if (!task.latest().terminal()) {
                        uploadIfDue(agent.id(), task.key(), interval);
                    }
                }
            } catch (IOException | RuntimeException e) {
                uploader.failed(agent.id(), e);
            } finally {
                busy = false;
            }
        }

        private void uploadIfDue(AgentId agentId, TaskKey task, Duration interval) throws IOException {
            long now = nanoTime.getAsLong();
            var known = tasks.computeIfAbsent(task, first -> new Progress(now, Map.of()));
            if (now - known.checkedNanos() >= interval.toNanos()) {
                tasks.put(task, new Progress(now, known.uploadedSizes()));
                var sizes = uploader.logSizes(agentId, task);
                if (!sizes.equals(known.uploadedSizes())) {
                    uploader.checkpoint(agentId, task);
                    tasks.put(task, new Progress(now, sizes));
                }
            }
        }
    }
}
