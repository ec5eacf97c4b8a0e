package io.moorage.link;

import io.moorage.api.ExecutorKey;
import io.moorage.api.Resources;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;

/**
 * What a master asks of what an agent says before its engine hears it: that trusts that records are whole and that what goes to the registry
 * is small.
 */
public final class RegistrationCheck {
    static final int TASKS_MAX = 20_000;

    private RegistrationCheck() {}

    /** A sentence for the agent, or nothing. Throws NullPointerException if a field is missing. */
    public static Optional<String> problem(ToMaster.Register register) {
        var info = register.info();
        Objects.requireNonNull(register.agentId());
        Objects.requireNonNull(register.clusterId());
        Objects.requireNonNull(register.bootId());
        Objects.requireNonNull(info.ip());
        Objects.requireNonNull(info.version());
        Objects.requireNonNull(info.resources());
        int length = info.hostname().length();
        if (length < 1 || length > LinkProtocol.HOSTNAME_LENGTH_MAX) {
            return Optional.of("Cannot register the agent: its hostname must have 1 to %d characters; got %d."
                    .formatted(LinkProtocol.HOSTNAME_LENGTH_MAX, length));
        }
        if (info.ip().length() > LinkProtocol.HOSTNAME_LENGTH_MAX
                || register.tasks().size() > TASKS_MAX) {
            return Optional.of(
                    "Cannot register the agent: its address or task list is too long (limits: %d characters, %d tasks)."
                            .formatted(LinkProtocol.HOSTNAME_LENGTH_MAX, TASKS_MAX));
        }
        if (info.runtimes().size() > Capabilities.COUNT_MAX
                || info.runtimes().stream()
                        .anyMatch(runtime -> runtime.name().length() > Capabilities.NAME_LENGTH_MAX
                                || runtime.features().size() > Capabilities.COUNT_MAX
                                || runtime.features().stream()
                                        .anyMatch(name -> name.length() > Capabilities.NAME_LENGTH_MAX))) {
            return Optional.of(
                    "Cannot register the agent: it may advertise at most %d runtimes with names of %d characters."
                            .formatted(Capabilities.COUNT_MAX, Capabilities.NAME_LENGTH_MAX));
        }
        if (info.plugins().size() > Capabilities.COUNT_MAX) {
            return Optional.of(
                    "Cannot register the agent: it may report at most %d plugins.".formatted(Capabilities.COUNT_MAX));
        }
        if (info.capabilities().size() > Capabilities.COUNT_MAX
                || info.capabilities().stream().anyMatch(name -> name.length() > Capabilities.NAME_LENGTH_MAX)) {
            return Optional.of(
                    "Cannot register the agent: it may advertise at most %d capabilities of %d characters each."
                            .formatted(Capabilities.COUNT_MAX, Capabilities.NAME_LENGTH_MAX));
        }
        for (var task : register.tasks()) {
            Objects.requireNonNull(task.frameworkId());
            Objects.requireNonNull(task.state());
            Objects.requireNonNull(task.task().taskId());
            Objects.requireNonNull(task.task().resources());
        }
        return overbooked(register);
    }

    /** By amounts alone: operations change what resources are for, and what is shared is held by many. Revocable tasks may exceed the agent. */
    private static Optional<String> overbooked(ToMaster.Register register) {
        var left = register.info().resources().flattened();
        for (var task : register.tasks()) {
            var held = builtIn(task.task().resources().exclusive());
            if (task.state().terminal()) {
                continue;
            }
            if (!left.contains(held)) {
                return Optional.of(
                        "Cannot register the agent: its tasks use more resources than it has; task '%s' needs %s of the %s that are left."
                                .formatted(task.task().taskId().value(), held, left));
            }
            left = left.minus(held);
        }
        var seen = new HashSet<ExecutorKey>();
        for (var executor : register.executors()) {
            Objects.requireNonNull(executor.frameworkId());
            Objects.requireNonNull(executor.role());
            var id = executor.info().executorId().value();
            var held = builtIn(executor.info().resources());
            if (!seen.add(executor.key()) || !left.contains(held)) {
                return Optional.of(
                        "Cannot register the agent: executor '%s' is listed twice or needs more than the %s that are left."
                                .formatted(id, left));
            }
            left = left.minus(held);
        }
        return Optional.empty();
    }

    /** Tasks keep a plugin's resource after the plugin is removed, fails or detects less, so those may exceed the total. */
    private static Resources builtIn(Resources held) {
        return Resources.of(held.nonRevocable().flattened().stream()
                .filter(resource -> Resources.BUILT_IN.contains(resource.name()))
                .toList());
    }

    /** Throws NullPointerException if a field is missing. */
    public static void complete(ToMaster.StatusUpdate update) {
        Objects.requireNonNull(update.frameworkId());
        Objects.requireNonNull(update.latestState());
        Objects.requireNonNull(update.status().taskId());
        Objects.requireNonNull(update.status().state());
        Objects.requireNonNull(update.status().uuid());
        Objects.requireNonNull(update.status().timestamp());
    }
}
