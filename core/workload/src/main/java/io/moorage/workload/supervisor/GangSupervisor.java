package io.moorage.workload.supervisor;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Offer;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.discovery.ConnectionQueue;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceHostName;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.gang.Assignment;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.gang.GangPlacer;
import io.moorage.workload.gang.Member;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.route.RoutePublisher;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import io.moorage.workload.task.StatusUpdates;
import io.moorage.workload.task.TaskEnd;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeBinding;
import io.moorage.workload.volume.VolumeOwner;
import io.moorage.workload.volume.VolumeRequest;
import io.moorage.workload.volume.VolumeRoutes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps one task running for each member of each workload. All missing members start together, and if one fails to
 * start, the others are killed. The first member is the head: when its task terminates, the whole workload restarts. An
 * unreachable member is replaced unless it has volumes. Its {@link #report}s give a kind {@code moor restart}, {@code kill},
 * {@code pause} and {@code resume}.
 */
@Stable
public final class GangSupervisor {
    private static final int FAILED_AFTER = 3;
    private static final String PAUSED = "No task is started or replaced until 'moor resume'.";

    private final Map<String, List<Member>> wanted = new HashMap<>();
    private final Map<String, Serving> serving = new HashMap<>();
    private final MemberAddresses addresses = new MemberAddresses();
    private final RoutePublisher routes;
    private final String kind;
    private final Sleeps sleeps;
    private final boolean publishes;
    private final TreeSet<String> changed = new TreeSet<>();
    private final Alarms<String> retries = new Alarms<>();
    private final RoleUse roles = new RoleUse();
    private final WakeTimer timer = new WakeTimer();
    private final Function<MemberTask, Map<String, String>> variables;
    private final MemberTasks tasks;
    private final Pauses pauses;
    private final List<Action> actions = actions();
    private final PersistentVolumes volumes;
    private final GangPlacer placer;
    private final OfferDemand demand;
    private final Reconciliation<MemberTask> reconciliation;
    private final EventDispatcher<MemberTask> dispatcher;
    private Optional<DemandReporter> reporter = Optional.empty();

    /** The component of a workload that has its port and health check. */
    private record Serving(String component, MemberPort port) {
        Optional<ConnectionQueue> queue() {
            return port.idle().map(any -> Sleeps.QUEUE);
        }
    }

    /**
     * Loads the tasks and volumes. Call {@link #want} for each stored workload next.
     *
     * @param variables returns a new task's environment; {@link #tasks} already includes its whole gang
     */
    public GangSupervisor(
            FrameworkInfo framework, StateStore store, Function<MemberTask, Map<String, String>> variables) {
        this.variables = variables;
        publishes = ServiceAddresses.publishedBy(framework) && RoutedWorkload.publishedBy(framework);
        kind = framework.name();
        routes = new RoutePublisher(kind);
        sleeps = new Sleeps(store);
        tasks = new MemberTasks(store, changed::add, this::republish);
        pauses = new Pauses(store);
        volumes = new PersistentVolumes(framework.name(), store, roles);
        placer = new GangPlacer(this::launch, volumes);
        demand = new OfferDemand(framework, roles);
        reconciliation = new Reconciliation<>(tasks.tracker(), tasks);
        dispatcher = new EventDispatcher<>(
                reconciliation,
                new StatusUpdates<>(tasks.tracker(), reconciliation, tasks, tasks::unreadable),
                new Planner());
    }

    /**
     * Reports missing members to the master, which then holds resources and makes room for them. Call it before the
     * first event.
     */
    public void reportDemand() {
        reporter = Optional.of(new DemandReporter());
        reporter.ifPresent(placer::reportTo);
    }

    /** Sets which ends count as failures, which are reported and delay the replacement. By default, all but preemptions do. */
    public void failWhen(BiPredicate<MemberTask, TaskEnd> policy) {
        tasks.failWhen(policy);
    }

    /** Throws {@link RejectedException} if the members are too many, are revocable or conflict with existing volumes. */
    public void validate(List<Member> members) {
        if (members.isEmpty() || members.size() > Gang.MEMBERS_MAX) {
            throw new RejectedException(422, "A workload must have 1 to %d members.".formatted(Gang.MEMBERS_MAX));
        }
        if (!roles.hasRoom(role(members))) {
            throw new RejectedException(422, RoleUse.noRoom(role(members)));
        }
        for (var member : members) {
            if (member.spec().claim().revocable()) {
                throw new RejectedException(
                        422,
                        "Member '%s' cannot be revocable: this framework does not handle evictions."
                                .formatted(member.name()));
            }
            member.volumes().flatMap(volumes::conflict).ifPresent(message -> {
                throw new RejectedException(409, message);
            });
        }
    }

    /** Sets a workload's members. Running ones are left alone; surplus ones are stopped and keep their volumes. */
    public void want(String id, List<Member> members) {
        var gang = new Gang(id, members);
        roles.add(gang.role());
        Optional.ofNullable(wanted.put(id, gang.members())).ifPresent(old -> roles.remove(role(old)));
        changed.add(id);
        republish(id);
    }

    /**
     * Gives the members of one component a port and a health check, from their next launch on. Other tasks reach the healthy ones at
     * {@code ID.moorage}, and other clients through its routes. Call it after each {@link #want}.
     *
     * @throws IllegalStateException unless the kind is described with {@code KindScheduler.describeServingKind}
     * @since 0.6
     */
    public void serve(String id, String component, MemberPort port) {
        if (!publishes) {
            throw new IllegalStateException(
                    "Cannot serve '%s': its framework publishes no addresses. Describe it with KindScheduler.describeServingKind."
                            .formatted(id));
        }
        var before = serving.put(id, new Serving(component, port));
        if (port.idle().isEmpty() || (before != null && !before.port().equals(port))) {
            sleeps.forget(id);
        }
        changed.add(id);
        republish(id);
    }

    private void republish(String id) {
        if (publishes) {
            addresses.changed(id);
            routes.changed(id);
        }
    }

    private Optional<MemberPort> portOf(String id, String component) {
        return Optional.ofNullable(serving.get(id))
                .filter(served -> served.component().equals(component))
                .map(Serving::port);
    }

    private Optional<ServiceAddresses> addresses(String id) {
        var members = wanted.get(id);
        var served = serving.get(id);
        if (members == null || served == null) {
            return Optional.empty();
        }
        return served.port()
                .port()
                .map(port ->
                        MemberAddresses.of(id, role(members), port, healthy(id, served.component()), served.queue()));
    }

    private Optional<RoutedWorkload> routes(String id) {
        var members = wanted.get(id);
        var served = serving.get(id);
        if (members == null || served == null) {
            return Optional.empty();
        }
        var ready = MemberAddresses.of(healthy(id, served.component()));
        return served.port().routes().toWorkload(kind, id, role(members), ready, served.queue());
    }

    private Optional<Duration> idle(String id) {
        return Optional.ofNullable(serving.get(id))
                .flatMap(served -> served.port().idle());
    }

    /** Takes a request or connection. */
    private void used(Turn turn, String id) {
        if (idle(id).filter(time -> sleeps.stayAwake(id, turn.now().plus(time))).isPresent()) {
            changed.add(id);
        }
    }

    /** A workload that is starting, is paused or may have requests that nobody reports stays awake. */
    private void stopIdle(Turn turn) {
        for (var due = sleeps.due(turn.now()); due.isPresent(); due = sleeps.due(turn.now())) {
            var id = due.get();
            var served = Objects.requireNonNull(serving.get(id));
            if (pauses.has(id) || healthy(id, served.component()).isEmpty() || !routes.seesRequests(id)) {
                used(turn, id);
            } else {
                sleeps.begin(id);
                tasks.stopAll(turn, id);
            }
        }
    }

    private List<MemberTask> healthy(String id, String component) {
        return tasks(id, component).stream().filter(tasks::serves).toList();
    }

    private Member withPort(String id, Member member) {
        return member.ports() > 0
                        || portOf(id, member.component())
                                .flatMap(MemberPort::port)
                                .isEmpty()
                ? member
                : new Member(
                        member.component(),
                        member.index(),
                        member.spec(),
                        1,
                        member.preferredPorts(),
                        member.volumes(),
                        member.excludedAgents());
    }

    /** Kills all of a workload's tasks, and starts its members again when all are terminal. A pause defers this. */
    public void restart(Turn turn, String id) {
        sleeps.forget(id);
        if (pauses.has(id)) {
            pauses.deferRestart(id);
        } else {
            tasks.stopAll(turn, id);
        }
    }

    private List<Action> actions() {
        return List.of(
                Action.restart((change, arguments) -> {
                            restart(change.turn(), change.id());
                            return Action.Result.done("Restarting %s.".formatted(change.id()));
                        })
                        .unavailableWhen((turn, id) -> obstacle(id, pauses.has(id), "it is paused. Resume it first")),
                Action.kill((change, arguments) -> {
                            tasks.stopAll(change.turn(), change.id());
                            return Action.Result.done("Stopping the tasks of %s; they are replaced%s."
                                    .formatted(change.id(), pauses.has(change.id()) ? " after 'moor resume'" : ""));
                        })
                        .unavailableWhen((turn, id) -> obstacle(id, false, "")),
                Action.pause((change, arguments) -> {
                            pauses.begin(change.id());
                            changed.add(change.id());
                            return Action.Result.done("Paused %s. %s".formatted(change.id(), PAUSED));
                        })
                        .unavailableWhen((turn, id) -> obstacle(id, pauses.has(id), "it is already paused")),
                Action.resume((change, arguments) -> {
                            if (pauses.end(change.id())) {
                                restart(change.turn(), change.id());
                            }
                            changed.add(change.id());
                            return Action.Result.done("Resumed %s.".formatted(change.id()));
                        })
                        .unavailableWhen((turn, id) -> obstacle(id, !pauses.has(id), "it is not paused")));
    }

    private Optional<String> obstacle(String id, boolean applies, String reason) {
        return wanted.containsKey(id)
                ? Optional.of(reason).filter(any -> applies)
                : Optional.of("it has no members to run");
    }

    private void replace(Change change, TaskId taskId) {
        if (tasks.tracker().of(change.id()).stream()
                .noneMatch(task -> task.taskId().equals(taskId))) {
            throw new RejectedException(404, "'%s' has no active task '%s'.".formatted(change.id(), taskId.value()));
        }
        tasks.stop(change.turn(), change.id(), task -> task.taskId().equals(taskId));
    }

    /** Stops a workload. Unless they are purged, its volumes remain for a later workload with this ID. */
    public void remove(Turn turn, String id, boolean purge) {
        Optional.ofNullable(wanted.remove(id)).ifPresent(old -> roles.remove(role(old)));
        pauses.end(id);
        serving.remove(id);
        sleeps.forget(id);
        republish(id);
        tasks.stopAll(turn, id);
        volumes.withPrefix(id + "/").stream().map(VolumeBinding::key).forEach(purge ? volumes::destroy : volumes::keep);
    }

    public List<MemberTask> tasks(String id, String component) {
        return tasks.tracker().of(id).stream()
                .filter(task -> task.component().equals(component))
                .toList();
    }

    /** Returns the number of a component's tasks that run, and pass their health check if they have one. */
    public int running(String id, String component) {
        return healthy(id, component).size();
    }

    /** Starts a report with the workload's tasks, its last failure and the reason why it is waiting. */
    public Workload report(String id, Role role) {
        var report = new Workload(id, role).supervised(actions, this::replace);
        var live = tasks.tracker().of(id);
        boolean complete = live.stream().filter(tasks::serves).count()
                >= wanted.getOrDefault(id, List.of()).size();
        Optional.ofNullable(serving.get(id))
                .flatMap(served -> served.port().port())
                .ifPresent(port -> ServiceHostName.of(MemberAddresses.name(id))
                        .ifPresent(host -> report.endpoint("name", host + ":" + port)));
        live.stream()
                .filter(task -> task.state() == TaskState.TASK_RUNNING && !tasks.serves(task))
                .findFirst()
                .ifPresent(task -> report.message("%s does not pass its health check.".formatted(task.name())));
        var failure = tasks.failure(id).filter(last -> !complete);
        Stream.concat(live.stream(), failure.map(MemberTasks.Failure::task).stream())
                .forEach(task -> report.task(task.component(), task.taskId(), task.agentId(), task.state()));
        failure.ifPresent(last -> report.message(
                        "%s terminated: %s".formatted(last.task().name(), last.message()))
                .state(last.backoff().failures() < FAILED_AFTER ? Workload.State.STARTING : Workload.State.FAILED));
        placer.explain(id)
                .ifPresent(work -> report.waiting(work).message(work.sentences().getFirst()));
        routes.describe(id, report);
        if (sleeps.has(id)) {
            report.asleep().message("Asleep. The next request wakes it.");
        }
        return pauses.has(id) ? report.paused().message("Paused. " + PAUSED) : report;
    }

    /** Responds to a request of {@link io.moorage.workload.TurnScheduler#answerVolumes}. */
    public Response answerVolumes(Turn turn, Request request) {
        return new VolumeRoutes(volumes, new Owner()).answer(turn, request);
    }

    /** Handles any event other than an HTTP request. */
    public void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.RoutesReported reported) {
            routes.on(reported).forEach(id -> used(turn, id));
        } else if (event instanceof SchedulerEvent.ConnectionsCounted counted) {
            counted.services().stream()
                    .filter(count -> count.peak() > 0)
                    .flatMap(count -> Stream.of(count.service(), count.service().substring(1)))
                    .forEach(id -> used(turn, id));
        }
        reporter.ifPresent(demands -> demands.on(turn, event));
        placer.on(turn, event);
        dispatcher.on(turn, event);
    }

    /** Acts on the turn's changes. Call it at the end of every turn, before {@link StateStore#flush}. */
    public void settle(Turn turn) {
        reconciliation.settle(turn);
        if (!reconciliation.subscribed()) {
            return;
        }
        for (var id = retries.due(turn.now()); id.isPresent(); id = retries.due(turn.now())) {
            plan(turn, id.get());
        }
        stopIdle(turn);
        while (!changed.isEmpty()) {
            plan(turn, changed.removeFirst());
        }
        placer.settle(turn, demand, Set.of(), Set.of());
        addresses.settle(turn, this::addresses);
        routes.settle(turn, this::routes);
        reporter.ifPresent(demands -> demands.settle(turn));
        timer.wakeAt(
                turn,
                Collections.min(List.of(
                        placer.wakeAt(),
                        sleeps.wakeAt(),
                        reconciliation.wakeAt(turn.now()),
                        retries.first().orElse(Instant.MAX),
                        demand.nextRevival().orElse(Instant.MAX))));
    }

    private void plan(Turn turn, String id) {
        idle(id).ifPresent(time -> sleeps.watch(id, turn.now().plus(time)));
        var members = (pauses.has(id) || sleeps.has(id)) ? List.<Member>of() : wanted.getOrDefault(id, List.of());
        if (!members.isEmpty()) {
            stopSurplus(turn, id, members);
        }
        var live = tasks.tracker().of(id);
        var names = live.stream().map(MemberTask::name).collect(Collectors.toSet());
        var missing = members.stream()
                .filter(member -> !names.contains(member.name()))
                .map(member -> withPort(id, member))
                .toList();
        var retryAt = tasks.failure(id)
                .map(last -> last.backoff())
                .filter(backoff -> !backoff.due(turn.now()))
                .map(backoff -> backoff.notBefore());
        retries.set(id, retryAt);
        if (missing.isEmpty() || retryAt.isPresent() || live.stream().anyMatch(MemberTask::stopping)) {
            placer.cancel(turn, id);
        } else {
            var locations = live.stream()
                    .collect(Collectors.groupingBy(
                            MemberTask::component, Collectors.mapping(MemberTask::location, Collectors.toList())));
            placer.submit(turn, new Gang(id, 0, missing, locations));
        }
    }

    private void stopSurplus(Turn turn, String id, List<Member> members) {
        var names = members.stream().map(Member::name).collect(Collectors.toSet());
        boolean hasHead = tasks.tracker().of(id).stream()
                .anyMatch(task -> task.name().equals(members.getFirst().name()));
        tasks.stop(turn, id, task -> !hasHead || !names.contains(task.name()));
        var keys = members.stream()
                .flatMap(member -> member.volumes().stream())
                .map(VolumeRequest::key)
                .collect(Collectors.toSet());
        volumes.withPrefix(id + "/").stream()
                .map(VolumeBinding::key)
                .filter(key -> !keys.contains(key))
                .forEach(volumes::keep);
    }

    private List<TaskInfo> launch(Turn turn, Gang gang, List<Assignment> assignments) {
        var launch = turn.entropy().hex();
        var records = assignments.stream()
                .map(at -> MemberTask.staging(gang.id(), launch, at))
                .toList();
        records.forEach(tasks::put);
        return assignments.stream()
                .map(at -> taskInfo(records.get(at.rank()), at))
                .toList();
    }

    private TaskInfo taskInfo(MemberTask task, Assignment at) {
        var port = portOf(task.workload(), task.component());
        var builder = at.task(variables.apply(task)).workload(task.workload());
        port.filter(MemberPort::listens).ifPresent(served -> {
            builder.listen(at.ports().getFirst(), Optional.empty());
            if (!served.routes().isEmpty()) {
                builder.routed(at.ports().getFirst());
            }
        });
        var info = builder.build(task.taskId(), task.workload() + "." + task.name(), at.agentId());
        if (port.filter(MemberPort::checksHealth).isEmpty()) {
            return info;
        }
        tasks.setHealth(task, false);
        return info.toBuilder()
                .healthChecks(port.get().checks(builder, at.ports()))
                .build();
    }

    private static Role role(List<Member> members) {
        return members.getFirst().spec().claim().role();
    }

    private final class Owner implements VolumeOwner {
        @Override
        public boolean exists(String workload) {
            return wanted.containsKey(workload);
        }

        @Override
        public void volumesChanged() {
            changed.addAll(wanted.keySet());
        }
    }

    private final class Planner implements EventDispatcher.Planner {
        @Override
        public void subscribed() {
            demand.subscribed();
            if (publishes) {
                addresses.subscribed(serving.keySet());
                routes.subscribed(serving.keySet());
            }
        }

        @Override
        public void offered(Turn turn, List<Offer> offers) {
            var unused = placer.offered(turn, offers).stream().map(Offer::id).toList();
            if (!unused.isEmpty()) {
                turn.call(new Decline(unused, OfferRound.NOBODY_WAITS));
            }
        }

        @Override
        public void awake(Turn turn) {
            timer.fired();
        }
    }
}
