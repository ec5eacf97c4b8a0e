package io.moorage.simulation;

import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.ExecutorCall;
import io.moorage.agent.engine.ExecutorEvent;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** A custom executor that follows the protocol: it repeats unacknowledged updates and reconnects to its agent. */
final class SimExecutor {
    private final SimWorld world;
    private final SimAgent agent;
    private final ContainerConfig container;
    private final Map<TaskId, TaskInfo> tasks = new LinkedHashMap<>();
    private final Map<StatusUuid, TaskStatus> unacknowledged = new LinkedHashMap<>();
    private boolean connected;

    SimExecutor(SimWorld world, SimAgent agent, ContainerConfig container) {
        this.world = world;
        this.agent = agent;
        this.container = container;
        subscribeLater();
    }

    /** Returns one entry for each running task. */
    Stream<ContainerConfig> tasks() {
        return tasks.values().stream().map(container::withTask);
    }

    void disconnect() {
        if (connected) {
            connected = false;
            subscribeLater();
        }
    }

    void on(ExecutorEvent event) {
        world.reach("executor " + event.getClass().getSimpleName());
        switch (event) {
            case ExecutorEvent.Subscribed subscribed -> {}
            case ExecutorEvent.Launch launch -> {
                if (tasks.put(launch.task().taskId(), launch.task()) != null) {
                    throw world.broken("I1: task '%s' was delivered twice."
                            .formatted(launch.task().taskId().value()));
                }
                report(launch.task().taskId(), TaskState.TASK_RUNNING);
            }
            case ExecutorEvent.LaunchGroup group -> group.tasks().forEach(task -> on(new ExecutorEvent.Launch(task)));
            case ExecutorEvent.Rejected error -> throw world.broken("A correct executor got ERROR: " + error.message());
            case ExecutorEvent.Kill kill -> kill(kill.taskId());
            case ExecutorEvent.Acknowledged done -> unacknowledged.remove(done.uuid());
            case ExecutorEvent.Message message -> send(new ExecutorCall.Message(message.data()));
            case ExecutorEvent.Shutdown shutdown -> {
                if (world.chance(0.8)) {
                    List.copyOf(tasks.keySet()).forEach(this::kill);
                    world.after(
                            Duration.ofSeconds(1),
                            () -> agent.host().end(container.containerId(), new ExitStatus.Exited(0)));
                }
            }
        }
    }

    private void subscribeLater() {
        world.after(world.between(Duration.ofMillis(10), Duration.ofSeconds(2)), () -> {
            if (!agent.host().running().contains(container)) {
                return;
            }
            connected = agent.up();
            if (connected) {
                send(new ExecutorCall.Subscribe(List.copyOf(tasks.keySet()), List.copyOf(unacknowledged.values())));
            } else {
                subscribeLater();
            }
        });
    }

    private void kill(TaskId id) {
        if (tasks.remove(id) != null) {
            report(id, TaskState.TASK_KILLED);
        }
    }

    private void report(TaskId id, TaskState state) {
        var uuid = new StatusUuid(new UUID(world.bits(), world.bits()).toString());
        var status = new TaskStatus(
                id,
                state,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.empty(),
                world.now(),
                Optional.of(uuid),
                Optional.empty(),
                Optional.empty());
        unacknowledged.put(uuid, status);
        send(new ExecutorCall.Update(status));
    }

    private void send(ExecutorCall call) {
        world.after(Duration.ofMillis(5), () -> {
            if (connected) {
                agent.handle(new AgentInput.FromExecutor(container.containerId(), call));
            }
        });
    }
}
