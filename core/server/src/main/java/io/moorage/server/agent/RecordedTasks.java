package io.moorage.server.agent;

import io.moorage.agent.daemon.journal.Journal;
import io.moorage.agent.runtime.process.ProcessShutdown;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The live tasks in the journal of a stopped agent. */
record RecordedTasks(Map<ContainerId, ContainerConfig> containers) {
    static final Duration GRACE_DEFAULT = Duration.ofSeconds(5);
    private static final Duration GRACE_MAX = Duration.ofMinutes(10);

    /** A damaged journal gives no tasks: the keeper and the Docker engine still list theirs. */
    static RecordedTasks read(Path agentData) {
        try {
            return new RecordedTasks(Journal.read(agentData.resolve("journal"))
                    .heldTasks()
                    .filter(held -> held.live())
                    .flatMap(held -> held.container().stream())
                    .collect(Collectors.toUnmodifiableMap(ContainerConfig::containerId, Function.identity())));
        } catch (IOException damaged) {
            return new RecordedTasks(Map.of());
        }
    }

    Duration gracePeriod(ContainerId id) {
        var grace = Optional.ofNullable(containers.get(id))
                .flatMap(config -> config.task().killGracePeriod())
                .orElse(GRACE_DEFAULT);
        var limit = Optional.ofNullable(containers.get(id))
                .flatMap(config -> config.settings().shutdownGrace())
                .orElse(GRACE_MAX);
        return grace.isNegative() ? Duration.ZERO : Collections.min(List.of(grace, limit, GRACE_MAX));
    }

    /** Returns the tasks without an image, merged with the running first processes that the keeper reports. */
    List<ProcessShutdown.Task> processTasks(Map<ContainerId, Long> pids) {
        var tokens = new HashMap<ContainerId, String>();
        pids.keySet().forEach(id -> tokens.put(id, ""));
        containers.values().stream()
                .filter(config -> config.task()
                        .container()
                        .map(ContainerInfo::image)
                        .orElse("")
                        .isEmpty())
                .forEach(config -> tokens.put(config.containerId(), config.token()));
        return tokens.entrySet().stream()
                .map(task -> new ProcessShutdown.Task(
                        task.getValue(), pids.getOrDefault(task.getKey(), 0L), gracePeriod(task.getKey())))
                .toList();
    }
}
