package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.workload.diff.FieldDiff;
import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Versions.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The requests of {@link KindRoutes} for a workload's versions. Values appear only inside whole definitions, where the master finds
 * those that it hides from read-only callers.
 */
record VersionRoutes(WorkloadKind kind, Versions versions) {
    private static final int CHANGES_MAX = 100;

    static Optional<VersionRoutes> of(WorkloadKind kind) {
        return kind.versions().or(() -> StoredVersions.of(kind)).map(versions -> new VersionRoutes(kind, versions));
    }

    Response list(Change change) {
        var all = all(change);
        var json = JsonText.object().put("kind", change.call().resource()).put("id", change.id());
        versions.rollbackTarget(change.turn(), change.id())
                .ifPresentOrElse(
                        name -> json.put("rollbackVersion", name),
                        () -> json.put("rollbackRefusal", versions.whyNoRollbackTarget(change.turn(), change.id())));
        var list = json.putArray("versions");
        for (int i = 0; i < all.size(); i++) {
            var version = all.get(i);
            var entry = list.addObject().put("version", version.name());
            version.at().ifPresent(at -> entry.put("at", at.toString()));
            version.author().ifPresent(author -> entry.put("author", author));
            version.outcome().ifPresent(outcome -> entry.put("outcome", outcome));
            version.failure().ifPresent(failure -> entry.put("failure", failure));
            version.commit().ifPresent(commit -> entry.put("commit", commit));
            var diff = addChanged(entry, all.get(Math.min(i + 1, all.size() - 1)), version);
            entry.put("summary", i + 1 < all.size() ? FieldDiff.summary(diff.fields(), field -> field) : "");
            if (diff.entries().stream().anyMatch(FieldDiff.Entry::replacesUpload)) {
                entry.put("replacesUpload", true);
            }
            if (change.call().flag("definitions", true)) {
                entry.set("definition", shortened(version.definition()));
            }
        }
        return Answer.json(200, json);
    }

    Response diff(Change change) {
        var all = all(change);
        var from = find(change, all, change.call().parameter("from").orElse("1"));
        var to = find(change, all, change.call().parameter("to").orElse("0"));
        var json = JsonText.object().put("from", from.name()).put("to", to.name());
        addChanged(json, from, to);
        json.set("before", from.definition());
        return Answer.json(200, json.set("after", to.definition()));
    }

    Action rollback() {
        return Action.of("rollback", "Return to an earlier version.", this::rollBack)
                .withParameters(
                        Field.text(
                                "to",
                                Cursor.NAME_LENGTH_MAX,
                                "A version's name, or the number of versions after it. By default, the previous configuration."));
    }

    private Action.Result rollBack(Change change, Values arguments) {
        var id = change.id();
        var name = arguments
                .optionalText("to")
                .or(() -> versions.rollbackTarget(change.turn(), id))
                .orElseThrow(() -> new RejectedException(409, versions.whyNoRollbackTarget(change.turn(), id)));
        var before = all(change);
        var version = find(change, before, name);
        var sentences = new ArrayList<>(versions.rollBack(change, version));
        boolean unchanged = versions.list(change.turn(), id).stream()
                .limit(1)
                .anyMatch(current -> current.name().equals(before.getFirst().name()));
        sentences.addFirst(
                (unchanged ? "%s already has the configuration of version %s." : "Rolling %s back to version %s.")
                        .formatted(id, version.name()));
        if (kind.summary(change.turn(), id).filter(Workload::isPaused).isPresent()) {
            sentences.add("It stays paused until 'moor resume %s'.".formatted(id));
        }
        return Action.Result.done(String.join(" ", sentences));
    }

    private List<Version> all(Change change) {
        return versions.list(change.turn(), change.id()).stream()
                .map(version -> new Version(
                        version.name(),
                        version.at(),
                        version.author(),
                        kind.format()
                                .filter(any -> FieldTable.selects(version.definition()))
                                .map(format -> FormatRoutes.complete(format, version.definition()))
                                .orElse(version.definition()),
                        version.outcome(),
                        version.failure(),
                        version.commit()))
                .toList();
    }

    private static Version find(Change change, List<Version> all, String name) {
        return IntStream.range(0, all.size())
                .filter(i -> name.equals(Integer.toString(i))
                        || name.equals(all.get(i).name()))
                .mapToObj(all::get)
                .findFirst()
                .orElseThrow(() -> new RejectedException(
                        404,
                        "'%1$s' has no version '%2$.60s'. List its versions with 'moor history %1$s'."
                                .formatted(change.id(), name)));
    }

    private ObjectNode shortened(ObjectNode definition) {
        return kind.format()
                .filter(any -> FieldTable.selects(definition))
                .map(format -> FormatRoutes.table(format, definition).shorten(format.withoutDerived(definition)))
                .orElse(definition);
    }

    private static FieldDiff addChanged(ObjectNode json, Version before, Version after) {
        var diff = FieldDiff.ofComplete(before.definition(), after.definition());
        diff.fields().stream().limit(CHANGES_MAX).forEach(json.putArray("changed")::add);
        return diff;
    }
}
