package io.moorage.agent.runtime.health;

import io.moorage.api.CheckInfo;
import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.HealthCheck;
import io.moorage.api.HealthResult;
import io.moorage.api.containerizer.ContainerConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The probes of one container for one purpose, its health or its check; they come one after the other. */
final class Watch {
    /** A program that starts within this time is never shown as failing its check. */
    private static final Duration SLOW_START = Duration.ofSeconds(5);

    private final ContainerConfig container;
    private final ProbeHosts hosts;
    private final CheckInfo schedule;
    private final AtomicLong startedNanos = new AtomicLong(System.nanoTime());
    private volatile long thawedNanos = System.nanoTime();
    private volatile @Nullable HealthTally tally;
    private final CheckTally found;
    private final ProbePace pace;
    private volatile boolean over;
    private volatile HealthResult health;
    private volatile boolean readsBody;

    private Watch(
            ContainerConfig container,
            ProbeHosts hosts,
            CheckInfo schedule,
            @Nullable HealthTally tally,
            Optional<CheckStatus> last) {
        found = new CheckTally(schedule, last);
        pace = new ProbePace(schedule, tally == null ? found.passing() : tally.everHealthy());
        this.container = container;
        this.schedule = schedule;
        this.tally = tally;
        health = HealthResult.of(passing());
        readsBody = !schedule.reportBodyUntil().isEmpty();
        this.hosts = hosts;
    }

    static Watch ofHealth(ContainerConfig container, ProbeHosts hosts, HealthTally tally) {
        var check = tally.check();
        var schedule = new CheckInfo(check.probe(), check.delay(), check.interval(), check.timeout());
        if (check.quickStart()) {
            schedule = check.startInterval().map(schedule::withStartInterval).orElse(schedule.withQuickStart());
        }
        return new Watch(container, hosts, schedule, tally, Optional.empty());
    }

    static Watch ofCheck(ContainerConfig container, ProbeHosts hosts, CheckInfo check, Optional<CheckStatus> last) {
        return new Watch(container, hosts, check, null, last);
    }

    ContainerId id() {
        return container.containerId();
    }

    Duration delay() {
        return pace.delay();
    }

    Duration timeout() {
        return schedule.timeout();
    }

    boolean urgent() {
        return pace.urgent();
    }

    Duration pause(int urgentChecks) {
        return pace.pause(sinceStart(), urgentChecks);
    }

    private Duration sinceStart() {
        return Duration.ofNanos(System.nanoTime() - startedNanos.get());
    }

    void thawed(long frozenAtNanos) {
        long now = System.nanoTime();
        thawedNanos = now;
        startedNanos.updateAndGet(start -> start + Math.min(now - frozenAtNanos, now - start));
    }

    boolean thawedAfter(long nanos) {
        return thawedNanos - nanos > 0;
    }

    /** Whether the task is to be killed for what this found. */
    boolean over() {
        return over;
    }

    ProbeResult probe(CommandProbes commands) {
        var timeout = schedule.timeout();
        return switch (schedule.probe()) {
            case HealthCheck.Http http ->
                HttpProbe.run(
                        hosts(http.port()), http, timeout, readsBody, port -> hosts.owns(container, http.port(), port));
            case HealthCheck.Tcp tcp -> connect(tcp.port());
            case HealthCheck.Command command -> commands.run(container, command.command(), timeout);
        };
    }

    private ProbeResult connect(int port) {
        var result = TcpProbe.run(hosts(port), port, schedule.timeout(), hosts.owns(container, port, port));
        return containerPort(port)
                .filter(inside -> result.works()
                        && ProbeHosts.isPublished(container, port)
                        && !inside.listens(hosts(port).findFirst().orElseThrow(), port))
                .map(inside -> new ProbeResult(
                        new CheckStatus.Tcp(Optional.of(false)),
                        Optional.of("Nothing listens on port %d of the container".formatted(inside.port()))))
                .orElse(result);
    }

    /** Checks without a quick start trust the published port, as in Mesos. */
    private Optional<ContainerPort> containerPort(int port) {
        return schedule.quickStart()
                ? ContainerPort.of(container, hosts.containerIp(), port, hosts.pid())
                : Optional.empty();
    }

    private String problem(ProbeResult result) {
        var inside = switch (schedule.probe()) {
            case HealthCheck.Http http -> containerPort(http.port());
            case HealthCheck.Tcp tcp -> containerPort(tcp.port());
            case HealthCheck.Command command -> Optional.<ContainerPort>empty();
        };
        return inside.map(port -> port.explain(result)).orElse(result).problem().orElse("");
    }

    private Stream<String> hosts(int port) {
        var now = tally;
        return hosts.of(container, port, now != null && now.check().ipv6());
    }

    /** What is to be told of a result. */
    Optional<HealthReport> observe(ProbeResult result) {
        var before = tally;
        if (!pace.counts(before == null ? found.passes(result.found()) : result.works(), sinceStart())) {
            return Optional.empty();
        }
        if (before == null) {
            if (result.found() instanceof CheckStatus.Http http
                    && http.statusCode()
                            .filter(schedule.reportBodyUntil()::contains)
                            .isPresent()) {
                readsBody = false;
            }
            return found.observe(result.found())
                    ? Optional.of(new HealthReport.Found(id(), result.found()))
                    : Optional.empty();
        }
        if (before.check().ignoreHttp1xx() && result.informational()) {
            return Optional.empty();
        }
        var step = before.observe(result.works(), sinceStart());
        tally = step.next();
        if (!result.works()
                && step.verdict() == HealthTally.Verdict.NOTHING
                && schedule.quickStart()
                && sinceStart().compareTo(SLOW_START) >= 0) {
            return explainSlowStart(problem(result));
        }
        var problem = step.verdict() == HealthTally.Verdict.NOTHING ? "" : problem(result);
        if (result.works()) {
            health = health.afterSuccess(Instant.now());
        } else if (step.verdict() != HealthTally.Verdict.NOTHING) {
            health = health.afterFailure(Instant.now(), problem);
        }
        over = step.verdict() == HealthTally.Verdict.KILL;
        return switch (step.verdict()) {
            case NOTHING -> Optional.empty();
            case HEALTHY -> Optional.of(new HealthReport.Healthy(id()));
            case UNHEALTHY, KILL ->
                Optional.of(new HealthReport.Unhealthy(id(), step.next().consecutiveFailures(), over, problem));
        };
    }

    /** Reports each new cause of a failure in the grace period, without counting the failure. */
    private Optional<HealthReport> explainSlowStart(String problem) {
        var cause = health.afterFailure(Instant.now(), problem);
        if (cause.lastFailureCause().equals(health.lastFailureCause())) {
            return Optional.empty();
        }
        health = new HealthResult(
                false, 0, cause.firstSuccess(), cause.lastSuccess(), cause.lastFailure(), cause.lastFailureCause());
        return Optional.of(new HealthReport.Unhealthy(id(), 0, false, problem));
    }

    /** Returns whether this is a passing health check, or a general check, which does not affect health. */
    boolean passing() {
        var now = tally;
        return now == null || (now.everHealthy() && now.consecutiveFailures() == 0);
    }

    /** Returns the state of a health check; empty for a general check. */
    Optional<HealthResult> health() {
        return tally == null ? Optional.empty() : Optional.of(health);
    }
}
