package io.moorage.link;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.DrainConfig;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.TaskUsage;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.Requires;
import io.moorage.api.format.TypeName;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshStatus;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.link.volume.AgentVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What an agent says. Every one may come twice. */
public sealed interface ToMaster extends LinkMessage {
    /** The first frame of a connection. The agent has closed every other link by then. */
    @TypeName("Hello")
    record Hello(int protocolVersion, String agentVersion) implements ToMaster {}

    /**
     * The second frame, composed only after the master has stated its epoch in {@link ToAgent.Leading}.
     *
     * @param agentId absent at the first registration of this data directory
     * @param clusterId the cluster that gave the id; absent with it
     * @param bootId of the host's kernel: a changed one means that nothing survived
     * @param agentVersion grows with each change of the agent's resources; launches name the one that they were offered under
     * @param converted what operations had made of its resources when it last heard of it; the info has them as configured
     * @param drain as it last heard of it; present while it drains
     * @param tasks all that the agent knows of, terminal ones too while their last update is not acknowledged
     * @param nonce a random number of the agent's process, present while it has no ID; a repeated attempt gets the same ID
     */
    @TypeName("Register")
    record Register(
            Optional<AgentId> agentId,
            Optional<ClusterId> clusterId,
            String bootId,
            AgentInfo info,
            long agentVersion,
            Resources converted,
            Optional<DrainConfig> drain,
            List<ReportedTask> tasks,
            List<RunningExecutor> executors,

            Optional<Long> nonce)
            implements ToMaster {
        public Register {
            // An agent that knows nothing of these leaves them out, and a codec then gives null.
            converted = converted == null ? Resources.NONE : converted;
            drain = drain == null ? Optional.empty() : drain;
            tasks = List.copyOf(tasks);
            executors = executors == null ? List.of() : List.copyOf(executors);
            nonce = nonce == null ? Optional.empty() : nonce;
        }
    }

    /**
     * A task as its agent knows it.
     *
     * @param role in which its framework holds its resources, if a master ever said it
     * @param status how it stands, without a uuid: what a master that knows of no status of it can tell others
     * @param runningSince when it started, which the status does not show
     */
    record ReportedTask(
            FrameworkId frameworkId,
            TaskInfo task,
            TaskState state,
            Optional<Role> role,
            Optional<TaskStatus> status,

            Optional<Instant> runningSince) {
        public ReportedTask {
            role = role == null ? Optional.empty() : role;
            status = status == null ? Optional.empty() : status;
            runningSince = runningSince == null ? Optional.empty() : runningSince;
        }
    }

    /** Facts about tasks, oldest first; each is repeated until acknowledged. */
    @TypeName("StatusUpdates")
    record StatusUpdates(List<StatusUpdate> updates) implements ToMaster {
        public StatusUpdates {
            updates = List.copyOf(updates);
        }
    }

    /**
     * One fact about one task.
     *
     * @param status the oldest that is not acknowledged
     * @param latestState the newest; a terminal one frees the resources at once, whatever is still to be acknowledged
     */
    record StatusUpdate(FrameworkId frameworkId, TaskStatus status, TaskState latestState) {}

    /** A launch is in the agent's journal (crash-safe) and will have a status. */
    @TypeName("LaunchAccepted")
    record LaunchAccepted(FrameworkId frameworkId, List<TaskId> taskIds) implements ToMaster {
        public LaunchAccepted {
            taskIds = List.copyOf(taskIds);
        }
    }

    /** No task of the framework is left here. */
    @TypeName("FrameworkShutDown")
    record FrameworkShutDown(FrameworkId frameworkId) implements ToMaster {}

    /** Asks to leave the cluster permanently; answered by {@link ToAgent.MarkedGone}. */
    @TypeName("Unregister")
    record Unregister() implements ToMaster {}

    /** Replaces the registration of an agent that has seen a later term or a later position than this leader has. */
    @TypeName("RegistryBehind")
    record RegistryBehind(AgentId agentId) implements ToMaster {}

    /** Answers {@link ToAgent.Ping}. {@code clockMillis} is the agent's system time. */
    @TypeName("Pong")
    record Pong(long number, Optional<Long> clockMillis) implements ToMaster {

        public Pong {
            clockMillis = clockMillis == null ? Optional.empty() : clockMillis;
        }
    }

    /**
     * Answers {@link ToAgent.ReadFile}.
     *
     * @param offset of the first byte of data
     * @param size of the whole file now; -1 when there is none
     * @param error empty, or the sentence that says why there is no data
     */
    @TypeName("FileContent")
    record FileContent(long requestId, long offset, long size, Blob data, String error) implements ToMaster {
        /** The start of the error of an agent that is too busy to read the file. */
        public static final String BUSY = "Too many concurrent file reads";

        /** A part of the error of an agent that has deleted the sandbox or never created it. */
        public static final String NO_SANDBOX = "this agent has no sandbox";

        /** Returns whether a later attempt may succeed. */
        public boolean failedForNow() {
            return error.startsWith(BUSY)
                    || error.contains("Too many open files")
                    || error.contains("Input/output error");
        }
    }

    /** Answers {@link ToAgent.BrowseFiles}. */
    @TypeName("FileListing")
    record FileListing(long requestId, List<FileEntry> entries, String error) implements ToMaster {
        public FileListing {
            entries = List.copyOf(entries);
        }
    }

    /**
     * One file of a sandbox.
     *
     * @param path relative to the sandbox
     * @param modifiedMillis since 1970
     * @param unreadable "link" or "special", if it is neither a regular file nor a directory
     */
    record FileEntry(
            String path,
            boolean directory,
            long size,
            long modifiedMillis,
            @Compatible("Only shown to users.") Optional<String> unreadable) {
        public FileEntry {
            unreadable = unreadable == null ? Optional.empty() : unreadable;
        }

        public FileEntry(String path, boolean directory, long size, long modifiedMillis) {
            this(path, directory, size, modifiedMillis, Optional.empty());
        }
    }

    /** An executor has exited or was never started; its resources are free. */
    @TypeName("ExecutorExited")
    record ExecutorExited(ExecutorKey executor, ExitStatus exit) implements ToMaster {}

    /** Bytes from an executor for its scheduler. */
    @TypeName("ExecutorMessage")
    record ExecutorMessage(ExecutorKey executor, Blob data) implements ToMaster {}

    /** Asks the leader to confirm that it hears this agent. Unlike a ping, the response proves both directions. */
    @TypeName("CheckIn")
    @Requires(Capabilities.WITNESSES)
    record CheckIn(long round) implements ToMaster {}

    /** Requests the versions of the secrets that the agent's tasks follow. */
    @TypeName("CheckSecrets")
    record CheckSecrets(long requestId) implements ToMaster {}

    /**
     * Requests all secrets of a starting task, or some that a task follows. If {@code executor} is set, the ID is that of
     * a custom executor.
     */
    @TypeName("ResolveSecrets")
    record ResolveSecrets(long requestId, TaskKey task, boolean executor, List<SecretReference> references)
            implements ToMaster {
        public ResolveSecrets {
            references = List.copyOf(references);
        }
    }

    /** Requests a part of an input of a starting task. {@code input} is a position in the task's list of inputs. */
    @TypeName("ReadInput")
    record ReadInput(long requestId, TaskKey task, int input, long offset, Boolean download) implements ToMaster {

        public ReadInput {
            download = Boolean.TRUE.equals(download);
        }
    }

    /**
     * Requests a range of a bundle's manifest, or of one of its parts, for a starting task of the role. The response is
     * {@link ToAgent.InputData}, whose data is the cause if it cannot be read.
     */
    @TypeName("ReadBundle")
    record ReadBundle(long requestId, Role role, boolean manifest, String sha256, long offset, Boolean download)
            implements ToMaster {
        public ReadBundle {
            download = Boolean.TRUE.equals(download);
        }
    }

    /** The usage of the tasks that ran throughout the last interval. A lost report is not sent again. */
    @TypeName("UsageReport")
    record UsageReport(Duration interval, List<TaskUsage> tasks) implements ToMaster {
        public UsageReport {
            tasks = List.copyOf(tasks);
        }
    }

    /** The agent's newest estimate. It is sent after each registration and then only when it changes significantly. */
    @TypeName("ReclaimReport")
    record ReclaimReport(ReclaimEstimate estimate) implements ToMaster {}

    /** The agent's disk account. It is sent after each registration, periodically, and when a status changes. */
    @TypeName("DiskReport")
    record DiskReport(DiskAccount account) implements ToMaster {
        public DiskReport {
            Objects.requireNonNull(account);
        }
    }

    /** The connections to services with a queue; see {@link SchedulerEvent.ConnectionsCounted}. A lost report is not sent again. */
    @TypeName("ConnectionReport")
    record ConnectionReport(List<ServiceConnections> services) implements ToMaster {
        public ConnectionReport {
            services = List.copyOf(services);
        }
    }

    /**
     * Starts or stops following services, for the rest of this link. A follower gets all addresses and their changes, and a
     * former follower a new {@link ServiceSample}.
     */
    @TypeName("FollowServices")
    @Requires(Capabilities.SERVICE_SAMPLES)
    record FollowServices(boolean follow, List<String> names) implements ToMaster {
        /** The master ignores further names. */
        public static final int NAMES_MAX = 1_000;

        public FollowServices {
            names = List.copyOf(names);
        }
    }

    /** The response to {@link ToAgent.CheckWithdrawals}. */
    @TypeName("WithdrawalsInUse")
    record WithdrawalsInUse(List<Long> ids) implements ToMaster {
        public WithdrawalsInUse {
            ids = List.copyOf(ids);
        }
    }

    /** Asks the master to copy a task's {@code stdout} or {@code stderr} to the archive, because the agent wants to trim it. */
    @TypeName("ArchiveLog")
    record ArchiveLog(long requestId, TaskKey task, String log) implements ToMaster {}

    /** Requests access to write the requested snapshot of a volume, or else to read the snapshot that is its source. */
    @TypeName("OpenRepository")
    record OpenRepository(long requestId, String volumeId, long generation, boolean write) implements ToMaster {
        public OpenRepository {
            Objects.requireNonNull(volumeId);
        }
    }

    /**
     * Stores an image for a running build of its role, once the store has all parts. The response is {@link ToAgent.MissingParts}.
     *
     * @param manifest an encoded {@link io.moorage.api.bundle.BundleManifest}
     */
    @TypeName("StoreImage")
    record StoreImage(long requestId, Blob manifest) implements ToMaster {
        public StoreImage {
            Objects.requireNonNull(manifest);
        }
    }

    /**
     * The agent's named volumes. It is sent after each registration, after each change, and to renew leases.
     *
     * @param number rises with each report
     */
    @TypeName("VolumeReport")
    record VolumeReport(long number, AgentVolumes volumes) implements ToMaster {
        public VolumeReport {
            Objects.requireNonNull(volumes);
        }
    }

    /**
     * The agent's place in the mesh. It is sent after each registration, after each change, and periodically.
     *
     * @param digest of the members that the agent knows; see {@link MeshRoster#digest}
     */
    @TypeName("MeshReport")
    record MeshReport(MeshPeer self, String digest, MeshStatus status) implements ToMaster {
        public MeshReport {
            Objects.requireNonNull(self);
            Objects.requireNonNull(digest);
            Objects.requireNonNull(status);
        }
    }
}
