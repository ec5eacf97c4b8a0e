package io.moorage.agent.runtime.extension;

import io.moorage.api.RuntimeStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The extensions at one moment.
 *
 * @param isolators in the order of preparation
 * @param failure why no container may start
 */
record ActiveExtensions(
        List<GuardedExtension> isolators,
        List<GuardedExtension> resourceTypes,
        List<OpenStep> steps,
        Optional<String> failure) {
    static ActiveExtensions of(List<LoadedExtension> all, Optional<String> failure) {
        return new ActiveExtensions(
                all.stream()
                        .filter(LoadedExtension::isIsolator)
                        .map(LoadedExtension::guarded)
                        .sorted(Comparator.comparing(GuardedExtension::dropsPrivileges)
                                .thenComparing(GuardedExtension::name))
                        .toList(),
                all.stream()
                        .filter(LoadedExtension::isResourceType)
                        .map(LoadedExtension::guarded)
                        .sorted(Comparator.comparing(GuardedExtension::name))
                        .toList(),
                all.stream().flatMap(one -> one.step().stream()).toList(),
                failure);
    }

    Optional<OpenStep> step(String name) {
        return steps.stream().filter(one -> one.guarded().name().equals(name)).findFirst();
    }

    List<RuntimeStatus> advertisedSteps() {
        return steps.stream()
                .map(OpenStep::status)
                .sorted(Comparator.comparing(RuntimeStatus::name))
                .toList();
    }

    boolean isEmpty() {
        return isolators.isEmpty() && resourceTypes.isEmpty() && failure.isEmpty();
    }

    /** Returns the isolators that implement a method. */
    List<GuardedExtension> implementing(String method) {
        return isolators.isEmpty()
                ? isolators
                : isolators.stream().filter(one -> one.overrides(method)).toList();
    }
}
