package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.OfferTerms;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.TaskReference;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The smallest scheduler that keeps its promises: it keeps so many tasks running as was last asked of it over HTTP. An
 * instance is put beside its accept; it is replaced only when its own agent's fate is known.
 *
 * @param name of the framework
 * @param role in which it wants offers
 * @param command how its tasks behave, see {@link SimHost}
 * @param resources of each task, either revocable or by name alone: what is reserved to its role is used first
 * @param failoverTimeout of the framework
 */
public record KeepRunning(String name, Role role, String command, Resources resources, Duration failoverTimeout)
        implements SchedulerFactory {
    static final String WANTED = "wanted";
    /** The command that makes all tasks on an agent share one custom executor. */
    static final String IN_EXECUTOR = "executor";
    /** The command that launches the tasks of each offer as one group. */
    static final String IN_GROUP = "group";

    /** Tasks use the secret of this name if their framework's name starts with it. */
    static final String SECRET = "secret";

    static final ExecutorInfo EXECUTOR = ExecutorInfo.process(
            new ExecutorId("shared"), Resources.of(0.25, 32, 0), CommandInfo.shell("run", Map.of()));

    /** More of the same agent is offered at once, whatever was declined before. */
    private static final Duration TOO_SMALL = Duration.ofSeconds(15);

    private static final Duration NOT_WANTED = Duration.ofSeconds(120);
    static final String INSTANCE = "instance/";

    @Override
    public SchedulerDescription describe() {
        var framework = new FrameworkInfo(
                name, "", List.of(role), failoverTimeout, Set.of(FrameworkCapability.PARTITION_AWARE), "", "");
        var idle = Map.of(role, OfferTerms.NONE.with(OfferTerms.Revocable.IDLE));
        return new SchedulerDescription(
                resources.anyRevocable() ? framework.with(idle) : framework, List.of("/" + name));
    }

    @Override
    public Scheduler create(Start start) {
        return new Keeper(this, start);
    }

    private static final class Keeper implements Scheduler {
        private final KeepRunning spec;
        private final TreeMap<String, AgentId> instances = new TreeMap<>();
        private final Set<String> ending = new HashSet<>();
        private int wanted;
        private long made;

        Keeper(KeepRunning spec, Start start) {
            this.spec = spec;
            start.state().forEach((key, value) -> {
                if (key.equals(WANTED)) {
                    wanted = Integer.parseInt(value.toUtf8());
                } else {
                    instances.put(key.substring(INSTANCE.length()), new AgentId(value.toUtf8()));
                }
            });
        }

        @Override
        public Batch on(Delivery delivery) {
            var calls = new ArrayList<SchedulerCall>();
            switch (delivery.event()) {
                case SchedulerEvent.Subscribed subscribed -> balance(calls);
                case SchedulerEvent.Offers offers ->
                    offers.offers().forEach(offer -> offer(calls, offer, delivery.entropy()));
                case SchedulerEvent.Rescind rescind -> {}
                case SchedulerEvent.InverseOffers offers -> answer(calls, offers.inverseOffers(), delivery.entropy());
                case SchedulerEvent.RescindInverseOffer rescind -> {}
                case SchedulerEvent.Update update -> update(calls, update.status());
                case SchedulerEvent.UpdateOperationStatus update -> {}
                case SchedulerEvent.UpdateRefused refused -> {}
                case SchedulerEvent.ExecutorMessage message -> {}
                case SchedulerEvent.ExecutorExited exited -> {}
                case SchedulerEvent.CapacitySurveyed surveyed -> {}
                case SchedulerEvent.AgentsChanged changed -> {}
                case SchedulerEvent.VolumesChanged changed -> {}
                case SchedulerEvent.StopRequested stop -> {}
                case SchedulerEvent.ConnectionsCounted counted -> {}
                case SchedulerEvent.RoutesReported reported -> {}
                case SchedulerEvent.RoutesPublished published -> {}
                case SchedulerEvent.ReleaseRequested release -> {}
                case SchedulerEvent.Failure failure -> {}
                case SchedulerEvent.AgentRecovered recovered -> reconcile(calls, Optional.of(recovered.agentId()));
                case SchedulerEvent.Recovered recovered -> {
                    reconcile(calls, Optional.empty());
                    calls.add(new SchedulerCall.Reconcile(List.of())); // and what runs that nobody remembers
                }
                case SchedulerEvent.TimerFired fired -> {}
                case SchedulerEvent.Requested requested -> {
                    wanted = Integer.parseInt(requested.request().body().toUtf8());
                    calls.add(new SchedulerCall.Put(WANTED, requested.request().body()));
                    calls.add(new SchedulerCall.Respond(
                            requested.requestId(),
                            new Response(200, Map.of(), requested.request().body())));
                    balance(calls);
                    calls.add(new SchedulerCall.Revive(Set.of()));
                }
                case SchedulerEvent.Error error -> {}
            }
            return new Batch(calls);
        }

        private void reconcile(List<SchedulerCall> calls, Optional<AgentId> agent) {
            var references = instances.entrySet().stream()
                    .filter(entry -> agent.isEmpty() || agent.get().equals(entry.getValue()))
                    .map(entry -> new TaskReference(new TaskId(entry.getKey()), Optional.of(entry.getValue())))
                    .toList();
            if (!references.isEmpty()) {
                calls.add(new SchedulerCall.Reconcile(references));
            }
        }

        /** Accepts, declines or says nothing, and stays whatever it says. */
        private static void answer(List<SchedulerCall> calls, List<InverseOffer> offers, long entropy) {
            var ids = offers.stream().map(InverseOffer::id).toList();
            var filters = new Filters(Duration.ofSeconds(Math.floorMod(entropy >>> 8, 30)));
            switch (Math.floorMod(entropy, 3)) {
                case 0 -> calls.add(new SchedulerCall.AcceptInverseOffers(ids, filters));
                case 1 -> calls.add(new SchedulerCall.DeclineInverseOffers(ids, filters));
                default -> {}
            }
        }

        /** Ends what is too much; what is too little waits for offers. */
        private void balance(List<SchedulerCall> calls) {
            instances.forEach((id, agentId) -> {
                if (instances.size() - ending.size() > wanted && ending.add(id)) {
                    calls.add(new SchedulerCall.Kill(
                            new TaskId(id), Optional.of(agentId), Optional.of(Duration.ofSeconds(1))));
                }
            });
        }

        private void offer(List<SchedulerCall> calls, Offer offer, long entropy) {
            var left = offer.resources();
            if (spec.command.equals(IN_EXECUTOR) && offer.executorIds().isEmpty()) {
                left = left.contains(EXECUTOR.resources()) ? left.minus(EXECUTOR.resources()) : Resources.NONE;
            }
            var tasks = new ArrayList<TaskInfo>();
            for (var chosen = choose(left);
                    instances.size() - ending.size() < wanted && chosen.isPresent();
                    chosen = choose(left)) {
                left = left.minus(chosen.get());
                var id = "%s.%016x.%d".formatted(spec.name, entropy, made++);
                instances.put(id, offer.agentId());
                calls.add(new SchedulerCall.Put(
                        INSTANCE + id, Blob.utf8(offer.agentId().value())));
                var task = TaskInfo.builder(new TaskId(id), offer.agentId())
                        .name(spec.name)
                        .resources(chosen.get());
                if (spec.name.startsWith(SECRET)) {
                    task.secrets(new TreeMap<>(Map.of("PASSWORD", new SecretReference(SECRET, Optional.empty()))));
                }
                tasks.add((spec.command.equals(IN_EXECUTOR)
                                ? task.executor(Optional.of(EXECUTOR))
                                : task.command(CommandInfo.shell(spec.command, Map.of())))
                        .build());
            }
            calls.add(
                    tasks.isEmpty()
                            ? new SchedulerCall.Decline(
                                    List.of(offer.id()), new Filters(wantsMore() ? TOO_SMALL : NOT_WANTED))
                            : new SchedulerCall.Accept(
                                    List.of(offer.id()), List.of(operation(tasks)), Filters.DEFAULT));
        }

        private Optional<Resources> choose(Resources left) {
            return spec.resources.anyRevocable()
                    ? Optional.of(spec.resources).filter(left::contains)
                    : left.find(spec.resources);
        }

        private SchedulerCall.Operation operation(List<TaskInfo> tasks) {
            return spec.command.equals(IN_GROUP)
                    ? new SchedulerCall.LaunchGroup(ExecutorInfo.builtIn(EXECUTOR.executorId(), Resources.NONE), tasks)
                    : new SchedulerCall.Launch(tasks);
        }

        private boolean wantsMore() {
            return instances.size() - ending.size() < wanted;
        }

        private void update(List<SchedulerCall> calls, TaskStatus status) {
            var id = status.taskId().value();
            boolean mine = instances.containsKey(id);
            boolean over = status.state().terminal()
                    || status.state() == TaskState.TASK_UNREACHABLE
                    || status.state() == TaskState.TASK_UNKNOWN;
            if (mine && over) {
                instances.remove(id);
                ending.remove(id);
                calls.add(new SchedulerCall.Delete(INSTANCE + id));
                calls.add(new SchedulerCall.Revive(Set.of()));
            } else if (!mine && !over) {
                calls.add(new SchedulerCall.Kill(status.taskId(), status.agentId(), Optional.empty()));
            }
            status.agentId()
                    .filter(agent -> spec.command.equals(IN_EXECUTOR))
                    .ifPresent(agent -> calls.add(
                            instances.containsValue(agent)
                                    ? new SchedulerCall.MessageExecutor(agent, EXECUTOR.executorId(), Blob.utf8(id))
                                    : new SchedulerCall.ShutdownExecutor(agent, EXECUTOR.executorId())));
            if (status.uuid().isPresent() && status.agentId().isPresent()) {
                calls.add(new SchedulerCall.Acknowledge(
                        status.taskId(), status.agentId().get(), status.uuid().get()));
            }
        }
    }
}
