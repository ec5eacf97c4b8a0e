package io.moorage.service.engine;

import io.moorage.service.engine.ErrorComparison.Figures;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.Networking;
import io.moorage.service.traffic.Counts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Feeds the responses during one app's update to an {@link ErrorComparison}, and decides how long the old instances stay for it.
 *
 * <p>Only seconds in which both versions respond count. The previous version's earlier rate is no measure, because an outage of a shared
 * database would look like a bad release. The figures are not stored: the old instances are still there, so a new leader starts again.
 */
final class TrafficGuard {
    static final Duration REVIEW = Duration.ofSeconds(1);

    /** How long the old instances stay at most, counted while both versions serve. */
    private static final int KEEP_SECONDS_MAX = 60;

    private static final int KEEP_IF_SUSPECT_SECONDS_MAX = 300;

    /** A service with fewer requests in this time is quiet. A comparison would take too long, so nothing waits for it. */
    private static final int BUSY_REQUESTS_MIN = 10;

    private static final Duration BUSY_WINDOW = Duration.ofSeconds(15);

    /** The time until all proxies have reported a second. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(2);

    private final ServiceState state;
    private final App app;
    private final List<Instant> newConfigs;
    private final List<Instant> oldConfigs;
    private final ErrorComparison comparison;
    private Instant addedUntil;
    private int secondsTogether;
    private boolean together;
    private boolean busy;
    private boolean keepsOld;

    private TrafficGuard(ServiceState state, App app, App previous, double margin, Instant now) {
        this.state = state;
        this.app = app;
        newConfigs = VersionHistory.configs(app).toList();
        oldConfigs = VersionHistory.configs(previous)
                .filter(config -> !newConfigs.contains(config))
                .toList();
        comparison = new ErrorComparison(margin);
        addedUntil = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns whether the app's step compares errors now. A halted deployment is left to the user. */
    static boolean applies(App app, Deployment deployment, Deployment.Step step) {
        return step.comparison() != Deployment.Comparison.NONE
                && step.stage() == deployment.stage()
                && !deployment.halted()
                && app.definition().networking().ports().stream().anyMatch(TrafficGuard::hasStatuses)
                // Sticky clients do not give both versions the same traffic: one that repeats a bad request would
                // decide.
                && app.definition().networking().ports().stream()
                        .noneMatch(port -> port.exposure().proxy().sticky());
    }

    private static boolean hasStatuses(Networking.Port port) {
        return port.isServed()
                && (!port.exposure().routes().isEmpty()
                        || port.exposure().proxy().http());
    }

    static Optional<TrafficGuard> start(ServiceState state, App app, App previous, Instant now) {
        return app.rollout().errorMargin().map(margin -> new TrafficGuard(state, app, previous, margin, now));
    }

    /** Returns whether this guard still fits the app. Scaling starts another deployment, but keeps the evidence. */
    boolean isFor(App current) {
        return current.configVersion().equals(app.configVersion())
                && current.rollout().errorMargin().equals(app.rollout().errorMargin());
    }

    /** Adds the seconds that have been reported since the last call. */
    void review(Deployment deployment, Deployment.Step step, Instant now) {
        var until = now.minus(REPORT_DELAY).truncatedTo(ChronoUnit.SECONDS);
        if (Duration.between(addedUntil, until).abs().compareTo(BUSY_WINDOW) > 0) {
            addedUntil = until; // The clock has jumped.
        }
        while (addedUntil.isBefore(until) && !comparison.isWorse()) {
            var next = addedUntil.plusSeconds(1);
            var added = counts(newConfigs, addedUntil, next);
            var earlier = counts(oldConfigs, addedUntil, next);
            comparison.add(new Figures(added.requests(), added.errors(), earlier.requests(), earlier.errors(), 1));
            secondsTogether += together ? 1 : 0;
            addedUntil = next;
        }
        together = serves(newConfigs) && serves(oldConfigs);
        long requests = Stream.of(newConfigs, oldConfigs)
                .mapToLong(configs -> counts(configs, now.minus(BUSY_WINDOW), now.plusSeconds(1))
                        .requests())
                .sum();
        busy |= requests >= BUSY_REQUESTS_MIN;
        boolean hadTraffic = step.comparison() == Deployment.Comparison.HAS_TRAFFIC;
        if (busy && !hadTraffic) {
            state.put(deployment.withTraffic(step));
        }
        keepsOld = together && (comparison.isWorse() || ((busy ? requests > 0 : hadTraffic) && isUndecided()));
    }

    private boolean isUndecided() {
        return comparison.isSuspect()
                ? secondsTogether < KEEP_IF_SUSPECT_SECONDS_MAX
                : secondsTogether < KEEP_SECONDS_MAX && !comparison.hasEnoughRequests();
    }

    private boolean serves(List<Instant> configs) {
        return state.instances(app.id()).stream()
                .filter(Instance::serves)
                .anyMatch(instance -> configs.contains(instance.configVersion()));
    }

    private Counts counts(List<Instant> configs, Instant from, Instant to) {
        return configs.stream()
                .map(config -> state.traffic().counts(app.id(), config, from, to))
                .reduce(Counts.NONE, Counts::plus);
    }

    /** Returns whether the new instances must not replace old ones yet. */
    boolean keepsOld() {
        return keepsOld;
    }

    /** Returns why the update has failed. */
    Optional<String> failure() {
        return comparison.isWorse()
                ? Optional.of("The new version of '%s' %s"
                        .formatted(app.id(), comparison.recent().text()))
                : Optional.empty();
    }

    /** Returns why the old instances still run. */
    Optional<String> explain() {
        var total = comparison.total();
        return Optional.of("The old instances stay until the errors of both versions have been compared."
                        + (total.newErrors() == 0 ? "" : " So far, the new version " + total.text()))
                .filter(any -> keepsOld);
    }
}
