package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.AttachedChild;
import io.moorage.api.containerizer.ContainerConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Marks the processes of one exec command through their environment, so that they can be found and killed. */
public record ExecMarker(String taskToken, String id) {
    private static final String VARIABLE = "MOORAGE_EXEC_ID";
    private static final String TASK_VARIABLE = "MOORAGE_EXEC_TASK";

    public static ExecMarker create(ContainerConfig container) {
        return new ExecMarker(container.token(), UUID.randomUUID().toString());
    }

    /** Kills the commands that a previous run of the agent left in these containers. */
    public static void killOrphans(List<ContainerConfig> containers) {
        if (!containers.isEmpty()) {
            StrayProcesses.kill(
                    TASK_VARIABLE,
                    containers.stream().map(ContainerConfig::token).collect(Collectors.toSet()));
        }
    }

    /** Returns the environment with the marker, as {@code NAME=value} entries. */
    public List<String> addTo(Map<String, String> environment) {
        var all = new TreeMap<>(environment);
        all.putAll(variables());
        return all.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
    }

    Map<String, String> variables() {
        return Map.of(VARIABLE, id, TASK_VARIABLE, taskToken);
    }

    /** Kills the marked processes and the rest of the exited command's process session. */
    public void killRemaining(long pid) {
        StrayProcesses.kill(VARIABLE, Set.of(id), Set.of(pid));
    }

    /** Signals a command's process group. SIGKILL also reaches descendants in other groups. */
    public static void signal(ProcessHandle command, int signal) {
        var descendants =
                signal == 9 && command.isAlive() ? command.descendants().toList() : List.<ProcessHandle>of();
        AttachedChild.signalGroup(command, signal);
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
