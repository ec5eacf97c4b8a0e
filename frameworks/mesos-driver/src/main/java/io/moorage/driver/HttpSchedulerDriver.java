package io.moorage.driver;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.mesos.Protos.Credential;
import org.apache.mesos.Protos.ExecutorID;
import org.apache.mesos.Protos.Filters;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.OfferID;
import org.apache.mesos.Protos.Request;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.Scheduler;
import org.apache.mesos.SchedulerDriver;
import org.apache.mesos.scheduler.Protos.OfferConstraints;
import org.jspecify.annotations.Nullable;

/**
 * The methods of {@link SchedulerDriver} as v1 HTTP calls. Frameworks use its subclass {@code MesosSchedulerDriver}.
 *
 * <p>An operation with an ID, or an explicit acknowledgement in implicit mode, throws where libmesos kills the process.
 * The driver logs through {@code java.util.logging} as {@code io.moorage.driver}.
 */
public class HttpSchedulerDriver implements InverseOfferDriver {
    private final Optional<String> sparkSecret;
    private final Map<String, String> environment = System.getenv();
    private final String master;
    private final @Nullable Credential credential;
    private final Session session;

    @SuppressWarnings("this-escape") // No callback runs before start().
    protected HttpSchedulerDriver(
            Scheduler scheduler,
            FrameworkInfo framework,
            Collection<String> suppressedRoles,
            String master,
            boolean implicitAcknowledgements,
            @Nullable Credential credential) {
        Objects.requireNonNull(scheduler, "scheduler");
        this.master = Objects.requireNonNull(master, "master");
        this.credential = credential;
        sparkSecret = SparkProtection.applyTo(scheduler);
        session = new Session(
                callback -> callback.invoke(scheduler, this),
                new Registration(framework, credential, suppressedRoles, new byte[0]),
                implicitAcknowledgements);
    }

    @Override
    public Status start() {
        try {
            MasterSource masters = MasterAddresses.source(master, credential != null, environment);
            return session.start(
                    new Subscriber(session, masters, endpoint -> new Subscription(endpoint, credential, environment)));
        } catch (IOException e) {
            return session.failToStart(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Status stop(boolean failover) {
        return session.stop(failover);
    }

    @Override
    public Status stop() {
        return stop(false);
    }

    @Override
    public Status abort() {
        return session.abort();
    }

    @Override
    public Status join() {
        return session.join();
    }

    @Override
    public Status run() {
        Status started = start();
        return started == Status.DRIVER_RUNNING ? join() : started;
    }

    @Override
    public Status requestResources(Collection<Request> requests) {
        return send(CallType.REQUEST, CallBodies.request(requests));
    }

    @Override
    public Status launchTasks(Collection<OfferID> offers, Collection<TaskInfo> tasks, Filters filters) {
        Offer.Operation.Launch.Builder launch = Offer.Operation.Launch.newBuilder();
        tasks.forEach(
                task -> launch.addTaskInfos(SparkCommands.applyTo(task, System.getProperty("java.home"), sparkSecret)));
        Offer.Operation operation = Offer.Operation.newBuilder()
                .setType(Offer.Operation.Type.LAUNCH)
                .setLaunch(launch)
                .build();
        return acceptOffers(offers, Collections.singleton(operation), filters);
    }

    @Override
    public Status launchTasks(Collection<OfferID> offers, Collection<TaskInfo> tasks) {
        return launchTasks(offers, tasks, Filters.getDefaultInstance());
    }

    @Override
    @SuppressWarnings("deprecation")
    public Status launchTasks(OfferID offer, Collection<TaskInfo> tasks, Filters filters) {
        return launchTasks(Collections.singleton(offer), tasks, filters);
    }

    @Override
    @SuppressWarnings("deprecation")
    public Status launchTasks(OfferID offer, Collection<TaskInfo> tasks) {
        return launchTasks(Collections.singleton(offer), tasks);
    }

    @Override
    public Status killTask(TaskID task) {
        return send(CallType.KILL, CallBodies.task(task));
    }

    @Override
    public Status acceptOffers(Collection<OfferID> offers, Collection<Offer.Operation> operations, Filters filters) {
        return session.ifRunning(registration -> {
            List<TaskStatus> undelivered = new ArrayList<>();
            for (Offer.Operation operation : operations) {
                for (TaskInfo task : operation.getLaunch().getTaskInfosList()) {
                    undelivered.add(registration.undelivered(task.getTaskId()));
                }
            }
            session.send(
                    CallType.ACCEPT,
                    CallBodies.accept(offers, operations, filters),
                    () -> undelivered.forEach(session::updated));
            session.release(offers);
        });
    }

    @Override
    public Status declineOffer(OfferID offer, Filters filters) {
        return session.ifRunning(registration -> {
            session.send(CallType.DECLINE, CallBodies.decline(Collections.singleton(offer), filters));
            session.release(Collections.singleton(offer));
        });
    }

    @Override
    public Status declineOffer(OfferID offer) {
        return declineOffer(offer, Filters.getDefaultInstance());
    }

    @Override
    public Status acceptInverseOffer(OfferID offer, Filters filters) {
        return send(CallType.ACCEPT_INVERSE_OFFERS, CallBodies.decline(Collections.singleton(offer), filters));
    }

    @Override
    public Status declineInverseOffer(OfferID offer, Filters filters) {
        return send(CallType.DECLINE_INVERSE_OFFERS, CallBodies.decline(Collections.singleton(offer), filters));
    }

    @Override
    public Status reviveOffers() {
        return revive(Collections.emptyList());
    }

    @Override
    public Status reviveOffers(Collection<String> roles) {
        return roles.isEmpty() ? session.status() : revive(roles);
    }

    @Override
    public Status suppressOffers() {
        return suppress(Collections.emptyList());
    }

    @Override
    public Status suppressOffers(Collection<String> roles) {
        return roles.isEmpty() ? session.status() : suppress(roles);
    }

    @Override
    public Status acknowledgeStatusUpdate(TaskStatus status) {
        return session.ifRunning(registration -> session.acknowledgeExplicitly(status));
    }

    @Override
    public Status sendFrameworkMessage(ExecutorID executor, SlaveID agent, byte[] data) {
        return send(CallType.MESSAGE, CallBodies.message(executor, agent, data));
    }

    @Override
    public Status reconcileTasks(Collection<TaskStatus> statuses) {
        return send(CallType.RECONCILE, CallBodies.reconcile(statuses));
    }

    @Override
    public Status updateFramework(
            FrameworkInfo framework, Collection<String> suppressedRoles, OfferConstraints constraints) {
        return update(new Registration(framework, credential, suppressedRoles, constraints.toByteArray()));
    }

    @Override
    @SuppressWarnings("deprecation")
    public Status updateFramework(FrameworkInfo framework, Collection<String> suppressedRoles) {
        return update(new Registration(framework, credential, suppressedRoles, new byte[0]));
    }

    private Status revive(Collection<String> roles) {
        return session.ifRunning(registration -> {
            registration.revive(roles);
            session.send(CallType.REVIVE, CallBodies.roles(roles));
        });
    }

    private Status suppress(Collection<String> roles) {
        return session.ifRunning(registration -> {
            registration.suppress(roles);
            session.send(CallType.SUPPRESS, CallBodies.roles(roles));
        });
    }

    private Status update(Registration next) {
        return session.ifRunning(registration -> session.update(next));
    }

    private Status send(CallType type, ProtoWriter body) {
        return session.ifRunning(registration -> session.send(type, body));
    }
}
