package io.moorage.repositories;

import io.moorage.workload.operator.StoredWorkload;
import io.moorage.workload.page.Button;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The console's pages of repositories. */
final class RepositoryPages {
    private static final int TARGETS_LISTED_MAX = 6;

    private RepositoryPages() {}

    static KindPage list(Supplier<List<StoredWorkload>> visible) {
        return new KindPage(
                        "Repositories",
                        "Git repositories whose pushes are released, and whose pull requests get previews.",
                        KindPage.Purpose.COMPOSITE)
                .address("repositories")
                .noun(RepositoryOperator.KIND)
                .guide("workloads/repositories")
                .list(new PageTable<>("Repositories", visible, StoredWorkload::id)
                        .search(StoredWorkload::id)
                        .column(
                                "Name",
                                row -> new Content()
                                        .workload(row.id(), RepositoryOperator.KIND, row.id())
                                        .detail(url(row)))
                        .column("State", row -> new Content().status(state(row)).detail(row.message()))
                        .column("Commits", RepositoryPages::commits)
                        .whenEmpty("None yet. Run a definition with “kind: repository”."));
    }

    private static Content commits(StoredWorkload workload) {
        var content = new Content();
        RepositoryHooks.status(workload).targets().stream()
                .limit(TARGETS_LISTED_MAX)
                .forEach(target -> content.text(target.name())
                        .status(target.phase().word())
                        .lineBreak());
        return content;
    }

    static Page of(StoredWorkload workload) {
        var status = RepositoryHooks.status(workload);
        var page = new Page(Content.of(url(workload))
                        .detail("Changes are found by " + RepositoryHooks.trigger(workload) + "."))
                .status(state(workload))
                .placing(RepositoryActions.APPROVE, RepositoryActions.RETRY, "rollback", "restart", "kill")
                .removal(
                        "Remove",
                        "This also removes the applications of its branches and previews. Volumes and secrets are kept.");
        if (!workload.message().isEmpty()) {
            page.reason(workload.message());
        }
        RepositoryHooks.problems(workload).forEach(page::notice);
        page.tab("targets", "Branches and previews")
                .table(runs("Branches and previews", workload, status.targets())
                        .column(
                                "Address",
                                target -> target.url().isEmpty()
                                        ? new Content()
                                        : new Content().link(target.url(), target.url()))
                        .column("Actions", RepositoryPages::buttons));
        page.tab("runs", "Results").table(runs("Results", workload, status.history()));
        return page;
    }

    private static PageTable<Target> runs(String title, StoredWorkload workload, List<Target> rows) {
        return new PageTable<>(
                        title, () -> rows, target -> Long.toString(target.run().number()))
                .column(
                        "Source",
                        target -> Content.of(target.name())
                                .detail(
                                        target.source().fork()
                                                ? "fork"
                                                : target.isPreview()
                                                        ? target.source().branch()
                                                        : ""))
                .column("Commit", target -> Content.of(target.shortCommit()).detail(target.title()))
                .column(
                        "State",
                        target -> new Content()
                                .status(target.phase().word())
                                .time(target.since())
                                .detail(target.message()))
                .column("Applications", target -> applications(workload, target));
    }

    private static Content applications(StoredWorkload workload, Target target) {
        var content = new Content();
        workload.children().stream()
                .filter(child -> child.exists() && child.kind().equals(Applications.KIND))
                .filter(child ->
                        List.of(target.application(), target.testApplication()).contains(child.id()))
                .forEach(child ->
                        content.workload(child.id(), child.kind(), child.id()).lineBreak());
        return content;
    }

    private static Content buttons(Target target) {
        int pull = target.source().pull();
        boolean expired = target.phase() == Target.Phase.EXPIRED;
        if (target.phase() == Target.Phase.APPROVAL
                || (expired && target.source().fork())) {
            return new Content()
                    .button(new Button("Approve", RepositoryActions.APPROVE)
                            .argument("pull", pull)
                            .argument("commit", target.commit())
                            .asking(
                                    "The code of commit %s runs in the cluster, with the secrets of tests and previews. Read it first."
                                            .formatted(target.commit()),
                                    "Approve commit"));
        }
        var retry = new Button("Retry", RepositoryActions.RETRY);
        return target.phase() == Target.Phase.FAILED || expired
                ? new Content()
                        .button(
                                target.isPreview()
                                        ? retry.argument("pull", pull)
                                        : retry.argument("branch", target.name()))
                : new Content();
    }

    private static String url(StoredWorkload workload) {
        return workload.definition().path("url").asText();
    }

    private static String state(StoredWorkload workload) {
        return workload.state().name().toLowerCase(Locale.ROOT);
    }
}
