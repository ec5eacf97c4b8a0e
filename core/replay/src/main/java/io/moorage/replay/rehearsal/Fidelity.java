package io.moorage.replay.rehearsal;

import io.moorage.replay.history.PastTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far to trust the replays of a history.
 *
 * @param matches whether the unchanged replay is within a tenth or a second of the recording; empty for a trace
 * @param approximations the work that a replay can only approximate, and what the history lacks
 */
public record Fidelity(Optional<Boolean> matches, String verdict, List<String> approximations) {
    public static Fidelity of(Scenario scenario, Optional<Outcome> recorded, Outcome unchanged) {
        var history = scenario.history;
        var matches = recorded.map(real -> isClose(unchanged.all(), real.all()));
        var differing = recorded.stream()
                .flatMap(real -> real.roles().entrySet().stream())
                .filter(role ->
                        !isClose(unchanged.roles().getOrDefault(role.getKey(), role.getValue()), role.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        var verdict = matches.map(
                        close -> close
                                ? "The unchanged replay matches what happened: its mean wait and finishing time are within 10 % or one second."
                                : "The unchanged replay differs from what happened by more than 10 %. Read the results as a direction, not as figures.")
                .map(text -> differing.isEmpty()
                        ? text
                        : text + " The figures of these roles differ by more: %s.".formatted(differing))
                .orElse("A trace does not record what happened, so the replay cannot be checked against it.");
        var notes = new ArrayList<>(history.header().notes());
        if (unchanged.all().neverStarted() > 0) {
            notes.add("%,d tasks never start in the unchanged replay, and are not in its waits."
                    .formatted(unchanged.all().neverStarted()));
        }
        history.tasks().stream()
                .filter(task -> !task.kind().matches("service|batch"))
                .collect(Collectors.groupingBy(PastTask::kind, TreeMap::new, Collectors.counting()))
                .forEach((kind, count) -> notes.add(describe(kind).formatted(count, kind)));
        BiConsumer<Predicate<PastTask>, String> note = (test, text) -> Optional.of(
                        history.tasks().stream().filter(test).count())
                .filter(count -> count > 0)
                .ifPresent(count -> notes.add(text.formatted(count)));
        note.accept(
                task -> !task.isService() && task.outcome().equals("running"),
                "%,d tasks of jobs had not ended. They run only as long as they had by then.");
        note.accept(
                task -> task.constraints().stream().anyMatch(Definitions::isOnDomain),
                "%,d tasks have constraints on regions or zones, which are ignored.");
        note.accept(
                task -> task.allTerms().revocable().orElse(false),
                "%,d tasks were revocable. Reclaim uses the shipped plugin, and each task's peak as its constant use.");
        int departed = new Fleet(history).departed();
        if (departed > 0) {
            notes.add(
                    "%,d agents left without a replacement. They are in every replay as long as they were present, and are not counted."
                            .formatted(departed));
        }
        if (!history.header().pools().isEmpty()) {
            var bootTimes = history.header().pools().stream()
                    .map(pool -> "%d s in '%s' (%s)"
                            .formatted(
                                    scenario.bootTime(pool.id()).toSeconds(),
                                    pool.id(),
                                    history.traits().bootTimes().containsKey(pool.id()) ? "measured" : "assumed"));
            notes.add(
                    "Pools have their last definitions and start empty. Their machines are never interrupted, and boot in %s."
                            .formatted(bootTimes.collect(Collectors.joining(", "))));
        }
        if (scenario.passTime.toSeconds() > 0) {
            notes.add(
                    "The planner runs at most every %d s, which can delay gangs and large tasks by that much. --exact avoids this."
                            .formatted(scenario.passTime.toSeconds() + 2));
        }
        return new Fidelity(matches, verdict, notes);
    }

    public Fidelity with(String approximation) {
        return new Fidelity(
                matches,
                verdict,
                Stream.concat(approximations.stream(), Stream.of(approximation)).toList());
    }

    private static boolean isClose(Outcome.Waits predicted, Outcome.Waits real) {
        return predicted.neverStarted() == 0
                && isClose(predicted.meanSeconds(), real.meanSeconds())
                && isClose(predicted.finishSeconds(), real.finishSeconds());
    }

    private static boolean isClose(double predicted, double real) {
        return Math.abs(predicted - real) <= Math.max(1, real / 10);
    }

    private static String describe(String kind) {
        return switch (kind) {
            case "cron" -> "%,d runs of %s jobs are replayed as batch jobs that arrive when they were due.";
            case "mesos" ->
                "%,d tasks of external frameworks (%s) are replayed as batch jobs. Their real waits and their reaction to a change are unknown.";
            default ->
                "%,d tasks of the plugin '%s' are replayed as batch jobs with their recorded run times. They do not scale or hand over.";
        };
    }
}
