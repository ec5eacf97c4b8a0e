package io.moorage.engine.command;

import io.moorage.api.AgentInfo;
import io.moorage.api.TaskInfo;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.registry.Registry;
import io.moorage.link.Capabilities;
import io.moorage.link.LaunchTerms;
import io.moorage.link.Requirements;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Keeps launches from agents, and durable changes from masters, that lack a capability for them.
 *
 * @param required the capabilities that the receiver of a record needs
 * @param masters the capabilities that every master of the cluster has; must not block
 * @param size the encoded size of a durable change
 * @param batchBytes the size of the other changes that must be committed in the same command
 */
public record CapabilityGate(
        Function<Object, Set<String>> required,
        Supplier<Set<String>> masters,
        ToIntFunction<DurableChange> size,
        IntSupplier batchBytes) {
    /** The size limit of one durable change, which leaves room for the framing of a registry command. */
    public static final int CHANGE_BYTES_MAX = Registry.COMMAND_BYTES_MAX - 1024;

    /** For a single master, or masters that all run this version. */
    public static final CapabilityGate SAME_VERSION = among(() -> Capabilities.MASTER);

    /** Creates a gate that does not measure changes. */
    public CapabilityGate(Function<Object, Set<String>> required, Supplier<Set<String>> masters) {
        this(required, masters, change -> 0, () -> 0);
    }

    public static CapabilityGate among(Supplier<Set<String>> masters) {
        return new CapabilityGate(Requirements::of, masters);
    }

    /** Returns a gate that also rejects the changes that exceed a registry command. */
    public CapabilityGate measuring(ToIntFunction<DurableChange> encodedSize) {
        return new CapabilityGate(required, masters, encodedSize, batchBytes);
    }

    /** Returns a gate for the calls of one batch. */
    public CapabilityGate inBatch(IntSupplier otherBytes) {
        return new CapabilityGate(required, masters, size, otherBytes);
    }

    /** Why the changes do not fit in one registry command with the rest of their batch, if they do not. */
    public Optional<String> batchProblem(List<Change> changes) {
        long own = 0;
        for (var change : changes) {
            own += change instanceof DurableChange durable ? size.applyAsInt(durable) : 0;
        }
        long bytes = own == 0 ? 0 : own + batchBytes.getAsInt();
        return bytes > CHANGE_BYTES_MAX
                ? Optional.of("its registry record would have %d bytes with the rest of its batch (limit %d)"
                        .formatted(bytes, CHANGE_BYTES_MAX))
                : Optional.empty();
    }

    /** Why a change is too large for the registry, if one is. The plugin host has already limited a plugin's writes. */
    public Optional<String> sizeProblem(List<Change> changes) {
        for (var change : changes) {
            if (change instanceof DurableChange durable && !(change instanceof DurableChange.PluginEntriesChanged)) {
                int bytes = size.applyAsInt(durable);
                if (bytes > CHANGE_BYTES_MAX) {
                    return Optional.of(
                            "its registry record would have %d bytes (limit %d)".formatted(bytes, CHANGE_BYTES_MAX));
                }
            }
        }
        return Optional.empty();
    }

    public boolean allMastersHave(String capability) {
        return masters.get().contains(capability);
    }

    /** Why the agent cannot run the task, if it cannot. */
    public Optional<String> launchProblem(TaskInfo task, LaunchTerms terms, AgentInfo agent) {
        var needed = new HashSet<>(required.apply(task));
        needed.addAll(required.apply(terms));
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
