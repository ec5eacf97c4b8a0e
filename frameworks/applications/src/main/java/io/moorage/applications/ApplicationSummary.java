package io.moorage.applications;

import io.moorage.api.TaskId;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.OperatorHooks;
import io.moorage.workload.operator.StoredWorkload;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code moor ps}, {@code moor describe}, notifications and the console show of an application. */
record ApplicationSummary(StoredWorkload workload, Status status) {
    private static final int RESULTS_MAX = 5;

    ApplicationSummary(StoredWorkload workload) {
        this(workload, workload.status(Status.class).orElse(Status.FIRST));
    }

    /** Returns the ID without the environment. */
    String name() {
        return workload.id().replaceFirst("/.*", "");
    }

    Optional<Release> current() {
        return status.release(status.current());
    }

    /** Returns the newest release if it has failed or was rolled back. */
    Optional<Release> failed() {
        return status.newest().filter(ApplicationSummary::hasFailed);
    }

    /** Returns the phase of a release in progress, or else the state. */
    String state() {
        var state = workload.state();
        return status.active()
                .filter(any -> state == Workload.State.RUNNING)
                .map(release -> release.onHold() ? "paused" : release.phase().word())
                .orElse(word(state));
    }

    /** Returns the application and its other environments, as far as the caller sees them. */
    List<ApplicationSummary> siblings() {
        return Stream.concat(workload.other(name()).stream(), workload.others(name() + "/").stream())
                .filter(other -> !other.id().equals(workload.id()))
                .sorted(Comparator.comparing(StoredWorkload::id))
                .map(ApplicationSummary::new)
                .toList();
    }

    /** Returns the children, those that are not ready first. */
    List<Child> parts() {
        return workload.children().stream()
                .sorted(Comparator.comparing(ApplicationSummary::works))
                .toList();
    }

    void addColumns(Workload report) {
        var parts = workload.children();
        var other = status.newest().filter(release -> release.number() != status.current());
        report.column("APPLICATION", workload.id())
                .column(
                        "RELEASE",
                        current().map(Release::name).orElse("-")
                                + other.map(release -> " (%s %s)"
                                                .formatted(
                                                        release.name(),
                                                        release.phase().word()))
                                        .orElse(""))
                .column("STATE", state())
                .column(
                        "PARTS",
                        parts.stream().filter(ApplicationSummary::works).count() + "/" + parts.size())
                .column("ROLE", workload.role().value());
    }

    void addDetails(Workload report) {
        current().ifPresent(release -> report.detail("release", headline(release)));
        status.active().ifPresent(release -> report.detail("in progress", headline(release)));
        siblings()
                .forEach(other -> report.detail(
                        other.workload.id().equals(name()) ? "copy of" : "environment",
                        "%s: %s%s"
                                .formatted(
                                        other.workload.id(),
                                        other.state(),
                                        other.current()
                                                .map(release -> ", " + headline(release))
                                                .orElse(""))));
    }

    List<OperatorHooks.Result> results() {
        return status.releases().stream()
                .filter(release -> release.endedAt().isPresent() && release.phase() != Release.Phase.REPLACED)
                .limit(RESULTS_MAX)
                .map(release -> new OperatorHooks.Result(
                        release.endedAt().orElseThrow(),
                        (release.phase() == Release.Phase.ROLLED_BACK
                                        ? "rolled back release "
                                        : hasFailed(release) ? "failed in release " : "completed release ")
                                + release.number(),
                        Optional.of(ApplicationReport.describe(release)).filter(any -> hasFailed(release)),
                        release.failedTask().map(task -> new TaskId(task.id()))))
                .toList();
    }

    /** Returns a text such as "r7 by ada, commit 3f2a1c9, from release 5". */
    static String title(Release release) {
        return release.name()
                + release.author().map(author -> " by " + author).orElse("")
                + (release.commit().isEmpty() ? "" : ", commit " + release.commit())
                + (release.origin().isEmpty() ? "" : ", from " + release.origin());
    }

    static String word(Workload.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private static String headline(Release release) {
        return title(release) + ", " + release.at();
    }

    private static boolean works(Child part) {
        return part.state() == Workload.State.READY
                || part.state() == Workload.State.RUNNING
                || part.state() == Workload.State.SUCCEEDED;
    }

    private static boolean hasFailed(Release release) {
        return release.phase() == Release.Phase.FAILED || release.phase() == Release.Phase.ROLLED_BACK;
    }
}
