package io.moorage.engine.command.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.Devices;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Chooses the devices for the tasks of one ACCEPT call, in their order. */
final class DeviceChoice {
    private final AgentId agentId;
    private Devices free;

    DeviceChoice(AgentId agentId, Devices free) {
        this.agentId = agentId;
        this.free = free;
    }

    /** Returns why the agent could never run a task. */
    Optional<String> problem(TaskInfo task, boolean ownContainer) {
        var id = task.taskId().value();
        if (!free.allows(task.resources())) {
            return free.problem(task.resources())
                    .map(cause -> "Cannot launch task '%s': agent '%s' %s.".formatted(id, agentId.value(), cause));
        }
        return ownContainer || free.whole(task.resources()).equals(task.resources()) || !free.fits(task.resources())
                ? Optional.empty()
                : Optional.of(
                        "Cannot launch task '%s': a share of a device needs a container of its own. Request whole units, or use a new executor that requests none."
                                .formatted(id));
    }

    /** Returns why tasks that start together do not fit now. Another framework's launch may have taken their device. */
    Optional<String> lack(List<TaskInfo> tasks) {
        var rest = free;
        for (var task : tasks) {
            var problem = rest.problem(task.resources());
            if (problem.isPresent()) {
                return Optional.of("Cannot launch task '%s': agent '%s' %s. Wait for the next offer."
                        .formatted(task.taskId().value(), agentId.value(), problem.get()));
            }
            rest = rest.after(task.resources());
        }
        return Optional.empty();
    }

    /** Takes a task's part, and returns the task with its devices. The agent chooses those of a container that several tasks use. */
    TaskInfo place(TaskInfo task, boolean ownContainer) {
        var chosen = ownContainer ? free.choose(task.resources()) : Collections.<String, String>emptySortedMap();
        take(task.resources());
        return chosen.equals(task.devices())
                ? task
                : task.toBuilder().devices(chosen).build();
    }

    void take(Resources resources) {
        free = free.after(resources);
    }

    /** Returns whether the resources include any that has units. */
    boolean anyIn(Resources resources) {
        return !free.pools().isEmpty()
                && resources.stream().anyMatch(resource -> free.pools().containsKey(resource.name()));
    }
}
