package io.moorage.agent.runtime.extension;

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
        List<GuardedExtension> isolators, List<GuardedExtension> resourceTypes, Optional<String> failure) {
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
                failure);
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
