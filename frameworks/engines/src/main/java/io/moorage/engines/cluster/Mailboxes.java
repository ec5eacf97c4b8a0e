package io.moorage.engines.cluster;

import io.moorage.api.Blob;
import io.moorage.api.ExecutorId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskMailbox;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.Variables;
import io.moorage.engines.template.Supervisor;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps the file {@code $ENGINE_UPDATES} of running tasks current, through their {@link TaskMailbox}. A write is repeated until
 * the agent confirms it. Nothing is stored, so every file is written again after a failover.
 */
final class Mailboxes {
    private static final Duration REPEAT = Duration.ofSeconds(5);

    /** Keeps a batch well below the limit on its calls. */
    private static final int WRITES_PER_TURN_MAX = 2000;

    private final Clusters clusters;
    private final Map<TaskId, Write> written = new HashMap<>();
    private final Map<TaskId, Write> open = new HashMap<>();

    private record Write(long id, String text, Instant due) {}

    Mailboxes(Clusters clusters) {
        this.clusters = clusters;
    }

    void on(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.ExecutorMessage message) {
            var taskId = new TaskId(message.executorId().value());
            var write = open.get(taskId);
            if (write != null
                    && TaskMailbox.Reply.decode(message.data())
                            .filter(reply -> reply.id() == write.id() && reply.written())
                            .isPresent()) {
                open.remove(taskId);
                written.put(taskId, write);
            }
        }
    }

    void forget(Instance task) {
        written.remove(task.taskId());
        open.remove(task.taskId());
    }

    /** Queues the files that have changed. Call it after the cluster has been planned. */
    void update(Turn turn, Cluster cluster) {
        for (var task : clusters.instances(cluster.id())) {
            if (task.launch().terms().filter(Instance.Terms::mailbox).isEmpty()) {
                continue;
            }
            var text = clusters.component(task)
                    .filter(any -> task.state() == TaskState.TASK_RUNNING)
                    .map(component -> text(cluster, component, task))
                    .orElse("");
            var last = open.getOrDefault(task.taskId(), written.get(task.taskId()));
            // An empty file would close the mailbox.
            if (text.isEmpty()) {
                forget(task);
            } else if (last == null || !last.text().equals(text)) {
                open.put(task.taskId(), new Write(turn.entropy().next(), text, turn.now()));
            }
        }
    }

    /** Sends the writes that are due, and returns when the next one is. */
    Instant settle(Turn turn) {
        var next = Instant.MAX;
        int room = WRITES_PER_TURN_MAX;
        for (var entry : open.entrySet()) {
            var write = entry.getValue();
            // A time beyond the next repetition means that the clock was set back.
            boolean due = !write.due().isAfter(turn.now())
                    || write.due().isAfter(turn.now().plus(REPEAT));
            if (due && room-- > 0) {
                send(turn, clusters.instance(entry.getKey()).orElseThrow(), write);
                entry.setValue(new Write(write.id(), write.text(), turn.now().plus(REPEAT)));
            }
            next = entry.getValue().due().isBefore(next) ? entry.getValue().due() : next;
        }
        return next;
    }

    private static void send(Turn turn, Instance task, Write write) {
        turn.call(new SchedulerCall.MessageExecutor(
                task.agentId(),
                new ExecutorId(task.taskId().value()),
                new TaskMailbox.Request(write.id(), 0, 0, 1, Blob.utf8(write.text())).encode()));
    }

    /** Returns lines that a shell can evaluate. The values are only numbers and {@code true}. */
    private String text(Cluster cluster, Component component, Instance task) {
        var values = new TreeMap<String, String>();
        if (Variables.readsUpdates(component)) {
            values.putAll(Variables.workerSizes(clusters.spec(cluster), component));
            if (component.isMovableWorker() && cluster.phase() != Cluster.Phase.ACTIVE) {
                values.put("ENGINE_REMOVED", "true");
            }
        }
        if (task.launch().terms().filter(Instance.Terms::waits).isPresent()
                && !Supervisor.ready(task.report())
                && clusters.predecessorsReady(cluster, component)) {
            values.put("ENGINE_MAY_START", "true");
        }
        return values.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
