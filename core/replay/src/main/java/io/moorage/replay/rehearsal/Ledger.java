package io.moorage.replay.rehearsal;

import io.moorage.api.Resources;
import io.moorage.replay.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the events of a replay or a recording, so that both are measured alike. Times are seconds; earlier ones count as 0. */
final class Ledger {
    private static final int STEPS = 240;
    private static final double HOUR = 3600;

    private final History.Header header;
    private final Map<String, Tally> roles = new TreeMap<>();
    private final Tally all = new Tally();
    private final List<Span> requests = new ArrayList<>();
    private final List<Span> capacity = new ArrayList<>();
    private final List<Span> prices = new ArrayList<>();
    private double firstSubmission = Double.POSITIVE_INFINITY;
    private int rented;

    private record Span(double from, double to, Map<String, Double> amounts) {
        static final String COUNT = "";

        double amount(String name) {
            return name.equals(COUNT) ? 1 : amounts.getOrDefault(name, 0.0);
        }

        double secondsWithin(double begin, double end) {
            return Math.max(0, Math.min(to, end) - Math.max(from, begin));
        }
    }

    private static final class Tally {
        final List<Span> waits = new ArrayList<>();
        int evictions;
        double lastEnd;
    }

    Ledger(History.Header header) {
        this.header = header;
    }

    /** @param launched infinite for a task that never started */
    void waited(String role, double ready, double launched) {
        var wait = new Span(Math.max(0, ready), Math.max(0, launched), Map.of());
        tallies(role).forEach(tally -> tally.waits.add(wait));
    }

    void finished(String role, double submitted, double end) {
        firstSubmission = Math.min(firstSubmission, submitted);
        tallies(role).forEach(tally -> tally.lastEnd = Math.max(tally.lastEnd, end));
    }

    void evicted(String role) {
        tallies(role).forEach(tally -> tally.evictions++);
    }

    void held(double from, double to, Map<String, Double> resources) {
        requests.add(new Span(from, to, resources));
    }

    /** @param rent the price of an hour, if a pool rented the machine */
    void machine(Fleet.Stay stay, Optional<Double> rent) {
        double price = rent.orElseGet(() -> header.prices().entrySet().stream()
                .mapToDouble(one -> one.getValue()
                        * stay.resources().getOrDefault(one.getKey(), 0.0)
                        / (one.getKey().matches("mem|disk") ? 1024 : 1))
                .sum());
        capacity.add(new Span(stay.from(), stay.to(), stay.resources()));
        prices.add(new Span(stay.from(), stay.to(), Map.of("price", price)));
        rented += rent.isPresent() ? 1 : 0;
    }

    private List<Tally> tallies(String role) {
        return List.of(all, roles.computeIfAbsent(role, name -> new Tally()));
    }

    Outcome outcome() {
        double seconds = Math.max(1, Math.max(header.seconds(), all.lastEnd));
        var utilization = new TreeMap<String, Double>();
        for (var name : List.of(Resources.CPUS, Resources.MEM, Resources.GPUS)) {
            double offered = integral(capacity, name, seconds);
            if (offered > 0) {
                utilization.put(name, integral(requests, name, seconds) / offered);
            }
        }
        var byRole = new TreeMap<String, Outcome.Waits>();
        roles.forEach((role, tally) -> byRole.put(role, waits(tally)));
        return new Outcome(
                seconds,
                waits(all),
                byRole,
                utilization,
                peak(capacity),
                rented,
                integral(capacity, Span.COUNT, seconds) / HOUR,
                integral(prices, "price", seconds) / HOUR,
                new Outcome.Series(
                        steps(requests, Resources.CPUS, seconds),
                        steps(all.waits, Span.COUNT, seconds),
                        steps(capacity, Span.COUNT, seconds)));
    }

    private Outcome.Waits waits(Tally tally) {
        var seconds = tally.waits.stream()
                .mapToDouble(wait -> wait.to() - wait.from())
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        return new Outcome.Waits(
                seconds.length,
                tally.waits.size() - seconds.length,
                tally.evictions,
                Arrays.stream(seconds).average().orElse(0),
                seconds.length == 0 ? 0 : seconds[(int) Math.ceil(0.99 * seconds.length) - 1],
                Math.max(0, tally.lastEnd - firstSubmission));
    }

    private static double integral(List<Span> spans, String name, double seconds) {
        return spans.stream()
                .mapToDouble(span -> span.amount(name) * span.secondsWithin(0, seconds))
                .sum();
    }

    private static int peak(List<Span> spans) {
        var changes = new TreeMap<Double, Integer>();
        for (var span : spans) {
            changes.merge(span.from(), 1, Integer::sum);
            changes.merge(span.to(), -1, Integer::sum);
        }
        int now = 0;
        int peak = 0;
        for (int change : changes.values()) {
            now += change;
            peak = Math.max(peak, now);
        }
        return peak;
    }

    private static List<Double> steps(List<Span> spans, String name, double seconds) {
        var means = new double[STEPS];
        double step = seconds / STEPS;
        for (var span : spans) {
            for (int i = (int) Math.max(0, span.from() / step); i < STEPS && i * step < span.to(); i++) {
                means[i] += span.amount(name) * span.secondsWithin(i * step, (i + 1) * step) / step;
            }
        }
        return Arrays.stream(means).boxed().toList();
    }
}
