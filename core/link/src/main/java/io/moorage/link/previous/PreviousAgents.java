package io.moorage.link.previous;

import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.task.SettingVariables;
import io.moorage.link.Capabilities;
import io.moorage.link.ToAgent;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Spells the {@link TaskSettings} of a launch as the variables that an agent of 0.5 reads. It lacks the features of the others. */
public final class PreviousAgents {
    private PreviousAgents() {}

    /** Returns the message for an agent that advertises these capabilities. */
    public static ToAgent adapt(ToAgent message, Set<String> advertised) {
        if (!(message instanceof ToAgent.Launch launch) || advertised.contains(Capabilities.WITNESSES)) {
            return message;
        }
        return new ToAgent.Launch(
                launch.frameworkId(),
                launch.agentVersion(),
                launch.tasks().stream().map(PreviousAgents::adapt).toList(),
                launch.terms(),
                launch.newExecutors());
    }

    private static TaskInfo adapt(TaskInfo task) {
        if (task.settings().isEmpty()) {
            return task;
        }
        var settings = task.settings().get();
        var builder = task.toBuilder().settings(TaskSettings.NONE);
        return task.executor()
                .filter(ExecutorInfo::custom)
                .map(executor -> builder.executor(Optional.of(new ExecutorInfo(
                        executor.type(),
                        executor.executorId(),
                        executor.name(),
                        executor.source(),
                        executor.resources(),
                        withVariables(executor.command(), settings),
                        executor.container(),
                        executor.data(),
                        executor.shutdownGracePeriod(),
                        executor.labels()))))
                .orElseGet(() -> builder.command(withVariables(task.command(), settings)))
                .build();
    }

    private static CommandInfo withVariables(CommandInfo command, TaskSettings settings) {
        var variables = new TreeMap<>(command.environment());
        variables.putAll(SettingVariables.write(settings.image()));
        if (settings.killsLeftovers()) {
            variables.put(SettingVariables.KILL_LEFTOVERS, "true");
        }
        settings.shutdownGrace()
                .ifPresent(grace -> variables.put(SettingVariables.SHUTDOWN_SECONDS, Long.toString(grace.toSeconds())));
        return new CommandInfo(
                command.shell(), command.value(), command.arguments(), variables, command.uris(), command.user());
    }
}
