package io.moorage.applications;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares the parts of a release with the workloads that run. */
final class Changes {
    private Changes() {}

    /** What a release must do for a part. */
    enum Need {
        CHANGE,
        /** It has its definition, but has failed. */
        RETRY
    }

    static Map<String, Need> needs(List<Part> parts, Context context) {
        var needs = new LinkedHashMap<String, Need>();
        for (var part : parts) {
            var child = context.find(part.name()).filter(found -> isUnchanged(part, found));
            if (child.isEmpty()) {
                needs.put(part.name(), Need.CHANGE);
            } else if (child.get().state() == Workload.State.FAILED) {
                needs.put(part.name(), Need.RETRY);
            }
        }
        return needs;
    }

    private static boolean isUnchanged(Part part, Child child) {
        return child.stage() == Child.Stage.SUBMITTED
                && child.exists()
                && !child.modified()
                && part.matches(child)
                && part.runsImagesOf(child);
    }

    /** Returns the workloads that the parts no longer include. */
    static List<Child> obsolete(List<Part> parts, Context context) {
        var names = parts.stream().map(Part::name).collect(Collectors.toSet());
        return context.children().stream()
                .filter(child -> isPart(child) && !names.contains(child.name()))
                .toList();
    }

    /** Returns whether a child is a workload of the user's, and not a job that prepares a release or one that is gone. */
    static boolean isPart(Child child) {
        return child.stage() != Child.Stage.REMOVING
                && !isGone(child)
                && !child.token().endsWith(ReleaseRun.PREPARATION);
    }

    /** Returns whether a person has removed the child, or its kind has forgotten it. */
    static boolean isGone(Child child) {
        return child.stage() == Child.Stage.SUBMITTED && !child.exists();
    }

    /** Returns the workloads as they were last submitted. */
    static List<Part> running(Context context) {
        return context.children().stream()
                .filter(child -> !isGone(child) && !child.token().endsWith(ReleaseRun.PREPARATION))
                .map(child -> Part.of(0, (ObjectNode) child.definition()).withImages(Part.imagesOf(child)))
                .toList();
    }

    /** Returns whether a child is work that ends. */
    static boolean isJob(Child child) {
        return child.report().path("lifetime").asText().equals("finite")
                || Part.of(0, (ObjectNode) child.definition()).isJob();
    }

    /** Returns the running jobs that other parts come after. */
    static List<String> runningPrerequisites(Status status, Context context) {
        var running = context.children().stream()
                .filter(child -> !child.instances().isEmpty()
                        && isJob(child)
                        && !child.token().endsWith(ReleaseRun.PREPARATION))
                .map(Child::name)
                .toList();
        var records = new Records(context.records());
        return running.stream()
                .filter(name -> status.releases().stream()
                        .flatMap(release -> records.parts(release.number()).stream())
                        .anyMatch(part -> part.after().contains(name)))
                .toList();
    }

    /** Declares the workloads that stay as they are. */
    static void keep(Context context, Predicate<Child> which) {
        context.children().stream().filter(Changes::isPart).filter(which).forEach(context::keep);
    }
}
