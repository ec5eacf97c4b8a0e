package io.moorage.applications;

import io.moorage.api.tenancy.Environment;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Operator;
import io.moorage.workload.operator.OperatorHooks;
import io.moorage.workload.variables.Variables;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.pf4j.Extension;

/** The operator of applications. Each request starts a release, which replaces an unfinished one. */
@Extension
public final class ApplicationOperator extends Operator<Application, Status> {
    static final String KIND = "application";
    static final String EXPIRE = "expire";

    public ApplicationOperator() {
        super(KIND, Application.class, Status.FIRST);
    }

    @Override
    protected List<Action> actions() {
        var expire = action(EXPIRE, "Remove an environment now, and destroy its volumes.")
                .withConfirmation("Its volumes are destroyed.");
        return Stream.concat(ReleaseHistory.ACTIONS.stream(), Stream.of(expire)).toList();
    }

    @Override
    protected OperatorHooks hooks() {
        return new ApplicationHooks();
    }

    @Override
    protected Status reconcile(Application request, Status status, Context context) {
        if (context.trial()) {
            Changes.keep(context, child -> true);
            try {
                check(request, status, context);
            } catch (InvalidReleaseException invalid) {
                throw new RejectedException(
                        422, "Cannot release application '%s'. %s".formatted(context.id(), invalid.cause()));
            }
            return status;
        }
        Status next;
        if (context.submission().number() != status.submission()) {
            Changes.keep(context, child -> true);
            next = accept(request, status, context);
        } else if (context.requested(EXPIRE).isPresent()) {
            Changes.keep(context, child -> true);
            context.report(EXPIRE, Action.Result.done("%s has expired.".formatted(context.id())));
            next = status.expiringAt(context.now());
        } else if (status.expiresAt().filter(at -> !at.isAfter(context.now())).isPresent()) {
            expire(status, context);
            return status;
        } else if (status.active().isPresent()) {
            next = new ReleaseRun(request, status, status.active().get(), context).advance();
        } else {
            rest(status, context);
            next = status;
        }
        next.expiresAt().ifPresent(at -> context.askAgainAfter(Duration.between(context.now(), at)));
        ApplicationReport.setState(next, context);
        return next;
    }

    private static void check(Application request, Status status, Context context) {
        boolean environment = Environment.ofId(context.id()).isPresent();
        if (context.id().contains("/") && !environment) {
            throw new InvalidReleaseException("Its ID must be NAME or NAME/ENVIRONMENT.");
        }
        if (!environment
                && (request.expire().isPresent()
                        || request.volumesFrom().isPresent()
                        || request.host().isPresent())) {
            throw new InvalidReleaseException(
                    "Only an environment can expire, copy volumes or set 'host'. Pass --env.");
        }
        if (environment && !request.adopt().isEmpty()) {
            throw new InvalidReleaseException("An environment cannot adopt workloads. Remove 'adopt'.");
        }
        if (!request.takeOver()
                && !status.origin().isEmpty()
                && request.origin()
                        .filter(origin -> !origin.equals(status.origin()))
                        .isPresent()) {
            throw new InvalidReleaseException(
                    "It comes from '%s'. Choose another name, or pass --take-over.".formatted(status.origin()));
        }
        var response = JsonText.object().put("changed", true);
        var removed = response.putArray("removed");
        if (request.archive().isPresent()) {
            ArchiveReading.check(request);
            context.verdict(request.key().isEmpty(), response);
            return;
        }
        var proposal = new Proposal(request, request.parts(), status, context);
        proposal.check();
        proposal.obsolete().forEach(removed::add);
        // A client that repeats its request after a lost response follows the release that the first one has started.
        boolean needed = status.active()
                .map(active -> active.phase() == Release.Phase.ROLLING_BACK
                        || (active.phase() == Release.Phase.FINISHING && proposal.changesWorkloads()))
                .orElseGet(() -> !proposal.isReached() || request.expire().isPresent());
        context.verdict(needed, response.put("changed", !proposal.isReached()));
    }

    private static Status accept(Application request, Status status, Context context) {
        var submission = context.submission();
        var next = new Status(
                submission.number(),
                status.current(),
                request.expire().map(submission.at()::plus),
                request.origin().orElse(status.origin()),
                status.releases(),
                status.pins());
        if (request.archive().isEmpty() && isReached(request, status, context)) {
            return next;
        }
        var records = new Records(context.records());
        if (next.releases().isEmpty() && !request.adopt().isEmpty()) {
            next = adoption(request, next, context);
        }
        int number = next.newest().map(Release::number).orElse(0) + 1;
        if (next.active().isPresent()) {
            next = next.with(next.active()
                    .get()
                    .in(
                            Release.Phase.REPLACED,
                            "Release %d began before it had ended.".formatted(number),
                            context.now()));
        }
        records.putFiles(number, Records.files(request, request.parts(), request.resolved()));
        var cause = request.rollbackTo().isPresent()
                ? Release.Cause.ROLLBACK
                : request.promotedFrom().isPresent() ? Release.Cause.PROMOTION : Release.Cause.RUN;
        var origin = request.rollbackTo()
                .map(earlier -> "release " + earlier)
                .or(request::promotedFrom)
                .orElse("");
        return records.trim(
                next.with(Release.begin(number, context, request.commit().orElse(""), cause, origin)));
    }

    private static boolean isReached(Application request, Status status, Context context) {
        try {
            return status.current() > 0 && new Proposal(request, request.parts(), status, context).isReached();
        } catch (InvalidReleaseException invalid) {
            return false; // The release reports it.
        }
    }

    private static Status adoption(Application request, Status status, Context context) {
        var records = new Records(context.records());
        var files = Records.files(
                request, request.adopt().stream().map(Variables::escape).toList(), true);
        records.putFiles(1, files.put("commit", ""));
        records.putParts(1, Proposal.adopted(request));
        records.putFact(1, "secrets", JsonText.object());
        var first = Release.begin(1, context, "", Release.Cause.ADOPTION, "")
                .in(Release.Phase.SUCCEEDED, "The workloads that were already running.", context.now());
        return status.with(first).withCurrent(1);
    }

    /** Between releases, people may change or remove parts. */
    private static void rest(Status status, Context context) {
        // A part that its kind refuses would be submitted again for ever.
        Changes.keep(context, child -> context.refusal().isEmpty() || child.exists());
        if (status.current() > 0
                && context.children().isEmpty()
                && status.expiresAt().isEmpty()) {
            context.removeWorkload();
        }
    }

    private static void expire(Status status, Context context) {
        var records = new Records(context.records());
        var roles = new TreeSet<>(Set.of(context.role().value()));
        status.releases()
                .forEach(release -> records.parts(release.number())
                        .forEach(
                                part -> roles.add(part.definition().path("role").asText())));
        var left = context.children().isEmpty()
                ? EnvironmentWorkloads.remove(roles, context).or(() -> EnvironmentVolumes.destroy(roles, context))
                : Optional.of("Removing its parts.");
        left.ifPresentOrElse(
                step -> context.state(Workload.State.STOPPING, "It has expired. " + step), context::removeWorkload);
    }
}
