package io.moorage.engine.state;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;

/** What of a state somebody may see. Agents and their amounts are everybody's; who holds them is not. */
public interface Sight {
    /** Of those who may see everything. */
    Sight ALL = new Sight() {
        @Override
        public boolean framework(FrameworkInfo info) {
            return true;
        }

        @Override
        public boolean tasks(FrameworkInfo of) {
            return true;
        }

        @Override
        public boolean role(Role role) {
            return true;
        }

        @Override
        public boolean quota(Role role) {
            return true;
        }

        @Override
        public boolean maintenance() {
            return true;
        }

        @Override
        public boolean flags() {
            return true;
        }
    };

    boolean framework(FrameworkInfo info);

    /** The tasks of a framework that may be seen. */
    boolean tasks(FrameworkInfo of);

    /** One of that state; what is not known any more is nobody's to see, but for those who may see everything. */
    default boolean framework(ClusterState in, FrameworkId id) {
        return this == ALL
                || in.decided()
                        .framework(id)
                        .filter(known -> framework(known.info()))
                        .isPresent();
    }

    /** Those of a framework of that state, likewise. */
    default boolean tasks(ClusterState in, FrameworkId of) {
        return this == ALL
                || in.decided()
                        .framework(of)
                        .filter(known -> framework(known.info()) && tasks(known.info()))
                        .isPresent();
    }

    /** Whether such a role is there, who is in it, what is reserved to it and how much it counts. */
    boolean role(Role role);

    boolean quota(Role role);

    /** What is planned for machines, and which are down for it. */
    boolean maintenance();

    /** How the master was started. */
    boolean flags();

    /** Whether the framework is visible in part: only in the roles that the viewer {@link #owns}. */
    default boolean shares(DecidedFramework framework) {
        return false;
    }

    /** Whether the viewer's token covers the role. */
    default boolean owns(Role role) {
        return true;
    }

    /** Whether a framework's tasks in one role are visible. */
    default boolean tasksInRole(ClusterState in, FrameworkId of, Role role) {
        return tasks(in, of)
                || (owns(role)
                        && in.decided().framework(of).filter(this::shares).isPresent());
    }

    /** Whether a task is visible; it may have left the state. */
    default boolean task(ClusterState in, TaskKey task) {
        return tasks(in, task.frameworkId());
    }
}
