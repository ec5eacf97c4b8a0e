package io.moorage.applications;

import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Returns the workloads to the state before a release that has failed. */
record Rollback(Application request, Status status, Release release, Context context) {
    private static final int NAMED_MAX = 10;

    /** Returns the next state of a release that has failed. */
    static Release begin(Status status, Release release, Failure failure, Context context) {
        var records = new Records(context.records());
        var failed = release.withFailure(failure);
        var before = records.before();
        if (before.isPresent() && status.current() > 0) {
            return failed.in(Release.Phase.ROLLING_BACK, failure.message() + jobs(release, context), context.now());
        }
        records.removeBefore();
        var consequence = status.current() == release.number()
                ? (context.children().size() > 1
                        ? " The other parts have the new release, and nothing was pruned."
                        : "")
                : before.isPresent()
                        ? " There is no earlier release, so the parts stay for inspection."
                        : " No workload was changed.";
        return failed.in(Release.Phase.FAILED, failure.message() + consequence, context.now());
    }

    private static String jobs(Release release, Context context) {
        var started = context.children().stream()
                .filter(child -> child.token().equals(release.name()) && child.exists() && Changes.isJob(child))
                .map(Child::name);
        var jobs = Stream.concat(release.ran().stream(), started).distinct().toList();
        return jobs.isEmpty()
                ? " No job had run."
                : " These jobs had already run, and their changes to data stay: %s%s."
                        .formatted(
                                String.join(", ", jobs.stream().limit(NAMED_MAX).toList()),
                                jobs.size() > NAMED_MAX ? " and others" : "");
    }

    /** Returns the hand-overs that remain. Only parts that have not been submitted can take anything. */
    static HandOvers handOvers(List<Part> parts, Set<String> pending, Context context) {
        if (pending.isEmpty()) {
            return new HandOvers(parts, List.of());
        }
        // A giver that has been submitted holds its volume until its update has ended.
        var unsettled = new Records(context.records())
                .before().orElse(List.of()).stream()
                        .filter(part -> !pending.contains(part.name())
                                && context.find(part.name())
                                        .filter(child -> !child.ready())
                                        .isPresent());
        return new HandOvers(
                parts,
                Stream.concat(Changes.running(context).stream(), unsettled).toList());
    }

    Release advance() {
        var records = new Records(context.records());
        var token = release.name() + "-rollback";
        var directories =
                records.parts(status.current()).stream().collect(Collectors.toMap(Part::name, Part::directory));
        var parts = records.before().orElse(List.of()).stream()
                .filter(part -> !part.isJob()
                        && (part.index() != Part.TAKEN
                                || context.find(part.name()).isPresent()))
                .map(part -> part.withDirectory(directories.getOrDefault(part.name(), "")))
                .toList();
        var names = parts.stream().map(Part::name).collect(Collectors.toSet());
        // A submission that was under way at the failure can still arrive, so this is not decided once.
        var needs = parts.stream()
                .filter(part -> context.find(part.name())
                        .filter(child -> isUntouched(part, child, token))
                        .isEmpty())
                .collect(Collectors.toMap(Part::name, part -> Changes.Need.CHANGE, (one, other) -> one, HashMap::new));
        var pending = needs.keySet().stream()
                .filter(name -> context.find(name)
                        .filter(child -> child.token().equals(token))
                        .isEmpty())
                .collect(Collectors.toSet());
        var submissions = new Submissions(request, context, parts, handOvers(parts, pending, context)).restoring();
        var checks = new LinkedHashMap<Part, Optional<Outcome>>();
        parts.stream()
                .filter(part -> pending.contains(part.name()))
                .forEach(part -> checks.put(part, submissions.check(part, names)));
        if (checks.containsValue(Optional.empty())) {
            Changes.keep(context, child -> true);
            return release;
        }
        // A definition that is refused now, as by a stricter policy, must not hold back the others.
        var problems = new ArrayList<String>();
        checks.forEach((part, outcome) -> outcome.filter(found -> !found.succeeded())
                .ifPresent(refused -> {
                    needs.remove(part.name());
                    problems.add(Failure.sentence("'%s' cannot return: %s".formatted(part.name(), refused.error())));
                }));
        var restoring = new Update(context, submissions, token, needs, List.of());
        var progress = restoring.preview(parts).stream()
                .filter(one -> needs.containsKey(one.part().name()))
                .toList();
        if (progress.stream().anyMatch(one -> one.stage() != Update.Stage.DONE && one.stage() != Update.Stage.FAILED)) {
            Update.promoteCanaries(restoring.advance(parts), context);
            return release;
        }
        progress.stream()
                .filter(one -> one.stage() == Update.Stage.FAILED)
                .forEach(one -> problems.add(one.failure().message()));
        return end(names, problems);
    }

    /** New services serve until the earlier ones are back. Jobs stay, with their logs. */
    private Release end(Set<String> restored, List<String> problems) {
        Predicate<Child> stays = child ->
                restored.contains(child.name()) || (Changes.isJob(child) && child.exists() && Changes.isPart(child));
        Changes.keep(context, stays);
        if (!context.children().stream().allMatch(stays)) {
            return release;
        }
        new Records(context.records()).removeBefore();
        return problems.isEmpty()
                ? release.in(
                        Release.Phase.ROLLED_BACK,
                        "%s All parts are back at release %d.".formatted(release.message(), status.current()),
                        context.now())
                : release.in(
                        Release.Phase.FAILED,
                        "%s The return to release %d is incomplete. %s"
                                .formatted(release.message(), status.current(), String.join(" ", problems)),
                        context.now());
    }

    /** A part that no release has reached keeps the changes that people have made. */
    private static boolean isUntouched(Part part, Child child, String token) {
        return Changes.isPart(child) && !child.token().equals(token) && part.matches(child) && part.runsImagesOf(child);
    }
}
