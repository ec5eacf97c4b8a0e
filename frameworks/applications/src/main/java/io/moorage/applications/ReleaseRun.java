package io.moorage.applications;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.ReportText;
import io.moorage.workload.mount.VolumeUses;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes one step of the newest release. Each phase declares all children, and each step is stored before the next one. */
final class ReleaseRun {
    /** The end of the token of a job that prepares a release. */
    static final String PREPARATION = "-preparation";

    /** How long a part may wait for room before the release fails. */
    static final Duration BLOCKED_MAX = Duration.ofMinutes(10);

    private static final Duration WATCH = Duration.ofSeconds(3);

    private final Application request;
    private final Context context;
    private final Records records;
    private final Release release;
    private final int number;
    private Status status;

    ReleaseRun(Application request, Status status, Release release, Context context) {
        this.request = request;
        this.status = status;
        this.release = release;
        this.context = context;
        records = new Records(context.records());
        number = release.number();
    }

    Status advance() {
        var next = switch (release.phase()) {
            case WAITING -> await();
            case READING -> read();
            case VALIDATING -> validate();
            case PREPARING -> prepare();
            case UPDATING, FINISHING -> update();
            case PRUNING -> prune();
            case ROLLING_BACK -> new Rollback(request, status, release, context).advance();
            case SUCCEEDED, FAILED, ROLLED_BACK, REPLACED -> release;
        };
        return status.with(next);
    }

    private Release next(Release.Phase phase) {
        return release.in(phase, "", context.now());
    }

    private Release waiting(String message) {
        return release.waiting(message, false, "", context.now());
    }

    private Release fail(Failure failure) {
        return Rollback.begin(status, release, failure, context);
    }

    private void keepAll() {
        Changes.keep(context, child -> true);
    }

    private Release await() {
        if (number == 2
                && status.release(1)
                        .filter(first -> first.cause() == Release.Cause.ADOPTION)
                        .isPresent()) {
            return adopt();
        }
        keepAll();
        // Stopping a migration halfway could damage its data.
        var prerequisites = status.releases().stream()
                .skip(1)
                .flatMap(earlier -> records.parts(earlier.number()).stream())
                .flatMap(part -> part.after().stream())
                .collect(Collectors.toSet());
        return context.children().stream()
                .filter(child -> !request.force() && Changes.isPart(child) && prerequisites.contains(child.name()))
                .filter(child -> child.report().path("lifetime").asText().equals("finite")
                        && !child.instances().isEmpty())
                .findFirst()
                .map(child -> waiting(
                        "Waiting for %s, which an earlier release has started. Pass --force to go on without it."
                                .formatted(child.name())))
                .orElseGet(
                        () -> next(request.archive().isPresent() ? Release.Phase.READING : Release.Phase.VALIDATING));
    }

    private Release adopt() {
        var parts = records.parts(1);
        if (context.refusal().isPresent()) {
            keepAll();
            return fail(Failure.of(
                    "Cannot adopt the existing workloads: " + context.refusal().get()));
        }
        var submissions = new Submissions(request, context, parts, new HandOvers(parts, List.of()));
        var children =
                parts.stream().map(part -> submissions.apply(part, "r1", false)).toList();
        return children.stream().allMatch(child -> child.stage() == Child.Stage.SUBMITTED)
                ? next(Release.Phase.VALIDATING)
                : waiting("Adopting the existing workloads.");
    }

    private Release read() {
        keepAll();
        var progress = ArchiveReading.advance(request, context, release.name() + PREPARATION);
        if (progress.failed() || context.refusal().isPresent()) {
            return fail(preparationFailure(progress.message(), progress.job()));
        }
        progress.request()
                .ifPresent(read -> records.putFiles(
                        number,
                        Records.files(
                                request,
                                read.path("parts").valueStream().toList(),
                                read.path("resolved").asBoolean())));
        return progress.request().isPresent() ? next(Release.Phase.VALIDATING) : waiting(progress.message());
    }

    private Failure preparationFailure(String message, Optional<Child> job) {
        return context.refusal()
                .map(refusal -> Failure.of("Cannot prepare the release: " + refusal))
                .or(() -> job.map(child -> Failure.of(message, child)))
                .orElseGet(() -> Failure.of(message));
    }

    private Release validate() {
        keepAll();
        Proposal proposal;
        try {
            proposal = new Proposal(
                    request, records.files(number).path("parts").valueStream().toList(), status, context);
        } catch (InvalidReleaseException invalid) {
            return fail(Failure.of(invalid.cause()));
        }
        var outcomes = proposal.check();
        var checked = JsonText.object();
        for (var entry : outcomes.entrySet()) {
            var name = entry.getKey().name();
            var outcome = entry.getValue();
            if (outcome.filter(found -> !found.succeeded()).isPresent()) {
                return fail(new Failure(
                        "'%s' is refused. %s".formatted(name, outcome.get().error()),
                        Optional.of(name),
                        Optional.empty()));
            }
        }
        if (outcomes.values().stream().anyMatch(Optional::isEmpty)) {
            return waiting("Validating.");
        }
        outcomes.forEach((part, outcome) -> {
            var response = Api.json(outcome.orElseThrow());
            var facts = checked.putObject(part.name())
                    .put("role", response.path("role").asText(context.role().value()));
            VolumeUses.of(response.path("after"))
                    .forEach(use -> use.names().forEach(facts.withArrayProperty("volumes")::add));
        });
        records.putParts(number, proposal.parts());
        records.putFact(number, "checked", checked);
        return next(Release.Phase.PREPARING);
    }

    /** Returns the role in which a part runs, or will run. */
    private Role roleOf(Part part) {
        var running = context.find(part.name())
                .map(child -> child.report().path("role").asText(context.role().value()))
                .orElse(context.role().value());
        return new Role(records.facts(number)
                .path("checked")
                .path(part.name())
                .path("role")
                .asText(running));
    }

    private Release prepare() {
        keepAll();
        var parts = records.parts(number);
        var inputs = parts.stream()
                .map(part -> new Preparations.Input(part.definition(), Proposal.earlier(part, context), roleOf(part)))
                .toList();
        var progress = Preparations.advance(inputs, status.pins(), context, release.name() + PREPARATION);
        status = status.withPins(progress.pins());
        if (progress.state() == Preparations.State.FAILED || context.refusal().isPresent()) {
            return fail(preparationFailure(progress.message(), progress.failedJob()));
        }
        if (progress.state() == Preparations.State.RUNNING) {
            return waiting(progress.message());
        }
        try {
            var pinned = Proposal.pinned(parts, progress.pins(), context);
            var withSecrets = request.rollbackTo()
                    .map(earlier -> SecretVersions.restore(
                            pinned, this::roleOf, records.facts(earlier).path("secrets"), context))
                    .orElse(Optional.of(pinned));
            if (withSecrets.isEmpty()
                    || !EnvironmentVolumes.copy(request, records.facts(number).path("checked"), context)) {
                return waiting("Preparing secrets and volumes.");
            }
            return beginUpdate(withSecrets.get());
        } catch (InvalidReleaseException invalid) {
            return fail(Failure.of(invalid.cause()));
        }
    }

    private Release beginUpdate(List<Part> parts) {
        records.putParts(number, parts);
        var needs = Changes.needs(Proposal.toSubmit(request, parts), context);
        if (records.before().isEmpty()) {
            records.putBefore(Changes.running(context).stream()
                    .filter(part ->
                            context.find(part.name()).filter(Changes::isPart).isPresent())
                    .toList());
        }
        records.putNeeds(needs);
        return next(Release.Phase.UPDATING);
    }

    private Release update() {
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
        var all = new Update(context, submissions, release.name(), needs, release.ran()).advance(parts);
        var ran = all.stream()
                .filter(one -> one.part().isJob()
                        && one.stage() == Update.Stage.DONE
                        && needs.containsKey(one.part().name()))
                .map(one -> one.part().name())
                .toList();
        var updated = release.withNames(ran, List.of(), List.of());
        if (context.refusal().isPresent()) {
            return Rollback.begin(
                    status, updated, Failure.of("Its " + context.refusal().get()), context);
        }
        if (release.phase() == Release.Phase.FINISHING) {
            return finish(updated, all);
        }
        var decisive = new DecisiveParts(parts, needs, before);
        var failed = all.stream()
                .filter(one -> one.stage() == Update.Stage.FAILED && decisive.canFail(one.part()))
                .findFirst();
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
        var next = updated.waiting(
                message,
                first.stage() == Update.Stage.ON_HOLD,
                blocked ? first.part().name() : "",
                context.now());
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
        var secrets = SecretVersions.inUse(parts, this::roleOf, context);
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
        status = status.withCurrent(number);
        return updated.in(Release.Phase.FINISHING, "", context.now());
    }

    private static boolean isChecked(Part part) {
        return Stream.of("health", "ready", "port")
                        .flatMap(field -> part.definition().findValues(field).stream())
                        .anyMatch(value -> !value.isBoolean())
                && !part.definition().path("health").asText().matches("false|none|off");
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
                                && !(request.rollbackTo().isPresent() && isJob(child)),
                        Collectors.mapping(Child::name, Collectors.toList())));
        var kept = obsolete.getOrDefault(false, List.of());
        var list = JsonText.array();
        kept.forEach(list::add);
        records.putFact(number, "obsolete", list);
        return updated.withNames(updated.ran(), obsolete.getOrDefault(true, List.of()), kept)
                .in(Release.Phase.PRUNING, "", context.now());
    }

    static boolean isJob(Child child) {
        return child.report().path("lifetime").asText().equals("finite")
                || Part.of(0, (ObjectNode) child.definition()).isJob();
    }

    private Release prune() {
        var kept = new HashSet<>(Part.texts(records.facts(number).path("obsolete")));
        records.parts(number).forEach(part -> kept.add(part.name()));
        Changes.keep(context, child -> kept.contains(child.name()));
        return context.children().stream()
                .filter(child -> !kept.contains(child.name()))
                .findFirst()
                .map(child -> waiting("Removing %s.".formatted(child.name())))
                .orElseGet(() -> release.in(Release.Phase.SUCCEEDED, result(), context.now()));
    }

    private String result() {
        return request.rollbackTo()
                .map(earlier -> "Returned to release %d. Jobs and data are not rolled back.%s"
                        .formatted(earlier, SecretVersions.describe(records.parts(number))))
                .orElse("");
    }
}
