package io.moorage.link;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.DrainConfig;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.api.format.Requires;
import io.moorage.api.format.TypeName;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a master says. Every one may come twice; its frame carries the epoch, and an agent refuses an older one. */
public sealed interface ToAgent extends LinkMessage {
    /** Answers {@link ToMaster.Hello}: this master leads in the frame's epoch, and began to at {@code start}. Only {@code PreviousRelease} reads {@code clusterDefaults}. */
    @TypeName("Leading")
    record Leading(
            String masterVersion,

            SortedSet<String> capabilities,

            Optional<RegistryPosition> start,

            Boolean archives,

            String clusterDefaults)
            implements ToAgent {

        public Leading {
            capabilities = Capabilities.sorted(capabilities);
            start = start == null ? Optional.empty() : start;
            clusterDefaults = clusterDefaults == null ? "" : clusterDefaults;
            archives = Boolean.TRUE.equals(archives);
        }
    }

    /** Answers a {@link ToMaster.Register} without an id: this one is the agent's own for life. It registers again with it. */
    @TypeName("Named")
    record Named(AgentId agentId) implements ToAgent {}

    /** The agent is admitted, and what it has is offered from now on. */
    @TypeName("Registered")
    record Registered(AgentId agentId) implements ToAgent {}

    /**
     * The agent is not admitted.
     *
     * @param fatal whether trying again is pointless: the agent says the sentence and ends
     */
    @TypeName("Refused")
    record Refused(String sentence, boolean fatal) implements ToAgent {}

    /**
     * All that operations have made of the agent's resources, as the registry has it: it replaces what the agent knew. Volumes in
     * it are made. A registered agent deletes those that it no longer lists; one that is registering only moves them aside.
     */
    @TypeName("Converted")
    record Converted(Resources converted) implements ToAgent {}

    /**
     * What the registry has of the agent's draining: it replaces what the agent knew. Its tasks are ended and launches refused, until
     * it is absent again.
     *
     * @param told tasks whose end their frameworks have heard: the agent ends them, too, and says nothing more of them
     */
    @TypeName("Drain")
    record Drain(Optional<DrainConfig> config, List<TaskKey> told) implements ToAgent {
        public Drain {
            told = told == null ? List.of() : List.copyOf(told);
        }
    }

    /** The agent is gone by an operator's word, for ever: it ends its tasks and then itself. */
    @TypeName("MarkedGone")
    record MarkedGone(String sentence) implements ToAgent {}

    /** Starts tasks; each is refused with TASK_DROPPED if it exceeds what is free or names an outdated {@code agentVersion}. */
    @TypeName("Launch")
    record Launch(
            FrameworkId frameworkId,
            long agentVersion,
            List<TaskInfo> tasks,
            LaunchTerms terms,
            List<ExecutorId> newExecutors)
            implements ToAgent {
        public Launch {
            tasks = List.copyOf(tasks);
            newExecutors = newExecutors == null ? List.of() : List.copyOf(newExecutors);
            terms = terms == null ? LaunchTerms.UNSTATED : terms;
        }
    }

    /** Ends a task; repeated until its terminal status came. For a task never heard of, the answer is TASK_DROPPED. */
    @TypeName("Kill")
    record Kill(FrameworkId frameworkId, TaskId taskId, Optional<Duration> gracePeriod) implements ToAgent {}

    /** The framework has dealt with the update. */
    @TypeName("Acknowledge")
    record Acknowledge(FrameworkId frameworkId, TaskId taskId, StatusUuid uuid) implements ToAgent {}

    /** Several at once, up to {@link LinkProtocol#UPDATES_MAX}: what ends together is acknowledged together. */
    @TypeName("Acknowledgements")
    record Acknowledgements(List<Acknowledge> all) implements ToAgent {
        public Acknowledgements {
            all = List.copyOf(all);
        }
    }

    /** The framework has just come back: it is to hear now what it has not acknowledged, not when that would be repeated. */
    @TypeName("RepeatUpdates")
    record RepeatUpdates(FrameworkId frameworkId) implements ToAgent {}

    /** Ends every task of a framework and forgets its updates; repeated until {@link ToMaster.FrameworkShutDown}. */
    @TypeName("ShutdownFramework")
    record ShutdownFramework(FrameworkId frameworkId) implements ToAgent {}

    /** Asks for a sign of life. {@code masters} lists all masters as {@code HOST:PORT}, the sender first; it is empty
     * if they are unchanged. */
    @TypeName("Ping")
    record Ping(long number, List<String> masters, Optional<RegistryPosition> position) implements ToAgent {

        public Ping(long number, List<String> masters) {
            this(number, masters, Optional.empty());
        }

        public Ping(long number, RegistryPosition position) {
            this(number, List.of(), Optional.of(position));
        }

        public Ping {
            masters = masters == null ? List.of() : List.copyOf(masters);
            position = position == null ? Optional.empty() : position;
        }
    }

    /** Asks for a piece of a sandbox's file; path is relative to the sandbox. */
    @TypeName("ReadFile")
    record ReadFile(
            long requestId,
            FrameworkId frameworkId,
            TaskId taskId,
            String path,
            long offset,
            int length,

            Boolean forArchive,

            Optional<Upload> upload)
            implements ToAgent {
        /** Lets the agent send the file up to {@code end} on a connection of its own, with this ticket, instead of a response. */
        public record Upload(String ticket, long end) {}

        public ReadFile {
            forArchive = Boolean.TRUE.equals(forArchive);
            upload = upload == null ? Optional.empty() : upload;
        }
    }

    /** Asks what is in a folder of a sandbox. */
    @TypeName("BrowseFiles")
    record BrowseFiles(long requestId, FrameworkId frameworkId, TaskId taskId, String path) implements ToAgent {}

    /** Shuts down an executor and its tasks. */
    @TypeName("ShutdownExecutor")
    record ShutdownExecutor(ExecutorKey executor) implements ToAgent {}

    /** Bytes from a scheduler for its executor. */
    @TypeName("MessageExecutor")
    record MessageExecutor(ExecutorKey executor, Blob data) implements ToAgent {}

    /** Asks the agent to connect to {@link ExecFrame#PATH} with the ticket and run an authorized command in a task. */
    @TypeName("OpenExec")
    record OpenExec(String ticket, TaskKey task, ExecRequest request) implements ToAgent {}

    /**
     * Like {@link OpenExec}, for a TCP connection to an authorized port of a task.
     *
     * @param port the port in the task's own network, if it has one
     * @param hostPort the allocated port of the host, if there is one
     */
    @TypeName("OpenPort")
    record OpenPort(String ticket, TaskKey task, int port, Optional<Integer> hostPort) implements ToAgent {}

    /** Signals a task's main process. It is not idempotent, so it is sent once and is lost if the link breaks. */
    @TypeName("SignalTask")
    record SignalTask(TaskKey task, int signal) implements ToAgent {}

    /** The response to {@link ToMaster.ResolveSecrets}: all values in order, or else the reason to wait. */
    @TypeName("SecretValues")
    record SecretValues(long requestId, List<Blob> values, String problem) implements ToAgent {
        public SecretValues {
            values = List.copyOf(values);
        }
    }

    /** The response to {@link ToMaster.CheckSecrets}. */
    @TypeName("SecretVersions")
    record SecretVersions(long requestId, List<OfTask> tasks) implements ToAgent {
        public SecretVersions {
            tasks = List.copyOf(tasks);
        }

        /** A time for each followed secret, which changes whenever the value may have. It reveals nothing of the value. */
        public record OfTask(TaskKey task, List<Instant> versions) {
            public OfTask {
                versions = List.copyOf(versions);
            }
        }
    }

    /**
     * The response to a {@link ToMaster.CheckIn}.
     *
     * @param patience how long the leader waits for an agent before it marks the agent unreachable
     */
    @TypeName("CheckedIn")
    @Requires(Capabilities.WITNESSES)
    record CheckedIn(long round, Duration patience, List<Witness> witnesses) implements ToAgent {
        public CheckedIn {
            witnesses = List.copyOf(witnesses);
        }
    }

    /** Requests the agent's Prometheus metrics. The response is a {@link ToMaster.FileContent} with the gzipped text. */
    @TypeName("ReadMetrics")
    record ReadMetrics(long requestId) implements ToAgent {}

    /**
     * Changes of the services' addresses. Each link begins with all services that the leader knows. Of a large one, an agent gets a
     * {@link ServiceSample} until it sends {@link ToMaster.FollowServices}.
     *
     * @param first whether this message begins a link's list, so that the services from earlier links are unconfirmed
     * @param awaited if present, the agent now has all that the leader knows, which lacks only the services of these frameworks
     */
    @TypeName("Addresses")
    record Addresses(
            boolean first,
            List<PublishedService> changed,
            List<AddressEdit> edited,
            List<String> removed,
            Optional<List<FrameworkId>> awaited)
            implements ToAgent {
        public Addresses {
            changed = List.copyOf(changed);
            edited = List.copyOf(edited);
            removed = List.copyOf(removed);
            awaited = awaited.map(List::copyOf);
        }
    }

    /** The response to {@link ToMaster.ReadInput} or {@link ToMaster.ReadBundle}. The data is empty at the end of the input. */
    @TypeName("InputData")
    record InputData(long requestId, Availability availability, Blob data, Optional<Download> download)
            implements ToAgent {
        /** A path on the master's port that has all remaining bytes, in place of the data. The grant is empty if the path has a ticket. */
        public record Download(String path, String grant) {}

        public InputData {
            download = download == null ? Optional.empty() : download;
        }

        public InputData(long requestId, Availability availability, Blob data) {
            this(requestId, availability, data, Optional.empty());
        }

        public InputData(long requestId, Download download) {
            this(requestId, Availability.READ, Blob.EMPTY, Optional.of(download));
        }

        /** Whether the input could be read. */
        public enum Availability {
            READ,
            RETRY,
            LOST
        }

        /** Converts the response of the agent that has the input. */
        public static InputData of(long requestId, ToMaster.FileContent content) {
            var failure =
                    content.error().startsWith(ToMaster.FileContent.BUSY) ? Availability.RETRY : Availability.LOST;
            return new InputData(requestId, content.error().isEmpty() ? Availability.READ : failure, content.data());
        }
    }

    /** Asks which of the withdrawn addresses the agent still uses. The response is {@link ToMaster.WithdrawalsInUse}. */
    @TypeName("CheckWithdrawals")
    record CheckWithdrawals(List<Withdrawal> withdrawals) implements ToAgent {
        public CheckWithdrawals {
            withdrawals = List.copyOf(withdrawals);
        }

        public ToMaster response(Predicate<Withdrawal> inUse) {
            return new ToMaster.WithdrawalsInUse(
                    withdrawals.stream().filter(inUse).map(Withdrawal::id).toList());
        }
    }

    /** The response to {@link ToMaster.ArchiveLog}: the log may be trimmed up to the offset, which is 0 if the upload failed. */
    @TypeName("LogArchived")
    record LogArchived(long requestId, long offset) implements ToAgent {}

    /** The response to {@link ToMaster.StoreImage}: the digests of the parts to upload with the grant, or else an error. */
    @TypeName("MissingParts")
    record MissingParts(long requestId, List<String> digests, String grant, String error, boolean retry)
            implements ToAgent {
        public MissingParts {
            digests = List.copyOf(digests);
        }

        @Override
        public String toString() {
            return "MissingParts[" + requestId + "]";
        }
    }

    /** Asks for an update of the agent's copy of the store. The leader repeats it with a new grant while the agent keeps the copy. */
    @TypeName("CopyStore")
    @Requires(Capabilities.STORE_COPY)
    record CopyStore(String grant) implements ToAgent {
        @Override
        public String toString() {
            return "CopyStore";
        }
    }

    /** The response to {@link ToMaster.OpenRepository}: a grant and restic's password, or else an error. */
    @TypeName("RepositoryAccess")
    record RepositoryAccess(long requestId, String grant, String password, String error, boolean retry)
            implements ToAgent {
        @Override
        public String toString() {
            return "RepositoryAccess[" + requestId + "]";
        }
    }

    /**
     * The protection of services, for an agent with a port filter. It replaces what the agent knew.
     *
     * @param members the users of running tasks, except the user that a top-level role has by default
     * @param complete false while a new leader waits for agents, whose tasks' users it does not know
     */
    @TypeName("Protection")
    record Protection(Optional<ServiceProtection> setting, List<Member> members, boolean complete) implements ToAgent {
        public Protection {
            members = List.copyOf(members);
        }

        /** A user, by name or ID, of tasks in a role. */
        public record Member(Role role, String user) {}

        /** Returns what an agent knows after this message. An incomplete list removes no member. */
        public Protection after(Optional<Protection> known) {
            var kept = known.filter(any -> !complete).stream().flatMap(old -> old.members().stream());
            return new Protection(
                    setting, Stream.concat(members.stream(), kept).distinct().toList(), complete);
        }
    }

    /**
     * The volumes that the agent holds, receives or has reported. The master does not know a reported volume that is absent.
     *
     * @param report the number of the report that this responds to, or 0. Leases count from the time when that was sent.
     */
    @TypeName("VolumeOrders")
    record VolumeOrders(long report, List<NamedVolume> volumes) implements ToAgent {
        public VolumeOrders {
            volumes = List.copyOf(volumes);
        }
    }

    /** Deletes a kept copy at once. It is not repeated; a copy that remains is reported again. */
    @TypeName("DeleteVolumeCopy")
    @Requires(VolumeCopy.CAPABILITY)
    record DeleteVolumeCopy(String volumeId, long generation) implements ToAgent {}

    /**
     * Members of the mesh.
     *
     * @param complete whether the list replaces what the agent knew
     * @param removed mesh addresses, which are removed before the changes apply
     */
    @TypeName("MeshPeers")
    record MeshPeers(boolean complete, List<MeshPeer> changed, List<String> removed) implements ToAgent {
        public MeshPeers {
            changed = List.copyOf(changed);
            removed = List.copyOf(removed);
        }
    }
}
