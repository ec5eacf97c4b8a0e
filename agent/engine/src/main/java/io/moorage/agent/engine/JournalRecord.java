package io.moorage.agent.engine;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.ContainerId;
import io.moorage.api.DrainConfig;
import io.moorage.api.Epoch;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.format.TypeName;
import io.moorage.link.LaunchTerms;
import io.moorage.link.RegistryPosition;
import java.time.Instant;
import java.util.Optional;

/** One fact in an agent's journal. {@link AgentImage#apply} is what it means. */
public sealed interface JournalRecord {
    default Durability durability() {
        return Durability.CRASH_SAFE;
    }

    /** The cluster gave the agent its name, for life. */
    @TypeName("AgentNamed")
    record AgentNamed(AgentId agentId, ClusterId clusterId) implements JournalRecord {
        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /** A master leads in this epoch; older ones are refused from now on, whatever happens to this host. */
    @TypeName("EpochSeen")
    record EpochSeen(Epoch epoch, Optional<RegistryPosition> position) implements JournalRecord {
        public EpochSeen(Epoch epoch) {
            this(epoch, Optional.empty());
        }

        public EpochSeen {
            position = position == null ? Optional.empty() : position;
        }

        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /** The agent has these resources, and this is the version that launches must name. */
    @TypeName("ResourcesStated")
    record ResourcesStated(long agentVersion, Resources resources) implements JournalRecord {
        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /** The master says that operations have made these of the agent's resources, and no others. */
    @TypeName("ResourcesConverted")
    record ResourcesConverted(Resources converted) implements JournalRecord {
        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /** The master says how the agent is drained; absent: it is not any more. */
    @TypeName("DrainSaid")
    record DrainSaid(Optional<DrainConfig> config) implements JournalRecord {
        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /** The master says that an operator took the agent for gone. */
    @TypeName("MarkedGone")
    record MarkedGone() implements JournalRecord {
        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /** What ran before this boot of the kernel has been given its end. */
    @TypeName("BootSeen")
    record BootSeen(String bootId) implements JournalRecord {}

    /** A task will be started. */
    @TypeName("LaunchAccepted")
    record LaunchAccepted(ContainerConfig config, LaunchTerms terms) implements JournalRecord {
        public LaunchAccepted(ContainerConfig config) {
            this(config, LaunchTerms.UNSTATED);
        }

        public LaunchAccepted {
            terms = terms == null ? LaunchTerms.UNSTATED : terms; // what was journalled before there were any has none
        }
    }

    /** A task will not be started; the terminal status says why. */
    @TypeName("LaunchRefused")
    record LaunchRefused(FrameworkId frameworkId, TaskInfo task, TaskStatus status) implements JournalRecord {
        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /**
     * A container runs.
     *
     * @param pid of its first process; 0 if its runtime does not tell
     * @param ip empty for the agent's own
     * @param at when the agent heard of it; absent in what was journalled before tasks could run out of time
     */
    @TypeName("ContainerStarted")
    record ContainerStarted(FrameworkId frameworkId, TaskId taskId, long pid, String ip, Optional<Instant> at)
            implements JournalRecord {
        public ContainerStarted {
            at = at == null ? Optional.empty() : at;
        }
    }

    /** A status joined its task's stream; a terminal one also says that the container ended. */
    @TypeName("StatusQueued")
    record StatusQueued(FrameworkId frameworkId, TaskStatus status) implements JournalRecord {
        @Override
        public Durability durability() {
            return status.state().terminal() ? Durability.POWER_SAFE : Durability.CRASH_SAFE;
        }
    }

    /** A status left its stream. Losing this record repeats the status, which is harmless. */
    @TypeName("StatusAcknowledged")
    record StatusAcknowledged(FrameworkId frameworkId, TaskId taskId, StatusUuid uuid) implements JournalRecord {}

    /**
     * A task is being ended.
     *
     * @param deadline when politeness ends; a later record for the same task may only come earlier
     */
    @TypeName("KillAsked")
    record KillAsked(FrameworkId frameworkId, TaskId taskId, Instant deadline) implements JournalRecord {}

    /** A task has run for as long as it may, and is being ended without politeness. */
    @TypeName("TimeRanOut")
    record TimeRanOut(FrameworkId frameworkId, TaskId taskId, Instant at) implements JournalRecord {}

    /** A revocable container is being evicted. However it exits, its tasks get this cause. */
    @TypeName("Evicted")
    record Evicted(ContainerId containerId, String cause) implements JournalRecord {}

    /** A framework is being ended: nobody waits for its updates any more. */
    @TypeName("FrameworkShutdownAsked")
    record FrameworkShutdownAsked(FrameworkId frameworkId) implements JournalRecord {}

    /**
     * The task's framework has heard that it is over: nothing more is said of it. After the master has heard that it is not here any more,
     * this must not be lost.
     */
    @TypeName("EndTold")
    record EndTold(FrameworkId frameworkId, TaskId taskId) implements JournalRecord {
        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /** A container of which nobody waits to hear is gone. */
    @TypeName("ContainerEnded")
    record ContainerEnded(FrameworkId frameworkId, TaskId taskId, ExitStatus exit) implements JournalRecord {}

    /** Nothing of the framework is left. */
    @TypeName("FrameworkShutDown")
    record FrameworkShutDown(FrameworkId frameworkId) implements JournalRecord {}

    /** All about one task at once; in snapshots, and for the restart of a sidecar. */
    @TypeName("TaskHeld")
    record TaskHeld(HeldTask held) implements JournalRecord {
        @Override
        public Durability durability() {
            return Durability.POWER_SAFE;
        }
    }

    /** The current state of an executor. */
    @TypeName("ExecutorHeld")
    record ExecutorHeld(HeldExecutor executor) implements JournalRecord {}

    /** An executor has exited, and none of its tasks is active. */
    @TypeName("ExecutorEnded")
    record ExecutorEnded(ContainerId containerId) implements JournalRecord {}
}
