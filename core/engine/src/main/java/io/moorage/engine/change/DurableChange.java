package io.moorage.engine.change;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.DrainConfig;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.OperationId;
import io.moorage.api.OperationStatus;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.TaskKey;
import io.moorage.api.Value.Scalar;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.Requires;
import io.moorage.api.format.TypeName;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.link.Capabilities;
import io.moorage.link.volume.NamedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A fact of the registry: it is seen outside only after a majority has it on disk. */
public sealed interface DurableChange extends Change {
    /** Opens a snapshot: numbers below these were given away. */
    @TypeName("NumbersGiven")
    record NumbersGiven(int nextAgentNumber, long nextFrameworkNumber) implements DurableChange {}

    @TypeName("AgentAdmitted")
    record AgentAdmitted(
            AgentId agentId,
            int slot,
            String hostname,
            Instant at,
            Resources resources,

            Optional<Long> nonce,

            Optional<RentedMachine> machine)
            implements DurableChange {
        /** Admits an agent that is not rented. */
        public AgentAdmitted(
                AgentId agentId, int slot, String hostname, Instant at, Resources resources, Optional<Long> nonce) {
            this(agentId, slot, hostname, at, resources, nonce, Optional.empty());
        }

        public AgentAdmitted {
            machine = machine == null ? Optional.empty() : machine;
            nonce = nonce == null ? Optional.empty() : nonce;
            resources = resources == null ? Resources.NONE : resources;
        }
    }

    /** @param hostname present if the agent has returned with another name */
    @TypeName("AgentReadmitted")
    record AgentReadmitted(AgentId agentId, Instant at, Optional<String> hostname) implements DurableChange {

        public AgentReadmitted {
            hostname = hostname == null ? Optional.empty() : hostname;
        }

        public AgentReadmitted(AgentId agentId, Instant at) {
            this(agentId, at, Optional.empty());
        }
    }

    /** From here on the agent is only whoever has a certificate for this name. */
    @TypeName("AgentIdentified")
    record AgentIdentified(AgentId agentId, String identity) implements DurableChange {}

    /** The agent has joined the mesh or changed its description. Without a peer, it has left. */
    @TypeName("AgentMeshChanged")
    record AgentMeshChanged(AgentId agentId, Optional<MeshPeer> peer) implements DurableChange {}

    @TypeName("AgentMarkedUnreachable")
    record AgentMarkedUnreachable(AgentId agentId, Instant at) implements DurableChange {}

    /** An operator wants that nothing more of the agent is offered; its tasks go on. */
    @TypeName("AgentDeactivated")
    record AgentDeactivated(AgentId agentId, Instant at) implements DurableChange {}

    /** An operator wants the agent's tasks ended; nothing of it is offered any more. */
    @TypeName("AgentDrainStarted")
    record AgentDrainStarted(AgentId agentId, DrainConfig config, Instant at, Optional<Instant> moveUntil)
            implements DurableChange {
        public AgentDrainStarted {
            moveUntil = moveUntil == null ? Optional.empty() : moveUntil;
        }

        /** Starts the kills at once, or ends the time for moving tasks. */
        public AgentDrainStarted(AgentId agentId, DrainConfig config, Instant at) {
            this(agentId, config, at, Optional.empty());
        }
    }

    /** Nothing of the draining agent runs. */
    @TypeName("AgentDrained")
    record AgentDrained(AgentId agentId) implements DurableChange {}

    /** The agent never comes back. Releases before 0.3 stored no cause. */
    @TypeName("AgentMarkedGone")
    record AgentMarkedGone(AgentId agentId, Instant at, Optional<GoneCause> cause, Optional<Integer> lostVolumes)
            implements DurableChange {
        public AgentMarkedGone {
            cause = cause == null ? Optional.empty() : cause;
            lostVolumes = lostVolumes == null ? Optional.empty() : lostVolumes;
        }

        public AgentMarkedGone(AgentId agentId, Instant at, Optional<GoneCause> cause) {
            this(agentId, at, cause, Optional.empty());
        }

        public AgentMarkedGone(AgentId agentId, Instant at, GoneCause cause) {
            this(agentId, at, Optional.of(cause));
        }
    }

    /** The agent may be offered again. */
    @TypeName("AgentReactivated")
    record AgentReactivated(AgentId agentId) implements DurableChange {}

    /** All that operations have made of the agent's resources until now; what its configuration has is not part of it. */
    @TypeName("ResourcesConverted")
    record ResourcesConverted(AgentId agentId, Resources converted) implements DurableChange {}

    /** An operation that has an id is done, and its framework is told until it says that it has heard. */
    @TypeName("OperationFinished")
    record OperationFinished(FrameworkId frameworkId, OperationStatus status, Instant at) implements DurableChange {}

    @TypeName("OperationAcknowledged")
    record OperationAcknowledged(FrameworkId frameworkId, OperationId operationId) implements DurableChange {}

    @TypeName("FrameworkSubscribed")
    record FrameworkSubscribed(FrameworkId frameworkId, FrameworkInfo info, Optional<PluginId> plugin)
            implements DurableChange {}

    /** Nobody speaks for it any more; at the deadline it is torn down. */
    @TypeName("FrameworkDisconnected")
    record FrameworkDisconnected(FrameworkId frameworkId, Instant failoverDeadline) implements DurableChange {}

    @TypeName("FrameworkTornDown")
    record FrameworkTornDown(FrameworkId frameworkId, Instant at) implements DurableChange {}

    /** @param preemption present if the master wants it, for another role's sake; absent if its framework does */
    @TypeName("KillIntended")
    record KillIntended(
            TaskKey task, Optional<AgentId> agentId, Optional<Duration> gracePeriod, Optional<Preemption> preemption)
            implements DurableChange {
        public KillIntended {
            // What was written before there was preemption leaves it out, and a codec then gives null.
            preemption = preemption == null ? Optional.empty() : preemption;
        }
    }

    /** The task is terminal, or was never anywhere. */
    @TypeName("KillSettled")
    record KillSettled(TaskKey task) implements DurableChange {}

    /**
     * All that one turn puts and deletes of a plugin's, the last of each key alone. In columns, for there may be thousands.
     *
     * @param keys of the values, in their order
     */
    @TypeName("PluginEntriesChanged")
    record PluginEntriesChanged(PluginId pluginId, List<String> keys, List<Blob> values, List<String> deleted)
            implements DurableChange {
        public PluginEntriesChanged {
            keys = List.copyOf(keys);
            values = List.copyOf(values);
            deleted = List.copyOf(deleted);
            if (keys.size() != values.size()) {
                throw new IllegalArgumentException(
                        "There are %d keys and %d values.".formatted(keys.size(), values.size()));
            }
        }
    }

    /** One entry, as it was written once. */
    @TypeName("PluginEntryPut")
    record PluginEntryPut(PluginId pluginId, String key, Blob value) implements DurableChange {}

    /** Likewise. */
    @TypeName("PluginEntryDeleted")
    record PluginEntryDeleted(PluginId pluginId, String key) implements DurableChange {}

    /** An operator wants the zip with these bytes. */
    @TypeName("PluginWanted")
    record PluginWanted(PluginId pluginId, String version, String sha256) implements DurableChange {}

    /**
     * It is wanted no more; its zip is to be deleted.
     *
     * @param replaced whether another zip of its id goes on with what it has put; else that is forgotten
     */
    @TypeName("PluginUnwanted")
    record PluginUnwanted(PluginId pluginId, boolean replaced) implements DurableChange {}

    /** Its zip is deleted. */
    @TypeName("PluginForgotten")
    record PluginForgotten(PluginId pluginId) implements DurableChange {}

    /** It runs in a process of its own from here on, or in the master's again. */
    @TypeName("PluginPlaced")
    record PluginPlaced(PluginId pluginId, boolean outOfProcess) implements DurableChange {}

    /** Replaces a plugin's exemption from the launch policy. */
    @TypeName("PluginExempted")
    record PluginExempted(PluginId pluginId, PolicyExemption exemption) implements DurableChange {}

    /** Replaces the stored settings of a plugin. */
    @TypeName("PluginConfigured")
    record PluginConfigured(PluginId pluginId, Map<String, String> settings) implements DurableChange {
        public PluginConfigured {
            settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        }
    }

    /** An operator's word on what the role is promised and may hold; it has none any more with {@link Quota#NONE}. */
    @TypeName("RoleQuotaSet")
    record RoleQuotaSet(Role role, Quota quota) implements DurableChange {}

    /** An operator's word on how much the role counts beside its siblings. */
    @TypeName("RoleWeightSet")
    record RoleWeightSet(Role role, double weight) implements DurableChange {}

    /** An operator's plan of all maintenance, in place of the one before. */
    @TypeName("MaintenanceScheduled")
    record MaintenanceScheduled(MaintenanceSchedule schedule) implements DurableChange {}

    /** No agent of these machines is admitted until they are brought up. */
    @TypeName("MachinesTakenDown")
    record MachinesTakenDown(List<MachineId> machines) implements DurableChange {
        public MachinesTakenDown {
            machines = List.copyOf(machines);
        }
    }

    /** The maintenance of these machines is over, and they leave the schedule. */
    @TypeName("MachinesBroughtUp")
    record MachinesBroughtUp(List<MachineId> machines) implements DurableChange {
        public MachinesBroughtUp {
            machines = List.copyOf(machines);
        }
    }

    /**
     * The agent's machine was taken down: its tasks are over, and it comes back without any.
     *
     * @param told those of which frameworks were told so
     */
    @TypeName("AgentTakenDown")
    record AgentTakenDown(AgentId agentId, Instant at, List<TaskKey> told) implements DurableChange {
        public AgentTakenDown {
            told = told == null ? List.of() : List.copyOf(told); // stored records can lack it
        }
    }

    /** An operator's word on how much the role's tasks count; absent: as much as those of the role above it. */
    @TypeName("RolePrioritySet")
    record RolePrioritySet(Role role, Optional<RolePriority> priority) implements DurableChange {}

    /** Its bearer is let in until it expires or is revoked. */
    @TypeName("TokenIssued")
    record TokenIssued(IssuedToken token) implements DurableChange {}

    @TypeName("TokenRevoked")
    record TokenRevoked(String id) implements DurableChange {}

    /** A secret was created, replaced or encrypted with another key. */
    @TypeName("SecretSet")
    record SecretSet(StoredSecret secret) implements DurableChange {}

    /** A secret was removed with all its versions. */
    @TypeName("SecretRemoved")
    record SecretRemoved(
            SecretId id,
            @Compatible("A master of 0.5 has no versions.") Optional<Integer> lastVersion) implements DurableChange {
        public SecretRemoved {
            lastVersion = lastVersion == null ? Optional.empty() : lastVersion;
        }
    }

    /** The launch policy, ACLs or credentials were replaced. */
    @TypeName("RulesChanged")
    record RulesChanged(ClusterRules rules) implements DurableChange {}

    /** Secrets are encrypted with another key from now on. */
    @TypeName("SecretKeyRotated")
    record SecretKeyRotated(RotatedKey key) implements DurableChange {}

    /** Starts the hold of a restored cluster. {@code tasks} has a hash of each task that existed at the backup. */
    @TypeName("RestoreStarted")
    record RestoreStarted(Instant backupTakenAt, List<Long> tasks) implements DurableChange {
        public RestoreStarted {
            tasks = List.copyOf(tasks);
        }
    }

    /** An agent of a restored cluster reported state that differs from the backup. */
    @TypeName("RestoreDifferenceFound")
    record RestoreDifferenceFound(AgentId agentId, String description) implements DurableChange {}

    /** Workload definitions may be changed during the hold. */
    @TypeName("RestoreEditsAllowed")
    record RestoreEditsAllowed(Instant at) implements DurableChange {}

    /** Ends the hold. */
    @TypeName("RestoreConfirmed")
    record RestoreConfirmed(Instant at) implements DurableChange {}

    /** A named volume was created or changed. */
    @TypeName("VolumeSet")
    record VolumeSet(NamedVolume volume) implements DurableChange {}

    /** The record of a destroyed volume was removed. */
    @TypeName("VolumeForgotten")
    record VolumeForgotten(String volumeId) implements DurableChange {}

    /** A cluster resource was declared or resized. Without a total, it was removed. */
    @TypeName("ClusterResourceSet")
    @Requires(Capabilities.CLUSTER_RESOURCES)
    record ClusterResourceSet(String name, Optional<Scalar> total) implements DurableChange {}

    /** The tasks and executors of an agent now hold these amounts of cluster resources. */
    @TypeName("ClusterResourcesHeld")
    @Compatible("Only follows ClusterResourceSet. It must never be rejected, because its launch would still be sent.")
    record ClusterResourcesHeld(AgentId agentId, Resources amounts) implements DurableChange {}

    /** An agent, or the node pools of a framework, can bring these custom resources. */
    @TypeName("ResourceNamesReported")
    @Requires(Capabilities.CLUSTER_RESOURCES)
    record ResourceNamesReported(String source, List<String> names) implements DurableChange {
        public ResourceNamesReported {
            names = List.copyOf(names);
        }
    }
}
