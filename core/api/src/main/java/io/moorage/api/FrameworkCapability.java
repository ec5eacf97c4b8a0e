package io.moorage.api;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** An optional feature that a framework supports. Names and numbers match Mesos. */
@Stable
public enum FrameworkCapability {
    REVOCABLE_RESOURCES,
    TASK_KILLING_STATE,
    GPU_RESOURCES,
    SHARED_RESOURCES,
    PARTITION_AWARE,
    MULTI_ROLE,
    RESERVATION_REFINEMENT,
    REGION_AWARE;

    /** Returns the subset of capabilities that determine which kinds of resources a framework is offered. */
    public static Set<FrameworkCapability> ofKinds(Set<FrameworkCapability> all) {
        var some = EnumSet.of(REVOCABLE_RESOURCES, SHARED_RESOURCES, RESERVATION_REFINEMENT);
        some.retainAll(all);
        return Collections.unmodifiableSet(some);
    }
}
