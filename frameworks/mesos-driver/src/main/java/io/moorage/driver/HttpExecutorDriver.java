package io.moorage.driver;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.mesos.Executor;
import org.apache.mesos.ExecutorDriver;
import org.apache.mesos.Protos.ExecutorInfo;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.SlaveInfo;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;
import org.jspecify.annotations.Nullable;

/**
 * An executor driver over the v1 executor API. Callbacks run in order on the thread that reads the events.
 *
 * <p>If the agent is lost, the executor gets {@code shutdown}: at once without checkpointing, and otherwise after
 * {@code MESOS_RECOVERY_TIMEOUT}. An update that the agent rejects aborts the driver.
 */
public class HttpExecutorDriver implements ExecutorDriver {
    private static final Logger LOG = Logger.getLogger(HttpExecutorDriver.class.getName());
    private static final long RETRY_MILLIS = 250;
    private static final int SUBSCRIBED = 1;
    private static final int LAUNCH = 2;
    private static final int KILL = 3;
    private static final int ACKNOWLEDGED = 4;
    private static final int MESSAGE = 5;
    private static final int ERROR = 6;
    private static final int SHUTDOWN = 7;
    private static final int LAUNCH_GROUP = 8;

    private final Executor executor;
    private final ExecutorEnvironment environment;
    private final ExecutorOutbox outbox;
    private final AtomicReference<Status> status = new AtomicReference<>(Status.DRIVER_NOT_STARTED);
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile Subscription subscription;
    private volatile @Nullable String error;
    private boolean registered;
    private boolean connected;
    private boolean shutDown;

    @SuppressWarnings("this-escape") // the outbox calls back only after start()
    protected HttpExecutorDriver(Executor executor, Map<String, String> variables) {
        this.executor = Objects.requireNonNull(executor, "executor");
        environment = new ExecutorEnvironment(variables);
        subscription = environment.newSubscription();
        outbox = new ExecutorOutbox(environment, this::fail);
    }

    @Override
    public Status start() {
        if (!status.compareAndSet(Status.DRIVER_NOT_STARTED, Status.DRIVER_RUNNING)) {
            return status();
        }
        Thread thread = new Thread(this::serve, "mesos-executor-events");
        thread.setDaemon(true);
        thread.start();
        return Status.DRIVER_RUNNING;
    }

    @Override
    public Status stop() {
        return status.compareAndSet(Status.DRIVER_ABORTED, Status.DRIVER_STOPPED)
                ? Status.DRIVER_ABORTED
                : finish(Status.DRIVER_STOPPED);
    }

    @Override
    public Status abort() {
        return finish(Status.DRIVER_ABORTED);
    }

    @Override
    public Status join() {
        try {
            if (status() != Status.DRIVER_NOT_STARTED) {
                finished.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return status();
    }

    @Override
    public Status run() {
        Status started = start();
        return started == Status.DRIVER_RUNNING ? join() : started;
    }

    @Override
    public Status sendStatusUpdate(TaskStatus update) {
        if (running()) {
            if (update.getState() == TaskState.TASK_STAGING) {
                fail("An executor cannot report TASK_STAGING.");
            } else {
                outbox.update(update);
            }
        }
        return status();
    }

    @Override
    public Status sendFrameworkMessage(byte[] data) {
        if (running()) {
            outbox.message(data);
        }
        return status();
    }

    private Status status() {
        return Objects.requireNonNull(status.get());
    }

    private boolean running() {
        return status() == Status.DRIVER_RUNNING && error == null;
    }

    private Status finish(Status outcome) {
        if (status.compareAndSet(Status.DRIVER_RUNNING, outcome)) {
            outbox.drain();
            subscription.close();
            finished.countDown();
        }
        return status();
    }

    /** Makes the event thread report the error and abort. */
    private void fail(String message) {
        error = message;
        subscription.close();
    }

    private void serve() {
        try {
            stayConnected();
            if (error != null) {
                executor.error(this, error);
            } else if (running() && !shutDown) {
                executor.shutdown(this);
            }
        } catch (InterruptedException | RuntimeException e) {
            LOG.log(Level.SEVERE, "Aborting the executor driver.", e);
        } finally {
            finish(Status.DRIVER_ABORTED);
        }
    }

    private void stayConnected() throws InterruptedException {
        long lostAt = System.nanoTime();
        boolean retry;
        do {
            boolean busy = readEvents();
            if (connected) {
                connected = false;
                lostAt = System.nanoTime();
                if (running() && !shutDown && environment.recoveryNanos > 0) {
                    executor.disconnected(this);
                }
            }
            retry = running() && !shutDown && (busy || System.nanoTime() - lostAt < environment.recoveryNanos);
        } while (retry && !finished.await(RETRY_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** Subscribes and handles events until the stream closes. Returns whether the agent asked for a retry. */
    private boolean readEvents() {
        try (Subscription current = environment.newSubscription()) {
            subscription = current;
            if (!running()) {
                return false;
            }
            Response response = current.open(outbox.subscribe());
            if (response.status() != 200) {
                if (response.status() != 503) {
                    fail("The agent rejected the subscription: " + response.describe());
                }
                return response.status() == 503;
            }
            current.expectHeartbeats(0);
            // Reading continues after stop(), which closes the stream once the queued calls are sent.
            while (true) {
                ProtoFields event = new ProtoFields(response.nextRecord());
                if (running() && !shutDown) {
                    dispatch(event);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.FINE, "The connection to the agent is closed.", e);
            return false;
        }
    }

    private void dispatch(ProtoFields event) throws IOException {
        switch ((int) event.number(1)) {
            case SUBSCRIBED:
                subscribed(event.message(2));
                break;
            case ACKNOWLEDGED:
                outbox.acknowledged(
                        TaskID.parseFrom(event.message(3).bytes(1)),
                        event.message(3).bytes(2));
                break;
            case LAUNCH:
                TaskInfo task = TaskInfo.parseFrom(event.message(4).bytes(1));
                outbox.received(task);
                executor.launchTask(this, task);
                break;
            case KILL:
                executor.killTask(this, TaskID.parseFrom(event.message(5).bytes(1)));
                break;
            case MESSAGE:
                executor.frameworkMessage(this, event.message(6).bytes(1));
                break;
            case ERROR:
                fail(new String(event.message(7).bytes(1), StandardCharsets.UTF_8));
                break;
            case LAUNCH_GROUP:
                fail("The Executor interface cannot receive task groups. Launch the tasks individually.");
                break;
            case SHUTDOWN:
                shutDown = true;
                executor.shutdown(this);
                break;
            default:
                break;
        }
    }

    private void subscribed(ProtoFields body) throws IOException {
        connected = true;
        outbox.subscribed(subscription);
        SlaveInfo agent = SlaveInfo.parseFrom(body.bytes(3));
        if (registered) {
            executor.reregistered(this, agent);
        } else {
            registered = true;
            executor.registered(
                    this, ExecutorInfo.parseFrom(body.bytes(1)), FrameworkInfo.parseFrom(body.bytes(2)), agent);
        }
    }
}
