package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.InverseOffer;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An {@link EngineHost} for the format {@code moorage: 1}, whose killed tasks run until the test lets them exit. */
final class AdjustingHost implements SchedulerFactory {
    static final String TOY = """
            'template': {'name': 'toy', 'cpus': 0.25, 'command': 'serve', 'ports': {'rpc': 1},
              'components': {'head': {'monitor': '. $ENGINE_UPDATES; follow $WORKER_CPUS'},
                'worker': {'instances': 2, 'scalable': true, 'after': ['head'], 'demandFrom': 'head', 'stop': 'leave $ENGINE_UPDATES'}}}""";

    private final SchedulerFactory engines = new EnginesSchedulerFactory();
    private final Set<AgentId> drained = new HashSet<>();
    private final Map<TaskId, Optional<Duration>> gracePeriods = new HashMap<>();
    private final Map<AgentId, Boolean> accepted = new HashMap<>();

    final EngineHost engine = new EngineHost(this);
    final SchedulerHost host = engine.host;

    @Override
    public SchedulerDescription describe() {
        return engines.describe();
    }

    @Override
    public Scheduler create(Start start) {
        var scheduler = engines.create(start);
        return delivery -> {
            var offers = delivery.event() instanceof SchedulerEvent.InverseOffers asked
                    ? asked.inverseOffers().stream().map(this::withDeadline).toList()
                    : List.<InverseOffer>of();
            var batch = scheduler.on(
                    offers.isEmpty()
                            ? delivery
                            : new Delivery(
                                    delivery.now(), delivery.entropy(), new SchedulerEvent.InverseOffers(offers)));
            for (var call : batch.calls()) {
                if (call instanceof SchedulerCall.Kill kill) {
                    gracePeriods.put(kill.taskId(), kill.gracePeriod());
                }
            }
            offers.forEach(offer -> accepted.put(
                    offer.agentId(),
                    batch.calls().stream()
                            .anyMatch(call -> call instanceof SchedulerCall.AcceptInverseOffers accept
                                    && accept.inverseOfferIds().contains(offer.id()))));
            return batch;
        };
    }

    /** The test kit has no drain with a deadline. For a scheduler, that is a maintenance window with one more field. */
    private InverseOffer withDeadline(InverseOffer offer) {
        return new InverseOffer(
                offer.id(),
                offer.frameworkId(),
                offer.agentId(),
                offer.unavailability(),
                Optional.of(offer.unavailability().start()).filter(any -> drained.contains(offer.agentId())),
                Optional.empty());
    }

    void drain(AgentId agent, Duration deadline) {
        drained.add(agent);
        host.maintainAgent(agent, deadline);
        host.offer();
    }

    /** Returns whether the scheduler asked for time in its last response about the agent. */
    boolean keepsWaiting(AgentId agent) {
        assertThat(accepted).containsKey(agent);
        return Boolean.TRUE.equals(accepted.get(agent));
    }

    void put(String fields) {
        var response = engine.put(fields);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
    }

    void run(String fields) {
        put(fields);
        engine.converge();
    }

    /** Launches what fits, and makes no task ready. */
    void launch() {
        host.advance(Duration.ofSeconds(2));
        host.offer();
        host.live().stream()
                .filter(task -> task.state() == TaskState.TASK_STAGING && !task.killWanted())
                .forEach(task -> host.update(task.info().taskId(), TaskState.TASK_RUNNING));
    }

    void launchReady() {
        launch();
        host.live().stream().filter(task -> !task.killWanted()).forEach(task -> engine.report(task, 0));
    }

    List<SimTask> leaving() {
        return host.live().stream().filter(SimTask::killWanted).toList();
    }

    void finishLeaving() {
        leaving().forEach(task -> host.update(task.info().taskId(), TaskState.TASK_KILLED));
    }

    List<SimTask> workers() {
        return host.live().stream()
                .filter(task -> task.info().name().startsWith("c.worker"))
                .toList();
    }

    Optional<Duration> gracePeriod(SimTask task) {
        assertThat(gracePeriods).containsKey(task.info().taskId());
        return gracePeriods.getOrDefault(task.info().taskId(), Optional.empty());
    }
}
