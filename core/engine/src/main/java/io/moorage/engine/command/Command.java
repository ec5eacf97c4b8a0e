package io.moorage.engine.command;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.DrainConfig;
import io.moorage.api.Epoch;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.Grant;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.change.RuleFile;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Question;
import io.moorage.link.DiskAccount;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** What is asked of the engine. Each one becomes one turn. */
public sealed interface Command {
    /** This master begins to lead; always the first. */
    record BeginEpoch(Epoch epoch) implements Command {}

    /**
     * An agent asks to be admitted over a link that this epoch opened.
     *
     * @param identity the name in the certificate that it showed; absent if this master asks for none
     */
    record RegisterAgent(long session, ToMaster.Register register, Optional<String> identity) implements Command {}

    /**
     * The link of an agent is closed, by either side.
     *
     * @param silence for which nothing had come from the agent; none if it hung up itself
     */
    record AgentLinkClosed(AgentId agentId, long session, Duration silence) implements Command {}

    /** A registered agent tells the fate of tasks. */
    record AgentUpdates(AgentId agentId, long session, ToMaster.StatusUpdates updates) implements Command {}

    /** A registered agent has launches in its journal. */
    record AgentAcceptedLaunch(AgentId agentId, long session, ToMaster.LaunchAccepted accepted) implements Command {}

    /** An agent reported what can be reclaimed from its tasks. */
    record AgentEstimated(AgentId agentId, long session, ReclaimEstimate estimate) implements Command {}

    /** An agent counted its tasks' connections to services. */
    record AgentCountedConnections(AgentId agentId, long session, ToMaster.ConnectionReport report)
            implements Command {}

    /** An agent starts or stops following the addresses of services. */
    record AgentFollowedServices(AgentId agentId, long session, ToMaster.FollowServices request) implements Command {}

    /** An agent asks the leader to confirm their contact. */
    record AgentCheckedIn(AgentId agentId, long session, long round) implements Command {}

    /** An agent reported its disk account. */
    record AgentMeasuredDisk(AgentId agentId, long session, DiskAccount account) implements Command {}

    /** An agent claims its place in the mesh. The digest is that of the members which it knows, and the range is the leader's. */
    record AgentReportedMesh(AgentId agentId, long session, MeshPeer self, String digest, Optional<MeshRange> range)
            implements Command {}

    /** The uploads of the tasks that ended up to a turn are done or no longer awaited, except on the {@code waiting} agents. */
    record ArchiveProgress(long turn, Set<AgentId> waiting) implements Command {
        public ArchiveProgress {
            waiting = Set.copyOf(waiting);
        }
    }

    /** An executor on a registered agent has exited. */
    record ExecutorExited(AgentId agentId, long session, ExecutorKey executor, ExitStatus exit) implements Command {
        public ExecutorExited {
            Objects.requireNonNull(executor);
            Objects.requireNonNull(exit);
        }
    }

    /** An executor on a registered agent sent a message to its scheduler. */
    record ExecutorMessage(AgentId agentId, long session, ExecutorKey executor, Blob data) implements Command {
        public ExecutorMessage {
            Objects.requireNonNull(executor);
            Objects.requireNonNull(data);
        }
    }

    /** A registered agent has no task of the framework left. */
    record AgentShutDownFramework(AgentId agentId, long session, FrameworkId frameworkId) implements Command {}

    /** An agent has seen changes that the registry lacks. */
    record AgentIsAhead(AgentId agentId, long session, Optional<String> identity) implements Command {}

    /** An agent asks to leave the cluster permanently. */
    record UnregisterAgent(AgentId agentId, long session) implements Command {}

    /** A plugin's scheduler was made and wants to be heard. */
    record SubscribePlugin(PluginId pluginId, Incarnation incarnation, FrameworkInfo info) implements Command {}

    /** A plugin's scheduler is gone; its framework's failover time begins. */
    record PluginStopped(PluginId pluginId, Incarnation incarnation) implements Command {}

    /** What a plugin's scheduler answered to one event. */
    record PluginBatch(PluginId pluginId, Incarnation incarnation, Batch batch) implements Command {}

    /**
     * A framework that no plugin has opened a stream of its own and wants to be heard; who spoke for it before is heard no more.
     *
     * @param frameworkId absent for one that has none yet; one that nobody knows is taken as it is
     * @param suppressed roles that want no offers for now
     */
    record SubscribeFramework(
            Incarnation incarnation, Optional<FrameworkId> frameworkId, FrameworkInfo info, Set<Role> suppressed)
            implements Command {
        public SubscribeFramework {
            suppressed = Set.copyOf(suppressed);
        }
    }

    /** The stream of a framework is closed, by either side; its failover time begins. */
    record FrameworkStopped(Incarnation incarnation) implements Command {}

    /**
     * What a framework asks over the wire.
     *
     * @param faults of tasks that ask for what there is not, each with a sentence: they are in error
     * @param ticket of who waits until it is committed
     */
    record FrameworkBatch(
            FrameworkId frameworkId,
            Incarnation incarnation,
            Batch batch,
            Map<TaskId, String> faults,
            Optional<Ticket> ticket,
            List<Role> confinedTo)
            implements Command {
        public FrameworkBatch {
            faults = Map.copyOf(faults);
            confinedTo = List.copyOf(confinedTo);
        }

        /** Creates the batch of a caller that is not confined to roles. */
        public FrameworkBatch(
                FrameworkId frameworkId,
                Incarnation incarnation,
                Batch batch,
                Map<TaskId, String> faults,
                Optional<Ticket> ticket) {
            this(frameworkId, incarnation, batch, faults, ticket, List.of());
        }
    }

    /** A framework ends itself and its tasks. */
    record EndFramework(Ticket ticket, FrameworkId frameworkId, Incarnation incarnation) implements Command {}

    /** An operator wants the zip with these bytes; it comes before the subscription of what was made of it. */
    record InstallPlugin(PluginId pluginId, String version, String sha256, Map<String, String> settings)
            implements Command {
        public InstallPlugin(PluginId pluginId, String version, String sha256) {
            this(pluginId, version, sha256, Map.of());
        }
    }

    /**
     * An operator does not want a plugin any more.
     *
     * @param replaced whether another zip of its id goes on with its framework; else that is torn down and all it has put forgotten
     */
    record RemovePlugin(PluginId pluginId, boolean replaced) implements Command {}

    /** The zip of a plugin that is not wanted is deleted. */
    record ForgetPlugin(PluginId pluginId) implements Command {}

    /** An operator wants a plugin in a process of its own, or in the master's; it comes before the subscription of what runs there. */
    record PlacePlugin(PluginId pluginId, boolean outOfProcess, Map<String, String> settings) implements Command {}

    /** An operator ends a framework and its tasks. */
    record TearDownFramework(Ticket ticket, FrameworkId frameworkId) implements Command {}

    /**
     * An operator says what roles are promised and may hold; all of it or nothing.
     *
     * @param quotas {@link Quota#NONE} takes a role's away
     * @param force also where the cluster has less than is promised, or a role holds more than it may
     * @param kept the part of each role's stored quota that stays in place of the given one
     * @param checksNames whether a resource that the cluster does not know needs {@code force}; Mesos accepts any name
     */
    record SetQuotas(Ticket ticket, Map<Role, Quota> quotas, boolean force, Kept kept, boolean checksNames)
            implements Command {
        /** A part of a quota. */
        public enum Kept {
            NOTHING,
            GUARANTEES,
            LIMITS
        }

        public SetQuotas {
            quotas = Collections.unmodifiableMap(new LinkedHashMap<>(quotas));
        }

        public SetQuotas(Ticket ticket, Map<Role, Quota> quotas, boolean force) {
            this(ticket, quotas, force, Kept.NOTHING, false);
        }
    }

    /** An operator says how much roles count beside their siblings; all of it or nothing. */
    record SetWeights(Ticket ticket, Map<Role, Double> weights) implements Command {
        public SetWeights {
            weights = Collections.unmodifiableMap(new LinkedHashMap<>(weights));
        }
    }

    /**
     * An operator says how much the tasks of roles count when there is not enough for all; all of it or nothing.
     *
     * @param priorities an absent one takes a role's away
     */
    record SetPriorities(Ticket ticket, Map<Role, Optional<RolePriority>> priorities) implements Command {
        public SetPriorities {
            priorities = Collections.unmodifiableMap(new LinkedHashMap<>(priorities));
        }
    }

    /** Declares or resizes a cluster resource. Without a total, removes it. */
    record SetClusterResource(Ticket ticket, String name, Optional<Scalar> total) implements Command {}

    /**
     * Stores a new token.
     *
     * @param loginId the login attempt of a single sign-on; empty for an operator's request
     */
    record IssueToken(Ticket ticket, IssuedToken token, Optional<String> loginId) implements Command {
        public IssueToken(Ticket ticket, IssuedToken token) {
            this(ticket, token, Optional.empty());
        }
    }

    /** An operator lets nobody in by that token any more. */
    record RevokeToken(Ticket ticket, String id) implements Command {}

    /** Revokes all tokens of a principal, and those of the tasks that it has submitted. */
    record RevokePrincipal(Ticket ticket, String principal) implements Command {}

    /** Stores a secret; if {@code replaces} is present, only while that record is the stored one. */
    record SetSecret(Ticket ticket, StoredSecret secret, Optional<StoredSecret> replaces, Mode mode)
            implements Command {
        /** How the secret relates to a stored one. */
        public enum Mode {
            /** Its value becomes the next version, unless the newest has the same ciphertext. */
            NEXT_VERSION,
            /** The same, but only if the secret does not exist. */
            IF_ABSENT,
            /** The record is stored as it is. */
            OVERWRITE
        }

        /** Adds a version, or overwrites the record that it replaces. */
        public SetSecret(Ticket ticket, StoredSecret secret, Optional<StoredSecret> replaces) {
            this(ticket, secret, replaces, replaces.isPresent() ? Mode.OVERWRITE : Mode.NEXT_VERSION);
        }
    }

    /** Replaces some files of the rules; if {@code replaces} is present, only while that is the stored version. */
    record ChangeRules(
            Ticket ticket, Map<String, RuleFile> files, Optional<LaunchPolicy> launchPolicy, Optional<Long> replaces)
            implements Command {
        public ChangeRules {
            files = Map.copyOf(files);
        }
    }

    /** Sends a signal to the main process of a running task. */
    record SignalTask(Ticket ticket, TaskKey task, int signal) implements Command {}

    /** Replaces the record of announced alerts. */
    record StoreAlerts(Blob state) implements Command {}

    /** Replaces the record of the store that the cluster uses for a purpose. */
    record RecordStore(String purpose, Blob record) implements Command {}

    /** Makes a key, which a majority of the masters must have, the only one for new ciphertexts. */
    record RotateSecretKey(Ticket ticket, String keyId) implements Command {}

    /** Removes a secret. */
    record RemoveSecret(Ticket ticket, SecretId id) implements Command {}

    /** Somebody asks why a framework is not offered what it waits for; answered when all that it may speak of is released. */
    record Explain(Ticket ticket, Question question) implements Command {}
    /** An operator wants that nothing more of an agent is offered; its tasks go on. */
    record DeactivateAgent(Ticket ticket, AgentId agentId) implements Command {}

    /**
     * An operator wants that nothing more of an agent is offered, and its tasks ended.
     *
     * @param lose as in {@link MarkAgentGone}, for a drain that ends with that
     * @param visibleRoles as in {@link MarkAgentGone}
     */
    record DrainAgent(
            Ticket ticket,
            AgentId agentId,
            DrainConfig config,
            Duration timeToMove,
            Optional<Set<String>> lose,
            Optional<Set<Role>> visibleRoles)
            implements Command {
        public DrainAgent(Ticket ticket, AgentId agentId, DrainConfig config, Duration timeToMove) {
            this(ticket, agentId, config, timeToMove, Optional.empty(), Optional.empty());
        }

        /** Kills the tasks at once, as Mesos does. */
        public DrainAgent(Ticket ticket, AgentId agentId, DrainConfig config) {
            this(ticket, agentId, config, Duration.ZERO);
        }
    }

    /**
     * An operator says that an agent never comes back.
     *
     * @param lose the names of the data that may be given up; absent for Mesos' call, which cannot name any
     * @param visibleRoles the roles whose volumes a refusal may name; absent for all
     */
    record MarkAgentGone(Ticket ticket, AgentId agentId, Optional<Set<String>> lose, Optional<Set<Role>> visibleRoles)
            implements Command {
        public MarkAgentGone(Ticket ticket, AgentId agentId, Optional<Set<String>> lose) {
            this(ticket, agentId, lose, Optional.empty());
        }

        public MarkAgentGone(Ticket ticket, AgentId agentId) {
            this(ticket, agentId, Optional.empty());
        }
    }

    /** An operator wants a deactivated agent to be offered again. */
    record ReactivateAgent(Ticket ticket, AgentId agentId) implements Command {}

    /** An operator reserves or unreserves some of what an agent has, or makes, wipes or resizes volumes of it. */
    record ConvertResources(Ticket ticket, AgentId agentId, ResourceOperation change) implements Command {}

    /** An operator says which maintenance is planned, all of it. */
    record UpdateMaintenanceSchedule(Ticket ticket, MaintenanceSchedule schedule) implements Command {}

    /** An operator takes machines down that are in the schedule. */
    record StartMaintenance(Ticket ticket, List<MachineId> machines) implements Command {
        public StartMaintenance {
            machines = List.copyOf(machines);
        }
    }

    /** An operator brings machines up that are down. */
    record StopMaintenance(Ticket ticket, List<MachineId> machines) implements Command {
        public StopMaintenance {
            machines = List.copyOf(machines);
        }
    }

    /** The time for these has come. Made by the engine itself. */
    record PassTime(List<Deadline> due) implements Command {
        public PassTime {
            due = List.copyOf(due);
        }
    }

    /** Looks for roles that have been starved for too long. Made by the engine itself. */
    record Preempt() implements Command {}

    /** Plans holds, backfill, hand-overs and preemption for reported demand. */
    record Share() implements Command {}

    /** Offers what is free to whom it is due. Made by the engine itself when something became free or wanted. */
    record MakeOffers() implements Command {}

    /**
     * The allocator that was asked for a plan has answered.
     *
     * @param number of the snapshot that it was made of; one that nobody waits for any more is void
     */
    record PlanMade(long number, PlanAnswer answer) implements Command {}

    /** What came of asking an allocator. */
    sealed interface PlanAnswer {
        /** A plan without a mistake on its own snapshot. */
        record Planned(List<Grant> grants) implements PlanAnswer {
            public Planned {
                grants = List.copyOf(grants);
            }
        }

        /** None, with a sentence about why. */
        record Failed(String reason) implements PlanAnswer {}
    }

    /** An operator ends the hold of a restored cluster, with the code from the report that they reviewed. */
    record ConfirmRestore(Ticket ticket, String code) implements Command {}

    /** An operator allows changes to workload definitions during the hold. */
    record AllowRestoreEdits(Ticket ticket) implements Command {}

    /** An agent reported its named volumes. */
    record AgentReportedVolumes(AgentId agentId, long session, ToMaster.VolumeReport report) implements Command {}

    /** A change to a named volume. */
    record ChangeVolume(Ticket ticket, VolumeChange change) implements Command {}
}
