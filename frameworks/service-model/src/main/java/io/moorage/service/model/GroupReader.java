package io.moorage.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.framework.model.Timestamps;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads groups as Marathon took them. Ids are below their group, unless they begin with a slash. */
public final class GroupReader {
    private final Problems problems = new Problems(Dialect.MARATHON);
    private final OmittedCount counts;

    private GroupReader(OmittedCount counts) {
        this.counts = counts;
    }

    /** @param path of the request, which an {@code id} is below */
    public static Result<GroupUpdate> read(JsonNode node, GroupPath path, OmittedCount counts) {
        if (!node.isObject()) {
            return new Result.Refused<>(Refusals.invalidJson("", "error.expected.jsobject"));
        }
        var reader = new GroupReader(counts);
        var cursor = new Cursor(node, reader.problems);
        var update = reader.readGroup(cursor, reader.readPath(cursor, path).orElse(path));
        return Result.unless(Refusals.ofProblems(reader.problems), () -> update);
    }

    private GroupUpdate readGroup(Cursor group, GroupPath path) {
        var enforceRole = Optional.of(group.bool("enforceRole", false)).filter(given -> group.has("enforceRole"));
        if (enforceRole.orElse(false) && !GroupPath.ROOT.isParentOf(path)) {
            group.invalidAt("enforceRole", "Only a top-level group can enforce a role.");
        }
        return new GroupUpdate(
                path,
                members(group, path, false),
                members(group, path, true),
                list(group, "groups")
                        .map(groups -> groups.stream()
                                .flatMap(below -> readBelow(below, path).stream())
                                .toList()),
                group.has("scaleBy")
                        ? Optional.of(group.number("scaleBy", 1, 0, AppLimits.SCALE_MAX))
                        : Optional.empty(),
                readVersion(group),
                Optional.of(group.texts("dependencies", AppLimits.DEPENDENCIES_MAX, AppId.LENGTH_MAX))
                        .filter(given -> group.has("dependencies")),
                enforceRole);
    }

    /** Beside a list of members, a version is only a remnant of an earlier response. */
    private static Optional<Instant> readVersion(Cursor group) {
        var text = group.text("version", AppLimits.NAME_LENGTH_MAX)
                .filter(given -> !group.has("apps") && !group.has("groups"));
        var version = text.flatMap(Timestamps::parse);
        if (text.isPresent() && version.isEmpty()) {
            group.invalidAt("version", "Must be a time such as 2027-01-31T22:00:00.000Z.");
        }
        return version;
    }

    private static Optional<List<Cursor>> list(Cursor group, String name) {
        return group.has(name) ? Optional.of(group.objects(name, AppLimits.APPS_TOGETHER_MAX)) : Optional.empty();
    }

    private Optional<GroupUpdate> readBelow(Cursor group, GroupPath parent) {
        if (!group.has("id")) {
            group.wrongTypeAt("id", "error.path.missing");
        }
        if (group.has("scaleBy")) {
            group.invalidAt("scaleBy", "Scaling a group requires a separate request.");
        }
        if (readVersion(group).isPresent()) {
            group.invalidAt("version", "Rolling back a group requires a separate request.");
        }
        var path = readPath(group, parent);
        if (path.isPresent() && !parent.isParentOf(path.get())) {
            group.invalidAt(
                    "id",
                    "Group '%s' is not a direct child of '%s'. Use only the last segment of its ID.",
                    path.get(),
                    parent);
            return Optional.empty();
        }
        return path.map(found -> readGroup(group, found));
    }

    private Optional<GroupPath> readPath(Cursor group, GroupPath parent) {
        var text = group.text("id", AppLimits.VALUE_LENGTH_MAX);
        var path = text.flatMap(parent::resolve);
        if (text.isPresent() && path.isEmpty()) {
            group.invalidAt(
                    "id",
                    "Invalid group ID '%s': %s.",
                    Cursor.shorten(text.get()),
                    AppId.problem(parent.absolute(text.get())));
        }
        return path;
    }

    private Optional<List<AppDefinition>> members(Cursor group, GroupPath path, boolean pods) {
        return list(group, pods ? "pods" : "apps")
                .map(all -> all.stream()
                        .flatMap(app -> readApp(app, path, pods).stream())
                        .toList());
    }

    private Optional<AppDefinition> readApp(Cursor app, GroupPath group, boolean pod) {
        var definition = ((ObjectNode) app.node()).deepCopy();
        if (definition.path("id").isTextual()) {
            definition.put("id", group.absolute(definition.get("id").textValue()));
        }
        return switch (pod
                ? PodReader.read(definition, Optional.empty())
                : AppReader.read(definition, Optional.empty())) {
            case Result.Refused<AppDefinition> refused -> {
                boolean wrongType = refused.refusal().kind() == Refusal.Kind.MALFORMED;
                for (var detail : refused.refusal().under(app.path()).details()) {
                    problems.add(new Problems.Problem(detail.path(), detail.error(), wrongType));
                }
                yield Optional.empty();
            }
            case Result.Ok<AppDefinition> ok
            when !group.holds(ok.value().id()) -> {
                app.invalidAt(
                        "id",
                        "App '%s' is not in group '%s'. Use only the last segment of its ID.",
                        ok.value().id(),
                        group);
                yield Optional.empty();
            }
            case Result.Ok<AppDefinition> ok -> Optional.of(counts.fill(ok.value(), app.node()));
        };
    }
}
