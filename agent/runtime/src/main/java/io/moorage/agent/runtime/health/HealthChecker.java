package io.moorage.agent.runtime.health;

import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.HealthResult;
import io.moorage.api.containerizer.ContainerConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the health checks of containers and the checks that are only told: first after the delay, then an interval after every result. At most {@value #PROBES_MAX} probes at once;
 * more wait, so many hanging tasks make checks rarer, never the agent larger. May be used from any thread.
 */
public final class HealthChecker implements AutoCloseable {
    static final int PROBES_MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger(HealthChecker.class);

    private final String agentIp;
    private final String agentHostname;
    private final CommandProbes commands;
    private final HealthListener listener;
    private final Map<ContainerId, List<Watch>> watches = new ConcurrentHashMap<>();
    private final Map<ContainerId, Long> suspendedNanos = new ConcurrentHashMap<>();
    private final Set<Watch> urgent = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor timer;
    private final ExecutorService probes;

    /**
     * Creates a checker for the tasks of one agent.
     *
     * @param agentIp the address at which the ports of tasks are reachable
     * @param commands how commands of checks are run
     */
    public HealthChecker(String agentIp, String agentHostname, CommandProbes commands, HealthListener listener) {
        this.agentIp = agentIp;
        this.agentHostname = agentHostname;
        this.commands = commands;
        this.listener = listener;
        timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("health-timer").factory());
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        var pool = new ThreadPoolExecutor(
                PROBES_MAX,
                PROBES_MAX,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), // one entry per watch at most
                Thread.ofPlatform().daemon().name("health-probe-", 0).factory());
        pool.allowCoreThreadTimeOut(true);
        probes = pool;
    }

    /**
     * Begins the checks of a container that has just started, if its task wants any.
     *
     * @param ip of the container's own; empty for its host's
     */
    public void watch(ContainerConfig container, String ip) {
        watch(container, ip, 0, false, Optional.empty());
    }

    /**
     * Begins the checks of a container, or continues them after a restart of the agent.
     *
     * @param pid of the container's first process; 0 if unknown
     * @param healthy whether it was last reported as healthy
     * @param last the last reported result of its general check
     */
    public void watch(ContainerConfig container, String ip, long pid, boolean healthy, Optional<CheckStatus> last) {
        var hosts = new ProbeHosts(agentIp, agentHostname, ip, pid);
        var health = container.task().healthChecks().stream()
                .map(one -> Watch.ofHealth(
                        container, hosts, healthy ? HealthTally.resumed(one, true) : HealthTally.begin(one)))
                .toList();
        var check = container.task().check().map(info -> Watch.ofCheck(container, hosts, info, last));
        var both = Stream.concat(health.stream(), check.stream()).toList();
        if (!both.isEmpty() && watches.putIfAbsent(container.containerId(), both) == null) {
            both.forEach(watch -> after(watch.delay(), watch));
        }
    }

    /** Ends the checks of a container. A probe under way is not waited for, its result not told. */
    public void forget(ContainerId containerId) {
        watches.remove(containerId);
    }

    /** Sets whether a container is frozen. No probe that overlaps a freeze counts, and the grace period is extended. */
    public void suspend(ContainerId containerId, boolean suspended) {
        var since = suspendedNanos.computeIfAbsent(containerId, id -> System.nanoTime());
        if (!suspended) {
            watches.getOrDefault(containerId, List.of()).forEach(watch -> watch.thawed(since));
            suspendedNanos.remove(containerId);
        }
    }

    /** Returns the state of each health check of a container. It does not change while the listener handles a report. */
    public List<HealthResult> results(ContainerId containerId) {
        return watches.getOrDefault(containerId, List.of()).stream()
                .flatMap(watch -> watch.health().stream())
                .toList();
    }

    private boolean wanted(Watch watch) {
        return !watch.over() && watches.getOrDefault(watch.id(), List.of()).contains(watch);
    }

    private Duration pause(Watch watch) {
        if (watch.urgent()) {
            urgent.add(watch);
        } else {
            urgent.remove(watch);
        }
        return watch.pause(urgent.size());
    }

    private void after(Duration pause, Watch watch) {
        try {
            var unused =
                    timer.schedule(() -> probes.execute(() -> probe(watch)), pause.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("Health checks stopped because the agent is shutting down.");
        }
    }

    private void probe(Watch watch) {
        if (!wanted(watch)) {
            urgent.remove(watch);
            return;
        }
        if (suspendedNanos.containsKey(watch.id())) {
            after(pause(watch), watch);
            return;
        }
        long start = System.nanoTime();
        try {
            var result =
                    new PauseTolerantProbe(timer, System::nanoTime).run(watch.timeout(), () -> watch.probe(commands));
            if (wanted(watch) && !suspendedNanos.containsKey(watch.id()) && !watch.thawedAfter(start)) {
                report(watch, result);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("A health check was skipped because the agent is shutting down.");
        } catch (RuntimeException e) {
            LOG.error(
                    "Internal error in a health check of container '{}'. This is a bug.",
                    watch.id().value(),
                    e);
        }
        if (wanted(watch)) {
            after(pause(watch), watch);
        } else {
            urgent.remove(watch);
        }
    }

    @Override
    public void close() {
        watches.clear();
        timer.shutdownNow();
        probes.shutdownNow();
    }

    /** Reports every failure, but health only once all checks of the container pass. */
    private synchronized void report(Watch watch, ProbeResult result) {
        watch.observe(result)
                .filter(report -> !(report instanceof HealthReport.Healthy)
                        || watches.getOrDefault(watch.id(), List.of()).stream().allMatch(Watch::passing))
                .ifPresent(listener::on);
    }
}
