package io.moorage.engine.scene;

import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A framework in one role that reports its demand, launches jobs in order of submission, and lets their tasks run for a set time. */
public final class Team {
    private final Pool pool;
    private final Role role;
    private final FakeFramework framework;
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private final Map<TaskId, Live> live = new LinkedHashMap<>();
    private final Set<String> reported = new HashSet<>();
    private boolean reports = true;
    private Cooperation cooperation = Cooperation.STOPS;
    private int requestsSeen;
    private int launches;
    private int stopped;

    /** How the team responds to a request for its busy tasks. */
    public enum Cooperation {
        STOPS,
        DECLINES,
        IGNORES
    }

    /** Equal tasks. They run forever unless they have a run time. */
    public final class Job {
        private final String id;
        private Resources size;
        private final List<Instant> starts = new ArrayList<>();
        private final List<TaskId> replaces = new ArrayList<>();
        private int waiting;
        private Instant since = pool.scene().now();
        private Optional<Duration> runTime = Optional.empty();
        private boolean limited;
        private boolean gang;
        private boolean idle;
        private boolean fussy;
        private int minimum = -1;
        private AgentChoice agents = AgentChoice.ANY;

        private Job(String id, double cpus, int count) {
            this.id = id;
            size = Resources.of(cpus, 32, 0);
            waiting = count;
        }

        public Job running(long seconds) {
            runTime = Optional.of(Duration.ofSeconds(seconds));
            return this;
        }

        /** Runs exactly as long as its time limit. */
        public Job limitedTo(long seconds) {
            limited = true;
            return running(seconds);
        }

        public Job withGpus(double amount) {
            size = size.with(Resources.GPUS, Scalar.of(amount));
            return this;
        }

        public Job together() {
            gang = true;
            return this;
        }

        public Job elasticAbove(int tasks) {
            minimum = tasks;
            return this;
        }

        public Job on(AgentChoice choice) {
            agents = choice;
            return this;
        }

        /** Declines every offer, for a reason that its demand does not state. */
        public Job fussy() {
            fussy = true;
            return this;
        }

        public void becomeIdle() {
            idle = true;
            waiting = 0;
        }

        public List<Instant> starts() {
            return starts;
        }

        public List<TaskId> tasks() {
            return live.keySet().stream()
                    .filter(task -> live.get(task).job().equals(this))
                    .toList();
        }

        public Optional<Remedy> remedy() {
            return Optional.ofNullable(
                    pool.scene().leadership().sharing().remedies().get(new DemandKey(framework.id(), id)));
        }

        /** Fails one task. Its replacement is ready after the backoff; without one, the task is not replaced. */
        public void crash(Optional<Duration> backoff) {
            var task = tasks().getFirst();
            backoff.ifPresent(delay -> {
                waiting++;
                replaces.add(task);
                since = pool.scene().now().plus(delay);
            });
            end(task, TaskState.TASK_FAILED);
        }

        private Demand demand() {
            return new Demand(
                    id,
                    role,
                    List.of(new Shape(size, waiting, agents)),
                    gang,
                    0,
                    since,
                    runTime.filter(time -> limited),
                    replaces);
        }
    }

    private record Live(Job job, FakeAgent agent, Instant end) {}

    Team(Pool pool, Role role, FakeFramework framework) {
        this.pool = pool;
        this.role = role;
        this.framework = framework;
    }

    public Job submit(String id, double cpus, int count) {
        var job = new Job(id, cpus, count);
        jobs.put(id, job);
        return job;
    }

    public Team withoutDemand() {
        reports = false;
        return this;
    }

    public Team that(Cooperation other) {
        cooperation = other;
        return this;
    }

    public FakeFramework framework() {
        return framework;
    }

    public double cpus() {
        return live.values().stream()
                .mapToDouble(task -> task.job().size.units(Resources.CPUS))
                .sum();
    }

    /** Returns how many tasks were preempted or stopped on request. */
    public int stopped() {
        return stopped;
    }

    void step() {
        var now = pool.scene().now();
        for (var id : List.copyOf(live.keySet())) {
            if (pool.scene().state().decided().killIntents().containsKey(new TaskKey(framework.id(), id))) {
                stop(id);
            } else if (!live.get(id).end().isAfter(now)) {
                end(id, TaskState.TASK_FINISHED);
            }
        }
        var requests = framework.heard(SchedulerEvent.ReleaseRequested.class);
        requests.subList(requestsSeen, requests.size())
                .forEach(event -> event.requests().forEach(this::respond));
        requestsSeen = requests.size();
        framework.call(report().toArray(SchedulerCall[]::new));
        framework.offers().forEach(this::use);
    }

    private void respond(ReleaseRequest request) {
        if (!request.idleOnly() && cooperation == Cooperation.DECLINES) {
            framework.call(
                    new SchedulerCall.DeclineInverseOffers(List.of(request.id()), new Filters(Duration.ofMinutes(1))));
        }
        for (var id : request.tasks()) {
            if (live.containsKey(id)
                    && (request.idleOnly() ? live.get(id).job().idle : cooperation == Cooperation.STOPS)) {
                stop(id);
            }
        }
    }

    private void stop(TaskId id) {
        var job = live.get(id).job();
        job.waiting += job.idle ? 0 : 1;
        job.since = pool.scene().now();
        stopped++;
        end(id, TaskState.TASK_KILLED);
    }

    private void end(TaskId id, TaskState state) {
        var agent = live.remove(id).agent();
        var calls = new ArrayList<SchedulerCall>(
                List.of(new SchedulerCall.Acknowledge(id, agent.id(), agent.says(framework.id(), id, state))));
        calls.addAll(report());
        framework.call(calls.toArray(SchedulerCall[]::new));
    }

    private List<SchedulerCall> report() {
        var calls = new ArrayList<SchedulerCall>();
        var demands = jobs.values().stream()
                .filter(job -> job.waiting > 0)
                .map(Job::demand)
                .toList();
        var ids = demands.stream().map(Demand::id).toList();
        if (reports) {
            calls.add(new SchedulerCall.ReportDemand(
                    demands, reported.stream().filter(id -> !ids.contains(id)).toList(), false));
        }
        if (!reported.containsAll(ids)) {
            calls.add(new SchedulerCall.Revive(Set.of()));
        } else if (ids.isEmpty()) {
            calls.add(new SchedulerCall.Suppress(Set.of()));
        }
        reported.clear();
        reported.addAll(ids);
        jobs.values().stream()
                .filter(job -> job.minimum >= 0)
                .forEach(job -> calls.add(new SchedulerCall.ReportElastic(new ElasticTasks(
                        job.id, job.tasks(), Math.max(0, job.tasks().size() - job.minimum)))));
        return calls;
    }

    private void use(Offer offer) {
        if (!framework.offers().contains(offer)) {
            return;
        }
        var now = pool.scene().now();
        var agent = pool.agent(offer.agentId());
        var left = offer.resources();
        // The team uses its offers one by one, so their devices would be outdated.
        var devices = pool.scene().live(agent.id()).devices();
        var tasks = new ArrayList<TaskInfo>();
        for (var job : jobs.values()) {
            boolean allowed = offer.heldFor().map(job.id::equals).orElse(!job.gang)
                    && !job.fussy
                    && !job.since.isAfter(now)
                    && !job.agents.except().contains(offer.agentId());
            while (allowed && job.waiting > 0 && left.contains(job.size) && devices.fits(job.size)) {
                devices = devices.after(job.size);
                left = left.minus(job.size);
                var task = NewTask.named(job.id + "." + launches++).on(offer).with(job.size).build().toBuilder()
                        .maxCompletionTime(job.runTime.filter(time -> job.limited))
                        .build();
                tasks.add(task);
                live.put(
                        task.taskId(),
                        new Live(job, agent, job.runTime.map(now::plus).orElse(Instant.MAX)));
                job.waiting--;
                job.since = now;
                job.starts.add(now);
                job.replaces.clear();
            }
        }
        var calls = new ArrayList<SchedulerCall>(List.of(new SchedulerCall.Accept(
                List.of(offer.id()), List.of(new SchedulerCall.Launch(tasks)), new Filters(Duration.ofSeconds(5)))));
        calls.addAll(report());
        framework.call(calls.toArray(SchedulerCall[]::new));
        tasks.forEach(task -> agent.says(framework.id(), task.taskId(), TaskState.TASK_RUNNING));
    }
}
