package io.moorage.repositories;

import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.OperatorHooks;
import io.moorage.workload.operator.StoredWorkload;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What {@code moor describe} and notifications show of a repository. */
final class RepositoryHooks implements OperatorHooks {
    private static final int RESULTS_MAX = 5;

    static Status status(StoredWorkload workload) {
        return workload.status(Status.class).orElse(Status.FIRST);
    }

    static String describe(Target target) {
        return "%s at %s: %s".formatted(target.name(), target.shortCommit(), target.message());
    }

    /** Returns what does not work as the definition says, although the repository can be read. */
    static List<String> problems(StoredWorkload workload) {
        var status = status(workload);
        var problems = new ArrayList<String>();
        workload.definition().path("branches").forEachEntry((name, branch) -> {
            if (status.scan().readAt().isPresent()
                    && status.targets().stream()
                            .noneMatch(target -> target.name().equals(name))) {
                problems.add("The repository has no branch '%s'.".formatted(name));
            }
        });
        if (!status.outbox().problem().isEmpty()) {
            problems.add("Cannot set a commit's status. " + status.outbox().problem());
        }
        if (!status.webhook().problem().isEmpty()) {
            problems.add("Cannot add the webhook, so changes are found by polling. "
                    + status.webhook().problem());
        }
        return problems;
    }

    static String trigger(StoredWorkload workload) {
        var webhook = status(workload).webhook();
        var polling = "polling every " + workload.definition().path("poll").asText();
        return webhook.key().isEmpty() || !webhook.problem().isEmpty()
                ? polling + (workload.definition().has("token") ? "; a webhook needs the setting 'public-url'" : "")
                : "a webhook, and " + polling;
    }

    @Override
    public void addToReport(StoredWorkload workload, Workload report) {
        status(workload).targets().stream()
                .filter(target -> !target.isPreview() && target.phase() == Target.Phase.FAILED)
                .forEach(target -> report.fault(describe(target)));
        problems(workload).forEach(report::note);
    }

    @Override
    public void addDetails(StoredWorkload workload, Workload report) {
        var status = status(workload);
        report.detail("url", workload.definition().path("url").asText()).detail("changes", trigger(workload));
        report.afterRun("Each push is now released. See the results with: moor describe repository:" + workload.id());
        status.scan().readAt().ifPresent(at -> report.detail("last read", at.toString()));
        if (!status.targets().isEmpty()) {
            report.table(
                    List.of("SOURCE", "COMMIT", "APPLICATION", "STATE", "MESSAGE"),
                    status.targets().stream()
                            .map(target -> List.of(
                                    target.name(),
                                    target.shortCommit(),
                                    target.application(),
                                    target.phase().word(),
                                    target.message().isEmpty() ? target.title() : target.message()))
                            .toList());
        }
    }

    @Override
    public List<Result> results(StoredWorkload workload) {
        return status(workload).history().stream()
                .limit(RESULTS_MAX)
                .map(run -> {
                    boolean failed = run.phase() == Target.Phase.FAILED;
                    var event = "%s %s of %s"
                            .formatted(failed ? "did not release" : "released", run.shortCommit(), run.name());
                    return new Result(
                            run.since(),
                            failed || run.url().isEmpty() ? event : event + " at " + run.url(),
                            Optional.of(describe(run)).filter(any -> failed),
                            Optional.empty());
                })
                .toList();
    }

    @Override
    public Optional<KindPage> kindPage(Supplier<List<StoredWorkload>> visible) {
        return Optional.of(RepositoryPages.list(visible));
    }

    @Override
    public Optional<Page> page(StoredWorkload workload) {
        return Optional.of(RepositoryPages.of(workload));
    }
}
