package io.moorage.api.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Experimental;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferId;
import io.moorage.api.OperationId;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.VolumeSettings;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.discovery.RouteStatus;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.TypeName;
import io.moorage.api.machine.KeptAgent;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.Retirement;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.volume.VolumeUse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A call from a scheduler to the master. Calls from the Mesos v1 API keep their names; the rest are specific to
 * Moorage.
 */
@Stable
public sealed interface SchedulerCall {
    /**
     * Accepts offers for a single agent and role. Resources that the operations leave unused are declined with the
     * given filters. A rejected launch is reported as TASK_DROPPED, TASK_LOST or TASK_ERROR and does not reject the
     * rest of the batch.
     */
    @TypeName("Accept")
    record Accept(List<OfferId> offerIds, List<Operation> operations, Filters filters) implements SchedulerCall {
        public Accept {
            offerIds = List.copyOf(offerIds);
            operations = List.copyOf(operations);
        }
    }

    /** Declines offers, releasing their resources. */
    @TypeName("Decline")
    record Decline(List<OfferId> offerIds, Filters filters) implements SchedulerCall {
        public Decline {
            offerIds = List.copyOf(offerIds);
        }
    }

    /**
     * Declares that the framework intends to vacate the agents in time. The response is shown to operators and has no
     * other effect. Inverse offers that are no longer outstanding are ignored. The filters set the delay before the
     * next inverse offer if the framework is still on the agent.
     */
    @TypeName("AcceptInverseOffers")
    record AcceptInverseOffers(List<OfferId> inverseOfferIds, Filters filters) implements SchedulerCall {
        public AcceptInverseOffers {
            inverseOfferIds = List.copyOf(inverseOfferIds);
        }
    }

    /** Declares that the framework intends to stay. Otherwise behaves like {@link AcceptInverseOffers}. */
    @TypeName("DeclineInverseOffers")
    record DeclineInverseOffers(List<OfferId> inverseOfferIds, Filters filters) implements SchedulerCall {
        public DeclineInverseOffers {
            inverseOfferIds = List.copyOf(inverseOfferIds);
        }
    }

    /** Stops offers for the given roles until they are revived. An empty set means all roles. */
    @TypeName("Suppress")
    record Suppress(Set<Role> roles) implements SchedulerCall {
        public Suppress {
            roles = Set.copyOf(roles);
        }
    }

    /**
     * Resumes offers for the given roles and clears their filters, including inverse offer filters. An empty set means
     * all roles.
     */
    @TypeName("Revive")
    record Revive(Set<Role> roles) implements SchedulerCall {
        public Revive {
            roles = Set.copyOf(roles);
        }
    }

    /**
     * Replaces the framework's description, including its roles, capabilities and offer terms. Offers that no longer
     * qualify are rescinded. An invalid update has no effect and produces {@link SchedulerEvent.UpdateRefused}.
     */
    @TypeName("UpdateFramework")
    record UpdateFramework(FrameworkInfo info) implements SchedulerCall {}

    /** Kills a task. The request is durable and is retried until the task is terminal. */
    @TypeName("Kill")
    record Kill(TaskId taskId, Optional<AgentId> agentId, Optional<Duration> gracePeriod) implements SchedulerCall {}

    /** Acknowledges that the scheduler has processed a task status update. */
    @TypeName("Acknowledge")
    record Acknowledge(TaskId taskId, AgentId agentId, StatusUuid uuid) implements SchedulerCall {}

    /**
     * Requests the state of the given tasks, or of all tasks if the list is empty. No update is sent for a task whose
     * state is not yet known.
     */
    @TypeName("Reconcile")
    record Reconcile(List<TaskReference> tasks) implements SchedulerCall {
        public Reconcile {
            tasks = List.copyOf(tasks);
        }
    }

    /** A task and its last known agent. */
    record TaskReference(TaskId taskId, Optional<AgentId> agentId) {}

    /** Acknowledges that the scheduler has processed an operation status. */
    @Experimental
    @TypeName("AcknowledgeOperationStatus")
    record AcknowledgeOperationStatus(OperationId operationId, StatusUuid uuid) implements SchedulerCall {}

    /**
     * Requests the status of the given operations, or of all unacknowledged operations if the list is empty. The master
     * responds for every operation.
     */
    @Experimental
    @TypeName("ReconcileOperations")
    record ReconcileOperations(List<OperationReference> operations) implements SchedulerCall {
        public ReconcileOperations {
            operations = List.copyOf(operations);
        }
    }

    /** An operation and the agent that it targeted. */
    @Experimental
    record OperationReference(OperationId operationId, Optional<AgentId> agentId) {}

    /**
     * Stores a value, which is durable before any effect of the batch becomes visible. Keys are limited to 512
     * characters and values to 1 MiB.
     */
    @TypeName("Put")
    record Put(String key, Blob value) implements SchedulerCall {
        public static final int KEY_LENGTH_MAX = 512;
        public static final int VALUE_BYTES_MAX = 1024 * 1024;

        public Put {
            if (key.isEmpty() || key.length() > KEY_LENGTH_MAX || value.length() > VALUE_BYTES_MAX) {
                throw new IllegalArgumentException(
                        "A key must have 1 to %d characters and a value at most %d bytes; got lengths %d and %d."
                                .formatted(KEY_LENGTH_MAX, VALUE_BYTES_MAX, key.length(), value.length()));
            }
        }
    }

    /** Deletes a stored value. */
    @TypeName("Delete")
    record Delete(String key) implements SchedulerCall {}

    /**
     * Schedules one {@link SchedulerEvent.TimerFired} at or shortly after the given time, replacing any timer with the
     * same name. Timers do not survive the incarnation.
     */
    @TypeName("SetTimer")
    record SetTimer(String name, Instant at) implements SchedulerCall {}

    /** Cancels the named timer, if it exists. */
    @TypeName("CancelTimer")
    record CancelTimer(String name) implements SchedulerCall {}

    /** Responds to an HTTP request. */
    @TypeName("Respond")
    record Respond(RequestId requestId, Response response) implements SchedulerCall {}

    /**
     * Lists what the plugin's stored workloads use, once after each subscription. The first list under a launch policy is exempt from that policy; later lists can only remove exemptions.
     *
     * @param access the results of {@link io.moorage.api.tenancy.HostAccess#of}
     */
    @TypeName("DeclareStored")
    record DeclareStored(List<String> access) implements SchedulerCall {
        public static final int ACCESS_MAX = 10_000;

        public DeclareStored {
            access = List.copyOf(access);
            if (access.size() > ACCESS_MAX) {
                throw new IllegalArgumentException("Cannot declare %d settings of stored workloads (limit %d)."
                        .formatted(access.size(), ACCESS_MAX));
            }
        }
    }

    /**
     * Tells the master what the framework is waiting for. The master forgets it when the subscription ends. After the first such call, even
     * an empty one, the master preempts tasks only for reported demand. Report a lower count in the same batch as the launch.
     *
     * @param changed new and changed demands
     * @param ended the IDs of demands that no longer wait
     * @param complete whether all demands that are not in {@code changed} have ended. Those that have not shrunk keep their place in line
     */
    @Experimental
    @TypeName("ReportDemand")
    record ReportDemand(List<Demand> changed, List<String> ended, boolean complete) implements SchedulerCall {
        public ReportDemand {
            changed = List.copyOf(changed);
            ended = List.copyOf(ended);
        }
    }

    /**
     * Sets the elastic tasks of one workload, which opts in to {@link SchedulerEvent.ReleaseRequested}. The master forgets them when the
     * subscription ends.
     */
    @Experimental
    @TypeName("ReportElastic")
    record ReportElastic(ElasticTasks workload) implements SchedulerCall {
        public ReportElastic {
            Objects.requireNonNull(workload);
        }
    }

    /**
     * Publishes the addresses of services, which tasks use in templates and by name. The framework needs the label {@link
     * ServiceAddresses#LABEL}, and publishes all its services after each subscription. Until then, agents keep the earlier
     * addresses. The master ignores a service outside the framework's roles, and a name while another framework holds it.
     *
     * <p>Send each changed service whole, including its instances on agents that have not reregistered yet. The master
     * sends a change before the kills of the same batch.
     *
     * @param changed new and changed services
     * @param removed the names of services that no longer exist
     * @param complete whether the framework has now published all its services since it subscribed, in one call or several. The
     *     master removes the others
     */
    @Experimental
    @TypeName("PublishAddresses")
    record PublishAddresses(List<ServiceAddresses> changed, List<String> removed, boolean complete)
            implements SchedulerCall {
        public PublishAddresses {
            changed = List.copyOf(changed);
            removed = List.copyOf(removed);
        }
    }

    /**
     * Publishes workloads to the catalog that proxies, ingresses and certificates follow. The framework needs the label {@link
     * RoutedWorkload#LABEL}, and publishes all its workloads after each subscription. Until then, the catalog keeps the earlier
     * ones. It decides conflicts between all kinds, and the result is a {@link SchedulerEvent.RoutesReported}.
     *
     * @param removed the {@code KIND:ID} of workloads that no longer have routes
     * @param complete as in {@link PublishAddresses}
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @TypeName("PublishRoutes")
    @Compatible("Only sent by plugins that are built for this call.")
    record PublishRoutes(List<RoutedWorkload> changed, List<String> removed, boolean complete)
            implements SchedulerCall {
        public PublishRoutes {
            changed = List.copyOf(changed);
            removed = List.copyOf(removed);
        }
    }

    /**
     * Tells the publishers of routes about their workloads. The master ignores it unless the plugin serves the catalog.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @TypeName("ReportRoutes")
    @Compatible("Only sent by plugins that are built for this call.")
    record ReportRoutes(List<RouteStatus> workloads) implements SchedulerCall {
        public ReportRoutes {
            workloads = List.copyOf(workloads);
        }
    }

    /**
     * Requests one {@link SchedulerEvent.CapacitySurveyed}. It shows the demand of all roles, so only plugins can send it,
     * which no token confines to roles. The same holds for {@link RetireAgent} and {@link ReportSupply}.
     *
     * @param templates the machines that the plugin could rent
     */
    @Experimental
    @TypeName("SurveyCapacity")
    record SurveyCapacity(List<MachineTemplate> templates) implements SchedulerCall {
        public static final int TEMPLATES_MAX = 2_000;

        public SurveyCapacity {
            templates = List.copyOf(templates);
            if (templates.size() > TEMPLATES_MAX) {
                throw new IllegalArgumentException(
                        "Cannot survey %d machine types (limit %d).".formatted(templates.size(), TEMPLATES_MAX));
            }
        }
    }

    /**
     * Takes a rented agent out of the cluster. It is ignored for any other agent, and repeating it is safe. The next survey shows the result.
     *
     * @param maxGracePeriod limits the kill grace period of each task
     * @param timeToMove how long plugins may move their tasks before the kills begin
     */
    @Experimental
    @TypeName("RetireAgent")
    record RetireAgent(
            AgentId agentId, Retirement retirement, Optional<Duration> maxGracePeriod, Optional<Duration> timeToMove)
            implements SchedulerCall {
        public RetireAgent {
            timeToMove = timeToMove == null ? Optional.empty() : timeToMove;
        }

        /** Creates a retirement whose kills begin at once. */
        public RetireAgent(AgentId agentId, Retirement retirement, Optional<Duration> maxGracePeriod) {
            this(agentId, retirement, maxGracePeriod, Optional.empty());
        }
    }

    /** Replaces this framework's notes on shortages. The master forgets them when the subscription ends. */
    @Experimental
    @TypeName("ReportSupply")
    record ReportSupply(List<SupplyNote> notes) implements SchedulerCall {
        public ReportSupply {
            notes = List.copyOf(notes);
        }
    }

    /**
     * Replaces this framework's workloads that run on every suitable agent. Each demand describes one task, and names no agent. An
     * empty agent that joins keeps room for that task until the framework reports an ordinary demand with the same ID, and
     * surveys count it on every new machine. The master forgets the list when the subscription ends.
     */
    @Experimental
    @TypeName("ReportEveryAgent")
    record ReportEveryAgent(List<Demand> workloads) implements SchedulerCall {
        /** The master ignores further workloads. */
        public static final int WORKLOADS_MAX = Demand.PER_FRAMEWORK_MAX;

        public ReportEveryAgent {
            workloads = List.copyOf(workloads);
        }
    }

    /**
     * Declares the named volumes that stored definitions mount. It replaces the claims of each workload that it names.
     *
     * @param all whether it also ends all other claims of the framework. Send such a call after each subscription.
     * @param replaced workloads whose earlier claims end, even if they have no new ones
     * @since 0.6
     */
    @Experimental
    @TypeName("ClaimVolumes")
    @Compatible("Only sent by plugins that are built for this call.")
    record ClaimVolumes(boolean all, List<String> replaced, List<VolumeUse> uses) implements SchedulerCall {
        public ClaimVolumes {
            replaced = List.copyOf(replaced);
            uses = List.copyOf(uses);
        }
    }

    /**
     * Turns a persistent volume of one of the framework's roles into a named volume, without copying. It does nothing while a task
     * uses the volume or its agent is disconnected, so repeat it until {@link SchedulerEvent.VolumesChanged} reports the result.
     */
    @Experimental
    @TypeName("AdoptVolume")
    record AdoptVolume(Role role, AgentId agentId, String persistenceId, String name, VolumeSettings settings)
            implements SchedulerCall {
        /** Returns the {@link ClusterVolume#id} of the result, which tells it from another volume that has taken the name. */
        public String volumeId() {
            var source = String.join(" ", role.value(), agentId.value(), persistenceId);
            return UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8))
                    .toString()
                    .replace("-", "");
        }
    }

    /**
     * Replaces the list of agents that must not be returned to their provider for being idle. The framework needs the label {@link
     * io.moorage.api.machine.MachineLabels#KEEPS_AGENTS}. Persistent volumes need no entry.
     */
    @Experimental
    @TypeName("KeepAgents")
    record KeepAgents(List<KeptAgent> agents) implements SchedulerCall {
        public KeepAgents {
            agents = List.copyOf(agents);
        }
    }

    /**
     * Declines all of these offers if one of them is no longer outstanding, and otherwise does nothing. Placed before
     * their {@link Accept} calls in a batch, it keeps tasks on several agents from being launched only in part.
     */
    @TypeName("RequireOffers")
    record RequireOffers(List<OfferId> offerIds) implements SchedulerCall {
        public RequireOffers {
            offerIds = List.copyOf(offerIds);
        }
    }

    /** Wraps a call that the master performs outside the cluster state. */
    @TypeName("Io")
    record Io(IoCall call) implements SchedulerCall {
        public Io {
            Objects.requireNonNull(call);
        }
    }

    /** An action that an {@link Accept} performs on the offered resources. */
    sealed interface Operation {
        /** Returns the tasks that this operation launches. */
        default List<TaskInfo> tasks() {
            return List.of();
        }
    }

    /**
     * Reserves or unreserves resources, or creates, destroys, grows or shrinks volumes. Operations run in order, each
     * on the result of the previous ones, and invalid operations are skipped. The result is durable before it becomes
     * visible. Converted resources that no later operation uses are offered again immediately.
     *
     * @param operationId if present, the outcome is reported by {@link SchedulerEvent.UpdateOperationStatus}; the ID
     *     may be reused only after that status is acknowledged
     */
    @Experimental
    @TypeName("Convert")
    record Convert(Optional<OperationId> operationId, ResourceOperation change) implements Operation {}

    /** Launches tasks. */
    @TypeName("Launch")
    record Launch(List<TaskInfo> tasks) implements Operation {
        public Launch {
            tasks = List.copyOf(tasks);
        }
    }

    /** Shuts down an executor and its tasks. Ignored if the executor is unknown or its agent is disconnected. */
    @Experimental
    @TypeName("ShutdownExecutor")
    record ShutdownExecutor(AgentId agentId, ExecutorId executorId) implements SchedulerCall {}

    /** Sends bytes to an executor. Delivery is not guaranteed. */
    @Experimental
    @TypeName("MessageExecutor")
    record MessageExecutor(AgentId agentId, ExecutorId executorId, Blob data) implements SchedulerCall {
        public MessageExecutor {
            if (data.length() > ExecutorInfo.MESSAGE_BYTES_MAX) {
                throw new IllegalArgumentException("A message must have at most %d bytes; got %d."
                        .formatted(ExecutorInfo.MESSAGE_BYTES_MAX, data.length()));
            }
        }
    }

    /** Launches all tasks or none. The built-in executor kills the whole group when one task fails or is killed. */
    @Experimental
    @TypeName("LaunchGroup")
    record LaunchGroup(ExecutorInfo executor, List<TaskInfo> tasks) implements Operation {
        public static final int TASKS_MAX = 128;

        public LaunchGroup {
            Objects.requireNonNull(executor);
            tasks = List.copyOf(tasks);
        }
    }
}
