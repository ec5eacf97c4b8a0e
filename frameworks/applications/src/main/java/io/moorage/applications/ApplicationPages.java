package io.moorage.applications;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.workload.kind.ReportText;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.StoredWorkload;
import io.moorage.workload.page.Button;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import io.moorage.workload.page.TaskOutput;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The console's pages of applications. */
final class ApplicationPages {
    private static final int PARTS_LISTED_MAX = 6;

    private ApplicationPages() {}

    static KindPage list(Supplier<List<StoredWorkload>> visible) {
        Supplier<List<ApplicationSummary>> rows = () -> visible.get().stream()
                .map(ApplicationSummary::new)
                .sorted(Comparator.comparing(ApplicationSummary::name)
                        .thenComparing(row -> row.workload().id()))
                .toList();
        return new KindPage(
                        "Applications",
                        "Workloads that are released and rolled back together, and their environments.",
                        KindPage.Purpose.COMPOSITE)
                .address("applications")
                .noun("application")
                .guide("workloads/applications")
                .acceptingArchives()
                .list(table("Applications", rows).whenEmpty("None yet. Choose Deploy, or use “moor run DIRECTORY”."));
    }

    private static PageTable<ApplicationSummary> table(String title, Supplier<List<ApplicationSummary>> rows) {
        return new PageTable<>(title, rows, row -> row.workload().id())
                .search(row -> row.workload().id())
                .column(
                        "Name",
                        row -> new Content()
                                .workload(
                                        row.workload().id(),
                                        ApplicationOperator.KIND,
                                        row.workload().id())
                                .detail(row.workload().id().equals(row.name()) ? "" : "environment"))
                .column("State", row -> new Content().status(row.state()))
                .column("Release", ApplicationPages::releases)
                .column("Parts", ApplicationPages::parts);
    }

    /** Returns the current release, and a newer one that is in progress or has failed. */
    private static Content releases(ApplicationSummary application) {
        var content = new Content();
        application
                .current()
                .ifPresent(release ->
                        content.text(ApplicationSummary.title(release) + " ·").time(release.at()));
        application
                .status()
                .active()
                .or(application::failed)
                .ifPresent(release -> content.detail("%.200s".formatted(ApplicationReport.describe(release))));
        return content;
    }

    private static Content parts(ApplicationSummary application) {
        var parts = application.parts();
        var content = new Content();
        parts.stream()
                .limit(PARTS_LISTED_MAX)
                .forEach(part -> link(content, part)
                        .status(ApplicationSummary.word(part.state()))
                        .lineBreak());
        return content.text(
                parts.size() > PARTS_LISTED_MAX ? "and " + (parts.size() - PARTS_LISTED_MAX) + " more" : "");
    }

    private static Content link(Content content, Child part) {
        var id = part.report().path("id").asText(part.id());
        return content.workload(id, part.kind(), id);
    }

    static Page of(StoredWorkload workload) {
        var application = new ApplicationSummary(workload);
        var siblings = application.siblings();
        var summary = application
                .current()
                .map(release -> Content.of("Release " + ApplicationSummary.title(release) + " ·")
                        .time(release.at()))
                .orElseGet(() -> Content.of("No release runs"));
        var page = new Page(summary)
                .status(application.state())
                .placing("rollback", "promote", ApplicationOperator.EXPIRE);
        if (workload.state() != Workload.State.STOPPING) {
            var buttons = new Content();
            rollback(application).ifPresent(buttons::button);
            promotion(application, siblings).ifPresent(buttons::button);
            page.buttons(buttons)
                    .removal(
                            "Remove",
                            "This removes %s, including any schedules, and the history of releases. Volumes and secrets are kept.%s"
                                    .formatted(
                                            ReportText.count(workload.children().size(), "part"),
                                            siblings.isEmpty() ? "" : " Its other environments stay."));
        }
        addProblems(page, application);
        page.tab("parts", "Parts").table(partTable(application));
        page.tab("history", "Releases").table(releaseTable(application));
        if (!siblings.isEmpty()) {
            page.tab("environments", "Environments").table(table("Environments", () -> siblings));
        }
        return page;
    }

    private static void addProblems(Page page, ApplicationSummary application) {
        var message = application.workload().message();
        if (!message.isEmpty()
                && !application.failed().map(ApplicationReport::describe).equals(Optional.of(message))) {
            page.reason(message);
        }
        application
                .failed()
                .ifPresent(release -> release.failedTask()
                        .ifPresentOrElse(
                                task -> page.failure(
                                        ApplicationReport.describe(release),
                                        new TaskOutput(new TaskId(task.id()), new AgentId(task.agentId())),
                                        new FrameworkId(task.frameworkId())),
                                () -> page.failure(ApplicationReport.describe(release), Optional.empty())));
    }

    private static PageTable<Child> partTable(ApplicationSummary application) {
        return new PageTable<>("Parts", application::parts, Child::name)
                .column("Part", part -> link(new Content(), part), Child::id)
                .column("Kind", part -> Content.of(part.kind()), Child::kind)
                .column("State", part -> new Content().status(ApplicationSummary.word(part.state())))
                .column(
                        "Ready",
                        part -> Content.of(part.report().path("ready").asLong() + " / "
                                + part.report().path("desired").asLong()))
                .column("Message", part -> Content.of(part.message()));
    }

    private static PageTable<Release> releaseTable(ApplicationSummary application) {
        var status = application.status();
        return new PageTable<>("Releases", status::releases, Release::name)
                .column(
                        "Release",
                        release -> Content.of(release.name())
                                .text(release.number() == status.current() ? "(current)" : "")
                                .detail(release.origin().isEmpty() ? "" : "from " + release.origin()))
                .column("Started", release -> new Content().time(release.at()))
                .column("By", release -> Content.of(release.author().orElse("")))
                .column("Commit", release -> Content.of(release.commit()))
                .column(
                        "Result",
                        release -> new Content().status(release.phase().word()).detail(release.message()))
                .column("Differences", release -> new Content().changes(release.name()));
    }

    /** Offers the releases that have worked, the default of {@code moor rollback} first. */
    private static Optional<Button> rollback(ApplicationSummary application) {
        var status = application.status();
        var records = new Records(application.workload().records());
        var preferred = new ReleaseHistory().rollbackTarget(application.workload());
        var options = status.releases().stream()
                .filter(release -> records.hasWorked(release.number())
                        && (release.number() != status.current()
                                || status.active().isPresent()))
                .sorted(Comparator.comparing(release -> !preferred.equals(Optional.of(release.name()))))
                .map(release -> Map.entry(release.name(), ApplicationSummary.title(release)))
                .toList();
        return Optional.of(new Button("Roll back", "rollback")
                        .asking(
                                "All parts return to this release, and newer parts are removed. Jobs do not run again, and data stays as it is.",
                                "Roll back application")
                        .choice("to", "Release", options))
                .filter(any -> !options.isEmpty());
    }

    /** The application itself is a target even before it exists. */
    private static Optional<Button> promotion(ApplicationSummary application, List<ApplicationSummary> siblings) {
        var targets = Stream.concat(
                        Stream.of(application.name()),
                        siblings.stream().map(other -> other.workload().id()))
                .distinct()
                .filter(id -> !id.equals(application.workload().id()))
                .map(id -> Map.entry(id, id))
                .toList();
        return application
                .current()
                .filter(release ->
                        !targets.isEmpty() && application.status().active().isEmpty())
                .map(release -> new Button("Promote", "promote")
                        .asking(
                                "The target gets the files, images and packages of release %d, and keeps its own variables."
                                        .formatted(release.number()),
                                "Promote release")
                        .choice("to", "Target", targets)
                        .input("variables", "Variables to add or replace", Button.Input.PAIRS, Optional.of("")));
    }
}
