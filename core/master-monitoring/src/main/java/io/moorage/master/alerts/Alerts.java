package io.moorage.master.alerts;

import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.plugins.StoredAlerts;
import io.moorage.master.membership.Membership;
import io.moorage.master.outbound.OperatorWebhook;
import io.moorage.master.server.MasterContext;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks for problems and sends them, on a thread of its own. Thread-safe. */
public final class Alerts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Alerts.class);

    /** Slack accepts one message a second. */
    private static final Duration TICK_MAX = Duration.ofSeconds(1);

    private static final int TICKS_PER_CHECK = 5;
    private static final int TICKS_PER_DELAY_MIN = 10;
    private static final int CHECK_SECONDS_MAX = 30;

    private final MasterContext master;
    private final LeaderAlert leader;
    private final Optional<String> clusterName;
    private final long createdNanos = System.nanoTime();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Supplier<Optional<AlertConfig>> config;
    private volatile Supplier<Future<Findings>> problems = () -> Future.failedFuture("The master has not started.");
    private volatile Optional<Term> term = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();

    private record Term(Epoch epoch, AlertQueue queue) {}

    public Alerts(
            MasterContext master,
            Membership membership,
            Path dataDir,
            Optional<String> clusterName,
            Supplier<Optional<AlertConfig>> config) {
        this.config = config;
        this.master = master;
        this.clusterName = clusterName;
        leader = new LeaderAlert(membership, dataDir.resolve("leader-alert.json"));
    }

    /** Sets the source of problems, which is created later because it lists this object's {@link #error}. */
    public void checkWith(Supplier<Future<Findings>> source) {
        problems = source;
    }

    public void start() {
        Thread.ofPlatform().daemon().name("alerts").start(this::run);
    }

    /** Returns why alerts are not being delivered. */
    public Optional<String> error() {
        return failure.or(() -> term.flatMap(current -> current.queue().error()));
    }

    Optional<OperatorWebhook> webhook() {
        return config.get().map(AlertConfig::webhook);
    }

    AlertBody body() {
        return new AlertBody(
                clusterName.orElseGet(() -> master.peers().members().getFirst().toString()));
    }

    private void run() {
        try {
            do {
                var chosen = config.get();
                if (chosen.isPresent()) {
                    send(chosen.get());
                    term = Optional.empty();
                    failure = Optional.empty();
                }
            } while (!closed.await(TICK_MAX.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when the settings change, or the master closes. */
    private void send(AlertConfig chosen) throws InterruptedException {
        LOG.info("Cluster problems are sent to the webhook at {}.", chosen.webhook());
        var own = new AlertQueue(chosen.delay(), leader.read(), leader::store, chosen.webhook()::post);
        long millis = Math.min(TICK_MAX.toMillis(), chosen.delay().toMillis() / TICKS_PER_DELAY_MIN);
        for (long tick = 0;
                !closed.await(millis, TimeUnit.MILLISECONDS) && config.get().equals(Optional.of(chosen));
                tick++) {
            try {
                own.observe(leader.check(), body(), elapsed(), Instant.now());
                own.deliver(elapsed(), Instant.now());
                var queue = leaderQueue(chosen);
                queue.ifPresent(leading -> leading.deliver(elapsed(), Instant.now()));
                if (queue.isPresent() && tick % TICKS_PER_CHECK == 0) {
                    var findings = problems.get()
                            .toCompletionStage()
                            .toCompletableFuture()
                            .get(CHECK_SECONDS_MAX, TimeUnit.SECONDS);
                    queue.get().observe(findings, body(), elapsed(), Instant.now());
                    failure = Optional.empty();
                }
            } catch (ExecutionException | TimeoutException | RuntimeException e) {
                if (failure.isEmpty() && closed.getCount() > 0) {
                    LOG.warn("Cannot check for alerts; retrying.", e);
                }
                failure = Optional.of("The check for problems failed. Read the leading master's log.");
            }
        }
    }

    /** Each leadership starts from the registry. */
    private Optional<AlertQueue> leaderQueue(AlertConfig chosen) {
        var published = master.loop().published();
        var leading = published.epoch().filter(epoch -> published.leads());
        if (!leading.equals(term.map(Term::epoch))) {
            term = leading.map(epoch -> new Term(
                    epoch,
                    new AlertQueue(
                            chosen.delay(),
                            StoredAlerts.read(published.state().decided()),
                            state -> store(epoch, state),
                            chosen.webhook()::post)));
        }
        return term.map(Term::queue);
    }

    private boolean store(Epoch epoch, Blob state) {
        boolean committed =
                StoredAlerts.read(master.loop().published().state().decided()).equals(state);
        if (!committed) {
            master.loop().offer(epoch, new Command.StoreAlerts(state));
        }
        return committed;
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - createdNanos);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
