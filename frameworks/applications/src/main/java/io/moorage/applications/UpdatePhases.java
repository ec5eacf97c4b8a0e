package io.moorage.applications;

import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.ReportText;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The phases of a release that change workloads: updating, finishing and pruning. */
final class UpdatePhases {
    /** How long a part may wait for room before the release fails. */
    private static final Duration BLOCKED_MAX = Duration.ofMinutes(10);

    private static final Duration WATCH = Duration.ofSeconds(3);

    private final Application request;
    private final Status status;
    private final Release release;
    private final Context context;
    private final Records records;
    private final int number;

    UpdatePhases(Application request, Status status, Release release, Context context) {
        this.request = request;
        this.status = status;
        this.release = release;
        this.context = context;
        records = new Records(context.records());
        number = release.number();
    }

    Release update() {
        var parts = Proposal.toSubmit(request, records.parts(number));
        var before = records.before().orElse(List.of());
        var needs = records.needs();
        var pending = parts.stream()
                .filter(part -> needs.containsKey(part.name())
                        && context.find(part.name())
                                .filter(child -> child.token().equals(release.name()))
                                .isEmpty())
                .map(Part::name)
                .collect(Collectors.toSet());
        var submissions = new Submissions(request, context, parts, Rollback.handOvers(parts, pending, context));
        var update = new Update(context, submissions, release.name(), needs, release.ran());
        var decisive = new DecisiveParts(parts, needs, before);
        Predicate<Update.Progress> fails = one -> one.stage() == Update.Stage.FAILED && decisive.canFail(one.part());
        var all = update.preview(parts);
        if (release.phase() == Release.Phase.UPDATING && all.stream().anyMatch(fails)) {
            Changes.keep(context, child -> true);
        } else {
            all = update.advance(parts);
        }
        if (request.rollbackTo().isPresent()) {
            Update.promoteCanaries(all, context);
        }
        var ran = all.stream()
                .filter(one -> one.part().isJob()
                        && one.stage() == Update.Stage.DONE
                        && needs.containsKey(one.part().name()))
                .map(one -> one.part().name())
                .toList();
        var applied = all.stream()
                .filter(one -> one.child()
                        .filter(child -> child.token().equals(release.name()) && child.stage() == Child.Stage.SUBMITTED)
                        .isPresent())
                .map(one -> one.part().name())
                .toList();
        var updated = release.withNames(applied, ran, List.of(), List.of());
        if (context.refusal().isPresent()) {
            return Rollback.begin(
                    status, updated, Failure.of("Its " + context.refusal().get()), context);
        }
        if (release.phase() == Release.Phase.FINISHING) {
            return finish(updated, all);
        }
        var failed = all.stream().filter(fails).findFirst();
        if (failed.isPresent()) {
            return Rollback.begin(status, updated, failed.get().failure(), context);
        }
        var open = all.stream()
                .filter(one -> one.stage() == Update.Stage.PENDING
                        || (one.stage() != Update.Stage.DONE && decisive.isAwaited(one.part())))
                .toList();
        return open.isEmpty() ? watch(updated, all, before) : awaitParts(updated, open, all.size());
    }

    private Release awaitParts(Release updated, List<Update.Progress> open, int total) {
        var first = open.stream()
                .filter(one ->
                        one.stage() != Update.Stage.PENDING || !one.message().isEmpty())
                .min(Comparator.comparing(Update.Progress::stage))
                .orElse(open.getFirst());
        boolean blocked = first.stage() == Update.Stage.BLOCKED && release.phase() == Release.Phase.UPDATING;
        var message = first.stage() == Update.Stage.ON_HOLD
                ? first.message()
                : "%d of %s done. Waiting for %s. %s"
                        .formatted(
                                total - open.size(),
                                ReportText.count(total, "part"),
                                first.part().name(),
                                Failure.sentence(first.message()))
                        .strip();
        boolean onHold = first.stage() == Update.Stage.ON_HOLD
                && !(first.awaitsPromotion() && request.rollbackTo().isPresent());
        var next = updated.waiting(message, onHold, blocked ? first.part().name() : "", context.now());
        if (blocked && hasLasted(next, BLOCKED_MAX)) {
            var cause = "it could not start for %d minutes. %s".formatted(BLOCKED_MAX.toMinutes(), first.message());
            return Rollback.begin(
                    status,
                    updated,
                    new Update.Progress(first.part(), Update.Stage.FAILED, cause, first.child()).failure(),
                    context);
        }
        return next;
    }

    private boolean hasLasted(Release marked, Duration duration) {
        var left = Duration.between(context.now(), marked.markedAt().plus(duration));
        if (left.isPositive()) {
            context.askAgainAfter(left);
        }
        return !left.isPositive();
    }

    /** An update proves its instances before it ends. A new service without a check is ready as soon as it runs, so it is watched here. */
    private Release watch(Release updated, List<Update.Progress> all, List<Part> before) {
        var known = before.stream().map(Part::name).collect(Collectors.toSet());
        var tasks = all.stream()
                .filter(one -> one.part().hasPathId())
                .filter(one -> request.watch().isPresent()
                        || (!known.contains(one.part().name()) && !isChecked(one.part())))
                .flatMap(one -> one.child().filter(child -> child.token().equals(release.name())).stream())
                .flatMap(child -> child.instances().stream())
                .map(instance -> instance.task().value())
                .toList();
        var next = updated.waiting("Watching the new instances.", false, "tasks " + tasks.hashCode(), context.now());
        if (!tasks.isEmpty() && !hasLasted(next, request.watch().orElse(WATCH))) {
            return next;
        }
        var parts = records.parts(number);
        var secrets = SecretVersions.inUse(parts, part -> records.roleOf(number, part, context), context);
        if (secrets.isEmpty()) {
            return next;
        }
        records.putFact(number, "secrets", secrets.get());
        records.putParts(
                number,
                parts.stream()
                        .map(part -> part.withImages(context.find(part.name())
                                .filter(part::matches)
                                .map(Part::imagesOf)
                                .orElse(part.images())))
                        .toList());
        records.removeBefore();
        return updated.in(Release.Phase.FINISHING, "", context.now());
    }

    private static boolean isChecked(Part part) {
        return Stream.of("health", "ready", "port")
                        .anyMatch(field -> part.definition().findValue(field) != null)
                && !part.definition().path("health").asText().equals("none");
    }

    private Release finish(Release updated, List<Update.Progress> all) {
        var open = all.stream()
                .filter(one -> one.stage() != Update.Stage.DONE && one.stage() != Update.Stage.FAILED)
                .toList();
        if (!open.isEmpty()) {
            return awaitParts(updated, open, all.size());
        }
        var failed =
                all.stream().filter(one -> one.stage() == Update.Stage.FAILED).findFirst();
        if (failed.isPresent()) {
            return Rollback.begin(status, updated, failed.get().failure(), context);
        }
        var spared = request.rollbackTo()
                .map(earlier -> Part.texts(records.facts(earlier).path("obsolete")))
                .orElse(List.of());
        var obsolete = Changes.obsolete(records.parts(number), context).stream()
                .collect(Collectors.partitioningBy(
                        child -> request.prune()
                                && !spared.contains(child.name())
                                && !(request.rollbackTo().isPresent() && Changes.isJob(child)),
                        Collectors.mapping(Child::name, Collectors.toList())));
        var kept = obsolete.getOrDefault(false, List.of());
        var list = JsonText.array();
        kept.forEach(list::add);
        records.putFact(number, "obsolete", list);
        return updated.withNames(updated.applied(), updated.ran(), obsolete.getOrDefault(true, List.of()), kept)
                .in(Release.Phase.PRUNING, "", context.now());
    }

    Release prune() {
        var kept = new HashSet<>(Part.texts(records.facts(number).path("obsolete")));
        records.parts(number).forEach(part -> kept.add(part.name()));
        Changes.keep(context, child -> kept.contains(child.name()));
        return context.children().stream()
                .filter(child -> !kept.contains(child.name()))
                .findFirst()
                .map(child -> release.waiting("Removing %s.".formatted(child.name()), false, "", context.now()))
                .orElseGet(() -> release.in(Release.Phase.SUCCEEDED, result(), context.now()));
    }

    private String result() {
        return request.rollbackTo()
                .map(earlier -> "Returned to release %d. Jobs and data are not rolled back.%s"
                        .formatted(earlier, SecretVersions.describe(records.parts(number))))
                .orElse("");
    }
}
