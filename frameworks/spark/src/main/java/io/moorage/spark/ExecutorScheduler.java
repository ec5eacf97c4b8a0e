package io.moorage.spark;

import io.moorage.driver.InverseOfferDriver;
import io.moorage.driver.InverseOfferScheduler;
import io.moorage.spark.ExecutorPool.Member;
import io.moorage.spark.ExecutorPool.Phase;
import io.moorage.spark.Handover.Departure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.mesos.Protos.ExecutorID;
import org.apache.mesos.Protos.Filters;
import org.apache.mesos.Protos.FrameworkID;
import org.apache.mesos.Protos.InverseOffer;
import org.apache.mesos.Protos.MasterInfo;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.OfferID;
import org.apache.mesos.Protos.Request;
import org.apache.mesos.Protos.Resource.RevocableInfo;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.SchedulerDriver;

/**
 * The Mesos scheduler that keeps an application's executors at their target number.
 *
 * <p>Spark calls in while it holds its own locks, so exits, failures and releases are reported outside this object's monitor.
 *
 * <p>Demand states only CPUs and memory, so the master may make room on an agent that Spark has excluded or that lacks
 * Docker.
 */
final class ExecutorScheduler implements InverseOfferScheduler {
    private static final Set<TaskState> ACTIVE =
            Set.of(TaskState.TASK_STAGING, TaskState.TASK_STARTING, TaskState.TASK_RUNNING, TaskState.TASK_KILLING);

    /** More waiting executors are reported as the first ones start. */
    static final int REQUESTS_MAX = 1_000;

    private record Placement(Offer offer, OfferedResources unused, List<TaskInfo> tasks) {}

    private final ExecutorPool pool;
    private final Handover handover;
    private final Map<String, Long> executorResources;
    private final Application application;
    private String frameworkId = "";
    private boolean suppressed;
    private int requested = -1;

    ExecutorScheduler(
            ExecutorPool pool, Handover handover, Map<String, Long> executorResources, Application application) {
        this.handover = handover;
        this.pool = pool;
        this.executorResources = executorResources;
        this.application = application;
    }

    /** Sets the target. Spark itself chooses the executors to kill when it is lowered. */
    synchronized void resize(SchedulerDriver driver, int executors) {
        if (executors > pool.target()) {
            handover.liftLimit();
        }
        pool.resize(executors);
        updateDemand(driver);
    }

    /** Asks for released executors again, although no task waits for them. */
    synchronized void regrow(SchedulerDriver driver) {
        handover.liftLimit();
        updateDemand(driver);
    }

    synchronized int sizeBeforeReleases() {
        return handover.formerSize();
    }

    synchronized void connected(String executorId) {
        pool.advance(executorId, Phase.CONNECTED);
        if (handover.formerSize() > 0 && pool.in(Phase.CONNECTED).size() >= pool.target()) {
            handover.liftLimit();
        }
    }

    synchronized boolean contains(String executorId) {
        return pool.contains(executorId);
    }

    /** Returns whether an executor is connected, and not leaving. */
    synchronized boolean stays(String executorId) {
        return pool.in(Phase.CONNECTED).stream().anyMatch(member -> member.id().equals(executorId));
    }

    synchronized void madeProgress() {
        pool.resetFailures();
    }

    synchronized void kill(SchedulerDriver driver, String executorId) {
        if (pool.advance(executorId, Phase.KILLING)) {
            driver.killTask(taskId(executorId));
            updateDemand(driver);
        }
    }

    /** Stops launching, and kills the executors that Spark cannot reach yet. */
    synchronized void shutDown(SchedulerDriver driver) {
        resize(driver, 0);
        pool.in(Phase.STARTING).forEach(member -> kill(driver, member.id()));
    }

    synchronized void awaitExits(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!pool.in(Phase.CONNECTED, Phase.RETIRING, Phase.EVACUATING).isEmpty()
                && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    /** Recovers from launches and kills that a failing master dropped. */
    synchronized void reconcileUnsettled(SchedulerDriver driver) {
        reconcile(driver, pool.in(Phase.STARTING));
        pool.in(Phase.KILLING).forEach(member -> driver.killTask(taskId(member.id())));
    }

    @Override
    public synchronized void registered(SchedulerDriver driver, FrameworkID id, MasterInfo master) {
        frameworkId = id.getValue();
        updateDemand(driver);
        application.registered(frameworkId);
    }

    @Override
    public synchronized void reregistered(SchedulerDriver driver, MasterInfo master) {
        reconcile(driver, pool.in(Phase.values()));
        // The master forgets demand and accepted releases with the subscription.
        handover.forgetPromises();
        requested = -1;
        updateDemand(driver);
    }

    @Override
    public synchronized void resourceOffers(SchedulerDriver driver, List<Offer> offers) {
        var placements = offers.stream()
                .map(offer -> new Placement(offer, new OfferedResources(offer), new ArrayList<>()))
                .toList();
        var owned = placements.stream()
                .filter(placement -> !isRented(placement.offer()))
                .toList();
        // Rented agents come last and are filled one by one, so that the others become idle.
        var rented = placements.stream()
                .filter(placement -> isRented(placement.offer()))
                .sorted(Comparator.comparingInt(placement ->
                        OfferedResources.executorsIn(placement.offer().getResourcesList(), executorResources)))
                .toList();
        for (boolean revocable : List.of(false, true)) {
            // Taking turns spreads the executors over the agents.
            var turns = new ArrayDeque<>(owned);
            while (!turns.isEmpty() && pool.wants(revocable)) {
                var placement = turns.remove();
                if (place(placement, revocable)) {
                    turns.add(placement);
                }
            }
            for (var placement : rented) {
                boolean fits = true;
                while (fits && pool.wants(revocable)) {
                    fits = place(placement, revocable);
                }
            }
        }
        updateDemand(driver);
        for (var placement : placements) {
            if (placement.tasks().isEmpty()) {
                driver.declineOffer(placement.offer().getId());
            } else {
                driver.launchTasks(List.of(placement.offer().getId()), placement.tasks());
            }
        }
    }

    /** An inverse offer without resources announces maintenance, which needs no answer. */
    @Override
    public void inverseOffers(InverseOfferDriver driver, List<InverseOffer> offers) {
        var requests =
                offers.stream().filter(offer -> offer.getResourcesCount() > 0).toList();
        if (!requests.isEmpty()) {
            var withData = application.executorsWithData();
            for (var request : requests) {
                for (var departure : release(driver, request, withData)) {
                    switch (departure.exit()) {
                        case STOP -> application.retire(departure.executorId(), true);
                        case DECOMMISSION -> application.retire(departure.executorId(), false);
                        case CANCEL -> kill(driver, departure.executorId());
                        case UNDER_WAY -> {}
                    }
                }
            }
        }
    }

    @Override
    public void statusUpdate(SchedulerDriver driver, TaskStatus status) {
        var taskId = status.getTaskId().getValue();
        var executorId = taskId.substring(taskId.lastIndexOf('.') + 1);
        boolean preempted = status.getReason() == TaskStatus.Reason.REASON_CONTAINER_PREEMPTED;
        boolean failed =
                !preempted && (status.getState() == TaskState.TASK_FAILED || status.getState() == TaskState.TASK_ERROR);
        boolean giveUp;
        synchronized (this) {
            if (ACTIVE.contains(status.getState())) {
                // A lost executor has been replaced by the time its agent returns.
                if (!pool.contains(executorId)) {
                    driver.killTask(status.getTaskId());
                } else if (status.getState() == TaskState.TASK_KILLING) {
                    // Only an application with a stop timeout receives this state.
                    pool.advance(executorId, Phase.EVACUATING);
                    updateDemand(driver);
                    application.evacuate(executorId);
                }
                return;
            }
            if (!pool.remove(executorId, failed, preempted)) {
                return;
            }
            giveUp = failed && pool.hasFailedTooOften();
            updateDemand(driver);
            notifyAll();
        }
        var reason = preempted
                ? "The cluster preempted it: " + status.getMessage()
                : "%s: %s (see 'moor logs --stderr %s')".formatted(status.getState(), status.getMessage(), taskId);
        application.executorExited(executorId, failed, reason);
        if (giveUp) {
            application.fail("Cannot run executors: too many failed. The last one reported " + reason);
        }
    }

    @Override
    public void error(SchedulerDriver driver, String message) {
        application.fail(message);
    }

    /** Executors keep working while the driver reconnects. */
    @Override
    public void disconnected(SchedulerDriver driver) {}

    /** No offers are held. */
    @Override
    public void offerRescinded(SchedulerDriver driver, OfferID offer) {}

    /** Each of the agent's tasks gets its own status update. */
    @Override
    public void slaveLost(SchedulerDriver driver, SlaveID agent) {}

    @Override
    public void executorLost(SchedulerDriver driver, ExecutorID executor, SlaveID agent, int status) {}

    @Override
    public void frameworkMessage(SchedulerDriver driver, ExecutorID executor, SlaveID agent, byte[] data) {}

    private static boolean isRented(Offer offer) {
        return offer.getAttributesList().stream()
                .anyMatch(attribute -> attribute.getName().equals("moorage.machine"));
    }

    private boolean place(Placement placement, boolean revocable) {
        var offer = placement.offer();
        if (pool.isBackingOff(offer.getSlaveId())
                || application.excludes(offer.getHostname())
                || !placement.unused().covers(executorResources, revocable)) {
            return false;
        }
        var id = pool.add(offer.getSlaveId(), revocable);
        var task = application
                .task(id, offer)
                .setTaskId(taskId(id))
                .setSlaveId(offer.getSlaveId())
                .addAllResources(placement.unused().take(executorResources, revocable));
        if (handover.pin(id)) {
            task.getLabelsBuilder()
                    .addLabelsBuilder()
                    .setKey(ApplicationConfig.ELASTIC_LABEL)
                    .setValue("false");
        }
        placement.tasks().add(task.build());
        return true;
    }

    private synchronized List<Departure> release(
            InverseOfferDriver driver, InverseOffer request, Set<String> withData) {
        boolean idleOnly = request.getUnavailability().hasDuration();
        int count = OfferedResources.executorsIn(request.getResourcesList(), executorResources);
        var departures = handover.release(request.getSlaveId(), count, idleOnly, withData);
        updateDemand(driver);
        if (!idleOnly && departures.size() == count) {
            driver.acceptInverseOffer(request.getId(), Filters.getDefaultInstance());
        } else if (!idleOnly) {
            handover.forgetPromises(departures);
            driver.declineInverseOffer(request.getId(), Filters.getDefaultInstance());
        }
        return departures;
    }

    /** Reports the missing executors to the master, and takes offers only while there are some. */
    synchronized void updateDemand(SchedulerDriver driver) {
        pool.limit(handover.limit());
        if (frameworkId.isEmpty()) {
            return;
        }
        int waiting = (int) Math.max(0, Math.min(pool.wanted(pool.revocable()), REQUESTS_MAX));
        if (waiting != requested) {
            requested = waiting;
            var request = Request.newBuilder().addAllResources(OfferedResources.unreserved(executorResources));
            if (pool.revocable()) {
                request.getResourcesBuilderList()
                        .forEach(resource -> resource.setRevocable(RevocableInfo.getDefaultInstance()));
            }
            driver.requestResources(Collections.nCopies(waiting, request.build()));
        }
        boolean satisfied = pool.missing() <= 0;
        if (satisfied == suppressed) {
            return;
        }
        suppressed = satisfied;
        if (satisfied) {
            driver.suppressOffers();
        } else {
            driver.reviveOffers();
        }
    }

    private void reconcile(SchedulerDriver driver, List<Member> members) {
        if (!members.isEmpty()) {
            driver.reconcileTasks(members.stream()
                    .map(member -> TaskStatus.newBuilder()
                            .setTaskId(taskId(member.id()))
                            .setSlaveId(member.agent())
                            .setState(TaskState.TASK_STAGING)
                            .build())
                    .toList());
        }
    }

    /** The framework ID makes task IDs unique in the cluster, so that {@code moor logs} finds them. */
    private TaskID taskId(String executorId) {
        return TaskID.newBuilder()
                .setValue("spark." + frameworkId + "." + executorId)
                .build();
    }
}
