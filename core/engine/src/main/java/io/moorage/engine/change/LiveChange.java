package io.moorage.engine.change;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Epoch;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.InverseOfferStatus;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Unavailability;
import io.moorage.api.format.TypeName;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.link.DiskAccount;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.RunningExecutor;
import io.moorage.link.ToMaster.ReportedTask;
import io.moorage.link.volume.AgentVolumes;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A fact that the next leader gathers anew. */
public sealed interface LiveChange extends Change {
    /** This leadership begins, and awaits these agents until then. */
    @TypeName("EpochStarted")
    record EpochStarted(Epoch epoch, Map<AgentId, Instant> awaited) implements LiveChange {
        public EpochStarted {
            // Not Map.copyOf: its order differs from one process to the next, and two worlds of one seed must not.
            awaited = Collections.unmodifiableMap(new LinkedHashMap<>(awaited));
        }
    }

    /** An awaited agent's fate is known. */
    @TypeName("RecoverySettled")
    record RecoverySettled(AgentId agentId) implements LiveChange {}

    /** An agent registered; its list of tasks replaces what was known of it. */
    @TypeName("AgentConnected")
    record AgentConnected(
            AgentId agentId, int slot, AgentInfo info, long session, long agentVersion, List<ReportedTask> tasks)
            implements LiveChange {
        public AgentConnected {
            tasks = List.copyOf(tasks);
        }
    }

    /** Operations have made these of what the agent has, amount for amount. */
    @TypeName("AgentResourcesChanged")
    record AgentResourcesChanged(AgentId agentId, Resources resources) implements LiveChange {}

    /** An agent reported what can be reclaimed from its tasks. */
    @TypeName("ReclaimEstimated")
    record ReclaimEstimated(AgentId agentId, ReclaimEstimate estimate) implements LiveChange {}

    /** An agent reported its disk account. */
    @TypeName("DiskMeasured")
    record DiskMeasured(AgentId agentId, DiskAccount account) implements LiveChange {}

    /** @param at when it was last heard of */
    @TypeName("AgentDisconnected")
    record AgentDisconnected(AgentId agentId, Instant at) implements LiveChange {}

    /** The agent and its tasks leave the live state; what was decided of it stays. */
    @TypeName("AgentRemoved")
    record AgentRemoved(AgentId agentId) implements LiveChange {}

    @TypeName("FrameworkConnected")
    record FrameworkConnected(FrameworkId frameworkId, FrameworkInfo info, Incarnation incarnation)
            implements LiveChange {}

    /** The framework says anew who it is; what it refused and which roles are suppressed stays. */
    @TypeName("FrameworkUpdated")
    record FrameworkUpdated(FrameworkId frameworkId, FrameworkInfo info) implements LiveChange {}

    @TypeName("FrameworkDropped")
    record FrameworkDropped(FrameworkId frameworkId) implements LiveChange {}

    /** The framework and what it holds leave the live state. */
    @TypeName("FrameworkRemoved")
    record FrameworkRemoved(FrameworkId frameworkId) implements LiveChange {}

    /**
     * One cycle's offers, a column for each claimant; a cycle of ten thousand offers is one change.
     *
     * @param firstNumber of the first offer; the others follow it without a gap, claimant after claimant
     */
    @TypeName("OffersMade")
    record OffersMade(long firstNumber, Instant madeAt, List<ClaimantOffers> columns) implements LiveChange {
        public OffersMade {
            columns = List.copyOf(columns);
        }

        public int size() {
            int size = 0;
            for (var column : columns) {
                size += column.size();
            }
            return size;
        }
    }

    /** The claimant may accept these offers of others, too, which are out already; by their numbers. */
    @TypeName("OffersShared")
    record OffersShared(Claimant sharer, List<Long> numbers) implements LiveChange {
        public OffersShared {
            numbers = List.copyOf(numbers);
        }
    }

    /** The framework, which only shared these offers, may not accept them any more; their holders and all others may. */
    @TypeName("OffersLeft")
    record OffersLeft(FrameworkId frameworkId, List<Long> numbers) implements LiveChange {
        public OffersLeft {
            numbers = List.copyOf(numbers);
        }
    }

    /**
     * The offer was used, declined, rescinded or timed out; what it held is free again.
     *
     * @param end absent if nobody held it but the framework that ended it
     */
    @TypeName("OfferEnded")
    record OfferEnded(OfferId offerId, Optional<OfferEnd> end) implements LiveChange {}

    /** The framework left offers in these roles unanswered until they timed out: from now on all others are asked first. */
    @TypeName("OffersUnanswered")
    record OffersUnanswered(FrameworkId frameworkId, Set<Role> roles) implements LiveChange {
        public OffersUnanswered {
            roles = Set.copyOf(roles);
        }
    }

    /** It answers again, or nobody else takes what is free: it is asked like all others. */
    @TypeName("AskedAgain")
    record AskedAgain(FrameworkId frameworkId, Set<Role> roles) implements LiveChange {
        public AskedAgain {
            roles = Set.copyOf(roles);
        }
    }

    @TypeName("FilterSet")
    record FilterSet(FrameworkId frameworkId, AgentId agentId, Role role, Resources refused, Instant until)
            implements LiveChange {}

    /** Filters of this framework that ended by then are forgotten. */
    @TypeName("FiltersExpired")
    record FiltersExpired(FrameworkId frameworkId, Instant at) implements LiveChange {}

    @TypeName("RolesSuppressed")
    record RolesSuppressed(FrameworkId frameworkId, Set<Role> roles) implements LiveChange {
        public RolesSuppressed {
            roles = Set.copyOf(roles);
        }
    }

    /** The roles want offers again, and their filters are cleared. */
    @TypeName("RolesRevived")
    record RolesRevived(FrameworkId frameworkId, Set<Role> roles) implements LiveChange {
        public RolesRevived {
            roles = Set.copyOf(roles);
        }
    }

    /**
     * Tasks of one accept were placed on an agent with the resources of the framework in that role.
     *
     * @param resources what they hold together
     */
    @TypeName("TasksLaunched")
    record TasksLaunched(FrameworkId frameworkId, Role role, AgentId agentId, List<TaskInfo> tasks, Resources resources)
            implements LiveChange {
        public TasksLaunched {
            tasks = List.copyOf(tasks);
        }
    }

    @TypeName("TaskAccepted")
    record TaskAccepted(TaskKey task, AgentId agentId) implements LiveChange {}

    /** The agent told a new state; the status, if any, was passed on. */
    @TypeName("TaskUpdated")
    record TaskUpdated(TaskKey task, AgentId agentId, TaskState latest, Optional<TaskStatus> status)
            implements LiveChange {}

    /** The framework has acknowledged the end of the task, or never will. */
    @TypeName("TaskForgotten")
    record TaskForgotten(TaskKey task, AgentId agentId) implements LiveChange {}

    /** A framework is asked to leave an agent before its window opens. */
    @TypeName("InverseOfferMade")
    record InverseOfferMade(
            OfferId id,
            FrameworkId frameworkId,
            AgentId agentId,
            Unavailability unavailability,
            Incarnation incarnation,
            Instant madeAt)
            implements LiveChange {}

    /** The inverse offer is over without an answer; what the framework said before stays. */
    @TypeName("InverseOfferEnded")
    record InverseOfferEnded(AgentId agentId, FrameworkId frameworkId) implements LiveChange {}

    /** The framework is asked again at that time, if it is still there. */
    @TypeName("InverseOfferAnswered")
    record InverseOfferAnswered(
            AgentId agentId, FrameworkId frameworkId, InverseOfferStatus status, Instant at, Instant againAt)
            implements LiveChange {}

    /** Nothing is planned any more of what the framework was asked for. */
    @TypeName("InverseStandingForgotten")
    record InverseStandingForgotten(AgentId agentId, FrameworkId frameworkId) implements LiveChange {}

    /** Tasks of the agent are ended for the role: until it is over, nobody else is offered anything of the agent. */
    @TypeName("AgentNominated")
    record AgentNominated(AgentId agentId, Role role) implements LiveChange {}

    /** The agent is everybody's again. */
    @TypeName("NominationEnded")
    record NominationEnded(AgentId agentId) implements LiveChange {}

    /** Holds for waiting work now keep these plain resources of the agent out of ordinary offers. */
    @TypeName("ResourcesWithheld")
    record ResourcesWithheld(AgentId agentId, Resources resources) implements LiveChange {}

    /** These roles now get no ordinary offers, so that their first demand is not overtaken. */
    @TypeName("RolesPaused")
    record RolesPaused(List<Role> roles) implements LiveChange {
        public RolesPaused {
            roles = List.copyOf(roles);
        }
    }

    /** The revocable resources of these agents, and of no others, are now kept for waiting work. */
    @TypeName("RevocableKept")
    record RevocableKept(List<KeptAgent> agents) implements LiveChange {
        /**
         * An agent that is kept for a claimant.
         *
         * @param open whether the tasks in the way have gone; until then, not even the claimant gets an offer
         */
        public record KeptAgent(AgentId agentId, Claimant claimant, boolean open) {}

        public RevocableKept {
            agents = List.copyOf(agents);
        }
    }

    /** An executor was launched, or reported by a registering agent. */
    @TypeName("ExecutorAdded")
    record ExecutorAdded(AgentId agentId, RunningExecutor executor) implements LiveChange {}

    /** An executor no longer holds resources. */
    @TypeName("ExecutorRemoved")
    record ExecutorRemoved(AgentId agentId, ExecutorKey executor) implements LiveChange {}

    /** An agent's copies of named volumes changed. */
    @TypeName("VolumesReported")
    record VolumesReported(AgentId agentId, AgentVolumes volumes) implements LiveChange {}

    /** The disk that an agent's named volumes take from its offers changed. */
    @TypeName("VolumeDiskReserved")
    record VolumeDiskReserved(AgentId agentId, long mib) implements LiveChange {}
}
