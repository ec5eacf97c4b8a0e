package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Response;
import io.moorage.api.volume.VolumeClaim.Submission;
import io.moorage.api.volume.VolumeUse;
import io.moorage.workload.Turn;
import io.moorage.workload.child.Owner;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.JsonSchema;
import io.moorage.workload.format.Values;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.http.Revision;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.mount.VolumeUses;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.spec.Confinement;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.NotifySpec;
import io.moorage.workload.spec.Origin;
import io.moorage.workload.spec.SpecReader;
import io.moorage.workload.spec.TaskFields;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests of {@link KindRoutes} for definitions in the format {@code moorage: 1}. Clients write with PUT, which a release
 * that would misread the format rejects.
 *
 * @param notifier present if these routes handle the field {@code notify} for the kind
 */
record FormatRoutes(WorkloadKind kind, KindFormat format, Optional<Notifier> notifier, Turn turn, Call call) {
    private static final String NO_REVISION = "none";
    private static final String RETRY = "retry";
    private static final int WITH_MAX = 50;

    Response submit(ObjectNode json) {
        var problems = new Problems(Dialect.NATIVE);
        var definition = table(format, json).read(json, problems);
        requireValid(problems);
        var id = kind.readId(definition.cursor());
        var named = SpecReader.role(definition.cursor());
        requireValid(problems);
        var before = describe(id);
        var role = KindRoutes.authorizedRole(turn.caller(), id, named, before.map(FormatRoutes::role));
        checkRevision(id, before);
        definition.json().remove("role");
        if (!role.equals(Role.DEFAULT)) {
            definition.json().put("role", role.value());
        }
        keepSource(id, definition.json(), before);
        var change = new Change(turn, id, role, call, confines(json, before));
        var prepared = prepare(change, definition);
        requireValid(problems);
        var after = complete(format, prepared.definition());
        // A rollback names the workload in its path, and changes nothing about who shares its volumes.
        var submission = call.rest().isEmpty() ? Optional.of(submission()) : Optional.<Submission>empty();
        var uses = VolumeUses.of(after);
        checkWriters(change, uses, submission.or(() -> turn.volumes().claims().remembered(id)));
        var stored = before.filter(old -> !old.converted()).map(KindFormat.Described::definition);
        boolean restarts = change.retry() && format.restartsOnRetry(turn, id);
        boolean repeats = restarts || retriesTasks(change);
        boolean renews = change.movesImages(format.images(turn, id)) || restarts;
        // The text shows the order of keys too.
        boolean changed = renews
                || format.needsRestart(turn, id)
                || stored.filter(old -> old.toString().equals(after.toString())).isEmpty();
        boolean dryRun = call.flag("dryRun", false);
        if (changed && !dryRun) {
            var source = stored.filter(any -> !renews).flatMap(old -> onlyNewSource(old, after));
            KindRoutes.track(kind, turn, id, false, () -> {
                if (source.isEmpty() || !format.changeSource(change, source.get())) {
                    prepared.action().run();
                }
            });
        }
        if (!dryRun) {
            var claims = turn.volumes().claims();
            submission.ifPresentOrElse(given -> claims.submitted(id, given), () -> claims.changed(id));
            if (uses.stream().anyMatch(use -> use.claim().finite())) {
                submission.ifPresent(given -> claims.remember(id, given));
            }
            if (!change.images().isEmpty()) {
                format.pinImages(change);
            }
            // A changed definition may have replaced the failed work.
            if (retriesTasks(change)) {
                new ActionRoutes(kind, List.of()).run(change, RETRY, JsonText.object());
            }
        }
        var result = JsonText.object()
                .put("kind", call.resource())
                .put("id", id)
                .put("created", before.isEmpty())
                .put("changed", changed)
                .put("dryRun", dryRun)
                .put("role", after.path("role").asText(Role.DEFAULT.value()));
        if (repeats) {
            result.put("repeats", true);
        }
        prepared.warnings().forEach(result.putArray("warnings")::add);
        if (dryRun) {
            before.ifPresent(old -> result.put("converted", old.converted()).set("before", old.definition()));
            result.set("after", after);
            format.nextRuns(turn, after)
                    .forEach(at -> result.withArrayProperty("nextSlots").add(at.toString()));
        } else if (Origin.of(after).source().flatMap(Owner::ofSource).isPresent()) {
            // The owner compares this with later reports, to see whether something else has changed the workload.
            describe(id).ifPresent(now -> result.put("revision", Revision.of(now.definition())));
        }
        return Answer.json(
                before.isEmpty() && !dryRun ? 201 : 200, KindRoutes.withOutcome(kind, turn, call, id, result));
    }

    /** Returns whether the request asks to retry finite work that has failed. */
    private boolean retriesTasks(Change change) {
        return change.retry()
                && kind.actions().stream().anyMatch(action -> action.name().equals(RETRY))
                && kind.summary(turn, change.id())
                        .filter(summary -> summary.state() == Workload.State.FAILED)
                        .flatMap(any -> kind.find(turn, change.id()))
                        .map(report -> report.toJson(call.resource()).path("lifetime"))
                        .filter(lifetime -> lifetime.asText().equals("finite"))
                        .isPresent();
    }

    /** Returns the new {@code source} if an owner takes the workload over as it is. A directory's file restarts what has failed. */
    private static Optional<String> onlyNewSource(ObjectNode before, ObjectNode after) {
        return Origin.of(after)
                .source()
                .filter(source -> Owner.ofSource(source).isPresent()
                        && !Origin.of(before).equals(Origin.of(after))
                        && before.deepCopy()
                                .without("source")
                                .toString()
                                .equals(after.deepCopy().without("source").toString()));
    }

    /** An update keeps the decision, because another user could not use the workload's files. A kind needs the field to store it. */
    private boolean confines(ObjectNode json, Optional<KindFormat.Described> before) {
        var field = Confinement.FIELD.name();
        return before.map(old -> old.definition().findValues(field).stream().anyMatch(JsonNode::booleanValue))
                .orElseGet(() -> turn.caller().users().confinesDefaultRole()
                        && table(format, json).rows().stream()
                                .anyMatch(row ->
                                        row.path().equals(field) || row.path().endsWith("." + field)));
    }

    private Submission submission() {
        var submission = new Submission(
                call.parameter("directory").orElse(""), call.parameters("with"), call.parameter("runOf"));
        if (submission.with().size() > WITH_MAX
                || Stream.concat(Stream.of(submission.directory()), submission.with().stream())
                        .anyMatch(text -> text.length() > 2 * Cursor.NAME_LENGTH_MAX)) {
            throw new RejectedException(
                    400,
                    "At most %d workloads can share a volume, and their names cannot be longer than an ID. Set 'writers: many'."
                            .formatted(WITH_MAX));
        }
        return submission;
    }

    /** The run of a schedule was checked with that schedule, and waits for its turn. A successor waits until the writer is gone. */
    private void checkWriters(Change change, List<VolumeUse> uses, Optional<Submission> submission) {
        if (submission.flatMap(Submission::runOf).isEmpty()) {
            var leaving =
                    change.replaces().stream().flatMap(VolumeUses::spellings).collect(Collectors.toSet());
            turn.volumes().rejection(uses, submission, leaving).ifPresent(message -> {
                throw new RejectedException(409, message);
            });
        }
    }

    Response definition(String id) {
        var found = visible(id);
        return Answer.json(200, toJson(found).put("revision", Revision.of(found.definition())));
    }

    /** Returns the role of one of the caller's definitions. */
    Role roleOf(String id) {
        return role(visible(id));
    }

    private KindFormat.Described visible(String id) {
        return describe(id)
                .filter(described -> turn.caller().owns(role(described)))
                .orElseThrow(() ->
                        new RejectedException(404, "No %s with ID '%.200s' exists.".formatted(call.resource(), id)));
    }

    Response convert(ObjectNode json) {
        if (!FieldTable.selects(json)) {
            return Answer.json(200, toJson(format.convert(turn, json)));
        }
        var problems = new Problems(Dialect.NATIVE);
        var definition = table(format, json).read(json, problems);
        requireValid(problems);
        return Answer.json(200, toJson(new KindFormat.Described(definition.json())));
    }

    Response fields() {
        var json = JsonText.object();
        for (var table : format.tables()) {
            json.withObjectProperty("fields").putArray(table.kind()).addAll(toJson(table.rows()));
        }
        return Answer.json(200, json.set("schema", JsonSchema.of(format.tables())));
    }

    static List<ObjectNode> toJson(List<FieldTable.Row> rows) {
        return rows.stream()
                .map(row -> JsonText.object()
                        .put("path", row.path())
                        .put("type", row.type())
                        .put("default", row.byDefault())
                        .put("description", row.description()))
                .toList();
    }

    /** Lists the caller's workloads that the folder in the parameter {@code source} owns. */
    Response sources() {
        var wanted = call.parameter("source").orElseThrow(() -> new RejectedException(400, "'source' is required."));
        var json = JsonText.object();
        Stream.concat(kind.ids().stream(), format.unlistedIds().stream())
                .filter(id -> format.origin(turn, id).flatMap(Origin::source).equals(Optional.of(wanted)))
                .filter(id -> !turn.caller().confined()
                        || describe(id)
                                .map(FormatRoutes::role)
                                .filter(turn.caller()::owns)
                                .isPresent())
                .forEach(json.putArray("ids")::add);
        return Answer.json(200, json);
    }

    private KindFormat.Prepared prepare(Change change, Values definition) {
        if (notifier.isEmpty()) {
            return format.prepare(change, definition);
        }
        var spec = NotifyField.read(definition);
        definition.json().remove(NotifySpec.FIELD);
        var prepared = format.prepare(change, definition);
        var role = role(new KindFormat.Described(prepared.definition()));
        spec.filter(any -> definition.isValid())
                .flatMap(given -> given.violation(turn.caller().policy(), role))
                .ifPresent(message -> {
                    throw new RejectedException(403, message);
                });
        var after = prepared.definition().deepCopy();
        spec.ifPresent(given -> NotifyField.write(after, given));
        Runnable action = () -> {
            prepared.action().run();
            notifier.get().watch(call.resource(), change.id(), role, spec);
            notifier.get().watchVolumes(change.id(), TaskFields.volumeNames(after));
        };
        return new KindFormat.Prepared(after, action, prepared.warnings());
    }

    private Optional<KindFormat.Described> describe(String id) {
        return describe(kind, turn, id);
    }

    /** Returns the complete definition of a workload of a kind that has a format. */
    static Optional<KindFormat.Described> describe(WorkloadKind kind, Turn turn, String id) {
        var format = kind.format().orElseThrow();
        return format.describe(turn, id).map(found -> {
            var definition = found.definition().deepCopy();
            KindRoutes.ownNotifier(kind)
                    .flatMap(own -> own.spec(id))
                    .ifPresent(spec -> NotifyField.write(definition, spec));
            return completed(format, new KindFormat.Described(definition, found.converted(), found.lost()));
        });
    }

    /** The older syntax may allow a value that the table rejects. */
    private static KindFormat.Described completed(KindFormat format, KindFormat.Described found) {
        var problems = new Problems(Dialect.NATIVE);
        var definition = table(format, found.definition())
                .read(found.definition(), problems)
                .json();
        var lost = Stream.concat(
                found.lost().stream(),
                problems.all().stream()
                        .map(problem ->
                                "'%s': %s".formatted(problem.path().replaceFirst("^/", ""), problem.message())));
        return new KindFormat.Described(
                definition, found.converted(), lost.distinct().toList());
    }

    static ObjectNode complete(KindFormat format, ObjectNode definition) {
        return completed(format, new KindFormat.Described(definition)).definition();
    }

    private ObjectNode toJson(KindFormat.Described given) {
        var described = completed(format, given);
        var json = JsonText.object().put("converted", described.converted());
        described.lost().forEach(json.putArray("lost")::add);
        json.set(
                "definition",
                table(format, described.definition()).shorten(format.withoutDerived(described.definition())));
        return json.set("complete", described.definition());
    }

    private void keepSource(String id, ObjectNode definition, Optional<KindFormat.Described> before) {
        var owner = before.flatMap(old -> Origin.of(old.definition()).source());
        var given = Origin.of(definition).source();
        if (given.isEmpty()) {
            owner.ifPresent(source -> definition.put("source", source));
        } else if (owner.isPresent() && !owner.equals(given) && !call.flag("takeOver", false)) {
            throw new RejectedException(
                    409,
                    "Cannot change '%s': it belongs to %s. Choose another ID, or pass --take-over."
                            .formatted(id, Owner.describeSource(owner.get())));
        }
    }

    private void checkRevision(String id, Optional<KindFormat.Described> before) {
        var expected = call.parameter("revision");
        if (expected.equals(Optional.of(NO_REVISION))) {
            if (before.isPresent()) {
                throw new RejectedException(
                        412, "Cannot create '%s': it already exists. Choose another name.".formatted(id));
            }
        } else if (expected.isPresent()) {
            Revision.conflict(call, id, before.map(KindFormat.Described::definition))
                    .ifPresent(conflict -> {
                        throw new RejectedException(conflict);
                    });
        }
    }

    static FieldTable table(KindFormat format, JsonNode definition) {
        var tables = format.tables();
        return tables.stream()
                .filter(table ->
                        table.kind().equalsIgnoreCase(definition.path("kind").asText()))
                .findFirst()
                .orElse(tables.getFirst());
    }

    static Role role(KindFormat.Described described) {
        return new Role(described.definition().path("role").asText(Role.DEFAULT.value()));
    }

    private static void requireValid(Problems problems) {
        if (!problems.all().isEmpty()) {
            throw RejectedException.invalid(problems);
        }
    }
}
