package io.moorage.agent.daemon.reclaim;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.AgentInput;
import io.moorage.agent.engine.LendingPause;
import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.HostSample;
import io.moorage.link.ReclaimEstimate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that samples the agent, calls the estimator and the QoS controller, and passes the results to the engine. */
public final class ReclaimLoop implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    static final Duration SCARCE_INTERVAL = Duration.ofMillis(200);

    /** However many tasks launch, the loop pauses for this long, and for a multiple of the time that a sample took. */
    private static final Duration PAUSE_MIN = Duration.ofMillis(100);

    private static final int PAUSE_FACTOR = 5;
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);
    private static final double MEMORY_MARGIN_RATIO = 0.1;
    private static final int TEXT_LENGTH_MAX = 1_000;
    private static final int HOLDBACKS_MAX = 4;
    private static final Logger LOG = LoggerFactory.getLogger(ReclaimLoop.class);

    private final Optional<ReclaimHost> host;
    private final Supplier<AgentImage> image;
    private final Consumer<AgentInput> engine;
    private final Path dataDirectory;
    private final HostSampler sampler = new HostSampler();
    private final LendingPause lendingPause = new LendingPause();
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread = Thread.ofPlatform().daemon().name("reclaim").unstarted(this::run);
    private Optional<Duration> lastSampleTime = Optional.empty();
    private volatile Optional<ReclaimEstimate> published = Optional.empty();

    /** @param host empty if reclaim is disabled */
    public ReclaimLoop(
            Optional<ReclaimHost> host, Supplier<AgentImage> image, Consumer<AgentInput> engine, Path dataDirectory) {
        this.host = host;
        this.image = image;
        this.engine = engine;
        this.dataDirectory = dataDirectory;
    }

    public void start() {
        if (host.isPresent()) {
            thread.start();
        } else {
            publish(ReclaimEstimate.off("it is disabled by --no-reclaim"));
        }
    }

    /** Takes the next sample early if the launch of a container can affect revocable work. Does not block. */
    public void launching() {
        if (image.get().used().anyRevocable() || !reclaimed().isEmpty()) {
            wakeUps.release();
        }
    }

    /** Pauses lending. Call it before the exit is reported, so that the master does not offer what the victim frees. */
    public synchronized void evictedByKernel() {
        lendingPause.evictedByKernel();
        published.filter(known -> known.offReason().isEmpty()).ifPresent(known -> publish(known.withPaused(true)));
    }

    /** Returns the newest estimate's plain amounts. */
    public Resources reclaimed() {
        return published.map(ReclaimEstimate::reclaimed).orElse(Resources.NONE);
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(PAUSE_MAX.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (true) {
                wakeUps.drainPermits();
                long start = System.nanoTime();
                var interval = step(Duration.ofNanos(start), Instant.now());
                long pause = Math.clamp(
                        (System.nanoTime() - start) * PAUSE_FACTOR, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos());
                TimeUnit.NANOSECONDS.sleep(pause);
                if (wakeUps.tryAcquire(interval.toNanos() - pause, TimeUnit.NANOSECONDS)
                        && !image.get().used().anyRevocable()) {
                    // There is nothing to evict, so the sample need not compete with the launch.
                    Thread.sleep(PAUSE_MIN);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes one sample, acts on it, and returns the time until the next. */
    Duration step(Duration time, Instant now) {
        try {
            var current = image.get();
            var off = current.resources().anyRevocable()
                    ? Optional.of("the agent is configured with its own revocable resources")
                    : host.orElseThrow().offReason();
            if (off.isPresent()) {
                publish(ReclaimEstimate.off(transmittable(off.get())));
                return INTERVAL;
            }
            var sample = sample(current, time, now);
            return decide(sample, now) && memoryIsScarce(sample) ? SCARCE_INTERVAL : INTERVAL;
        } catch (RuntimeException e) {
            LOG.debug("Cannot sample the agent.", e);
            publish(ReclaimEstimate.off(transmittable("the agent cannot measure its tasks: " + e)));
            return INTERVAL;
        }
    }

    private HostSample sample(AgentImage current, Duration time, Instant now) {
        var interval = lastSampleTime.map(time::minus).orElse(INTERVAL);
        lastSampleTime = Optional.of(time);
        var held = current.heldContainers();
        var containers = sampler.sample(
                held,
                held.isEmpty() ? pid -> Optional.empty() : host.orElseThrow().readings(),
                time,
                now);
        return new HostSample(
                time,
                interval,
                current.resources().scalars(),
                host.orElseThrow().memAvailableBytes(),
                containers);
    }

    /** Returns false if a plugin is being loaded or has just failed. Until the next sample, nothing changes then. */
    private boolean decide(HostSample sample, Instant now) {
        var reclaimed = host.orElseThrow().estimate(sample);
        var evictions = reclaimed.flatMap(amounts -> host.orElseThrow().evictions(sample, amounts));
        if (evictions.isEmpty()) {
            return false;
        }
        var withheld = host.orElseThrow().holdbacks().stream()
                .limit(HOLDBACKS_MAX)
                .map(one -> new ReclaimEstimate.Withheld(
                        one.amounts().scalars().intersect(sample.requested()),
                        transmittable(one.cause()),
                        now.plus(one.remaining()).plusMillis(999).truncatedTo(ChronoUnit.SECONDS)))
                .toList();
        synchronized (this) {
            // The estimate goes first, so that the master does not offer what the victims free.
            publish(new ReclaimEstimate(
                    sample.requested(),
                    reclaimed.orElseThrow(),
                    Optional.empty(),
                    withheld,
                    lendingPause.observe(sample, evictions.get())));
        }
        // One input per container, so that repetitions cannot fill the engine's queue.
        var byContainer = new LinkedHashMap<ContainerId, Eviction>();
        evictions.get().forEach(one -> byContainer.merge(one.containerId(), one, (a, b) -> b.immediate() ? b : a));
        byContainer.forEach((id, one) ->
                engine.accept(new AgentInput.Evict(new Eviction(id, transmittable(one.cause()), one.immediate()))));
        return true;
    }

    /** Memory is scarce if it would nearly run out should all containers grow to their requests. */
    private static boolean memoryIsScarce(HostSample sample) {
        double capacity = bytes(sample.capacity());
        double used = 0;
        double growth = 0;
        for (var container : sample.containers()) {
            used += container.memBytes();
            growth += Math.max(0, bytes(container.requested()) - container.memBytes());
        }
        double available =
                Math.min(capacity - used, (double) sample.memAvailableBytes().orElse(Long.MAX_VALUE));
        return available - growth < capacity * MEMORY_MARGIN_RATIO
                && sample.containers().stream().anyMatch(ContainerSample::revocable);
    }

    private static double bytes(Resources resources) {
        return resources.units(Resources.MEM) * (1 << 20);
    }

    private synchronized void publish(ReclaimEstimate estimate) {
        boolean switched = !published.map(ReclaimEstimate::offReason).equals(Optional.of(estimate.offReason()));
        published = Optional.of(estimate);
        if (switched) {
            estimate.offReason()
                    .ifPresentOrElse(
                            reason -> LOG.info("Reclaim is off: {}.", reason), () -> LOG.info("Reclaim is on."));
            try {
                ReclaimStatusFile.write(dataDirectory, estimate.offReason());
            } catch (IOException e) {
                LOG.warn("Cannot record the state of reclaim for 'moor doctor': {}", e.toString());
            }
        }
        if (switched || estimate.offReason().isEmpty()) {
            engine.accept(new AgentInput.Estimated(estimate));
        }
    }

    /** Shortens a plugin's text. Encoding replaces unpaired surrogates, which the journal and the link reject. */
    private static String transmittable(String text) {
        var bytes = text.substring(0, Math.min(text.length(), TEXT_LENGTH_MAX)).getBytes(StandardCharsets.UTF_8);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
