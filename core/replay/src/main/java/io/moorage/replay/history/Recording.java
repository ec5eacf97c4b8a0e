package io.moorage.replay.history;

import io.moorage.api.machine.MachineAttributes;
import io.moorage.protocol.api.HistoryApi.CapacityChange;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Converts the masters' records to the changes and tasks of a period. Work that began earlier counts from its start. */
public final class Recording {
    /** The ID of a batch task ends in the number of its launch. */
    private static final Pattern LAUNCH = Pattern.compile("\\.\\d+$");

    private final Instant from;
    private final Instant to;
    private final List<CapacityChange> capacity;
    private final Set<String> agents = new HashSet<>();
    private final Set<String> interruptible = new HashSet<>();
    private final Map<Object, PastTask> tasks = new LinkedHashMap<>();
    private final Set<List<?>> seen = new HashSet<>();
    private final Map<String, List<Object>> attempts = new HashMap<>();
    private int withoutAgent;
    private int withoutEnd;

    public Recording(Instant from, Instant to, List<CapacityChange> capacity) {
        this.from = from;
        this.to = to;
        this.capacity = capacity.stream()
                .sorted(Comparator.comparing(CapacityChange::at))
                .toList();
        for (var change : capacity) {
            agents.add(change.subject());
            if (change.attributes().containsKey(MachineAttributes.INTERRUPTIBLE)) {
                interruptible.add(change.subject());
            }
        }
    }

    /** Returns the first time from {@code since} for which the history has the agents and the tasks of every role. */
    public static Instant start(Instant since, List<CapacityChange> capacity, Optional<Instant> completeSince) {
        var from = capacity.stream()
                .map(CapacityChange::at)
                .min(Comparator.naturalOrder())
                .filter(since::isBefore)
                .orElse(since);
        return completeSince.filter(from::isBefore).orElse(from);
    }

    /** Ignores a run that was added before, because a task may end between two pages. */
    public void add(TaskRun run) {
        List<?> launch = List.of(run.id(), run.frameworkId(), run.agentId(), run.launchedAt());
        if (run.launchedAt().isAfter(to) || !seen.add(launch)) {
            return;
        }
        withoutAgent += agents.contains(run.agentId()) ? 0 : 1;
        withoutEnd +=
                run.end().filter(end -> end.state().equals("TASK_UNKNOWN")).isPresent() ? 1 : 0;
        var task = convert(run);
        if (task.kind().equals("batch") && run.request().gang().isEmpty()) {
            attempts.computeIfAbsent(LAUNCH.matcher(run.id()).replaceFirst(""), index -> new ArrayList<>())
                    .add(launch);
        }
        var pod = run.request().gang().filter(any -> task.isService());
        tasks.merge(pod.isPresent() ? List.of(pod.get(), run.launchedAt()) : launch, task, Recording::together);
    }

    /** A retry after a failure counts as submitted at its launch, so that it does not run beside the attempt before it. */
    public List<PastTask> tasks() {
        var all = new LinkedHashMap<>(tasks);
        for (var launches : attempts.values()) {
            double firstFailure = launches.stream()
                    .map(launch -> Objects.requireNonNull(tasks.get(launch)))
                    .filter(task -> !task.outcome().equals("evicted"))
                    .mapToDouble(PastTask::start)
                    .min()
                    .orElse(Double.POSITIVE_INFINITY);
            launches.forEach(launch -> all.computeIfPresent(
                    launch, (key, task) -> task.start() > firstFailure ? task.submittedAtLaunch() : task));
        }
        return List.copyOf(all.values());
    }

    public int size() {
        return tasks.size();
    }

    public List<History.Change> changes() {
        var initial = new LinkedHashMap<List<String>, History.Change>();
        var later = new ArrayList<History.Change>();
        for (var one : capacity) {
            var change =
                    new History.Change(seconds(one.at()), one.type(), one.subject(), one.amounts(), one.attributes());
            if (change.at() == 0) {
                initial.put(List.of(one.type(), one.subject()), change);
            } else {
                later.add(change);
            }
        }
        initial.values().removeIf(change -> change.amounts().isEmpty());
        later.addAll(0, initial.values());
        return later;
    }

    /** Returns a message for each kind of gap in the records. */
    public List<String> gaps() {
        var gaps = new ArrayList<String>();
        if (withoutAgent > 0) {
            gaps.add("The history lacks the agents of %,d tasks, so the replay has too few machines."
                    .formatted(withoutAgent));
        }
        if (withoutEnd > 0) {
            gaps.add("%,d tasks ended while no master was recording, so their run times are too long."
                    .formatted(withoutEnd));
        }
        return gaps;
    }

    private PastTask convert(TaskRun run) {
        var request = run.request();
        double launched = seconds(run.launchedAt());
        var end = run.end().filter(ended -> !ended.at().isAfter(to));
        var outcome = end.map(ended -> ended.reason().orElse("").contains("DRAIN") ? "evicted" : ended.outcome())
                .orElse("running");
        var terms = new PastTask.Terms(
                Optional.of(true).filter(any -> request.revocable()),
                Optional.of(true).filter(any -> interruptible.contains(run.agentId())),
                request.timeLimitSeconds().map(limit -> limit.toMillis() / 1000.0),
                Optional.of(request.constraints()).filter(list -> !list.isEmpty()),
                request.gang().filter(any -> !run.workload().kind().equals("service")),
                Optional.of(request.after()).filter(list -> !list.isEmpty()),
                request.priority(),
                request.concurrency());
        return new PastTask(
                run.workload().kind(),
                run.workload().id(),
                run.role(),
                request.resources(),
                Math.min(launched, seconds(request.submittedAt().orElse(run.launchedAt()))),
                Optional.of(launched),
                Math.max(
                                0,
                                Math.round(1000
                                        * (seconds(end.map(ended -> ended.at()).orElse(to)) - launched)))
                        / 1000.0,
                outcome,
                Optional.of(terms).filter(own -> !own.equals(PastTask.Terms.NONE)),
                run.peak().map(peak -> new PastTask.Use(List.of(peak.cpus()), List.of(peak.mem()))));
    }

    private static PastTask together(PastTask one, PastTask other) {
        var resources = new TreeMap<>(one.resources());
        other.resources().forEach((name, amount) -> resources.merge(name, amount, Double::sum));
        var longer = one.seconds() >= other.seconds() ? one : other;
        var use = one.use()
                .flatMap(first -> other.use()
                        .map(second -> new PastTask.Use(
                                List.of(first.cpus().getFirst() + second.cpus().getFirst()),
                                List.of(first.mem().getFirst() + second.mem().getFirst()))));
        return new PastTask(
                one.kind(),
                one.workload(),
                one.role(),
                resources,
                one.submitted(),
                one.launched(),
                longer.seconds(),
                longer.outcome(),
                one.terms(),
                use);
    }

    private double seconds(Instant time) {
        return Math.max(0, Duration.between(from, time).toMillis()) / 1000.0;
    }
}
