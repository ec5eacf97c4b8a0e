package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.Epoch;
import io.moorage.api.ExitStatus;
import io.moorage.api.Experimental;
import io.moorage.api.FaultDomain;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.OperationState;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import io.moorage.api.demand.Demand;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.engine.command.scheduler.TaskValidation;
import io.moorage.engine.command.tasks.Statuses;
import io.moorage.engine.rule.LegalConstraints;
import io.moorage.testkit.io.FakeIo;
import io.moorage.testkit.io.TestRequests;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A test host that simulates the master, agents and clock for a scheduler plugin and serializes every message. It
 * verifies that each offer is accepted or declined once and immediately, that launches fit their offers, and that each
 * launched task is stored. {@code HostContract} runs the same tests against this class and the production engines.
 *
 * <p>Unlike a master, it ignores the minimum offer size, quotas, the rules for GPUs and regions, and the resources of
 * executors. Without {@code strictOffers}, it also ignores filters and offers agents that have not recovered.
 * Unacknowledged updates are repeated only by {@code resend}, a restart or the return of their agent.
 */
public final class SchedulerHost {
    /** The result of a request when the master fails before responding. */
    public static final Response NO_ANSWER = new Response(0, Map.of(), Blob.EMPTY);

    private static final JsonMapper MAPPER = new JsonMapper();
    static final FrameworkId FRAMEWORK = new FrameworkId("test-F1");

    private final SchedulerFactory factory;
    private final Random random;
    private final TestRequests requests;
    private final CommittedState store = new CommittedState();
    private final FakeAddresses addresses = new FakeAddresses();
    private final FakeRoutes routes = new FakeRoutes();
    private final FakeSharing sharing = new FakeSharing(this);
    private final FakeCapacity capacity = new FakeCapacity();
    private final FakeIo io = new FakeIo();
    private final FakeVolumes volumes = new FakeVolumes(this);
    private final Deque<IoEvent> ioEvents = new ArrayDeque<>();
    private final Map<AgentId, SimAgent> agents = new LinkedHashMap<>();
    private final Map<TaskId, SimTask> tasks = new LinkedHashMap<>();
    private final Map<TaskId, SimTask> live = new LinkedHashMap<>();
    private final HashSet<TaskId> usedIds = new HashSet<>();
    private final Map<OfferId, Offer> offers = new LinkedHashMap<>();
    private final Map<OfferId, SimAgent> inverseOffers = new LinkedHashMap<>();
    private final SimClock clock = new SimClock();
    private final SimUpdates unacknowledged = new SimUpdates();
    private final SimFilters filters = new SimFilters();
    private final TaskValidation validation = new TaskValidation();
    /** Offers that the master has ended. A response to one is not the scheduler's mistake. */
    private final HashSet<OfferId> rescinded = new HashSet<>();

    private final Deque<SchedulerEvent> mailbox = new ArrayDeque<>();
    private final SimOperations operations = new SimOperations(mailbox::add);
    private final Map<RequestId, Response> responses = new LinkedHashMap<>();
    private final List<SchedulerCall> calls = new ArrayList<>();
    private SerializedScheduler scheduler;
    private final WantedRoles roles = new WantedRoles();
    private boolean loseNextBatch;
    private boolean voidOffers;
    private boolean recovering;
    private boolean heldOffersAllowed;
    private boolean strictOffers;
    private long number;
    private boolean applying;
    private Filters lastFilters = Filters.NONE;
    private final Map<String, String> config = new TreeMap<>(Map.of("hostname", "localhost"));

    public SchedulerHost(SchedulerFactory factory, long seed) {
        this.factory = factory;
        requests = new TestRequests(factory);
        this.random = new Random(seed);
        scheduler = create();
        mailbox.add(new SchedulerEvent.Subscribed(FRAMEWORK));
        mailbox.add(new SchedulerEvent.Recovered());
        announce(List.of());
    }

    // ---- the world -------------------------------------------------------------------------------------------------

    public AgentId addAgent(String name, double cpus, double mem, Map<String, Value> attributes) {
        var total = Resources.of(cpus, mem, 10_000).with(Resources.PORTS, Value.Ranges.of(31_000, 31_999));
        return addAgent(name, total, attributes);
    }

    public AgentId addAgent(String name, Resources total, Map<String, Value> attributes) {
        var id = new AgentId(name);
        agents.put(id, new SimAgent(id, name + ".host", total, new TreeMap<>(attributes)));
        announce(List.of(id));
        return id;
    }

    /** Sets what an agent lacks, by the names in {@link io.moorage.api.RuntimeStatus}. */
    public void setMissingRuntimes(AgentId id, String... names) {
        agent(id).missing = List.of(names);
        announce(List.of(id));
    }

    /** Delivers the waiting events, followed by the state of these agents if the scheduler has opted in. */
    private void announce(Collection<AgentId> ids) {
        volumes.publish();
        if (roles.wantsAgents()) {
            mailbox.add(new SchedulerEvent.AgentsChanged(
                    ids.stream().flatMap(id -> agent(id).describe().stream()).toList(),
                    ids.stream().filter(id -> !agent(id).up).toList(),
                    !recovering));
        }
        drain();
    }

    public AgentId addAgent(String name, double cpus) {
        return addAgent(name, cpus, 10_000, Map.of());
    }

    /** Puts the masters in a region, and restarts the scheduler. */
    public SchedulerHost inRegion(String region) {
        config.put("master_region", region);
        restart();
        return this;
    }

    /** Gives the masters an archive, and restarts the scheduler. */
    public SchedulerHost withArchive() {
        config.put("master_archives", "true");
        restart();
        return this;
    }

    /** Adds an agent in a fault domain. It is offered whatever its region. */
    public AgentId addAgent(String name, double cpus, FaultDomain domain) {
        var id = addAgent(name, cpus);
        Objects.requireNonNull(agents.get(id)).domain = Optional.of(domain);
        announce(List.of(id));
        return id;
    }

    /**
     * Sends any due inverse offers, then offers each agent's free resources in one of the unsuppressed roles. Offer
     * filters are ignored without {@link #strictOffers}, so every call offers the resources again.
     */
    public void offer() {
        askToLeave();
        if (roles.none()) {
            return;
        }
        var made = new ArrayList<Offer>();
        for (var agent : agents.values()) {
            var role = roles.next();
            var free = free(agent).allocatableTo(role);
            free = free.nonRevocable()
                    .knownTo(roles.info().capabilities())
                    .plus(roles.knowsRevocable(role) ? free.revocable() : Resources.NONE);
            if (roles.wantsRevocable(role)) {
                free = free.plus(revocable(agent));
            }
            if (agent.up
                    && !agent.drained
                    && !(strictOffers && agent.awaited)
                    && !free.isEmpty()
                    && roles.accepts(role, agent)
                    && !filters.refuses(agent.id, role, free, clock.now())) {
                made.add(newOffer(agent, role, free, Optional.empty()));
            }
        }
        if (!made.isEmpty()) {
            mailbox.add(new SchedulerEvent.Offers(made));
            drain();
        }
    }

    /**
     * Makes {@link #offer} skip what a master would: declined resources until their filter expires or the role revives,
     * and agents that have not {@link #recovered} since {@link #restartQuietly}.
     */
    public void strictOffers() {
        strictOffers = true;
        filters.enable();
    }

    private void rescind(Predicate<Offer> ended) {
        for (var offer : offers.values().stream().filter(ended).toList()) {
            offers.remove(offer.id());
            rescinded.add(offer.id());
            mailbox.add(new SchedulerEvent.Rescind(offer.id()));
        }
    }

    void offerHeld(Demand demand, List<AgentId> agentIds) {
        deliver(new SchedulerEvent.Offers(agentIds.stream()
                .map(this::agent)
                .map(agent -> newOffer(
                        agent, demand.role(), free(agent).allocatableTo(demand.role()), Optional.of(demand.id())))
                .toList()));
    }

    private Offer newOffer(SimAgent agent, Role role, Resources resources, Optional<String> heldFor) {
        var offer = agent.offer(new OfferId("o-" + number++), role, resources, heldFor);
        offers.put(offer.id(), offer);
        agent.awaited = false;
        return offer;
    }

    void deliver(SchedulerEvent event) {
        mailbox.add(event);
        drain();
    }

    /** Those with tasks of the scheduler and a window, when it is time; these filters are kept. */
    private void askToLeave() {
        var asked = new ArrayList<InverseOffer>();
        for (var agent : agents.values()) {
            if (agent.up
                    && agent.unavailability.isPresent()
                    && !clock.now().isBefore(agent.askAt)
                    && !tasksOn(agent.id).isEmpty()) {
                var offer = new InverseOffer(
                        new OfferId("i-" + number++),
                        FRAMEWORK,
                        agent.id,
                        agent.unavailability.get(),
                        Optional.empty(),
                        Optional.empty());
                agent.askAt = Instant.MAX;
                inverseOffers.put(offer.id(), agent);
                asked.add(offer);
            }
        }
        if (!asked.isEmpty()) {
            mailbox.add(new SchedulerEvent.InverseOffers(asked));
            drain();
        }
    }

    private void answer(List<OfferId> ids, Filters filters) {
        for (var id : ids) {
            assertThat(inverseOffers)
                    .as("inverse offer %s is answered once", id)
                    .containsKey(id);
            Objects.requireNonNull(inverseOffers.remove(id)).askAt = clock.now().plus(filters.refuse());
        }
    }

    private void become(SimTask task, TaskState state) {
        task.state = state;
        if (!task.live()) {
            live.remove(task.info.taskId());
        }
    }

    private Resources free(SimAgent agent) {
        var free = agent.total;
        for (var task : live.values()) {
            if (task.info.agentId().equals(agent.id)) {
                free = free.minus(task.info.resources().nonRevocable())
                        .minusUpTo(task.info.resources().revocable());
            }
        }
        for (var held : offers.values()) {
            if (held.agentId().equals(agent.id)) {
                free = free.minusUpTo(held.resources());
            }
        }
        return free.minusUpTo(volumes.diskOn(agent));
    }

    /** Returns the free and reclaimed resources that revocable tasks do not hold. */
    private Resources revocable(SimAgent agent) {
        var held = tasksOn(agent.id).stream()
                .map(task -> task.info.resources().revocable())
                .toList();
        return agent.total.anyRevocable()
                ? Resources.NONE
                : free(agent).unreserved().plus(agent.reclaimed).asRevocable().minusUpTo(Resources.sum(held));
    }

    /**
     * Sets the resources that the agent's regular tasks requested but do not use. Roles that ask for revocable resources
     * are offered these and the free ones.
     */
    public void reclaim(AgentId id, Resources unused) {
        agent(id).reclaimed = unused;
    }

    /** Evicts a task, which terminates in the given state with the reason CONTAINER_PREEMPTED. */
    public void evict(TaskId taskId, TaskState state) {
        update(taskId, state, Optional.of(StatusReason.CONTAINER_PREEMPTED), Optional.empty(), Optional.empty());
    }

    /** Starts staging tasks and completes pending kills on agents that are up. */
    public void progress() {
        for (var task : List.copyOf(live.values())) {
            if (!reachable(task) || !task.live()) {
                continue;
            }
            if (task.killWanted) {
                update(task.info.taskId(), TaskState.TASK_KILLED);
            } else if (task.state == TaskState.TASK_STAGING) {
                update(task.info.taskId(), TaskState.TASK_RUNNING);
            }
        }
    }

    /** Runs the given number of rounds. Each calls {@link #offer} and {@link #progress} and advances time by one second. */
    public void settle(int rounds) {
        for (int i = 0; i < rounds; i++) {
            offer();
            progress();
            advance(Duration.ofSeconds(1));
        }
    }

    SimAgent agent(AgentId id) {
        return Objects.requireNonNull(agents.get(id), () -> "no agent " + id);
    }

    private boolean reachable(SimTask task) {
        var agent = agents.get(task.info.agentId());
        return agent != null && agent.up;
    }

    public void update(TaskId taskId, TaskState state) {
        update(
                taskId,
                state,
                Optional.empty(),
                state == TaskState.TASK_FAILED ? Optional.of(new ExitStatus.Exited(3)) : Optional.empty());
    }

    public void update(TaskId taskId, TaskState state, Optional<Boolean> healthy, Optional<ExitStatus> exit) {
        update(taskId, state, Optional.empty(), healthy, exit);
    }

    void update(
            TaskId taskId,
            TaskState state,
            Optional<StatusReason> reason,
            Optional<Boolean> healthy,
            Optional<ExitStatus> exit) {
        var task = Objects.requireNonNull(tasks.get(taskId), () -> "no task " + taskId);
        become(task, state);
        task.exit = exit;
        var status = new TaskStatus(
                taskId,
                state,
                StatusSource.AGENT,
                reason,
                exit.isPresent() ? "Command ended" : "",
                Optional.of(task.info.agentId()),
                clock.now(),
                Optional.of(new StatusUuid("u-" + number++)),
                healthy,
                exit);
        if (unacknowledged.add(status)) {
            forward(status);
            drain();
        }
    }

    private void forward(TaskStatus status) {
        Optional.ofNullable(tasks.get(status.taskId())).ifPresent(task -> task.reported = Optional.of(status));
        mailbox.add(new SchedulerEvent.Update(status));
    }

    /** Queues a status of the master. Only a partition-aware framework gets the states that refine TASK_LOST. */
    private void reportLoss(TaskId taskId, Optional<AgentId> agentId, TaskState state, StatusReason reason) {
        var known = Statuses.legacy(state, roles.info().partitionAware());
        mailbox.add(new SchedulerEvent.Update(masterStatus(taskId, agentId, known, reason)));
    }

    /** Queues the master's repetition of a task's last status. */
    private void repeat(SimTask task, StatusReason reason) {
        var state = task.reported.map(TaskStatus::state).orElse(task.state);
        var status = masterStatus(task.info.taskId(), Optional.of(task.info.agentId()), state, reason);
        mailbox.add(new SchedulerEvent.Update(Statuses.with(status, task.reported)));
    }

    /** Terminates a task without notifying the scheduler. */
    public void forget(TaskId taskId) {
        become(Objects.requireNonNull(tasks.get(taskId), () -> "no task " + taskId), TaskState.TASK_GONE);
    }

    public void send(TaskStatus status) {
        mailbox.add(new SchedulerEvent.Update(status));
        drain();
    }

    /** Delivers a message from an executor, or from a task's mailbox. */
    public void sendMessage(SchedulerEvent.ExecutorMessage message) {
        deliver(message);
    }

    /** Sends a TASK_RUNNING with details of the container, such as its image's digest. It needs no acknowledgement. */
    public void sendRunning(TaskId taskId, ContainerStatus container) {
        send(new TaskStatus(
                taskId,
                TaskState.TASK_RUNNING,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.empty(),
                now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(container),
                Optional.empty()));
    }

    public TaskStatus masterStatus(TaskId taskId, Optional<AgentId> agentId, TaskState state, StatusReason reason) {
        return new TaskStatus(
                taskId,
                state,
                StatusSource.MASTER,
                Optional.of(reason),
                "",
                agentId,
                clock.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public void agentDown(AgentId id) {
        agent(id).up = false;
        agent(id).awaited = false;
        rescind(offer -> offer.agentId().equals(id));
        for (var task : tasksOn(id)) {
            reportLoss(task.info.taskId(), Optional.of(id), TaskState.TASK_UNREACHABLE, StatusReason.AGENT_REMOVED);
        }
        mailbox.add(new SchedulerEvent.Failure(id));
        mailbox.add(new SchedulerEvent.AgentRecovered(id, AgentFate.UNREACHABLE));
        announce(List.of(id));
    }

    public void agentUp(AgentId id) {
        tasksOn(id).forEach(task -> repeat(task, StatusReason.AGENT_REREGISTERED));
        register(agent(id));
    }

    private void register(SimAgent agent) {
        if (!agent.up || agent.awaited) {
            mailbox.add(new SchedulerEvent.AgentRecovered(agent.id, AgentFate.BACK));
        }
        agent.up = true;
        agent.awaited = false;
        unacknowledged.sent().stream()
                .filter(status -> status.agentId().equals(Optional.of(agent.id)))
                .forEach(this::forward);
        announce(List.of(agent.id));
    }

    /** Drains the agent: kills its tasks and stops offering it until {@link #reactivateAgent}. */
    public void drainAgent(AgentId id) {
        agent(id).drained = true;
        announce(List.of(id));
        tasksOn(id)
                .forEach(task -> update(
                        task.info.taskId(),
                        TaskState.TASK_KILLED,
                        Optional.of(StatusReason.AGENT_DRAINING),
                        Optional.empty(),
                        Optional.of(new ExitStatus.Signalled(15))));
    }

    /** Schedules maintenance of the agent after the given delay. The agent is not taken down automatically. */
    public void maintainAgent(AgentId id, Duration after) {
        plan(id, Optional.of(new Unavailability(clock.now().plus(after), Optional.empty())));
    }

    public void cancelMaintenance(AgentId id) {
        plan(id, Optional.empty());
    }

    private void plan(AgentId id, Optional<Unavailability> unavailability) {
        var agent = agent(id);
        agent.unavailability = unavailability;
        agent.askAt = Instant.MIN;
    }

    public void reactivateAgent(AgentId id) {
        agent(id).drained = false;
        announce(List.of(id));
    }

    /** Simulates a host reset, after which the agent returns without its tasks. */
    public void agentReset(AgentId id) {
        for (var task : tasksOn(id)) {
            become(task, TaskState.TASK_GONE);
            unacknowledged.remove(task.info.taskId());
            reportLoss(task.info.taskId(), Optional.of(id), TaskState.TASK_GONE, StatusReason.AGENT_REMOVED);
        }
        register(agent(id));
    }

    /** Terminates the agent's tasks without notifying the scheduler. The next reconciliation reveals the loss. */
    public void forgetTasks(AgentId id) {
        tasksOn(id).forEach(task -> become(task, TaskState.TASK_GONE));
    }

    /** Discards terminated tasks, so that long simulations do not scan them at every step. */
    public void forgetEnded() {
        tasks.values().removeIf(task -> !task.live());
    }

    public void advance(Duration duration) {
        clock.advance(duration, io, name -> {
            mailbox.add(new SchedulerEvent.TimerFired(name));
            drain();
        });
    }

    /** Resends unacknowledged status updates. */
    public void resend() {
        for (var status : unacknowledged.sent()) {
            if (status.agentId().map(id -> agent(id).up).orElse(true)) {
                send(status);
            }
        }
    }

    // ---- the plugin ------------------------------------------------------------------------------------------------

    /** Restarts the scheduler from committed state and reports each agent's recovery outcome. */
    public void restart() {
        restartQuietly();
        agents.values().forEach(agent -> recovered(agent.id));
        recoveredAll();
    }

    /** Simulates a period without a leader, then restarts the scheduler. Tasks keep running. */
    public void outage(Duration duration) {
        clock.cancelTimers();
        io.reset();
        advance(duration);
        restart();
    }

    /** Restarts the scheduler without reporting any agent's recovery outcome. */
    public void restartQuietly() {
        mailbox.clear();
        ioEvents.clear();
        io.reset();
        clock.cancelTimers();
        offers.clear();
        filters.clear(Set.of());
        agents.values().forEach(agent -> agent.awaited = agent.up);
        inverseOffers.clear();
        agents.values().forEach(agent -> agent.askAt = Instant.MIN);
        scheduler = create();
        recovering = true;
        mailbox.add(new SchedulerEvent.Subscribed(FRAMEWORK));
        volumes.publish();
        operations.resend();
        drain();
    }

    public void recovered(AgentId id) {
        var agent = agent(id);
        recovered(id, agent.gone ? AgentFate.GONE : agent.up ? AgentFate.BACK : AgentFate.UNREACHABLE);
    }

    public void recovered(AgentId id, AgentFate fate) {
        Optional.ofNullable(agents.get(id)).ifPresent(agent -> agent.awaited = false);
        mailbox.add(new SchedulerEvent.AgentRecovered(id, fate));
        announce(fate == AgentFate.BACK && agents.containsKey(id) ? List.of(id) : List.of());
    }

    public void recoveredAll() {
        mailbox.add(new SchedulerEvent.Recovered());
        recovering = false;
        agents.values().forEach(agent -> agent.awaited = false);
        announce(agents.keySet());
        resend();
    }

    /** Makes the leader fail before it commits the next event's batch, so that the batch has no effect. */
    public void loseNextBatch() {
        loseNextBatch = true;
    }

    /** Lets the scheduler respond to offers in a later turn, as gang placement does. */
    public void allowHeldOffers() {
        heldOffersAllowed = true;
    }

    /** Rescinds the next offers while the scheduler is handling them. */
    public void voidNextOffers() {
        voidOffers = true;
    }

    /** Sends later requests as this caller, such as {@code Requester.of(roles, LaunchPolicy.NONE)}. */
    public void actAs(Requester caller) {
        requests.actAs(caller);
    }

    /** Acts as an operator under a policy that lets every role notify the URL. */
    public void grantNotifications(String url) {
        actAs(Requester.of(
                List.of(),
                new LaunchPolicy(
                        Map.of(),
                        Optional.empty(),
                        false,
                        List.of(),
                        Map.of(Role.DEFAULT, List.of(url)),
                        Optional.empty(),
                        List.of())));
    }

    public JsonNode get(String path) {
        var response = request("GET", path, "");
        assertThat(response.status()).as(path).isEqualTo(200);
        return json(response);
    }

    /** Sends a request, replacing single quotes in the body with double quotes so that JSON in tests is readable. */
    public Response request(String method, String pathAndQuery, String body) {
        return requestExactly(method, pathAndQuery, body.replace('\'', '"'));
    }

    public Response requestExactly(String method, String pathAndQuery, String body) {
        return requestExactly(method, pathAndQuery, Map.of(), body);
    }

    /**
     * Sends a request with an unmodified body.
     *
     * @param headers the request headers, with lower-case names
     */
    public Response requestExactly(String method, String pathAndQuery, Map<String, String> headers, String body) {
        var id = new RequestId(number++);
        mailbox.add(new SchedulerEvent.Requested(id, requests.build(method, pathAndQuery, headers, body)));
        drain();
        return Optional.ofNullable(responses.remove(id)).orElse(NO_ANSWER);
    }

    public static JsonNode json(Response response) {
        try {
            return MAPPER.readTree(response.body().toUtf8());
        } catch (java.io.IOException e) {
            throw new AssertionError(response.body().toUtf8(), e);
        }
    }

    private SerializedScheduler create() {
        sharing.subscribed();
        capacity.subscribed();
        addresses.subscribed();
        routes.subscribed();
        volumes.subscribed();
        roles.subscribed(factory.describe().framework());
        var incarnation = new Incarnation(new Epoch(new ClusterId("test"), 1), ++number);
        var start = new Start(incarnation, store.entries(), clock.now(), random.nextLong(), config);
        return new SerializedScheduler(factory, start);
    }

    void drain() {
        while (!mailbox.isEmpty() || !ioEvents.isEmpty()) {
            var event = mailbox.poll();
            var batch = event == null
                    ? scheduler.onIo(new IoDelivery(clock.now(), random.nextLong(), ioEvents.remove()))
                    : scheduler.on(new Delivery(clock.now(), random.nextLong(), event));
            if (loseNextBatch) {
                loseNextBatch = false;
                restart();
                return;
            }
            apply(event, batch);
        }
    }

    private void apply(@Nullable SchedulerEvent event, Batch batch) {
        var put = store.commit(batch);
        applying = true;
        batch.calls().forEach(call -> apply(call, put));
        applying = false;
        calls.addAll(batch.calls());
        volumes.publish();
        if (event instanceof SchedulerEvent.Offers && !heldOffersAllowed) {
            assertThat(offers)
                    .as("every offer is accepted or declined in the turn that delivers it")
                    .isEmpty();
        }
        voidOffers = false;
    }

    private void apply(SchedulerCall call, Collection<String> put) {
        switch (call) {
            case Accept accept -> accept(accept, put);
            case Decline decline -> {
                take(decline.offerIds())
                        .forEach(offer -> filters.refuse(offer, offer.resources(), decline.filters(), clock.now()));
                lastFilters = decline.filters();
            }
            case SchedulerCall.AcceptInverseOffers accept ->
                answer(sharing.answered(accept.inverseOfferIds(), FakeSharing.Answer.ACCEPTED), accept.filters());
            case SchedulerCall.DeclineInverseOffers decline ->
                answer(sharing.answered(decline.inverseOfferIds(), FakeSharing.Answer.DECLINED), decline.filters());
            case SchedulerCall.Suppress suppress -> roles.suppress(suppress.roles());
            case SchedulerCall.Revive revive -> {
                roles.revive(revive.roles());
                filters.clear(revive.roles());
            }
            case SchedulerCall.UpdateFramework update -> updateFramework(update.info());
            case SchedulerCall.AcknowledgeOperationStatus acknowledge -> operations.acknowledge(acknowledge);
            case SchedulerCall.ReconcileOperations reconcile -> operations.reconcile(reconcile, this::operationState);
            case SchedulerCall.ShutdownExecutor shutdown -> {}
            case SchedulerCall.MessageExecutor message -> {}
            case SchedulerCall.Kill kill -> kill(kill);
            case SchedulerCall.Acknowledge acknowledge ->
                unacknowledged.acknowledge(acknowledge).ifPresent(this::forward);
            case SchedulerCall.Reconcile reconcile -> reconcile(reconcile);
            case SchedulerCall.SetTimer timer -> clock.setTimer(timer.name(), timer.at());
            case SchedulerCall.CancelTimer timer -> clock.cancelTimer(timer.name());
            case SchedulerCall.Respond respond -> responses.put(respond.requestId(), respond.response());
            case SchedulerCall.DeclareStored stored -> {}
            case SchedulerCall.RequireOffers require -> {
                if (require.offerIds().stream().anyMatch(rescinded::contains)) {
                    require.offerIds().forEach(offers::remove);
                    rescinded.addAll(require.offerIds());
                }
            }
            case SchedulerCall.SurveyCapacity survey -> mailbox.add(capacity.survey(survey));
            case SchedulerCall.RetireAgent retire -> capacity.apply(retire);
            case SchedulerCall.ReportSupply supply -> capacity.apply(supply);
            case SchedulerCall.ReportEveryAgent everyAgent -> capacity.apply(everyAgent);
            case SchedulerCall.KeepAgents keep -> capacity.apply(keep);
            case SchedulerCall.ClaimVolumes claims -> volumes.claim(claims);
            case SchedulerCall.AdoptVolume adopt -> volumes.adopt(adopt);
            case SchedulerCall.PublishAddresses published -> addresses.apply(roles.info(), published);
            case SchedulerCall.PublishRoutes published -> routes.apply(roles.info(), published);
            case SchedulerCall.ReportRoutes report -> {}
            case SchedulerCall.ReportDemand demand -> sharing.apply(demand);
            case SchedulerCall.ReportElastic elastic -> sharing.apply(elastic.workload());
            case SchedulerCall.Io wrapped -> perform(wrapped.call());
            case Put durable -> {}
            case SchedulerCall.Delete durable -> {}
        }
    }

    private void perform(IoCall call) {
        if (call instanceof IoCall.OpenStream open) {
            responses.put(open.requestId(), new Response(200, open.headers(), Blob.EMPTY));
        }
        io.perform(call, clock.now(), event -> {
            ioEvents.add(event);
            if (!applying) {
                drain();
            }
        });
    }

    private void updateFramework(FrameworkInfo info) {
        var problem = LegalConstraints.problem(info);
        if (problem.isPresent()) {
            mailbox.add(new SchedulerEvent.UpdateRefused(problem.get()));
        } else {
            roles.updated(info);
            rescind(offer -> !roles.accepts(offer.role(), agent(offer.agentId())));
        }
    }

    /** Ends offers, and returns those that were outstanding. */
    private List<Offer> take(List<OfferId> ids) {
        var taken = new ArrayList<Offer>();
        for (var id : ids) {
            if (!rescinded.contains(id)) {
                assertThat(offers).as("offer %s is answered once", id).containsKey(id);
                taken.add(Objects.requireNonNull(offers.remove(id)));
            }
        }
        return taken;
    }

    private void accept(Accept accept, Collection<String> put) {
        var taken = take(accept.offerIds());
        lastFilters = accept.filters();
        boolean known = taken.size() == accept.offerIds().size();
        long places = taken.stream()
                .map(offer -> List.of(offer.agentId(), offer.role()))
                .distinct()
                .count();
        var usable = taken.stream().findFirst().filter(first -> known && places == 1 && !voidOffers);
        var left = Resources.sum(taken.stream().map(Offer::resources).toList());
        for (var operation : accept.operations()) {
            if (operation instanceof Convert convert && usable.isPresent()) {
                var offer = usable.get();
                left = operations.apply(convert, agent(offer.agentId()), offer.role(), roles.info(), left);
            } else if (operation instanceof Convert convert) {
                operations.reject(convert, "The offers cannot be used.", Optional.empty());
                left = convert.change().problem(left).isEmpty() ? left.apply(convert.change()) : left;
            }
            var before = left;
            for (var info : operation.tasks()) {
                // One record may stand for a whole group; see LaunchedTask.taskIds.
                var stored = operation instanceof SchedulerCall.LaunchGroup group
                        ? group.tasks().getFirst()
                        : info;
                assertThat(put)
                        .as("task %s is stored in the batch that launches it", info.taskId())
                        .anyMatch(key -> key.endsWith(":" + stored.taskId().value())
                                || key.endsWith("/" + stored.taskId().value()));
                assertThat(!known || left.contains(info.resources()))
                        .as("%s in %s", info.resources(), left)
                        .isTrue();
                left = left.minusUpTo(info.resources());
            }
            launch(operation, usable, before);
        }
        if (usable.isPresent()) {
            // What operations have created is offered again at once.
            var offered = Resources.sum(taken.stream().map(Offer::resources).toList());
            filters.refuse(usable.get(), left.intersect(offered), accept.filters(), clock.now());
        }
    }

    /** Launches the valid tasks of an operation. One invalid member fails a whole group. */
    private void launch(SchedulerCall.Operation operation, Optional<Offer> offer, Resources left) {
        var groupProblem = operation instanceof SchedulerCall.LaunchGroup group
                ? group.tasks().stream()
                        .map(info -> info.toBuilder()
                                .executor(Optional.of(group.executor()))
                                .build())
                        .flatMap(info -> problem(info, offer, left).stream())
                        .findFirst()
                : Optional.<String>empty();
        for (var info : operation.tasks()) {
            var id = info.taskId();
            assertThat(usedIds.add(id)).as("task ids are never used twice").isTrue();
            var task = new SimTask(info);
            tasks.put(id, task);
            live.put(id, task);
            boolean single = operation instanceof SchedulerCall.Launch;
            var problem = single ? problem(info, offer, left) : groupProblem;
            if (offer.isEmpty()
                    || (problem.isEmpty() && !volumes.mount(offer.get(), single ? List.of(info) : operation.tasks()))) {
                become(task, TaskState.TASK_DROPPED);
                reportLoss(id, Optional.of(info.agentId()), TaskState.TASK_DROPPED, StatusReason.INVALID_OFFERS);
            } else if (problem.isPresent()) {
                become(task, TaskState.TASK_ERROR);
                var reason = single ? StatusReason.TASK_INVALID : StatusReason.TASK_GROUP_INVALID;
                mailbox.add(new SchedulerEvent.Update(Statuses.of(
                        id, TaskState.TASK_ERROR, reason, problem.get(), offer.map(Offer::agentId), clock.now())));
            }
        }
    }

    private Optional<String> problem(TaskInfo info, Optional<Offer> offer, Resources left) {
        return offer.flatMap(used -> validation.problem(info, used.agentId(), false, left, true));
    }

    private void kill(SchedulerCall.Kill call) {
        var task = tasks.get(call.taskId());
        if (task != null && call.agentId().map(task.info.agentId()::equals).orElse(true)) {
            task.killWanted = true;
        }
        boolean mayReturn =
                call.agentId().map(agents::get).filter(agent -> !agent.up).isPresent();
        if (known(call.taskId()).isEmpty() && !mayReturn) {
            reconcile(call.taskId(), call.agentId());
        }
    }

    private void reconcile(SchedulerCall.Reconcile call) {
        if (call.tasks().isEmpty()) {
            tasks.keySet().forEach(id -> known(id).ifPresent(task -> repeat(task, StatusReason.RECONCILIATION)));
        }
        call.tasks().forEach(reference -> reconcile(reference.taskId(), reference.agentId()));
    }

    /** Gives no response while the task may be on an agent that has not reregistered since a failover. */
    private void reconcile(TaskId taskId, Optional<AgentId> agentId) {
        var agent = agentId.map(agents::get);
        boolean awaited = agentId.isEmpty()
                ? agents.values().stream().anyMatch(one -> one.awaited)
                : agent.filter(one -> one.awaited).isPresent();
        var task = known(taskId);
        if (task.isPresent()) {
            repeat(task.get(), StatusReason.RECONCILIATION);
        } else if (!awaited) {
            var state = agent.map(one -> one.up ? TaskState.TASK_GONE : TaskState.TASK_UNREACHABLE)
                    .orElse(TaskState.TASK_UNKNOWN);
            reportLoss(taskId, agentId, state, StatusReason.RECONCILIATION);
        }
    }

    /** Returns a task that the master knows: its agent is registered, and its end has not been acknowledged. */
    private Optional<SimTask> known(TaskId taskId) {
        return Optional.ofNullable(tasks.get(taskId))
                .filter(task -> reachable(task) && !agent(task.info.agentId()).awaited)
                .filter(task -> task.live() || unacknowledged.sent(taskId).isPresent());
    }

    private OperationState operationState(AgentId agentId) {
        var agent = agents.get(agentId);
        if (agent == null || (agent.up && !agent.awaited)) {
            return OperationState.OPERATION_UNKNOWN;
        }
        return agent.up ? OperationState.OPERATION_RECOVERING : OperationState.OPERATION_UNREACHABLE;
    }

    // ---- what is there ---------------------------------------------------------------------------------------------

    /** Returns the live tasks in launch order. */
    public List<SimTask> live() {
        return List.copyOf(live.values());
    }

    /** Returns the live tasks with the given name, sorted by ID. */
    public List<SimTask> live(String name) {
        return live.values().stream()
                .filter(task -> task.info.name().equals(name))
                .sorted(Comparator.comparing(task -> task.info.taskId().value()))
                .toList();
    }

    /** Returns the live tasks with the given name that are reachable and have no pending kill. */
    public List<SimTask> serving(String name) {
        return live(name).stream().filter(t -> reachable(t) && !t.killWanted).toList();
    }

    public List<SimTask> tasksOn(AgentId id) {
        return live.values().stream().filter(t -> t.info.agentId().equals(id)).toList();
    }

    /** Returns all launched tasks, including terminated ones that {@link #forgetEnded} has not discarded. */
    public Collection<SimTask> tasks() {
        return tasks.values();
    }

    /** Returns and clears the calls recorded since this method was last called. */
    public List<SchedulerCall> takeCalls() {
        var taken = List.copyOf(calls);
        calls.clear();
        return taken;
    }

    public SortedMap<String, Blob> committed() {
        return store.entries();
    }

    /** Returns the total bytes charged for puts, deletes and kills in all batches so far. */
    public long putBytes() {
        return store.putBytes();
    }

    /** Returns the scheduler's streams, outbound requests and metrics. */
    public FakeIo io() {
        return io;
    }

    /** Returns the named volumes. */
    public FakeVolumes volumes() {
        return volumes;
    }

    FrameworkInfo framework() {
        return roles.info();
    }

    void post(SchedulerEvent event) {
        mailbox.add(event);
    }

    /** Returns the scheduler's reported demand and elastic tasks. */
    public FakeSharing sharing() {
        return sharing;
    }

    /** Returns the scheduler's calls about rented agents. */
    public FakeCapacity capacity() {
        return capacity;
    }

    /** Returns the published services by name, as agents have them. */
    public SortedMap<String, ServiceAddresses> addresses() {
        return addresses.services();
    }

    /**
     * Returns the workloads that have routes, by {@code KIND:ID}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Map<String, RoutedWorkload> routes() {
        return Map.copyOf(routes.published);
    }

    /**
     * Delivers the routes of other plugins to a scheduler that serves the catalog.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public void publishRoutes(SchedulerEvent.RoutesPublished event) {
        deliver(event);
    }

    /** Delivers an agent's count of the connections to a service, which must be published with a queue. */
    public void countConnections(AgentId agentId, ServiceConnections connections) {
        addresses.requireQueue(connections.service());
        deliver(new SchedulerEvent.ConnectionsCounted(agentId, List.of(connections)));
    }

    /** Returns and clears the responses that were sent in a later turn than their request. */
    public List<Response> takeLateResponses() {
        var late = List.copyOf(responses.values());
        responses.clear();
        return late;
    }

    public Instant now() {
        return clock.now();
    }

    public boolean suppressed() {
        return roles.none();
    }

    public Filters lastFilters() {
        return lastFilters;
    }

    public int unacknowledgedCount() {
        return unacknowledged.size();
    }

    /** Returns the agent's dynamic reservations and persistent volumes. */
    public Resources reserved(AgentId id) {
        return agent(id).total.converted();
    }

    public List<AgentId> agentIds() {
        return List.copyOf(agents.keySet());
    }

    public boolean up(AgentId id) {
        return agent(id).up;
    }
}
