package io.moorage.api.scheduler;

import io.moorage.api.Stable;
import org.pf4j.ExtensionPoint;

/**
 * The extension point of a scheduler plugin. It is instantiated each time the plugin zip is loaded, using a no-argument
 * constructor that must be cheap and free of side effects.
 */
@Stable
public interface SchedulerFactory extends ExtensionPoint {
    /**
     * Returns the framework description and HTTP routes. Called once per load, before {@link #create}, and must not
     * block.
     */
    SchedulerDescription describe();

    /**
     * Creates a scheduler from committed state. Called once per incarnation: at installation and whenever this master
     * becomes leader. If this method throws, the error is shown to the operator and the plugin does not run.
     */
    Scheduler create(Start start);

    /**
     * Runs typical work on throwaway objects, so that the JVM has loaded the code before a failover or the first
     * request needs it. A master may call this on any thread, also while {@link #create} or a scheduler runs. It must
     * have no side effects.
     *
     * @param start an empty state, for a scheduler whose calls are discarded
     */
    default void warmUp(Start start) {}
}
