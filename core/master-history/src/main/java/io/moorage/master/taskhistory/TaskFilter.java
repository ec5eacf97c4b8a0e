package io.moorage.master.taskhistory;

import io.moorage.master.parts.Parts;
import io.moorage.master.usage.UsageKey;
import io.moorage.master.usage.UsageOwner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A query of the task history.
 *
 * @param task an ID, its short form, or the start of either
 * @param owners selects by the role and the framework's user
 * @param running whether to include tasks that have not ended
 * @param withSteps the kinds whose workloads include their steps
 * @param runsIn returns, for the kind of a workload, that of the workloads which are included as its runs, named {@code ID-TAG}
 * @param parts an owner with its children
 * @param search a part of the workload's ID
 */
public record TaskFilter(
        Optional<String> workload,
        Optional<String> task,
        Optional<String> kind,
        Predicate<UsageOwner> owners,
        boolean failed,
        boolean running,
        Optional<Instant> since,
        Set<String> withSteps,
        UnaryOperator<Optional<String>> runsIn,
        Optional<Parts> parts,
        Optional<String> search) {
    /** The short form of {@code APP.instance-UUID.CONTAINER.NUMBER} is {@code APP.UUID}, with a cut UUID, and for pods the container. */
    private static final Pattern SHORT_FORM = Pattern.compile("(.+)\\.([0-9a-f][-0-9a-f]*)");

    private static final Pattern SHORT_FORM_IN_POD = Pattern.compile("(.+)\\.([0-9a-f]{8})\\.([^.]+)");
    private static final String LAST_CHARACTER = Character.toString(Character.MAX_CODE_POINT);

    TaskFilter(
            Optional<String> workload,
            Optional<String> task,
            Optional<String> kind,
            Predicate<UsageOwner> owners,
            boolean failed,
            boolean running,
            Optional<Instant> since,
            Set<String> withSteps) {
        this(
                workload,
                task,
                kind,
                owners,
                failed,
                running,
                since,
                withSteps,
                any -> Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the SQL condition without that on owners, and adds its values. */
    String condition(List<Object> values) {
        var all = new ArrayList<>(List.of("owner > 0"));
        // A unary plus keeps SQLite from preferring the index of that column.
        var ended = task.isPresent() ? "+ended" : "ended";
        task.ifPresent(id -> all.add(taskCondition(id, values)));
        if (workload.isPresent() || kind.isPresent()) {
            all.add(workloadCondition(workload, kind, values));
        }
        parts.ifPresent(selected -> all.add(anyOf(List.copyOf(selected.all()), values)));
        search.map(TaskFilter::withoutSlash).ifPresent(text -> {
            // The subquery makes SQLite scan an index that has the workload, instead of the table with its bodies.
            all.add("family IN (SELECT family FROM entries WHERE %1$s) AND %1$s"
                    .formatted("instr(lower(workload), lower(?))"));
            values.addAll(List.of(text, text));
        });
        if (failed) {
            all.add("failed");
        }
        if (!running) {
            all.add(ended + " < " + HistoryDatabase.RUNNING);
        }
        since.ifPresent(at -> {
            all.add(ended + " >= ?");
            values.add(at.toEpochMilli());
        });
        return String.join(" AND ", all);
    }

    /** Nests by halves, because SQLite limits the depth of an expression. */
    private String anyOf(List<Parts.Part> some, List<Object> values) {
        int half = some.size() / 2;
        return half == 0
                ? workloadCondition(
                        Optional.of(some.getFirst().id()),
                        Optional.of(some.getFirst().plugin()),
                        values)
                : "(%s OR %s)"
                        .formatted(
                                anyOf(some.subList(0, half), values), anyOf(some.subList(half, some.size()), values));
    }

    private String workloadCondition(Optional<String> workloadId, Optional<String> plugin, List<Object> values) {
        var own = new ArrayList<String>();
        workloadId.map(TaskFilter::withoutSlash).ifPresent(id -> {
            var family = UsageKey.workflowOf(id);
            var kinds = family.equals(id) ? withSteps : Set.<String>of();
            own.add("family = ? AND (workload = ?" + " OR kind = ?".repeat(kinds.size()) + ")");
            values.addAll(List.of(family, id));
            values.addAll(kinds);
        });
        plugin.ifPresent(id -> {
            own.add("kind = ?");
            values.add(id);
        });
        var runs = runsIn.apply(plugin);
        if (runs.isEmpty() || workloadId.filter(id -> !id.startsWith("/")).isEmpty()) {
            return "(" + String.join(" AND ", own) + ")";
        }
        values.add(workloadId.orElseThrow().replaceAll("[*?\\[]", "[$0]") + "-" + "[0-9a-f]".repeat(8));
        values.add(runs.get());
        return "(" + String.join(" AND ", own) + " OR family GLOB ? AND kind = ?)";
    }

    /** Services are found with and without the slash that starts their IDs. */
    static String withoutSlash(String workload) {
        return workload.startsWith("/") ? workload.substring(1) : workload;
    }

    private static String taskCondition(String id, List<Object> values) {
        var any = new ArrayList<>(List.of(startsWith(id, values)));
        var shortForm = SHORT_FORM.matcher(id);
        if (shortForm.matches()) {
            any.add(startsWith(shortForm.group(1) + ".instance-" + shortForm.group(2), values));
        }
        var inPod = SHORT_FORM_IN_POD.matcher(id);
        if (inPod.matches()) {
            var instance = inPod.group(1) + ".instance-" + inPod.group(2);
            any.add(startsWith(instance, values) + " AND instr(substr(subject, ?), ?)");
            values.addAll(List.of(instance.length(), "." + inPod.group(3) + "."));
        }
        return "(" + String.join(" OR ", any) + ")";
    }

    private static String startsWith(String prefix, List<Object> values) {
        values.addAll(List.of(prefix, prefix + LAST_CHARACTER));
        return "subject >= ? AND subject < ?";
    }
}
