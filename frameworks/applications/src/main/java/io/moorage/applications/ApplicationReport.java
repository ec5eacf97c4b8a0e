package io.moorage.applications;

import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.StoredWorkload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** The state of an application, and how its workloads differ from its release. */
final class ApplicationReport {
    private static final int NOTES_MAX = 20;

    private ApplicationReport() {}

    /** Between releases, the state follows that of the services. */
    static void setState(Status status, Context context) {
        status.newest().ifPresent(release -> {
            if (!release.phase().ended()) {
                context.state(Workload.State.RUNNING, describe(release));
            } else if (release.phase() == Release.Phase.FAILED
                    && (status.current() == 0 || status.current() == release.number())) {
                context.state(Workload.State.FAILED, describe(release));
            } else if (context.children().stream().allMatch(child -> child.ready() || Changes.isJob(child))) {
                // A job that has failed in a release that was undone stays only for its log.
                context.state(Workload.State.READY, "");
            }
        });
    }

    static String describe(Release release) {
        var verb = switch (release.phase()) {
            case SUCCEEDED, FAILED -> release.phase().word();
            case ROLLED_BACK, REPLACED -> "was " + release.phase().word();
            case WAITING, READING, VALIDATING, PREPARING, UPDATING, FINISHING, PRUNING, ROLLING_BACK ->
                "is " + release.phase().word();
        };
        return "Release %d %s. %s"
                .formatted(release.number(), verb, release.message())
                .strip();
    }

    static void addTo(StoredWorkload workload, Workload report) {
        var status = workload.status(Status.class).orElse(Status.FIRST);
        status.newest()
                .filter(release ->
                        release.phase().ended() && release.number() != status.current() && status.current() > 0)
                .ifPresent(release -> report.fault(describe(release)));
        status.expiresAt().ifPresent(at -> report.note("It expires at %s.".formatted(at)));
        differences(workload, status).stream().limit(NOTES_MAX).forEach(report::note);
    }

    /** Returns a sentence for each workload that is not as the current release defines it. */
    static List<String> differences(StoredWorkload workload, Status status) {
        if (status.active().isPresent() || status.current() == 0) {
            return List.of();
        }
        var children = new LinkedHashMap<String, Child>();
        workload.children().stream().filter(Changes::isPart).forEach(child -> children.put(child.name(), child));
        var notes = new ArrayList<String>();
        for (var part : new Records(workload.records()).parts(status.current())) {
            var child = Optional.ofNullable(children.remove(part.name()));
            if (child.isEmpty() && !part.isJob()) {
                notes.add("%s has been removed since release %d.".formatted(part.name(), status.current()));
            } else if (child.filter(Child::modified).isPresent()) {
                notes.add("%1$s has been changed since release %2$d; see 'moor diff %1$s'."
                        .formatted(part.name(), status.current()));
            } else if (child.filter(found -> found.report().path("paused").asBoolean())
                    .isPresent()) {
                notes.add("%s is paused.".formatted(part.name()));
            }
        }
        children.keySet()
                .forEach(name -> notes.add("%s is not in release %d. To remove it, run the files with --prune."
                        .formatted(name, status.current())));
        return notes;
    }
}
