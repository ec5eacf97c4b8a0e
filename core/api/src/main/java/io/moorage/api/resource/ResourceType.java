package io.moorage.api.resource;

import io.moorage.api.Stable;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pf4j.ExtensionPoint;

/**
 * An extension that defines a resource. Implement {@link #units} if tasks need to know which units they have, or
 * {@link #detect} for a plain amount. The agent records the assignments, so implementations need no state.
 * {@link AgentExtension} describes threads and timeouts.
 *
 * <p>When the amount changes, the agent registers again, which rescinds its offers and drops launches in transit. A
 * positive amount in {@code --resources} replaces a detected amount, and is the maximum for units.
 */
@Stable
public interface ResourceType extends AgentExtension, ExtensionPoint {
    /** Returns the constant name used in offers and tasks, such as {@code cpus} or {@code fpgas}. */
    @Override
    String name();

    /**
     * Returns the amount on the host, or empty if there is none. Called when the plugin loads and after every
     * {@link #detectionInterval}, unless {@link #units} returns any. After an exception, no new task gets the resource
     * until a detection succeeds.
     */
    default Optional<Value> detect(HostFacts host) {
        return Optional.empty();
    }

    /**
     * Returns the units on the host, including those in use. The agent offers the number of healthy units as a scalar.
     * Called like {@link #detect}.
     *
     * <p>At most 100,000 are offered. If an assigned unit fails or disappears, the total shrinks when its task
     * terminates. A dynamic reservation does not shrink, so a task in it fails if no unit is free.
     */
    default List<ResourceUnit> units(HostFacts host) {
        return List.of();
    }

    /**
     * Returns how tasks may divide the {@link #units}. The master places a task only where its request fits under this policy.
     * Called with every detection.
     */
    default UnitPolicy unitPolicy() {
        return UnitPolicy.WHOLE;
    }

    /** Returns the time between detections, at least one second. Called once. */
    default Duration detectionInterval() {
        return Duration.ofSeconds(5);
    }

    /**
     * Chooses {@code count} units for a container. Calls do not overlap. An exception or any other number of free units
     * fails the task.
     *
     * <p>The task is already placed, so the choice cannot affect placement. A custom executor keeps its units until it
     * exits, and is killed if a later task needs more, so request them in the executor's resources.
     *
     * @param free the IDs of at least {@code count} healthy, unassigned units, in the order of {@link #units}. Under
     *     {@link UnitPolicy#ONE_DEVICE} they are on one device. A shared unit is chosen once, for its first task
     */
    default List<String> choose(List<String> free, int count, ContainerConfig config) {
        return free.subList(0, count);
    }

    /**
     * Gives a container access to its share. Called for each launch that requests the resource, before the isolators.
     * An exception fails the task.
     *
     * @param units the IDs of the chosen units; empty for a plain amount
     */
    default Preparation bind(Launch launch, List<String> units) {
        return launch.unchanged();
    }

    /**
     * Returns the reason the request is invalid, or empty if it is valid. Called for every launch and must not block.
     * An exception rejects the launch.
     */
    default Optional<String> validate(Value requested) {
        return Optional.empty();
    }

    /**
     * Returns the environment variables for a task with the given allocation. Called for every launch and must not
     * block. An exception fails the launch.
     */
    default Map<String, String> environment(Value allocated) {
        return Map.of();
    }
}
