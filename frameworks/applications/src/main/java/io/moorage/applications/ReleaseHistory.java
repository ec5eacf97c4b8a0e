package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Versions;
import io.moorage.workload.operator.OperatorHooks;
import io.moorage.workload.operator.StoredWorkload;
import io.moorage.workload.variables.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists an application's releases, and builds the requests that run one again or in another environment. */
final class ReleaseHistory implements OperatorHooks.OwnVersions {
    static final List<Action> ACTIONS = List.of(
            declare("rollback", "Return all parts to an earlier release. Jobs do not run again, and data stays.")
                    .withParameters(Field.text(
                            "to", "A release, such as r5. By default, the one that worked before the current one.")),
            declare("promote", "Release the same images and packages in another environment, with its variables.")
                    .withParameters(
                            Field.text(
                                    "to",
                                    "The application or environment, such as shop. By default, this environment's application."),
                            Field.text("variables", "Values that the target lacks, or that replace its own.")
                                    .map("NAME", 1_000),
                            Field.flag("prune", "Remove the target's workloads that the release does not define.")));

    /** The fields of a task that a release resolves. */
    private static final List<String> PINNED = List.of("image", "build", "python", "models");

    private static final List<String> TASKS = List.of("steps", "containers", "components");

    private static Action declare(String name, String description) {
        return Action.of(name, description, (change, arguments) -> Action.Result.running(""));
    }

    private static Status status(StoredWorkload workload) {
        return workload.status(Status.class).orElse(Status.FIRST);
    }

    @Override
    public List<Versions.Version> list(StoredWorkload workload) {
        var records = new Records(workload.records());
        var versions = new ArrayList<Versions.Version>();
        var definition = JsonText.object();
        for (var release : status(workload).releases().reversed()) {
            var parts = records.parts(release.number());
            // A release that ended before it had read its parts has changed nothing.
            if (!parts.isEmpty()) {
                definition = JsonText.object()
                        .set("variables", records.files(release.number()).path("variables"));
                for (var part : parts) {
                    definition.set(part.name(), part.definition());
                }
            }
            boolean failed = release.phase() == Release.Phase.FAILED || release.phase() == Release.Phase.ROLLED_BACK;
            var outcome = release.phase().word()
                    + (release.origin().isEmpty() ? "" : " (from %s)".formatted(release.origin()));
            versions.addFirst(new Versions.Version(
                    release.name(),
                    Optional.of(release.at()),
                    release.author(),
                    definition,
                    Optional.of(outcome),
                    Optional.of(release.message()).filter(any -> failed),
                    Optional.of(release.commit()).filter(commit -> !commit.isEmpty())));
        }
        return versions;
    }

    @Override
    public Optional<String> rollbackTarget(StoredWorkload workload) {
        return target(workload).map(Release::name);
    }

    /** During a release, that is the current one. After a rollback, it is never the release that was left. */
    private static Optional<Release> target(StoredWorkload workload) {
        var status = status(workload);
        if (status.active()
                .filter(active -> active.number() != status.current())
                .isPresent()) {
            return status.release(status.current());
        }
        var records = new Records(workload.records());
        int below = status.release(status.current())
                .filter(current -> current.cause() == Release.Cause.ROLLBACK)
                .map(current -> Integer.parseInt(current.origin().replaceAll("\\D", "")))
                .orElse(status.current());
        var running = definitions(records, status.current());
        return status.releases().stream()
                .filter(release -> release.number() < below
                        && records.hasWorked(release.number())
                        && !definitions(records, release.number()).equals(running))
                .findFirst();
    }

    private static List<String> definitions(Records records, int release) {
        return records.parts(release).stream()
                .filter(part -> !part.isJob())
                .map(part -> part.definition().toString() + part.images())
                .sorted()
                .toList();
    }

    static ObjectNode rollback(StoredWorkload workload, JsonNode arguments) {
        var cannot = "Cannot roll back application '%s': ".formatted(workload.id());
        var advice = " Name a release such as r1 from 'moor history application:%s'.".formatted(workload.id());
        var records = new Records(workload.records());
        var release = arguments
                .optional("to")
                .map(to -> status(workload).releases().stream()
                        .filter(one -> one.name().equals(to.asText()))
                        .findFirst()
                        .orElseThrow(() -> new RejectedException(
                                404, cannot + "it has no release '%.60s'.".formatted(to.asText()) + advice)))
                .or(() -> target(workload))
                .orElseThrow(
                        () -> new RejectedException(
                                409,
                                cannot
                                        + "it has no earlier release that has worked and differs. Correct the files and run them again."));
        if (!records.hasWorked(release.number())) {
            throw new RejectedException(
                    409, cannot + "release %d has never worked.".formatted(release.number()) + advice);
        }
        var request = copy(workload, release, workload.definition());
        request.set("variables", records.files(release.number()).path("variables"));
        return request.put("rollbackTo", release.number()).put("prune", true);
    }

    static ObjectNode promotion(StoredWorkload source, JsonNode arguments) {
        var application = source.id().replaceFirst("/.*", "");
        var id = arguments.path("to").asText(application).replaceFirst("^application:", "");
        var cannot = "Cannot promote '%s' to '%.120s': ".formatted(source.id(), id);
        var status = status(source);
        if (id.equals(source.id()) || !id.replaceFirst("/.*", "").equals(application)) {
            throw new RejectedException(
                    422,
                    cannot
                            + "the target must be another environment of '%s', or that application itself. Pass it with --to."
                                    .formatted(application));
        }
        if (status.active().isPresent()) {
            throw new RejectedException(409, cannot + "a release is in progress. Wait until it has ended.");
        }
        var release = status.release(status.current())
                .filter(current -> current.phase() == Release.Phase.SUCCEEDED)
                .orElseThrow(() -> new RejectedException(
                        409, cannot + "its release has not succeeded. Correct the files and run them again."));
        if (new Records(source.records())
                .files(release.number())
                .path("resolved")
                .asBoolean()) {
            throw new RejectedException(
                    409,
                    cannot
                            + "its values were filled in on the client, as for a Compose file with variables. Run the files for the target instead.");
        }
        var fresh = JsonText.object()
                .put(FieldTable.MARKER, FieldTable.VERSION)
                .put("kind", ApplicationOperator.KIND)
                .put("id", id)
                .put("role", Environment.baseOf(source.role()).value());
        var request = copy(
                source,
                release,
                source.other(id).map(StoredWorkload::definition).orElse(fresh));
        // A request that has failed may have had wrong values.
        source.other(id)
                .filter(target -> status(target).current() > 0)
                .ifPresent(target -> request.set(
                        "variables",
                        new Records(target.records())
                                .files(status(target).current())
                                .path("variables")
                                .deepCopy()));
        arguments.path("variables").forEachEntry(request.withObjectProperty("variables")::set);
        return request.put("promotedFrom", "%s release %d".formatted(source.id(), release.number()))
                .put("prune", arguments.path("prune").asBoolean());
    }

    /** Returns the target's last request with a release's files, in which everything that the release has resolved is fixed. */
    private static ObjectNode copy(StoredWorkload workload, Release release, ObjectNode target) {
        var records = new Records(workload.records());
        var files = records.files(release.number());
        var request = JsonText.object();
        Stream.of(
                        FieldTable.MARKER,
                        "kind",
                        "id",
                        "role",
                        "notify",
                        "shared",
                        "expire",
                        "host",
                        "origin",
                        "formerSource",
                        "variables")
                .forEach(field -> target.optional(field).ifPresent(value -> request.set(field, value.deepCopy())));
        request.put("resolved", files.path("resolved").asBoolean());
        if (!release.commit().isEmpty()) {
            request.put("commit", release.commit());
        }
        ArrayNode parts = files.path("parts").deepCopy();
        for (var part : records.parts(release.number())) {
            var template = (ObjectNode) parts.get(part.index());
            pin(template, part.definition());
            template.remove("x-images");
            part.images()
                    .forEach(image -> template.withArrayProperty("x-images").add(image));
        }
        return request.set("parts", parts);
    }

    private static void pin(ObjectNode template, JsonNode resolved) {
        for (var field : PINNED) {
            resolved.optional(field)
                    .ifPresentOrElse(
                            value -> template.set(field, Variables.escape(value)), () -> template.remove(field));
        }
        for (var field : TASKS) {
            template.path(field).forEachEntry((name, task) -> {
                if (task instanceof ObjectNode inner) {
                    pin(inner, resolved.path(field).path(name));
                }
            });
        }
    }
}
