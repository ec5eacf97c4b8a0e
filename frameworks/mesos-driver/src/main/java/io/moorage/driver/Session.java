package io.moorage.driver;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.mesos.Protos.Filters;
import org.apache.mesos.Protos.FrameworkID;
import org.apache.mesos.Protos.MasterInfo;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.OfferID;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.Scheduler;
import org.apache.mesos.SchedulerDriver;
import org.jspecify.annotations.Nullable;

/**
 * The state of one driver, following Mesos' {@code src/sched/sched.cpp}.
 *
 * <p>Its monitor guards the state and is never held during a callback or a request. Each of those has its own queue.
 */
final class Session {
    private static final Logger LOG = Logger.getLogger(Session.class.getName());
    private static final int QUEUED_CALLS_MAX = 250_000;
    private static final long STOP_SECONDS_MAX = 10;

    interface Callback {
        void invoke(Scheduler scheduler, SchedulerDriver driver);
    }

    private final Consumer<Callback> invoker;
    private final boolean implicitAcknowledgements;
    private final SerialQueue callbacks = new SerialQueue("mesos-driver-callbacks");
    private final SerialQueue calls = new SerialQueue("mesos-driver-calls");
    private final CompletableFuture<Boolean> terminated = new CompletableFuture<>();
    private final Set<OfferID> heldOffers = new LinkedHashSet<>();
    private Status status = Status.DRIVER_NOT_STARTED;
    private Registration registration;
    private @Nullable Subscription subscription;
    private byte[] subscribedWith = new byte[0];
    private boolean connected;
    private boolean everConnected;

    Session(Consumer<Callback> invoker, Registration registration, boolean implicitAcknowledgements) {
        this.invoker = invoker;
        this.registration = registration;
        this.implicitAcknowledgements = implicitAcknowledgements;
    }

    synchronized Status status() {
        return status;
    }

    boolean isRunning() {
        return status() == Status.DRIVER_RUNNING;
    }

    synchronized Status start(Subscriber subscriber) {
        if (status == Status.DRIVER_NOT_STARTED) {
            status = Status.DRIVER_RUNNING;
            Thread thread = new Thread(subscriber, "mesos-driver-events");
            thread.setDaemon(true);
            thread.start();
        }
        return status;
    }

    /** Reports a configuration error on the caller's thread, as libmesos does. */
    Status failToStart(String message) {
        synchronized (this) {
            if (status != Status.DRIVER_NOT_STARTED) {
                return status;
            }
            status = Status.DRIVER_ABORTED;
        }
        terminated.complete(true);
        invoke((scheduler, driver) -> scheduler.error(driver, message));
        return Status.DRIVER_ABORTED;
    }

    Status stop(boolean failover) {
        Status before;
        synchronized (this) {
            before = status;
            if (before == Status.DRIVER_NOT_STARTED || before == Status.DRIVER_STOPPED) {
                return before;
            }
            status = Status.DRIVER_STOPPED;
            if (!failover) {
                send(CallType.TEARDOWN, new ProtoWriter());
            }
        }
        // The JVM often exits next, which would lose the queued calls.
        if (!calls.drain(STOP_SECONDS_MAX)) {
            LOG.warning("The driver stopped before the master confirmed its last calls.");
        }
        closeSubscription();
        terminate();
        return before == Status.DRIVER_ABORTED ? before : Status.DRIVER_STOPPED;
    }

    /** The HTTP API cannot deactivate a framework. The stream stays open so that a later stop can tear it down. */
    synchronized Status abort() {
        if (isRunning()) {
            status = Status.DRIVER_ABORTED;
            send(CallType.SUPPRESS, new ProtoWriter());
            declineHeldOffers();
            if (!connected) {
                closeSubscription();
            }
            terminate();
        }
        return status;
    }

    /** Aborts the driver, then calls {@code error}, and only then releases {@code join}. */
    void fail(String message) {
        deliver((scheduler, driver) -> {
            abort();
            scheduler.error(driver, message);
        });
    }

    Status join() {
        if (status() != Status.DRIVER_NOT_STARTED) {
            terminated.join();
        }
        return status();
    }

    /** Runs a driver method under the monitor if the driver is running. */
    synchronized Status ifRunning(Consumer<Registration> action) {
        if (isRunning()) {
            action.accept(registration);
        }
        return status;
    }

    synchronized void update(Registration next) {
        if (!registration.framework().hasId()) {
            fail("Cannot update the framework before it is registered.");
        } else if (!registration.framework().getId().equals(next.framework().getId())) {
            fail("Cannot update the framework: its 'id' must be '"
                    + registration.framework().getId().getValue() + "'.");
        } else {
            registration = next;
            send(CallType.UPDATE_FRAMEWORK, next.body());
        }
    }

    void acknowledgeExplicitly(TaskStatus update) {
        if (implicitAcknowledgements) {
            throw new IllegalStateException(
                    "Cannot call acknowledgeStatusUpdate: Implicit acknowledgements are enabled");
        }
        acknowledge(update);
    }

    synchronized void release(Collection<OfferID> offers) {
        offers.forEach(heldOffers::remove);
    }

    void send(CallType type, ProtoWriter body) {
        send(type, body, () -> {});
    }

    /** Queues a call for the current subscription. No call carries over to the next one. */
    synchronized void send(CallType type, ProtoWriter body, Runnable onUndelivered) {
        Subscription current = subscription;
        if (calls.size() >= QUEUED_CALLS_MAX) {
            closeSubscription();
            onUndelivered.run();
        } else if (!connected || current == null) {
            onUndelivered.run();
        } else {
            byte[] call = type.encode(registration.framework(), body);
            calls.add(() -> {
                if (!current.send(call, response -> invalid(type, response))) {
                    onUndelivered.run();
                }
            });
        }
    }

    /** Returns the SUBSCRIBE call for a new attempt, or nothing if the driver is no longer running. */
    Optional<byte[]> subscribing(Subscription next) {
        // A queued error must take effect first, or a replaced scheduler would take its framework back.
        awaitCallbacks();
        synchronized (this) {
            subscription = next;
            subscribedWith = registration.body().toByteArray();
            return isRunning()
                    ? Optional.of(CallType.SUBSCRIBE.encode(registration.framework(), registration.body()))
                    : Optional.empty();
        }
    }

    synchronized void subscribed(FrameworkID id, MasterInfo master) {
        boolean changedMeanwhile =
                !Arrays.equals(subscribedWith, registration.body().toByteArray());
        registration.assign(id);
        connected = true;
        if (changedMeanwhile) {
            send(CallType.UPDATE_FRAMEWORK, registration.body());
        }
        if (everConnected) {
            deliver((scheduler, driver) -> scheduler.reregistered(driver, master));
        } else {
            deliver((scheduler, driver) -> scheduler.registered(driver, id, master));
        }
        everConnected = true;
    }

    synchronized void disconnected() {
        heldOffers.clear();
        if (connected) {
            connected = false;
            deliver(Scheduler::disconnected);
        }
    }

    /** Handles an ERROR event, after which the master accepts no calls. */
    synchronized void rejected(String message) {
        connected = false;
        fail(message);
    }

    synchronized void offered(List<Offer> offers) {
        offers.forEach(offer -> heldOffers.add(offer.getId()));
        if (status == Status.DRIVER_ABORTED) {
            declineHeldOffers();
        }
        deliver((scheduler, driver) -> scheduler.resourceOffers(driver, offers));
    }

    synchronized void rescinded(OfferID offer) {
        heldOffers.remove(offer);
        deliver((scheduler, driver) -> scheduler.offerRescinded(driver, offer));
    }

    void updated(TaskStatus update) {
        deliver((scheduler, driver) -> {
            scheduler.statusUpdate(driver, update);
            if (implicitAcknowledgements && isRunning()) {
                acknowledge(update);
            }
        });
    }

    void deliver(Callback callback) {
        callbacks.add(() -> {
            if (isRunning()) {
                invoke(callback);
            }
        });
    }

    /** Blocks until the scheduler has caught up, so that events do not accumulate in memory. */
    void awaitCallbacks() {
        callbacks.drain(Long.MAX_VALUE);
    }

    private void invoke(Callback callback) {
        try {
            invoker.accept(callback);
        } catch (Throwable e) {
            LOG.log(Level.SEVERE, "A scheduler callback failed; aborting the driver.", e);
            abort();
        }
    }

    private void acknowledge(TaskStatus update) {
        CallBodies.acknowledge(update).ifPresent(body -> send(CallType.ACKNOWLEDGE, body));
    }

    private void invalid(CallType type, String response) {
        String message = "The master rejected a call of type " + type + ": " + response;
        LOG.warning(message);
        if (type == CallType.UPDATE_FRAMEWORK) {
            fail(message);
        }
    }

    private void declineHeldOffers() {
        if (!heldOffers.isEmpty()) {
            send(CallType.DECLINE, CallBodies.decline(heldOffers, Filters.getDefaultInstance()));
            heldOffers.clear();
        }
    }

    private synchronized void closeSubscription() {
        if (subscription != null) {
            subscription.close();
        }
    }

    private void terminate() {
        calls.add(() -> callbacks.add(() -> terminated.complete(true)));
        calls.releaseThread();
        callbacks.releaseThread();
    }
}
