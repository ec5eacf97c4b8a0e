package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The elastic tasks of frameworks, and the open requests to stop some of them. */
final class Releases {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);
    private static final Duration STOP_WITHIN = Duration.ofMinutes(10);
    /** How long a task that ignored a request is not asked again. */
    private static final Duration IGNORED = Duration.ofMinutes(5);

    private static final Duration DECLINED_MIN = Duration.ofSeconds(5);

    private final Map<FrameworkId, Map<String, ElasticTasks>> reported = new LinkedHashMap<>();
    private final Map<OfferId, Request> requests = new LinkedHashMap<>();
    private final Map<TaskKey, Instant> spared = new HashMap<>();
    /** Tasks that are stopping because of a request that is now closed. */
    private final Set<TaskKey> handedOver = new HashSet<>();

    private long nextId;
    private long asked;

    private static final class Request {
        final FrameworkId frameworkId;
        final AgentId agentId;
        final List<TaskKey> tasks;
        /** The framework's other tasks on the agent. It may stop these instead. */
        final List<TaskKey> substitutes;
        /** When the tasks can be preempted instead. */
        final Instant latest;

        Instant until;
        boolean answered;

        Request(LiveTask first, List<TaskKey> tasks, List<TaskKey> substitutes, Instant latest, Instant now) {
            frameworkId = first.key().frameworkId();
            agentId = first.agentId();
            this.tasks = new ArrayList<>(tasks);
            this.substitutes = new ArrayList<>(substitutes);
            this.latest = latest;
            until = Times.earlier(latest, now.plus(ANSWER_WITHIN));
        }
    }

    /** The elastic tasks of one workload during one pass. */
    static final class Group {
        int spare;

        Group(int spare) {
            this.spare = spare;
        }
    }

    /** @param rank lower for tasks that are cheaper to lose */
    record Elastic(Group group, int rank) {}

    void report(FrameworkId frameworkId, ElasticTasks workload) {
        var own = reported.computeIfAbsent(frameworkId, id -> new LinkedHashMap<>());
        if (workload.tasks().isEmpty()) {
            own.remove(workload.id());
        } else if (own.size() < ElasticTasks.PER_FRAMEWORK_MAX || own.containsKey(workload.id())) {
            own.put(workload.id(), workload);
        }
    }

    /** Returns the tasks of the workloads that have none to spare. */
    Set<TaskKey> pinned() {
        var pinned = new HashSet<TaskKey>();
        reported.forEach((frameworkId, own) -> own.values().stream()
                .filter(workload -> workload.spare() == 0)
                .forEach(workload -> workload.tasks().forEach(id -> pinned.add(new TaskKey(frameworkId, id)))));
        return pinned;
    }

    void forget(FrameworkId frameworkId) {
        reported.remove(frameworkId);
        requests.values().removeIf(request -> request.frameworkId.equals(frameworkId));
    }

    void clear() {
        requests.clear();
        spared.clear();
    }

    /** Returns whether one of the IDs was that of an open request. */
    boolean answer(FrameworkId frameworkId, List<OfferId> ids, Optional<Filters> declined, Instant now) {
        boolean any = false;
        for (var id : ids) {
            var request = requests.get(id);
            if (request == null || request.answered || !request.frameworkId.equals(frameworkId)) {
                continue;
            }
            any = true;
            request.answered = true;
            request.until = Times.earlier(request.latest, now.plus(STOP_WITHIN));
            if (declined.isPresent()) {
                requests.remove(id);
                var until = Times.later(Times.plus(now, declined.get().refuse()), now.plus(DECLINED_MIN));
                request.tasks.forEach(task -> spared.put(task, until));
            }
        }
        return any;
    }

    /** Closes the requests that were met or have expired, and returns the tasks that are still expected to stop. */
    Set<TaskKey> refresh(View view, Result.Draft draft, Instant now) {
        spared.entrySet()
                .removeIf(entry -> !entry.getValue().isAfter(now)
                        || view.task(entry.getKey()).isEmpty());
        handedOver.removeIf(
                key -> view.task(key).filter(task -> isStopping(view, task)).isEmpty());
        var expected = new HashSet<TaskKey>();
        for (var open = requests.entrySet().iterator(); open.hasNext(); ) {
            var entry = open.next();
            var request = entry.getValue();
            Predicate<TaskKey> stopping = key -> view.task(key, request.agentId)
                    .filter(task -> !isStopping(view, task))
                    .isEmpty();
            request.tasks.stream().filter(stopping).forEach(handedOver::add);
            request.substitutes.stream().filter(stopping).forEach(handedOver::add);
            request.tasks.removeIf(stopping);
            int before = request.substitutes.size();
            request.substitutes.removeIf(stopping);
            int replaced = Math.min(before - request.substitutes.size(), request.tasks.size());
            request.tasks.subList(0, replaced).clear();
            if (request.tasks.isEmpty() || !request.until.isAfter(now)) {
                open.remove();
                request.tasks.forEach(task -> spared.put(task, now.plus(IGNORED)));
                if (!request.tasks.isEmpty() && !request.latest.isAfter(now)) {
                    preemptInsteadOfAsking(view, request.frameworkId, now);
                }
                if (!request.answered) {
                    Outbox.send(
                            view, draft, request.frameworkId, new SchedulerEvent.RescindInverseOffer(entry.getKey()));
                }
            } else {
                expected.addAll(request.tasks);
            }
        }
        return expected;
    }

    /** A request for the framework's next task would postpone a preemption that is due, once for each task that it has. */
    private void preemptInsteadOfAsking(View view, FrameworkId frameworkId, Instant now) {
        var framework = view.live().frameworks().get(frameworkId);
        if (framework != null) {
            for (var id : framework.tasks().keySet()) {
                spared.merge(new TaskKey(frameworkId, id), now.plus(DECLINED_MIN), Times::later);
            }
        }
    }

    /** Returns whether the task was asked to stop, or stops in place of one that was. Its resources are not held for a replacement. */
    boolean isHandingOver(TaskKey task) {
        return handedOver.contains(task) || requests.values().stream().anyMatch(open -> open.tasks.contains(task));
    }

    static boolean isStopping(View view, LiveTask task) {
        return task.ending()
                || (!view.decided().killIntents().isEmpty()
                        && view.decided().killIntents().containsKey(task.key()));
    }

    /** Returns when a request or a refusal next expires. */
    Optional<Instant> nextExpiry() {
        return Stream.concat(requests.values().stream().map(request -> request.until), spared.values().stream())
                .min(Comparator.naturalOrder());
    }

    boolean anyOpen() {
        return !requests.isEmpty();
    }

    boolean anyElastic(View view) {
        return reported.values().stream().anyMatch(own -> !own.isEmpty())
                || view.live().frameworks().values().stream().anyMatch(Releases::labelled);
    }

    private static boolean labelled(LiveFramework framework) {
        return framework.connected()
                && !framework.tasks().isEmpty()
                && framework.info().profile().labels().containsKey(SharingLabels.ELASTIC);
    }

    /** Returns the tasks that their frameworks would stop. Those that are already leaving use up their workload's spare count. */
    Map<TaskKey, Elastic> elastic(View view, Predicate<LiveTask> leaving) {
        var found = new HashMap<TaskKey, Elastic>();
        view.live().frameworks().values().stream().filter(Releases::labelled).forEach(framework -> {
            var all = new Elastic(new Group(Integer.MAX_VALUE), 0);
            for (var id : framework.tasks().keySet()) {
                view.task(new TaskKey(framework.id(), id))
                        .filter(task -> SharingLabels.elastic(framework.info(), task.info()))
                        .ifPresent(task -> found.put(task.key(), all));
            }
        });
        reported.forEach((frameworkId, own) -> own.values().forEach(workload -> {
            var group = new Group(workload.spare());
            for (int rank = 0; rank < workload.tasks().size(); rank++) {
                var key = new TaskKey(frameworkId, workload.tasks().get(rank));
                group.spare -= view.task(key).filter(leaving.negate()).isEmpty() ? 1 : 0;
                found.put(key, new Elastic(group, rank));
            }
        }));
        return found;
    }

    boolean mayAsk(TaskKey task) {
        return !spared.containsKey(task);
    }

    /**
     * Asks for the tasks, with one request for each agent and claimant.
     *
     * @param latest when each task can be preempted instead
     */
    void ask(View view, Result.Draft draft, List<LiveTask> tasks, Function<LiveTask, Instant> latest, Instant now) {
        asked += tasks.size();
        send(view, draft, tasks, false, (id, own) -> {
            var first = own.getFirst();
            var keys = own.stream().map(LiveTask::key).toList();
            var others = view.agent(first.agentId()).orElseThrow().tasks().values().stream()
                    .filter(task -> task.key().frameworkId().equals(first.key().frameworkId())
                            && task.role().equals(first.role()))
                    .filter(task -> !isStopping(view, task)
                            && task.info()
                                    .resources()
                                    .scalars()
                                    .contains(first.info().resources().scalars()))
                    .map(LiveTask::key)
                    .filter(key -> !keys.contains(key)
                            && requests.values().stream().noneMatch(open -> open.tasks.contains(key)))
                    .toList();
            requests.values().forEach(open -> open.substitutes.removeAll(others));
            requests.values().forEach(open -> open.substitutes.removeAll(keys));
            var request = new Request(first, keys, others, latest.apply(first), now);
            requests.put(id, request);
            return request.until;
        });
    }

    /** Asks for those of the tasks that have no work. The planner does not count on them. */
    void askIfIdle(View view, Result.Draft draft, List<LiveTask> tasks, Instant now) {
        send(view, draft, tasks, true, (id, own) -> now.plus(Times.ASK_IDLE_EVERY));
    }

    private void send(
            View view,
            Result.Draft draft,
            List<LiveTask> tasks,
            boolean idleOnly,
            BiFunction<OfferId, List<LiveTask>, Instant> open) {
        var byPlace = tasks.stream()
                .collect(Collectors.groupingBy(
                        task -> List.of(task.key().frameworkId(), task.role(), task.agentId()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        var events = new LinkedHashMap<FrameworkId, List<ReleaseRequest>>();
        for (var own : byPlace.values()) {
            var first = own.getFirst();
            var id = new OfferId(view.live().inverseOffers().idOf(nextId++).value() + "-release");
            var resources = Resources.sum(
                    own.stream().map(task -> task.info().resources()).toList());
            var ids = own.stream().map(task -> task.key().taskId()).toList();
            events.computeIfAbsent(first.key().frameworkId(), key -> new ArrayList<>())
                    .add(new ReleaseRequest(
                            id,
                            first.key().frameworkId(),
                            first.agentId(),
                            first.role(),
                            resources,
                            ids,
                            idleOnly,
                            open.apply(id, own)));
        }
        events.forEach(
                (frameworkId, own) -> Outbox.send(view, draft, frameworkId, new SchedulerEvent.ReleaseRequested(own)));
    }

    long asked() {
        return asked;
    }
}
