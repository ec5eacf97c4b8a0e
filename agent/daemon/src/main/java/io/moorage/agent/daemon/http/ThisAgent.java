package io.moorage.agent.daemon.http;

import io.moorage.agent.engine.AgentImage;
import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The agent that is asked.
 *
 * @param image as of its loop's last group of inputs
 * @param drainStarted when the current drain began, or when the agent started if that was later
 * @param workDirectory sandboxes lie below it
 * @param dataDirectory what an operator calls the agent's folder; sandboxes are found below it as well
 * @param master the host of the one that it dials first
 * @param counted what is counted since its start, by Mesos' names of metrics
 * @param reclaimed the newest estimate, as plain amounts
 * @param settings by Mesos' names for them
 * @param shown the frameworks of which anything is told
 */
public record ThisAgent(
        AgentInfo info,
        Supplier<AgentImage> image,
        TaskHistory history,
        Instant started,
        Supplier<Instant> drainStarted,
        Path workDirectory,
        Path dataDirectory,
        String master,
        Supplier<SortedMap<String, Double>> counted,
        Supplier<Resources> reclaimed,
        SortedMap<String, String> settings,
        Predicate<FrameworkId> shown) {

    public ThisAgent {
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    }

    /** Returns the description with the current resources, which plugins change while the agent runs. */
    @Override
    public AgentInfo info() {
        var current = image.get();
        return current.agentVersion() == 0 ? info : info.with(current.resources());
    }

    /** The same agent, as somebody sees it who may not see all. */
    ThisAgent showing(Predicate<FrameworkId> others) {
        return new ThisAgent(
                info,
                image,
                history,
                started,
                drainStarted,
                workDirectory,
                dataDirectory,
                master,
                counted,
                reclaimed,
                settings,
                others);
    }

    /** The tasks that it holds, sorted by framework and task. */
    List<TaskView> held(AgentImage from) {
        return shown(history.held(from));
    }

    /** Those that are over and that it does not hold any more, the oldest first. */
    List<TaskView> completed(AgentImage from) {
        return shown(history.completed(from));
    }

    private List<TaskView> shown(List<TaskView> tasks) {
        return tasks.stream()
                .filter(task -> shown.test(task.held().frameworkId()))
                .toList();
    }

    /** As libprocess names a process; tools take it apart. */
    String pid() {
        return "slave(1)@%s:%d".formatted(info.ip(), info.port());
    }

    /** Empty before a master has given it one. */
    static String id(AgentImage image) {
        return image.agentId().map(AgentId::value).orElse("");
    }
}
