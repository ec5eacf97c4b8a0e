package io.moorage.applications;

import io.moorage.api.TaskState;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One step of bringing the workloads to a list of parts, for a release or its rollback. It declares all children. */
final class Update {
    private static final Duration POLL = Duration.ofSeconds(1);

    private final Context context;
    private final Submissions submissions;
    private final String token;
    private final Map<String, Changes.Need> needs;
    private final List<String> ran;
    private final Map<String, Progress> progress = new LinkedHashMap<>();
    private final Map<String, Part> parts = new LinkedHashMap<>();
    private final Set<String> dropped = new HashSet<>();

    /** How far one part has come. */
    enum Stage {
        /** It waits for others, and has not been submitted. */
        PENDING,
        IN_PROGRESS,
        /** It waits for room, or for a workload of others. */
        BLOCKED,
        /** It waits for the user. */
        ON_HOLD,
        DONE,
        FAILED
    }

    record Progress(Part part, Stage stage, String message, Optional<Child> child) {
        boolean awaitsPromotion() {
            return stage == Stage.ON_HOLD
                    && child.filter(found -> !found.report().path("paused").asBoolean())
                            .isPresent();
        }

        Failure failure() {
            var text = "'%s' failed: %s".formatted(part.name(), message);
            return child.map(found -> Failure.of(text, found))
                    .orElseGet(() -> new Failure(Failure.sentence(text), Optional.of(part.name()), Optional.empty()));
        }
    }

    /** @param ran the jobs that are known to have succeeded, although their kind may have forgotten them since */
    Update(Context context, Submissions submissions, String token, Map<String, Changes.Need> needs, List<String> ran) {
        this.context = context;
        this.submissions = submissions;
        this.token = token;
        this.needs = needs;
        this.ran = ran;
    }

    /** Returns the progress of the parts, and declares nothing. */
    List<Progress> preview(List<Part> target) {
        return target.stream().map(this::observe).toList();
    }

    /** Submits the parts whose turn it is, and returns the progress of all. */
    List<Progress> advance(List<Part> target) {
        target.forEach(part -> parts.put(part.name(), part));
        target.forEach(part -> progress.put(part.name(), observe(part)));
        for (var part : target) {
            var child = context.find(part.name()).filter(Changes::isPart);
            if (stageOf(part.name()) != Stage.PENDING || !start(part)) {
                // A part that is gone keeps its record, so that this release does not submit it again.
                child.or(() -> context.find(part.name())
                                .filter(found -> found.token().equals(token) && found.stage() != Child.Stage.REMOVING))
                        .ifPresent(context::keep);
            }
        }
        Changes.keep(context, child -> !parts.containsKey(child.name()) && !dropped.contains(child.name()));
        return List.copyOf(progress.values());
    }

    private boolean start(Part part) {
        var handOvers = submissions.handOvers();
        if (!handOvers.waitsOf(part).allMatch(other -> isMet(part, other))) {
            return false;
        }
        var external = part.external().stream()
                .flatMap(name -> awaitExternal(context, part, name).stream())
                .findFirst();
        if (external.isPresent()) {
            progress.put(part.name(), external.get());
            return false;
        }
        var stopping = Stream.concat(handOvers.stopsFirst(part).stream(), replacedSchedule(part).stream())
                .filter(name -> context.find(name).isPresent())
                .toList();
        dropped.addAll(stopping);
        if (!stopping.isEmpty()) {
            progress.put(
                    part.name(),
                    new Progress(
                            part,
                            Stage.PENDING,
                            "Stopping %s first.".formatted(stopping.getFirst()),
                            Optional.empty()));
            return false;
        }
        var child = submissions.apply(part, token, true);
        progress.put(part.name(), new Progress(part, Stage.IN_PROGRESS, "", Optional.of(child)));
        return true;
    }

    /** A rollback has no canaries, but a kind cannot tell it from an update. */
    static void promoteCanaries(List<Progress> all, Context context) {
        all.stream()
                .filter(Progress::awaitsPromotion)
                .flatMap(one -> one.child().stream())
                .forEach(child -> context.act(child, "promote", Map.of()));
    }

    /** A job that has lost its schedule must not run on it again. */
    static Optional<String> replacedSchedule(Part part) {
        return Optional.of("cron:" + part.id()).filter(any -> part.kind().equals("batch"));
    }

    private Stage stageOf(String name) {
        return Optional.ofNullable(progress.get(name)).map(Progress::stage).orElse(Stage.DONE);
    }

    private boolean isMet(Part part, String other) {
        return stageOf(other) == Stage.DONE
                || (part.afterStart().contains(other)
                        && stageOf(other) != Stage.PENDING
                        && context.find(other).filter(Child::current).stream()
                                .flatMap(child -> child.instances().stream())
                                .anyMatch(instance -> instance.state() == TaskState.TASK_RUNNING));
    }

    /** Returns empty once a workload of others is ready. */
    static Optional<Progress> awaitExternal(Context context, Part part, String name) {
        var outcome = context.call(
                "GET", "/moorage/v1/workloads/" + name.replaceFirst(":", "/"), Map.of(), JsonText.object(), POLL);
        var state = outcome.map(
                        found -> found.succeeded() ? found.json().path("state").asText() : "FAILED")
                .orElse("");
        if (state.equals("READY") || state.equals("SUCCEEDED")) {
            return Optional.empty();
        }
        return Optional.of(
                state.equals("FAILED")
                        ? new Progress(
                                part,
                                Stage.FAILED,
                                "it comes after '%s', which has failed or does not exist.".formatted(name),
                                Optional.empty())
                        : new Progress(
                                part,
                                state.equals("RUNNING") ? Stage.PENDING : Stage.BLOCKED,
                                "Waiting for %s.".formatted(name),
                                Optional.empty()));
    }

    private Progress observe(Part part) {
        var found = context.find(part.name()).filter(child -> child.stage() != Child.Stage.REMOVING);
        boolean needed = needs.containsKey(part.name());
        if (ran.contains(part.name())
                || (!needed && found.filter(Changes::isPart).isEmpty())) {
            return new Progress(part, Stage.DONE, "", found);
        }
        if (needed && found.filter(child -> child.token().equals(token)).isEmpty()) {
            return new Progress(part, Stage.PENDING, "", Optional.empty());
        }
        var child = found.orElseThrow();
        var rollout = child.report().path("rollout");
        if (child.stage() != Child.Stage.SUBMITTED) {
            return new Progress(part, Stage.IN_PROGRESS, "", found);
        } else if (!child.exists()) {
            return new Progress(part, Stage.FAILED, "it was removed during the release.", found);
        } else if (needed
                && ((child.modified() && !isOnlyScaled(part, child)) || (child.ready() && !part.runsImagesOf(child)))) {
            return new Progress(
                    part,
                    Stage.FAILED,
                    rollout.at("/failure/message").asText("it was changed or rolled back during the release."),
                    found);
        } else if (child.state() == Workload.State.FAILED) {
            return new Progress(part, Stage.FAILED, cause(child), found);
        } else if (child.ready()) {
            return new Progress(part, Stage.DONE, "", found);
        } else if (rollout.path("stage").asText().equals("ON_HOLD")) {
            return new Progress(part, Stage.ON_HOLD, rollout.path("result").asText(), found);
        }
        return new Progress(
                part,
                child.state() == Workload.State.WAITING ? Stage.BLOCKED : Stage.IN_PROGRESS,
                child.message(),
                found);
    }

    private static boolean isOnlyScaled(Part part, Child child) {
        var rollout = child.report().path("rollout");
        return !rollout.has("failure")
                && (rollout.isMissingNode()
                        || (!part.definition().has("scale")
                                && !part.definition().has("everyAgent")
                                && child.report().path("desired").asInt()
                                        != part.definition().path("instances").asInt(1)));
    }

    private static String cause(Child child) {
        var result = child.report().path("result");
        var cause =
                (result.path("summary").asText() + " " + result.path("cause").asText()).strip();
        return cause.isEmpty() ? child.message() : cause;
    }
}
