package io.moorage.spark;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.SchedulerDriver;
import org.apache.spark.SparkContext;
import org.apache.spark.deploy.security.HadoopDelegationTokenManager;
import org.apache.spark.resource.ResourceProfile;
import org.apache.spark.rpc.RpcAddress;
import org.apache.spark.scheduler.ExecutorDecommissionInfo;
import org.apache.spark.scheduler.ExecutorExited;
import org.apache.spark.scheduler.TaskSchedulerImpl;
import org.apache.spark.scheduler.cluster.CoarseGrainedSchedulerBackend;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.collection.immutable.Map;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/** The adapter between Spark's scheduler and an {@link ExecutorScheduler}. */
final class MoorageBackend extends CoarseGrainedSchedulerBackend {
    private static final Logger LOG = LoggerFactory.getLogger(MoorageBackend.class);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PEER_WAIT_MAX = Duration.ofMinutes(2);
    private static final long RECONCILE_SECONDS = 15;
    private static final long LOSS_REASON_SECONDS = 30;

    private final TaskSchedulerImpl tasks;
    private final SparkContext context;
    private final String masters;
    private final ApplicationConfig config;
    private final Application application;
    private final Activity activity;
    private final ExecutorScheduler executors;
    private final SchedulerDriver driver;
    private final CompletableFuture<String> frameworkId = new CompletableFuture<>();
    private final boolean decommissionsOnStop;
    private volatile boolean stopped;

    MoorageBackend(TaskSchedulerImpl tasks, SparkContext context, String masters) {
        super(tasks, context.env().rpcEnv());
        this.tasks = tasks;
        this.context = context;
        this.masters = masters;
        config = new ApplicationConfig(context.conf());
        decommissionsOnStop = config.stopTimeout().isPresent();
        application = new SparkApplication();
        var clock = InstantSource.system();
        activity = new Activity(config.tasksPerExecutor(), clock);
        var pool = new ExecutorPool(config.failuresMax(), config.revocable(), clock);
        var handover = new Handover(pool, activity, config.executorsMin(), clock);
        executors = new ExecutorScheduler(pool, handover, config.executorResources(), application);
        var framework = config.framework(context.uiWebUrl());
        driver = config.credential()
                .map(credential -> new MesosSchedulerDriver(executors, framework, masters, credential))
                .orElseGet(() -> new MesosSchedulerDriver(executors, framework, masters));
    }

    @Override
    public void start() {
        super.start();
        context.listenerBus().addToManagementQueue(new ApplicationListener(executors, activity, driver));
        executors.resize(driver, config.initialExecutors());
        driver.start();
        try {
            LOG.info(
                    "Registered as framework '{}'. Each executor needs {}.",
                    frameworkId.get(config.connectSeconds(), TimeUnit.SECONDS),
                    config.executorResources());
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getMessage(), e);
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "Cannot register with master '%s' within %d s. Check the address and the warnings above."
                            .formatted(masters.replaceFirst("//.*@", "//"), config.connectSeconds()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while registering with the master.", e);
        }
        config.get(ApplicationConfig.DRIVER_ATTEMPT).ifPresent(this::removeEarlierAttempts);
        reconcilePeriodically();
        var watcher = new Thread(this::failOnAbort, "moorage-driver-watcher");
        watcher.setDaemon(true);
        watcher.start();
    }

    @Override
    public void stop() {
        stopped = true;
        try {
            executors.shutDown(driver);
            super.stop();
            // Executors that exit before the teardown delete their files and are recorded as finished.
            executors.awaitExits(EXIT_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            driver.stop();
        }
    }

    /** Runs in the superclass' constructor, so the endpoint reads this object's fields only later. */
    @Override
    public DriverEndpoint createDriverEndpoint() {
        return new EvictionAwareEndpoint();
    }

    /** Spark calls this only if Hadoop's security is on. Without it, executors cannot read Kerberos-protected data. */
    @Override
    public Option<HadoopDelegationTokenManager> createTokenManager() {
        return Option.apply(new HadoopDelegationTokenManager(conf(), context.hadoopConfiguration(), driverEndpoint()));
    }

    @Override
    public String applicationId() {
        return frameworkId.join();
    }

    @Override
    public boolean sufficientResourcesRegistered() {
        return totalRegisteredExecutors().get() >= config.initialExecutors() * minRegisteredRatio();
    }

    /** Released executors count, or the next job would have too few partitions to bring them back. */
    @Override
    public int defaultParallelism() {
        return conf().contains("spark.default.parallelism")
                ? super.defaultParallelism()
                : Math.max(super.defaultParallelism(), executors.sizeBeforeReleases() * config.cores());
    }

    /** Spark calls this for a barrier stage, which it submits only once the executors can run all of its tasks. */
    @Override
    public synchronized int maxNumConcurrentTasks(ResourceProfile profile) {
        executors.regrow(driver);
        return super.maxNumConcurrentTasks(profile);
    }

    /** Spark permits only the default resource profile on external cluster managers. */
    @Override
    public Future<Object> doRequestTotalExecutors(Map<ResourceProfile, Object> totals) {
        int total = CollectionConverters.asJava(totals).values().stream()
                .mapToInt(Integer.class::cast)
                .sum();
        executors.resize(driver, stopped ? 0 : Math.min(total, config.executorsMax()));
        return Future.successful(true);
    }

    @Override
    public Future<Object> doKillExecutors(Seq<String> ids) {
        for (var id : CollectionConverters.asJava(ids)) {
            executors.kill(driver, id);
            if (decommissionsOnStop) {
                // The executor gets no signal, and Spark does not decommission one that it is killing.
                removeExecutor(id, new ExecutorExited(-1, false, "The driver stopped it."));
            }
        }
        return Future.successful(true);
    }

    /**
     * Spark gives an executor's data up if no other can take it at once, so this waits for one until the deadline. It also waits
     * for an executor that is still starting, which Spark cannot decommission yet.
     */
    private void evacuateSoon(String executorId, Instant deadline) {
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> {
            if (stopped || !executors.contains(executorId)) {
                return;
            }
            boolean waits = Instant.now().isBefore(deadline)
                    && !hasStayingBlockManager()
                    && application.executorsWithData().contains(executorId);
            var reason = new ExecutorDecommissionInfo("Its agent is stopping it.", Option.empty());
            if (waits || !decommissionExecutor(executorId, reason, false, false)) {
                evacuateSoon(executorId, deadline);
            }
        });
    }

    private boolean hasStayingBlockManager() {
        return CollectionConverters.asJava(context.env().blockManager().master().getMemoryStatus()).keySet().stream()
                .anyMatch(store -> executors.stays(store.executorId()));
    }

    private void removeEarlierAttempts(String attempt) {
        try {
            var role = config.get("spark.moorage.role").orElse("*");
            DriverAttempt.parse(attempt)
                    .tearDownEarlier(new MasterApi(masters, config), role, applicationId())
                    .forEach(id -> LOG.info("Tore down framework '{}' of an earlier attempt.", id));
        } catch (IOException e) {
            LOG.warn("Cannot remove the executors of earlier attempts: {}", e.getMessage());
        }
    }

    /** An exception in a callback aborts the driver without calling {@code error}. */
    private void failOnAbort() {
        if (driver.join() == Status.DRIVER_ABORTED) {
            application.fail("Cannot manage executors: the scheduler driver aborted. See the error above.");
        }
    }

    private void reconcilePeriodically() {
        if (!stopped) {
            executors.reconcileUnsettled(driver);
            executors.updateDemand(driver);
            CompletableFuture.delayedExecutor(RECONCILE_SECONDS, TimeUnit.SECONDS)
                    .execute(this::reconcilePeriodically);
        }
    }

    /**
     * A preempted or evicted executor disconnects before its status update arrives, and Spark would count its tasks as failed. This
     * endpoint only disables the executor, and leaves the cause to the update.
     */
    private final class EvictionAwareEndpoint extends DriverEndpoint {
        @Override
        public void onDisconnected(RpcAddress address) {
            var executor = addressToExecutorId().get(address);
            if (executor.isDefined()) {
                disableExecutor(executor.get());
                CompletableFuture.delayedExecutor(LOSS_REASON_SECONDS, TimeUnit.SECONDS)
                        .execute(() -> stopWaiting(executor.get()));
            }
        }

        private void stopWaiting(String executorId) {
            if (executors.contains(executorId)) {
                application.executorExited(
                        executorId,
                        true,
                        "It disconnected, and its agent reported no cause within %d s.".formatted(LOSS_REASON_SECONDS));
            }
        }
    }

    private final class SparkApplication implements Application {
        private final ExecutorTasks launches = new ExecutorTasks(context, config);

        @Override
        public void registered(String id) {
            frameworkId.complete(id);
        }

        @Override
        public boolean excludes(String hostname) {
            return tasks.excludedNodes().contains(hostname);
        }

        @Override
        public TaskInfo.Builder task(String executorId, Offer offer) {
            LOG.info("Launching executor {} on '{}'.", executorId, offer.getHostname());
            return launches.task(executorId, offer);
        }

        @Override
        public Set<String> executorsWithData() {
            return stopped ? Set.of() : DataLocations.executors(context.env(), activity.isBusy());
        }

        /** Spark refuses to kill an executor that has just received a task. */
        @Override
        public void retire(String executorId, boolean idle) {
            if (stopped) {
                return;
            }
            LOG.info("Releasing {} executor {} for other work.", idle ? "idle" : "busy", executorId);
            var ids = CollectionConverters.asScala(List.of(executorId)).toSeq();
            if (!idle || killExecutors(ids, false, false, false).isEmpty()) {
                var reason = new ExecutorDecommissionInfo("Released for other work in the cluster.", Option.empty());
                decommissionExecutor(executorId, reason, false, false);
            }
        }

        @Override
        public void evacuate(String executorId) {
            config.stopTimeout().ifPresent(timeout -> {
                LOG.info("Executor {} is being stopped. It finishes its tasks and moves its data.", executorId);
                evacuateSoon(
                        executorId, Instant.now().plus(Collections.min(List.of(timeout.dividedBy(2), PEER_WAIT_MAX))));
            });
        }

        @Override
        public void executorExited(String executorId, boolean failed, String reason) {
            if (!stopped) {
                if (failed) {
                    LOG.warn("Executor {} failed. {}", executorId, reason);
                }
                removeExecutor(executorId, new ExecutorExited(-1, failed, reason));
            }
        }

        @Override
        public void fail(String message) {
            if (!frameworkId.completeExceptionally(new IOException(message)) && !stopped) {
                LOG.error(message);
                try {
                    tasks.error(message);
                } finally {
                    context.stopInNewThread();
                }
            }
        }
    }
}
