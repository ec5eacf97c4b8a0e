package io.moorage.engine.command;

import io.moorage.api.AgentInfo;
import io.moorage.api.TaskInfo;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.link.Capabilities;
import io.moorage.link.LaunchTerms;
import io.moorage.link.Requirements;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps launches from agents, and durable changes from masters, that lack a capability for them.
 *
 * @param required the capabilities that the receiver of a record needs
 * @param masters the capabilities that every master of the cluster has; must not block
 */
public record CapabilityGate(Function<Object, Set<String>> required, Supplier<Set<String>> masters) {
    /** For a single master, or masters that all run this version. */
    public static final CapabilityGate SAME_VERSION = among(() -> Capabilities.MASTER);

    public static CapabilityGate among(Supplier<Set<String>> masters) {
        return new CapabilityGate(Requirements::of, masters);
    }

    /** Why the agent cannot run the task, if it cannot. */
    Optional<String> launchProblem(TaskInfo task, LaunchTerms terms, AgentInfo agent) {
        var needed = new HashSet<>(required.apply(task));
        needed.addAll(required.apply(terms));
        // The field is old, but an old agent ignores it for a task without an image.
        if (task.container()
                .filter(info -> !info.hasImage() && !info.volumes().isEmpty())
                .isPresent()) {
            needed.add("process-volumes");
        }
        var missing = Capabilities.missing(needed, agent.capabilities());
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Cannot launch task '%s': agent '%s' (version %s) lacks the capabilities %s. Upgrade the agent or use another one."
                                .formatted(task.taskId().value(), agent.hostname(), agent.version(), missing));
    }

    /** Why the changes cannot be written to the registry, if they cannot. */
    public Optional<String> registryProblem(List<Change> changes) {
        for (var change : changes) {
            if (change instanceof DurableChange) {
                var needed = required.apply(change);
                if (needed.isEmpty()) {
                    continue;
                }
                var missing = Capabilities.missing(needed, masters.get());
                if (!missing.isEmpty()) {
                    return Optional.of("not every master has advertised the capabilities %s".formatted(missing));
                }
            }
        }
        return Optional.empty();
    }
}
