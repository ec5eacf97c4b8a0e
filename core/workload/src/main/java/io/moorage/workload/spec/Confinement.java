package io.moorage.workload.spec;

import io.moorage.api.Experimental;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.Values;

/**
 * Whether root agents run a default role's processes as that role's user, and close its ports. {@link Admission} decides it once,
 * and the definition stores the result, so a workload keeps the owner of its files.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public enum Confinement {
    /** The tasks have the agent's user and open ports, and a role's user replaces that of an image, as in Mesos. */
    NONE,
    /** Like {@link #NONE}, but a new workload gets the cluster's default, and an image may keep its user. */
    UNDECIDED,
    CONFINED;

    /** The field that stores {@link #CONFINED}. */
    public static final Field FIELD = Field.flag(
                    "confined",
                    "Whether root agents run a process without 'user' unprivileged, and close the ports to other roles and the network. A cluster with TLS sets it for new workloads of the default role, and updates keep it.")
            .withoutDefault();

    /** Reads {@link #FIELD}. */
    public static Confinement read(Values task) {
        if (!task.has(FIELD.name())) {
            return UNDECIDED;
        }
        if (!task.flag(FIELD.name())) {
            task.invalid(
                    FIELD.name(), "Must be true. For root, set 'user: root'. To open a service, set visibleTo: \"*\".");
        }
        return CONFINED;
    }
}
