package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.format.TypeName;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.change.PolicyExemption;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.link.DiskAccount;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.RunningExecutor;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A piece of the state as other masters get it: plain values, no field in two pages. {@link PageAppliers} takes a state apart
 * and puts it together.
 */
public sealed interface StatePage {
    /** Unique within a state, and the same from one state to the next. */
    String name();

    /** What belongs to no other page. */
    @TypeName("Cluster")
    record Cluster(
            Optional<Epoch> epoch,
            int nextAgentNumber,
            long nextFrameworkNumber,
            long nextOfferNumber,
            long nextInverseOfferNumber)
            implements StatePage {
        @Override
        public String name() {
            return "cluster";
        }
    }

    /** The agents of 64 slots with their tasks, what is offered of them and who was asked to leave them. */
    @TypeName("Agents")
    record Agents(
            int number,
            List<AdmittedAgent> admitted,
            List<Registered> registered,
            List<MadeOffer> offers,
            List<InverseStanding> inverseOffers,
            Map<AgentId, Instant> awaited)
            implements StatePage {
        public Agents {
            admitted = List.copyOf(admitted);
            registered = List.copyOf(registered);
            offers = List.copyOf(offers);
            inverseOffers = List.copyOf(inverseOffers);
            awaited = Collections.unmodifiableMap(new LinkedHashMap<>(awaited));
        }

        /** A {@link LiveAgent}. */
        record Registered(
                AgentId id,
                int slot,
                AgentInfo info,
                long session,
                Optional<Instant> disconnectedAt,
                long agentVersion,
                List<LiveTask> tasks,
                List<RunningExecutor> executors,
                Resources used,
                Optional<ReclaimEstimate> estimate,
                Optional<DiskAccount> disk,
                Optional<AgentVolumes> volumes,
                Long volumeDiskMib) {
            Registered {
                estimate = estimate == null ? Optional.empty() : estimate;
                volumeDiskMib = volumeDiskMib == null ? 0L : volumeDiskMib;
                volumes = volumes == null ? Optional.empty() : volumes;
                disk = disk == null ? Optional.empty() : disk;
                tasks = List.copyOf(tasks);
                executors = executors == null ? List.of() : List.copyOf(executors);
            }
        }

        @Override
        public String name() {
            return "agents/" + number;
        }
    }

    /** A framework and the kills that are owed to it. */
    @TypeName("Framework")
    record Framework(FrameworkId id, Optional<DecidedFramework> decided, Optional<Known> known, List<KillIntent> kills)
            implements StatePage {
        public Framework {
            kills = List.copyOf(kills);
        }

        /** A {@link LiveFramework}. */
        record Known(
                FrameworkInfo info,
                Optional<Incarnation> incarnation,
                List<Role> suppressed,
                Map<TaskId, AgentId> tasks,
                Resources used) {
            Known {
                suppressed = List.copyOf(suppressed);
                tasks = Collections.unmodifiableMap(new LinkedHashMap<>(tasks));
            }
        }

        @Override
        public String name() {
            return "framework/" + id.value();
        }
    }

    /** What is decided of a plugin, but for what it has put. */
    @TypeName("Plugin")
    record Plugin(
            PluginId id,
            Optional<FrameworkId> frameworkId,
            Optional<WantedPlugin> wanted,
            boolean outOfProcess,
            Map<String, String> settings,
            Optional<PolicyExemption> exemption,
            Optional<Boolean> removed)
            implements StatePage {
        public Plugin {
            removed = removed == null ? Optional.empty() : removed;
            exemption = exemption == null ? Optional.empty() : exemption;
            settings = settings == null ? Map.of() : Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        }

        @Override
        public String name() {
            return "plugin/" + id.value();
        }
    }

    /**
     * Some of what a plugin has put.
     *
     * @param entries not copied: those in which nothing changed are found by being the same
     */
    @TypeName("Entries")
    record Entries(PluginId id, int number, Map<String, Blob> entries) implements StatePage {
        @Override
        public String name() {
            return "entries/" + id.value() + "/" + number;
        }
    }

    /** A role of which something is decided. */
    @TypeName("OfRole")
    record OfRole(DecidedRole role) implements StatePage {
        @Override
        public String name() {
            return "role/" + role.role().value();
        }
    }

    /** The ID of the rotated key of secrets. */
    @TypeName("SecretKey")
    record SecretKey(RotatedKey key) implements StatePage {
        @Override
        public String name() {
            return "secret-key";
        }
    }

    /** The last version of a removed secret. */
    @TypeName("RemovedSecret")
    record RemovedSecret(SecretId id, int lastVersion) implements StatePage {
        @Override
        public String name() {
            return "removed-secret/" + id.role().value() + " " + id.name();
        }
    }

    /** One encrypted secret. */
    @TypeName("OfSecret")
    record OfSecret(StoredSecret secret) implements StatePage {
        @Override
        public String name() {
            return "secret/" + secret.id().role().value() + " " + secret.id().name();
        }
    }

    /** The stored launch policy, ACLs and credentials. */
    @TypeName("Rules")
    record Rules(ClusterRules rules) implements StatePage {
        @Override
        public String name() {
            return "rules";
        }
    }

    /** The tokens that were not revoked. */
    @TypeName("Tokens")
    record Tokens(List<IssuedToken> tokens) implements StatePage {
        public Tokens {
            tokens = List.copyOf(tokens);
        }

        @Override
        public String name() {
            return "tokens";
        }
    }

    /** A {@link Maintenance}, if any is planned. */
    @TypeName("Planned")
    record Planned(MaintenanceSchedule schedule, List<MachineId> down) implements StatePage {
        public Planned {
            down = List.copyOf(down);
        }

        @Override
        public String name() {
            return "maintenance";
        }
    }

    /** The hold of a restored cluster. */
    @TypeName("Hold")
    record Hold(RestoreHold hold) implements StatePage {
        @Override
        public String name() {
            return "hold";
        }
    }

    /** One named volume. */
    @TypeName("OfVolume")
    record OfVolume(NamedVolume volume) implements StatePage {
        @Override
        public String name() {
            return "volume/" + volume.id();
        }
    }

    /** The cluster resources and their use. */
    @TypeName("OfClusterResources")
    record OfClusterResources(List<DurableChange> changes) implements StatePage {
        public OfClusterResources {
            changes = List.copyOf(changes);
        }

        @Override
        public String name() {
            return "cluster-resources";
        }
    }
}
