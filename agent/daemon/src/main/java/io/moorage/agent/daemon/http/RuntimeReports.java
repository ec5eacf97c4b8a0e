package io.moorage.agent.daemon.http;

import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.UnitLayout;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/** The source of the runtime states that an agent advertises. */
@FunctionalInterface
public interface RuntimeReports {
    RuntimeReports NONE = listener -> {};

    /** Reports the current states before returning, and later each change, from any thread. */
    void subscribe(Consumer<List<RuntimeStatus>> listener);

    /** Returns whether the runtimes can install Python environments. */
    default boolean installsPython() {
        return false;
    }

    /** Returns whether the runtimes can run Buildah as a role's user. */
    default boolean runsBuildah() {
        return false;
    }

    /** Likewise reports the agent's total resources, if plugins can add to the configured ones. */
    default void subscribeResources(Resources configured, Consumer<Resources> listener) {}

    /** Likewise reports the resources that plugins divide into units. */
    default void subscribeUnits(Consumer<SortedMap<String, UnitLayout>> listener) {}
}
