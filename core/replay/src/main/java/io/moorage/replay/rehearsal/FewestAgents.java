package io.moorage.replay.rehearsal;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The fewest agents on which no role's work waits longer than in another replay, and the replay on them. */
public record FewestAgents(int agents, Outcome outcome) {
    private static final double TOLERANCE = 1.05;

    /**
     * Returns empty if twice the scenario's agents are not enough.
     *
     * @param progress receives a line for each replay
     */
    public static Optional<FewestAgents> find(Scenario scenario, Outcome target, Consumer<String> progress) {
        // A task that never starts waits without limit.
        double waitMax = target.all().neverStarted() > 0
                ? Double.POSITIVE_INFINITY
                : target.roles().values().stream()
                        .mapToDouble(waits -> waits.started() * allowed(waits))
                        .sum();
        int most = 2 * Math.max(scenario.agents(), new Fleet(scenario.history).size()) + 1;
        return search(scenario.agents(), Math.min(Scenario.AGENTS_MAX, most), agents -> {
            var outcome = scenario.withAgents(agents).replay(waitMax).filter(result -> meets(result, target));
            progress.accept("%d agents: %s".formatted(agents, outcome.isPresent() ? "enough" : "too few"));
            return outcome.map(enough -> new FewestAgents(agents, enough));
        });
    }

    private static boolean meets(Outcome outcome, Outcome target) {
        return outcome.roles().entrySet().stream().allMatch(role -> {
            var before = Objects.requireNonNull(target.roles().get(role.getKey()));
            return role.getValue().neverStarted() <= before.neverStarted()
                    && role.getValue().meanSeconds() <= allowed(before);
        });
    }

    private static double allowed(Outcome.Waits before) {
        return Math.max(before.meanSeconds() * TOLERANCE, before.meanSeconds() + 1);
    }

    /**
     * Returns the result for a number of machines that is enough while one fewer is not. The search leaves the guess in
     * doubling steps, and then bisects.
     */
    public static <T> Optional<T> search(int guess, int max, IntFunction<Optional<T>> attempt) {
        var best = Optional.<T>empty();
        int tooFew = 0;
        int enough = max + 1;
        int machines = Math.clamp(guess, 1, max);
        for (int step = 1; enough - tooFew > 1; step = Math.min(max, step * 2)) {
            var result = attempt.apply(machines);
            if (result.isPresent()) {
                best = result;
                enough = machines;
            } else {
                tooFew = machines;
            }
            int middle = (tooFew + enough) / 2;
            machines = result.isPresent() ? Math.max(middle, machines - step) : Math.min(middle, machines + step);
        }
        return best;
    }
}
