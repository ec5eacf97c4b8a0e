package io.moorage.api.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExitStatus;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.OperationStatus;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.discovery.RouteStatus;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.TypeName;
import io.moorage.api.machine.CapacitySurvey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An event from the master to a scheduler. Events from the Mesos v1 API keep their names; the rest are specific to
 * Moorage.
 */
@Stable
public sealed interface SchedulerEvent {
    /** The subscription has been committed. Offers follow. */
    @TypeName("Subscribed")
    record Subscribed(FrameworkId frameworkId) implements SchedulerEvent {}

    /**
     * Resource offers to accept or decline. Offers can overtake status updates, so they may contain the resources of a
     * task whose terminal update has not arrived yet.
     */
    @TypeName("Offers")
    record Offers(List<Offer> offers) implements SchedulerEvent {
        public Offers {
            offers = List.copyOf(offers);
        }
    }

    /** An offer is no longer valid. Calls that use it are rejected. */
    @TypeName("Rescind")
    record Rescind(OfferId offerId) implements SchedulerEvent {}

    /**
     * Requests to vacate agents that run the framework's tasks and are scheduled for maintenance. While the framework
     * remains on an agent, the request is repeated whenever the filter of its last response expires, whether it
     * accepted or declined.
     */
    @Experimental
    @TypeName("InverseOffers")
    record InverseOffers(List<InverseOffer> inverseOffers) implements SchedulerEvent {
        public InverseOffers {
            inverseOffers = List.copyOf(inverseOffers);
        }
    }

    /**
     * An inverse offer is no longer valid, because the schedule changed, the agent is unavailable or the framework no
     * longer uses the agent.
     */
    @TypeName("RescindInverseOffer")
    record RescindInverseOffer(OfferId inverseOfferId) implements SchedulerEvent {}

    /**
     * Requests to stop elastic tasks. Answer with {@link SchedulerCall.AcceptInverseOffers} or {@link SchedulerCall.DeclineInverseOffers}.
     * An unanswered request expires at its deadline.
     */
    @Experimental
    @TypeName("ReleaseRequested")
    record ReleaseRequested(List<ReleaseRequest> requests) implements SchedulerEvent {
        public ReleaseRequested {
            requests = List.copyOf(requests);
        }
    }

    /** A task status update. An update with a UUID is resent until acknowledged. */
    @TypeName("Update")
    record Update(TaskStatus status) implements SchedulerEvent {}

    /**
     * The outcome of an operation that has an ID, sent once it is durable. A status with a UUID is resent until
     * acknowledged, even after a master failover. Errors and reconciliation responses are sent once.
     */
    @Experimental
    @TypeName("UpdateOperationStatus")
    record UpdateOperationStatus(OperationStatus status) implements SchedulerEvent {}

    /**
     * The master rejected an {@link SchedulerCall.UpdateFramework} for the given reason. The previous description
     * remains in effect.
     */
    @TypeName("UpdateRefused")
    record UpdateRefused(String message) implements SchedulerEvent {}

    /** The master has lost an agent. Status updates for the agent's tasks are sent separately. */
    @TypeName("Failure")
    record Failure(AgentId agentId) implements SchedulerEvent {}

    /**
     * The recovery outcome of a previously admitted agent, sent when a master becomes leader and whenever the outcome
     * changes. The agent's tasks can now be reconciled. An agent that returned may have lost some of its tasks.
     */
    @TypeName("AgentRecovered")
    record AgentRecovered(AgentId agentId, AgentFate fate) implements SchedulerEvent {}

    /** Recovery is complete: the outcome of every previously admitted agent is known. */
    @TypeName("Recovered")
    record Recovered() implements SchedulerEvent {}

    /**
     * Changes to the set of agents, for plugins that have {@link ClusterAgent#LABEL}. Each subscription starts from an
     * empty set and is sent all agents. An agent may be reported again without a change.
     *
     * @param agents the agents that joined or changed
     * @param removed the agents that are unreachable, down for maintenance or gone; they need not have been reported
     * @param complete whether the scheduler now knows all agents. False while more events of a long list follow, and
     *     while a new leader waits for agents to reregister.
     */
    @Experimental
    @TypeName("AgentsChanged")
    record AgentsChanged(List<ClusterAgent> agents, List<AgentId> removed, boolean complete) implements SchedulerEvent {
        /** The most agents that the master names in one event. */
        public static final int AGENTS_MAX = 100;

        public AgentsChanged {
            agents = List.copyOf(agents);
            removed = List.copyOf(removed);
        }
    }

    /**
     * Changes to the named volumes of the framework's roles, for plugins that have {@link ClusterVolume#LABEL}. Each subscription
     * starts from an empty set. Offers can overtake this event; the master drops a launch on the wrong agent. A volume of
     * another role is listed only for its {@link ClusterVolume#writers}, and without its agent, settings and events.
     *
     * @param removed the IDs of volumes that were destroyed, or whose role the framework has left
     */
    @Experimental
    @TypeName("VolumesChanged")
    record VolumesChanged(List<ClusterVolume> volumes, List<String> removed) implements SchedulerEvent {
        /** The most volumes that the master names in one event. */
        public static final int VOLUMES_MAX = 50;

        public VolumesChanged {
            volumes = List.copyOf(volumes);
            removed = List.copyOf(removed);
        }
    }

    /**
     * An agent's connections to some of the framework's services, for ports that are published with a queue. A service is
     * counted at once when its connections rise or one starts to wait, then every second until all its numbers are
     * zero. A count can be lost, and none arrives while the agent is disconnected, so let them expire.
     */
    @Experimental
    @TypeName("ConnectionsCounted")
    record ConnectionsCounted(AgentId agentId, List<ServiceConnections> services) implements SchedulerEvent {
        /** The most services in one event. */
        public static final int SERVICES_MAX = 500;

        public ConnectionsCounted {
            services = List.copyOf(services);
        }
    }

    /**
     * The status of some workloads that the framework has published with {@link SchedulerCall.PublishRoutes}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @TypeName("RoutesReported")
    @Compatible("Only sent to plugins that publish routes.")
    record RoutesReported(List<RouteStatus> workloads) implements SchedulerEvent {
        public RoutesReported {
            workloads = List.copyOf(workloads);
        }
    }

    /**
     * The routes that frameworks have published. Only the plugin with the label {@link PluginLabels#CATALOG} receives it: all
     * routes after each subscription, and then the changes.
     *
     * @param awaited if present, the plugin has now received all workloads except some of these frameworks
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @TypeName("RoutesPublished")
    @Compatible("Only sent to the plugin that serves the catalog.")
    record RoutesPublished(List<Entry> changed, List<String> removed, Optional<List<FrameworkId>> awaited)
            implements SchedulerEvent {
        public RoutesPublished {
            changed = List.copyOf(changed);
            removed = List.copyOf(removed);
        }

        /**
         * One workload.
         *
         * @param refusedHosts its host names that the launch policy does not grant
         */
        public record Entry(FrameworkId publisher, RoutedWorkload workload, List<String> refusedHosts) {
            public Entry {
                refusedHosts = List.copyOf(refusedHosts);
            }
        }
    }

    /**
     * The master is about to stop a task, because one of its named volumes moves. It waits until the scheduler kills the task, or
     * until the deadline, and repeats the event meanwhile. It is sent only for tasks with the {@link #LABEL}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @TypeName("StopRequested")
    @Compatible("Only sent for tasks of plugins that are built for this event.")
    record StopRequested(TaskId taskId, Instant deadline) implements SchedulerEvent {
        /** The task label with which a plugin opts in; its value is {@code true}. */
        public static final String LABEL = "moorage.stop.ask";

        /** The longest wait, unless the deadline of a drain applies. */
        public static final Duration WAIT_MAX = Duration.ofMinutes(5);
    }

    /** The response to {@link SchedulerCall.SurveyCapacity}. */
    @Experimental
    @TypeName("CapacitySurveyed")
    record CapacitySurveyed(CapacitySurvey survey) implements SchedulerEvent {}

    /** A timer set by this incarnation has expired. */
    @TypeName("TimerFired")
    record TimerFired(String name) implements SchedulerEvent {}

    /** An HTTP request has arrived. Send {@link SchedulerCall.Respond} within 30 s, in this batch or a later one. */
    @TypeName("Requested")
    record Requested(RequestId requestId, Request request) implements SchedulerEvent {}

    /** The subscription was rejected or taken over by another scheduler. No further events follow. */
    @SuppressWarnings("AvoidCommonTypeNames") // Mesos' own name for this event
    @TypeName("Error")
    record Error(String message) implements SchedulerEvent {}

    /** Bytes from a custom executor that this scheduler launched. Delivery is not guaranteed. */
    @Experimental
    @TypeName("ExecutorMessage")
    record ExecutorMessage(AgentId agentId, ExecutorId executorId, Blob data) implements SchedulerEvent {}

    /** A custom executor that this scheduler launched has exited. Delivery is not guaranteed. */
    @Experimental
    @TypeName("ExecutorExited")
    record ExecutorExited(AgentId agentId, ExecutorId executorId, ExitStatus exit) implements SchedulerEvent {}
}
