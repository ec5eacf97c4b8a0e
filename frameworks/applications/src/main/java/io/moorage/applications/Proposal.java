package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The parts of a request, compared with the workloads that run. It changes nothing. */
final class Proposal {
    private final Application request;
    private final Status status;
    private final Context context;
    private final List<Part> read;
    private final List<Part> parts;
    private final List<Part> holders;
    private final Submissions submissions;

    /** Throws {@link InvalidReleaseException} if the parts contradict each other. */
    Proposal(Application request, List<JsonNode> definitions, Status status, Context context) {
        this.request = request;
        this.status = status;
        this.context = context;
        read = PartReader.read(definitions, request, context.id(), context.role());
        parts = toSubmit(request, pinned(read, status.pins(), context));
        holders = status.releases().isEmpty() ? adopted(request) : Changes.running(context);
        var handOvers = new HandOvers(parts, holders);
        handOvers.needsPrune().filter(any -> !request.prune()).ifPresent(message -> {
            throw new InvalidReleaseException(message);
        });
        submissions = new Submissions(request, context, parts, handOvers);
    }

    static List<Part> adopted(Application request) {
        return IntStream.range(0, request.adopt().size())
                .mapToObj(i -> {
                    if (request.adopt().get(i) instanceof ObjectNode definition && FieldTable.selects(definition)) {
                        return Part.of(i, definition);
                    }
                    throw new InvalidReleaseException("Each entry of 'adopt' must be a definition with 'moorage: 1'.");
                })
                .toList();
    }

    /** Returns the parts with their images and locks, or placeholders for those that are not known yet. */
    static List<Part> pinned(List<Part> parts, Map<String, String> pins, Context context) {
        return parts.stream()
                .map(part -> part.withDefinition(Preparations.pinned(part.definition(), earlier(part, context), pins)))
                .toList();
    }

    static Optional<JsonNode> earlier(Part part, Context context) {
        return context.find(part.name()).map(Child::definition);
    }

    /** A rollback runs no job again. */
    static List<Part> toSubmit(Application request, List<Part> parts) {
        return parts.stream()
                .filter(part -> request.rollbackTo().isEmpty() || !part.isJob())
                .toList();
    }

    /** Returns the parts without their images and locks. */
    List<Part> parts() {
        return read;
    }

    /** Requests the dry runs of the parts that differ from their workloads. */
    Map<Part, Optional<Outcome>> check() {
        var needs = Changes.needs(parts, context);
        // Their kind refuses a change now, and the release waits for them.
        Changes.runningPrerequisites(status, context).forEach(needs::remove);
        var existing = holders.stream().map(Part::name).collect(Collectors.toSet());
        var outcomes = new LinkedHashMap<Part, Optional<Outcome>>();
        parts.stream()
                .filter(part -> needs.containsKey(part.name()))
                .forEach(part -> outcomes.put(part, submissions.check(part, existing)));
        return outcomes;
    }

    /** Returns the names of the workloads that the request no longer defines. */
    List<String> obsolete() {
        var names = read.stream().map(Part::name).collect(Collectors.toSet());
        return holders.stream()
                .map(Part::name)
                .filter(name -> !names.contains(name))
                .toList();
    }

    /** Returns whether a release would change a workload. */
    boolean changesWorkloads() {
        return !Changes.needs(parts, context).isEmpty()
                || (request.prune() && !obsolete().isEmpty());
    }

    /** Returns whether the last release has the same files and has succeeded, and everything still works. */
    boolean isReached() {
        return status.newest()
                        .filter(release -> release.phase() == Release.Phase.SUCCEEDED)
                        .isPresent()
                && !changesWorkloads()
                && parts.stream()
                        .allMatch(part ->
                                context.find(part.name()).filter(Child::ready).isPresent())
                && JsonText.print(new Records(context.records()).files(status.current()))
                        .equals(JsonText.print(Records.files(request, request.parts(), request.resolved())));
    }
}
