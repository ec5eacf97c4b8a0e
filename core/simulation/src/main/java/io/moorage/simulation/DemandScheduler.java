package io.moorage.simulation;

import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.demand.Shape;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A {@link KeepRunning} framework that reports its missing tasks as one demand, which has the framework's name as its ID. */
record DemandScheduler(KeepRunning keeper, Set<Trait> traits) implements SchedulerFactory {
    static final Duration TIME_LIMIT_SLACK = Duration.ofSeconds(2);
    static final Duration BACKOFF = Duration.ofSeconds(3);
    static final Duration HOLD = Duration.ofSeconds(30);
    /** An elastic workload never spares its last task. */
    static final int ELASTIC_MIN = 1;

    enum Trait {
        /** All tasks start together, and only after all earlier ones have ended. */
        GANG,
        /** Tasks have a time limit just above the run time in their command. */
        LIMITED,
        /** Tasks are labeled as finite. */
        FINITE,
        /** The resources of a terminated task are held, and its replacement starts after a backoff. */
        REPLACED,
        /** Elastic: stops the tasks that a release request names. No task is ever idle. */
        COOPERATIVE,
        /** Elastic: declines release requests. */
        DECLINING,
        /** Elastic: ignores release requests. */
        SILENT
    }

    /** Tasks have 64 MiB for each half CPU. */
    static DemandScheduler of(String name, String role, double cpus, String command, Trait... traits) {
        var resources = Resources.of(cpus, cpus * 128, 0);
        return new DemandScheduler(
                new KeepRunning(name, new Role(role), command, resources, Duration.ofDays(7)), Set.of(traits));
    }

    @Override
    public SchedulerDescription describe() {
        var framework = keeper.describe().framework();
        if (has(Trait.FINITE)) {
            framework = SharingLabels.with(framework, SharingLabels.FINITE, "true");
        }
        if (has(Trait.REPLACED)) {
            framework = SharingLabels.with(framework, SharingLabels.HOLD_SECONDS, Long.toString(HOLD.toSeconds()));
        }
        return new SchedulerDescription(framework, keeper.describe().pathPrefixes());
    }

    @Override
    public Scheduler create(Start start) {
        return new Reporter(start);
    }

    private boolean has(Trait trait) {
        return traits.contains(trait);
    }

    private Optional<Duration> timeLimit() {
        return SimHost.ending(keeper.command())
                .filter(ending -> has(Trait.LIMITED))
                .map(ending -> ending.after().plus(TIME_LIMIT_SLACK));
    }

    /** Learns the tasks from the calls of the wrapped scheduler. */
    private final class Reporter implements Scheduler {
        private final Scheduler inner;
        private final Set<String> tasks = new TreeSet<>();
        private final Set<String> surplus = new HashSet<>();
        private final List<TaskId> replaces = new ArrayList<>();
        private int wanted;
        private Instant since;
        private Optional<Demand> reported = Optional.empty();
        private Set<String> reportedTasks = Set.of();

        Reporter(Start start) {
            inner = keeper.create(start);
            since = start.now();
            start.state().forEach((key, value) -> follow(new SchedulerCall.Put(key, value), since));
        }

        @Override
        public Batch on(Delivery delivery) {
            var calls = new ArrayList<SchedulerCall>();
            var now = delivery.now();
            if (missing() == 0) {
                since = now;
            }
            switch (delivery.event()) {
                case SchedulerEvent.Offers offers
                when !mayLaunch(offers.offers(), now) ->
                    calls.add(new SchedulerCall.Decline(
                            offers.offers().stream().map(Offer::id).toList(),
                            new Filters(Duration.ofSeconds(since.isAfter(now) ? 5 : 60))));
                case SchedulerEvent.ReleaseRequested release ->
                    release.requests().forEach(one -> answer(calls, one));
                default -> inner.on(delivery).calls().forEach(call -> calls.add(follow(call, now)));
            }
            report(calls, delivery.event() instanceof SchedulerEvent.Subscribed);
            return new Batch(calls);
        }

        private int missing() {
            return has(Trait.GANG) && !tasks.isEmpty() ? 0 : Math.max(0, wanted - tasks.size() + surplus.size());
        }

        private boolean mayLaunch(List<Offer> offers, Instant now) {
            if (!has(Trait.GANG)) {
                return !since.isAfter(now);
            }
            int fitting = 0;
            for (var offer : offers) {
                var left = offer.resources();
                for (var found = left.find(keeper.resources());
                        found.isPresent();
                        found = left.find(keeper.resources())) {
                    left = left.minus(found.get());
                    fitting++;
                }
            }
            return missing() > 0 && fitting >= missing();
        }

        private void answer(List<SchedulerCall> calls, ReleaseRequest request) {
            if (request.idleOnly()) {
                return;
            }
            if (has(Trait.DECLINING)) {
                calls.add(new SchedulerCall.DeclineInverseOffers(
                        List.of(request.id()), new Filters(Duration.ofSeconds(60))));
            } else if (has(Trait.COOPERATIVE)) {
                calls.add(new SchedulerCall.AcceptInverseOffers(List.of(request.id()), Filters.DEFAULT));
                request.tasks()
                        .forEach(task -> calls.add(new SchedulerCall.Kill(
                                task, Optional.of(request.agentId()), Optional.of(Duration.ofSeconds(1)))));
            }
        }

        /** Returns the call to send in its place. */
        private SchedulerCall follow(SchedulerCall call, Instant now) {
            switch (call) {
                case SchedulerCall.Put put
                when put.key().equals(KeepRunning.WANTED) ->
                    wanted = Integer.parseInt(put.value().toUtf8());
                case SchedulerCall.Put put -> {
                    tasks.add(put.key().substring(KeepRunning.INSTANCE.length()));
                    since = now;
                    replaces.subList(0, Math.min(1, replaces.size())).clear();
                }
                case SchedulerCall.Delete delete -> ended(delete.key().substring(KeepRunning.INSTANCE.length()), now);
                case SchedulerCall.Kill kill
                when tasks.contains(kill.taskId().value()) ->
                    surplus.add(kill.taskId().value());
                case SchedulerCall.Accept accept
                when timeLimit().isPresent() -> {
                    var launch = (SchedulerCall.Launch) accept.operations().getFirst();
                    var limited = launch.tasks().stream().map(this::limited).toList();
                    return new SchedulerCall.Accept(
                            accept.offerIds(), List.of(new SchedulerCall.Launch(limited)), accept.filters());
                }
                default -> {}
            }
            return call;
        }

        private TaskInfo limited(TaskInfo task) {
            return task.toBuilder().maxCompletionTime(timeLimit()).build();
        }

        private void ended(String task, Instant now) {
            tasks.remove(task);
            if (!surplus.remove(task) && has(Trait.REPLACED)) {
                replaces.add(new TaskId(task));
                since = now.plus(BACKOFF);
            }
        }

        private void report(List<SchedulerCall> calls, boolean subscribed) {
            if (missing() == 0) {
                replaces.clear();
            }
            var demand = Optional.of(missing()).filter(count -> count > 0).map(this::demand);
            if (subscribed || !demand.equals(reported)) {
                reported = demand;
                var ended = demand.isEmpty() ? List.of(keeper.name()) : List.<String>of();
                calls.add(new SchedulerCall.ReportDemand(demand.stream().toList(), ended, subscribed));
            }
            boolean elastic = has(Trait.COOPERATIVE) || has(Trait.DECLINING) || has(Trait.SILENT);
            if (elastic && (subscribed || !tasks.equals(reportedTasks))) {
                reportedTasks = Set.copyOf(tasks);
                calls.add(new SchedulerCall.ReportElastic(new ElasticTasks(
                        keeper.name(),
                        tasks.stream().map(TaskId::new).toList(),
                        Math.max(0, tasks.size() - ELASTIC_MIN))));
            }
        }

        private Demand demand(int count) {
            var shapes = List.of(Shape.of(keeper.resources(), count));
            return new Demand(keeper.name(), keeper.role(), shapes, has(Trait.GANG), 0, since, timeLimit(), replaces);
        }
    }
}
