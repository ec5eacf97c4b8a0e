package io.moorage.applications;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.mount.VolumeUses;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes one step of the newest release. Each phase declares all children, and each step is stored before the next one. */
final class ReleaseRun {
    /** The end of the token of a job that prepares a release. */
    static final String PREPARATION = "-preparation";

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
            case UPDATING, FINISHING -> new UpdatePhases(request, status, release, context).update();
            case PRUNING -> new UpdatePhases(request, status, release, context).prune();
            case ROLLING_BACK -> new Rollback(request, status, release, context).advance();
            case SUCCEEDED, FAILED, ROLLED_BACK, REPLACED -> release;
        };
        return (next.phase() == Release.Phase.FINISHING ? status.withCurrent(number) : status).with(next);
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
        var migrations = Changes.runningPrerequisites(status, context);
        Changes.keep(context, child -> !request.force() || !migrations.contains(child.name()));
        if (migrations.isEmpty()) {
            return next(request.archive().isPresent() ? Release.Phase.READING : Release.Phase.VALIDATING);
        }
        // Stopping a migration halfway could damage its data.
        return waiting((request.force()
                        ? "Stopping %s."
                        : "Waiting for %s, which an earlier release has started. To stop it, pass --force.")
                .formatted(migrations.getFirst()));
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
        progress.request().ifPresent(read -> ArchiveReading.keepLines(read, context));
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
                        "'%s' is refused. %s".formatted(name, outcome.get().error())
                                + ArchiveReading.locate(request, entry.getKey(), outcome.get(), context),
                        Optional.of(name),
                        Optional.empty()));
            }
        }
        if (outcomes.values().stream().anyMatch(Optional::isEmpty)) {
            return waiting("Validating.");
        }
        outcomes.forEach((part, outcome) -> {
            var response = outcome.orElseThrow().json();
            var facts = checked.putObject(part.name())
                    .put("role", response.path("role").asText(context.role().value()));
            VolumeUses.of(response.path("after"))
                    .forEach(use -> use.names().forEach(facts.withArrayProperty("volumes")::add));
        });
        records.putParts(number, proposal.parts());
        records.putTaken(status.current() == 0 ? List.of() : taken(outcomes));
        records.putFact(number, "checked", checked);
        return next(Release.Phase.PREPARING);
    }

    /** Returns the existing workloads that become parts, as they are now. A rollback must restore them, and not remove them. */
    private List<Part> taken(Map<Part, Optional<Outcome>> checks) {
        return checks.entrySet().stream()
                .filter(check -> context.find(check.getKey().name())
                        .filter(Changes::isPart)
                        .isEmpty())
                .flatMap(check ->
                        check.getValue().flatMap(outcome -> outcome.json().optional("before")).stream())
                .map(ObjectNode.class::cast)
                .map(complete -> BundledFields.find(complete.path("kind").asText())
                        .map(table -> table.shorten(complete))
                        .orElse(complete))
                .map(definition -> Part.of(Part.TAKEN, definition))
                .toList();
    }

    private Release prepare() {
        keepAll();
        var parts = records.parts(number);
        var inputs = parts.stream()
                .map(part -> new Preparations.Input(
                        part.definition(), Proposal.earlier(part, context), records.roleOf(number, part, context)))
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
                            pinned,
                            part -> records.roleOf(number, part, context),
                            records.facts(earlier).path("secrets"),
                            context))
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
        var before = new LinkedHashMap<String, Part>();
        records.before()
                .orElseGet(() -> Changes.running(context).stream()
                        .filter(part -> context.find(part.name())
                                .filter(Changes::isPart)
                                .isPresent())
                        .toList())
                .forEach(part -> before.put(part.name(), part));
        records.taken().forEach(part -> before.putIfAbsent(part.name(), part));
        records.putBefore(List.copyOf(before.values()));
        records.putTaken(List.of());
        records.putNeeds(needs);
        return next(Release.Phase.UPDATING);
    }
}
