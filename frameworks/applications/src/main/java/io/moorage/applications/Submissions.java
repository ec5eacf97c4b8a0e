package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.mount.VolumeUses;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import io.moorage.workload.spec.TaskFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Checks and submits the parts of one release. */
final class Submissions {
    private final Application request;
    private final Context context;
    private final HandOvers handOvers;
    private final Map<String, List<Part>> byVolume = new HashMap<>();
    private boolean restores;

    Submissions(Application request, Context context, List<Part> parts, HandOvers handOvers) {
        this.request = request;
        this.context = context;
        this.handOvers = handOvers;
        parts.forEach(part -> TaskFields.volumeNames(part.definition())
                .distinct()
                .forEach(volume -> byVolume.computeIfAbsent(volume, key -> new ArrayList<>())
                        .add(part)));
        restores = request.rollbackTo().isPresent();
    }

    /** Marks the parts as those of an earlier release, which a service does not roll back for its errors. */
    Submissions restoring() {
        restores = true;
        return this;
    }

    HandOvers handOvers() {
        return handOvers;
    }

    Child apply(Part part, String token, boolean retry) {
        return context.apply(part.kind(), part.id(), part.definition(), token, parameters(part, retry));
    }

    /** Requests a dry run against the cluster as it will be when the part is submitted. */
    Optional<Outcome> check(Part part, Set<String> existing) {
        var pending =
                part.after().stream().filter(name -> !existing.contains(name)).toList();
        var definition = part.definition();
        // Jobs and schedules refuse a reference to one that does not exist yet.
        if (!pending.isEmpty() && !part.hasPathId()) {
            definition = definition.deepCopy();
            Predicate<JsonNode> isPending = id -> pending.contains(part.kind() + ":" + id.asText());
            omit(definition, isPending);
            if (definition.path("schedule") instanceof ObjectNode schedule && omit(schedule, isPending)) {
                schedule.put("at", "@daily");
            }
        }
        return context.check(part.kind(), part.id(), definition, parameters(part, true));
    }

    /** Returns whether it has removed the whole field. */
    private static boolean omit(ObjectNode holder, Predicate<JsonNode> isPending) {
        if (holder.get("after") instanceof ArrayNode after
                && after.removeIf(isPending).isEmpty()) {
            holder.remove("after");
            return true;
        }
        return false;
    }

    private Map<String, List<String>> parameters(Part part, boolean retry) {
        var parameters = new TreeMap<String, List<String>>();
        parameters.put(
                "with",
                TaskFields.volumeNames(part.definition())
                        .flatMap(volume -> byVolume.getOrDefault(volume, List.of()).stream())
                        .filter(other -> !other.name().equals(part.name()))
                        .map(other -> VolumeUses.workload(other.definition()))
                        .distinct()
                        .toList());
        parameters.put("directory", part.directory().isEmpty() ? List.of() : List.of(part.directory()));
        parameters.put("replaces", handOvers.givers(part));
        parameters.put("image", part.images());
        parameters.put("retry", flag(retry));
        parameters.put("restores", flag(restores));

        // A workload that happens to have a copy's ID is not that copy, and would be removed with the environment.
        if (Environment.ofId(context.id()).isEmpty()) {
            parameters.put("shared", flag(request.shared()));
            parameters.put("takeOver", flag(request.takeOver()));
            parameters.put("takeOverFrom", List.of(request.formerSource().orElse("")));
        }
        parameters.values().removeIf(List::isEmpty);
        return parameters;
    }

    private static List<String> flag(boolean set) {
        return set ? List.of("true") : List.of();
    }
}
