package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.operator.Child;
import io.moorage.workload.operator.Context;
import io.moorage.workload.prepare.PreparedTasks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the images and locks the Python packages of a release's parts, in batch jobs. Each result is a <em>pin</em>, whose key is a hash
 * of its inputs.
 */
final class Preparations {
    /** The inputs that are prepared at once. It limits the jobs' definitions in one output. */
    static final int AT_ONCE_MAX = 32;

    /**
     * A part with its variables filled in.
     *
     * @param earlier the same part as it runs now
     */
    record Input(ObjectNode part, Optional<JsonNode> earlier, Role role) {}

    enum State {
        RUNNING,
        DONE,
        FAILED
    }

    /** @param pins those that the given parts need, or have as they run now */
    record Progress(Map<String, String> pins, State state, String message, Optional<Child> failedJob) {}

    private Preparations() {}

    /** Returns a copy of a part with its images and locks. Those that are not known yet are valid placeholders. */
    static ObjectNode pinned(ObjectNode part, Optional<JsonNode> earlier, Map<String, String> pins) {
        var copy = part.deepCopy();
        for (var input : inputs(copy, earlier)) {
            input.pin(Optional.ofNullable(pins.get(input.key())).or(input::inUse));
        }
        return copy;
    }

    /**
     * Declares the jobs and requests that the missing pins need. Repeat it with the returned pins while the state is {@code RUNNING}.
     *
     * @param token differs between releases, so that each has its own jobs
     */
    static Progress advance(List<Input> parts, Map<String, String> pins, Context context, String token) {
        var next = pinsInUse(parts, pins);
        var active = new ArrayList<String>();
        int waiting = 0;
        for (var uses : usesByKey(parts).values()) {
            var first = uses.getFirst();
            var key = first.input().key();
            var inUse = uses.stream().map(use -> use.input().inUse()).distinct().toList();
            if (!pins.containsKey(key) && inUse.size() > 1 && !inUse.contains(Optional.empty())) {
                continue; // Each part keeps its own result.
            }
            var known = Optional.ofNullable(pins.get(key))
                    .or(() -> inUse.stream().flatMap(Optional::stream).findFirst());
            if (known.isEmpty() && active.size() >= AT_ONCE_MAX) {
                waiting++;
                continue;
            }
            var jobs = new PreparationJobs(context, token, first.role(), key, pins);
            try {
                known.or(() -> first.input().prepare(jobs)).ifPresentOrElse(pin -> next.put(key, pin), () -> {
                    next.putAll(jobs.notes());
                    active.add(jobs.activity());
                });
            } catch (PreparationJobs.FailedException failed) {
                pins.forEach(next::putIfAbsent);
                return new Progress(next, State.FAILED, String.valueOf(failed.getMessage()), failed.job());
            }
        }
        if (active.isEmpty()) {
            return new Progress(next, State.DONE, "", Optional.empty());
        }
        int others = active.size() - 1 + waiting;
        var message = active.getFirst() + (others == 0 ? "." : ", and preparing %d more.".formatted(others));
        return new Progress(next, State.RUNNING, message, Optional.empty());
    }

    /** They stay, so that a dry run still knows the running release's files after a failure or a rollback. */
    private static Map<String, String> pinsInUse(List<Input> parts, Map<String, String> pins) {
        var used = parts.stream()
                .flatMap(input -> Stream.concat(Stream.of(input.part()), input.earlier().stream()))
                .flatMap(Preparations::results)
                .collect(Collectors.toSet());
        var kept = new TreeMap<>(pins);
        kept.values().retainAll(used);
        return kept;
    }

    /** Returns the images and locks of a definition. */
    private static Stream<String> results(JsonNode definition) {
        var tasks = definition instanceof ObjectNode object ? PreparedTasks.of(object) : List.<ObjectNode>of();
        return tasks.stream()
                .flatMap(task -> Stream.of("/image", "/image/name", "/python/lock")
                        .map(field -> task.at(field).asText()));
    }

    private record Use(PreparedInput input, Role role) {}

    private static Map<String, List<Use>> usesByKey(List<Input> parts) {
        var uses = new LinkedHashMap<String, List<Use>>();
        for (var part : parts) {
            for (var input : inputs(part.part(), part.earlier())) {
                uses.computeIfAbsent(input.key(), key -> new ArrayList<>()).add(new Use(input, part.role()));
            }
        }
        return uses;
    }

    private static List<PreparedInput> inputs(ObjectNode part, Optional<JsonNode> earlier) {
        return PreparedTasks.of(part).stream()
                .<PreparedInput>flatMap(task ->
                        Stream.concat(BuildInput.of(part, task).stream(), PythonInput.of(part, task, earlier).stream()))
                .toList();
    }
}
