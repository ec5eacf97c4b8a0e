package io.moorage.engine.turn;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.DurableChange.AgentAdmitted;
import io.moorage.engine.change.DurableChange.AgentDeactivated;
import io.moorage.engine.change.DurableChange.AgentDrainStarted;
import io.moorage.engine.change.DurableChange.AgentDrained;
import io.moorage.engine.change.DurableChange.AgentIdentified;
import io.moorage.engine.change.DurableChange.AgentMarkedGone;
import io.moorage.engine.change.DurableChange.AgentMarkedUnreachable;
import io.moorage.engine.change.DurableChange.AgentReactivated;
import io.moorage.engine.change.DurableChange.AgentReadmitted;
import io.moorage.engine.change.DurableChange.AgentTakenDown;
import io.moorage.engine.change.DurableChange.FrameworkDisconnected;
import io.moorage.engine.change.DurableChange.FrameworkSubscribed;
import io.moorage.engine.change.DurableChange.FrameworkTornDown;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.DurableChange.KillSettled;
import io.moorage.engine.change.DurableChange.MachinesBroughtUp;
import io.moorage.engine.change.DurableChange.MachinesTakenDown;
import io.moorage.engine.change.DurableChange.MaintenanceScheduled;
import io.moorage.engine.change.DurableChange.NumbersGiven;
import io.moorage.engine.change.DurableChange.OperationAcknowledged;
import io.moorage.engine.change.DurableChange.OperationFinished;
import io.moorage.engine.change.DurableChange.PluginConfigured;
import io.moorage.engine.change.DurableChange.PluginEntriesChanged;
import io.moorage.engine.change.DurableChange.PluginEntryDeleted;
import io.moorage.engine.change.DurableChange.PluginEntryPut;
import io.moorage.engine.change.DurableChange.PluginForgotten;
import io.moorage.engine.change.DurableChange.PluginPlaced;
import io.moorage.engine.change.DurableChange.PluginUnwanted;
import io.moorage.engine.change.DurableChange.PluginWanted;
import io.moorage.engine.change.DurableChange.ResourcesConverted;
import io.moorage.engine.change.DurableChange.RolePrioritySet;
import io.moorage.engine.change.DurableChange.RoleQuotaSet;
import io.moorage.engine.change.DurableChange.RoleWeightSet;
import io.moorage.engine.change.DurableChange.TokenIssued;
import io.moorage.engine.change.DurableChange.TokenRevoked;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.LiveChange.AgentConnected;
import io.moorage.engine.change.LiveChange.AgentDisconnected;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.change.LiveChange.AgentRemoved;
import io.moorage.engine.change.LiveChange.AgentResourcesChanged;
import io.moorage.engine.change.LiveChange.AskedAgain;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.change.LiveChange.FilterSet;
import io.moorage.engine.change.LiveChange.FiltersExpired;
import io.moorage.engine.change.LiveChange.FrameworkConnected;
import io.moorage.engine.change.LiveChange.FrameworkDropped;
import io.moorage.engine.change.LiveChange.FrameworkRemoved;
import io.moorage.engine.change.LiveChange.FrameworkUpdated;
import io.moorage.engine.change.LiveChange.InverseOfferAnswered;
import io.moorage.engine.change.LiveChange.InverseOfferEnded;
import io.moorage.engine.change.LiveChange.InverseOfferMade;
import io.moorage.engine.change.LiveChange.InverseStandingForgotten;
import io.moorage.engine.change.LiveChange.NominationEnded;
import io.moorage.engine.change.LiveChange.OfferEnded;
import io.moorage.engine.change.LiveChange.OffersLeft;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.change.LiveChange.OffersUnanswered;
import io.moorage.engine.change.LiveChange.RecoverySettled;
import io.moorage.engine.change.LiveChange.RolesRevived;
import io.moorage.engine.change.LiveChange.RolesSuppressed;
import io.moorage.engine.change.LiveChange.TaskAccepted;
import io.moorage.engine.change.LiveChange.TaskForgotten;
import io.moorage.engine.change.LiveChange.TaskUpdated;
import io.moorage.engine.change.LiveChange.TasksLaunched;
import io.moorage.engine.command.Deadline;
import io.moorage.engine.command.agents.DrainMoves;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.Decided;
import io.moorage.link.LinkProtocol;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;

/** What is due when. Follows from changes; entries whose reason is gone stay until their time and are then found to be void. */
final class Deadlines {
    /** While at least so many agents are awaited after a failover, and others keep registering, they are probably in the queue. */
    private static final int QUEUED_MIN = 100;

    private static final int PROGRESS_MIN = 10;
    private static final Duration QUEUE_EXTENSION = Duration.ofSeconds(15);

    private final EngineConfig config;
    private final PriorityQueue<Entry> entries = new PriorityQueue<>();
    private final Map<FrameworkId, Instant> newestFilterEnd = new HashMap<>();
    private final UnreachableAgents unreachable;
    private final OperationReminders operations;
    private final Set<Deadline> postponed = new LinkedHashSet<>();
    /** The newest entry of each deadline that gives something up. Older entries of the same deadline are void. */
    private final Map<Deadline, Long> newest = new HashMap<>();

    private final Set<AgentId> awaited = new HashSet<>();
    private int returned;
    private long order;

    private record Entry(Instant at, long order, Deadline deadline) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            int byTime = at.compareTo(other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    Deadlines(EngineConfig config, Decided decided) {
        this.config = config;
        unreachable = new UnreachableAgents(config.unreachableAgentAge(), decided);
        operations = new OperationReminders(decided);
        decided.agents()
                .values()
                .forEach(agent ->
                        agent.moveUntil().ifPresent(at -> add(at, new Deadline.InverseOfferAgain(agent.id()))));
        decided.frameworks()
                .values()
                .forEach(framework -> framework
                        .failoverDeadline()
                        .ifPresent(at -> add(at, new Deadline.FrameworkReturn(framework.id()))));
    }

    /** Limits the time that a drain waits for a response to an inverse offer. */
    void followMoves(Change change, Decided after) {
        if (change instanceof InverseOfferMade made
                && after.agent(made.agentId()).flatMap(AdmittedAgent::moveUntil).isPresent()) {
            add(made.madeAt().plus(DrainMoves.RESPONSE_TIMEOUT), new Deadline.InverseOfferAgain(made.agentId()));
        }
    }

    void follow(Change change) {
        switch (change) {
            case DurableChange durable -> follow(durable);
            case LiveChange live -> follow(live);
        }
    }

    private void follow(DurableChange change) {
        switch (change) {
            case FrameworkDisconnected disconnected ->
                add(disconnected.failoverDeadline(), new Deadline.FrameworkReturn(disconnected.frameworkId()));
            case NumbersGiven c -> {}
            case AgentAdmitted c -> {}
            case AgentReadmitted back -> unreachable.remove(back.agentId());
            case AgentMarkedUnreachable marked -> {
                unreachable.add(marked.agentId(), marked.at());
                postponed.remove(new Deadline.UnreachableAge(marked.agentId()));
            }
            case AgentDeactivated c -> {}
            case AgentDrainStarted c ->
                c.moveUntil().ifPresent(at -> add(at, new Deadline.InverseOfferAgain(c.agentId())));
            case AgentDrained c -> {}
            case AgentMarkedGone gone -> unreachable.remove(gone.agentId());
            case AgentReactivated c -> {}
            case AgentIdentified c -> {}
            case DurableChange.AgentMeshChanged c -> {}
            case ResourcesConverted c -> {}
            case FrameworkSubscribed c -> {}
            case FrameworkTornDown over -> operations.tornDown(over.frameworkId());
            case OperationFinished done ->
                operations.finished(done.frameworkId(), done.status().operationId(), done.at());
            case OperationAcknowledged heard -> operations.acknowledged(heard.frameworkId(), heard.operationId());
            case KillIntended c -> {}
            case KillSettled c -> {}
            case PluginEntriesChanged c -> {}
            case PluginEntryPut c -> {}
            case PluginEntryDeleted c -> {}
            case PluginWanted c -> {}
            case PluginUnwanted c -> {}
            case PluginForgotten c -> {}
            case PluginPlaced c -> {}
            case DurableChange.PluginExempted c -> {}
            case PluginConfigured c -> {}
            case RoleQuotaSet c -> {}
            case RoleWeightSet c -> {}
            case MaintenanceScheduled c -> {}
            case MachinesTakenDown c -> {}
            case MachinesBroughtUp c -> {}
            case AgentTakenDown down -> unreachable.remove(down.agentId());
            case RolePrioritySet c -> {}
            case DurableChange.RestoreStarted c -> {}
            case DurableChange.RestoreDifferenceFound c -> {}
            case DurableChange.RestoreEditsAllowed c -> {}
            case DurableChange.RestoreConfirmed confirmed -> {
                List.copyOf(postponed).forEach(deadline -> add(confirmed.at(), deadline));
            }
            case TokenIssued c -> {}
            case TokenRevoked c -> {}
            case DurableChange.VolumeSet c -> {}
            case DurableChange.VolumeForgotten c -> {}
            case DurableChange.SecretSet c -> {}
            case DurableChange.RulesChanged c -> {}
            case DurableChange.SecretKeyRotated c -> {}
            case DurableChange.ClusterResourceSet c -> {}
            case DurableChange.ClusterResourcesHeld c -> {}
            case DurableChange.ResourceNamesReported c -> {}
            case DurableChange.SecretRemoved c -> {}
        }
    }

    private void follow(LiveChange change) {
        switch (change) {
            case EpochStarted started -> {
                awaited.addAll(started.awaited().keySet());
                started.awaited().forEach((agentId, until) -> add(until, new Deadline.AgentReturn(agentId)));
            }
            case AgentDisconnected disconnected ->
                add(disconnected.at().plus(config.agentAwayMax()), new Deadline.AgentReturn(disconnected.agentId()));
            case OffersMade made ->
                add(
                        made.madeAt().plus(config.offerTimeout()),
                        new Deadline.OfferAnswers(made.firstNumber(), made.size()));
            case FilterSet set -> addFilterEnd(set.frameworkId(), set.until());
            case RecoverySettled c -> {}
            case AgentConnected connected -> returned += awaited.remove(connected.agentId()) ? 1 : 0;
            case AgentResourcesChanged c -> {}
            case LiveChange.VolumesReported c -> {}
            case LiveChange.VolumeDiskReserved c -> {}
            case LiveChange.DiskMeasured c -> {}
            case LiveChange.ReclaimEstimated c -> {}
            case AgentRemoved c -> {}
            case FrameworkConnected c -> {}
            case FrameworkUpdated c -> {}
            case FrameworkDropped c -> {}
            case FrameworkRemoved removed -> newestFilterEnd.remove(removed.frameworkId());
            case OffersShared c -> {} // they end when they would have ended
            case OffersLeft c -> {}
            case OfferEnded c -> {}
            case FiltersExpired c -> {}
            case OffersUnanswered c -> {}
            case AskedAgain c -> {}
            case RolesSuppressed c -> {}
            case RolesRevived c -> {}
            case TasksLaunched c -> {}
            case TaskAccepted c -> {}
            case LiveChange.ExecutorAdded c -> {}
            case LiveChange.ExecutorRemoved c -> {}
            case TaskUpdated c -> {}
            case TaskForgotten c -> {}
            case AgentNominated c -> {}
            case NominationEnded c -> {}
            case LiveChange.ResourcesWithheld c -> {}
            case LiveChange.RolesPaused c -> {}
            case LiveChange.RevocableKept c -> {}
            case InverseOfferMade c -> {}
            case InverseOfferEnded c -> {}
            case InverseOfferAnswered answered ->
                add(answered.againAt(), new Deadline.InverseOfferAgain(answered.agentId()));
            case InverseStandingForgotten c -> {}
        }
    }

    /** One for all filters of a framework that end together: who declines ten thousand offers at once gets one deadline. */
    private void addFilterEnd(FrameworkId frameworkId, Instant until) {
        if (!until.equals(newestFilterEnd.put(frameworkId, until))) {
            add(until, new Deadline.FilterEnd(frameworkId));
        }
    }

    private void add(Instant at, Deadline deadline) {
        if (givesUp(deadline)) {
            newest.put(deadline, order);
            postponed.remove(deadline);
        }
        entries.add(new Entry(at, order++, deadline));
    }

    /** Moves the deadlines by which agents and frameworks must reconnect. */
    void extendReturns(Duration extension) {
        Predicate<Entry> returns = entry -> entry.deadline() instanceof Deadline.AgentReturn
                || entry.deadline() instanceof Deadline.FrameworkReturn;
        var moved = entries.stream().filter(returns).sorted().toList();
        entries.removeIf(returns);
        moved.forEach(entry -> entries.add(new Entry(entry.at().plus(extension), entry.order(), entry.deadline())));
    }

    private static boolean givesUp(Deadline deadline) {
        return deadline instanceof Deadline.AgentReturn
                || deadline instanceof Deadline.UnreachableAge
                || deadline instanceof Deadline.FrameworkReturn;
    }

    /** Keeps the remaining time of every deadline when the clock is stepped. */
    void shift(Duration step) {
        var before = List.copyOf(entries);
        entries.clear();
        before.forEach(entry -> entries.add(new Entry(entry.at().plus(step), entry.order(), entry.deadline())));
        newestFilterEnd.clear();
        unreachable.move(at -> at.plus(step));
        operations.move(at -> at.plus(step));
    }

    /** Counts from now for stored events that are in the future. */
    void begin(Instant now) {
        unreachable.move(at -> at.isAfter(now) ? now : at);
        var latest = now.plus(LinkProtocol.RESEND.first());
        operations.move(at -> at.isAfter(latest) ? latest : at);
    }

    Optional<Instant> next() {
        var first = Optional.ofNullable(entries.peek()).map(Entry::at);
        return earlier(first, earlier(unreachable.next(), operations.next()));
    }

    static Optional<Instant> earlier(Optional<Instant> one, Optional<Instant> other) {
        return one.isEmpty() || (other.isPresent() && other.get().isBefore(one.get())) ? other : one;
    }

    List<Deadline> due(Instant now) {
        List<Deadline> due = unreachable.due(now);
        due.addAll(operations.due(now));
        for (var entry = entries.peek(); entry != null && !entry.at().isAfter(now); entry = entries.peek()) {
            if (entry.deadline() instanceof Deadline.AgentReturn(var agentId) && awaited.contains(agentId)) {
                if (awaited.size() >= QUEUED_MIN && returned >= PROGRESS_MIN) {
                    returned = 0;
                    extendReturns(Duration.between(entry.at(), now).plus(QUEUE_EXTENSION));
                    continue;
                }
                awaited.remove(agentId);
            }
            if (!givesUp(entry.deadline()) || newest.remove(entry.deadline(), entry.order())) {
                due.add(entry.deadline());
            }
            entries.poll();
        }
        return due;
    }

    /** Like {@link #due}, but deadlines that give up an agent or a framework wait until the restore is confirmed. */
    List<Deadline> dueDuringHold(Instant now) {
        var due = due(now);
        due.stream().filter(Deadlines::givesUp).forEach(postponed::add);
        due.removeAll(postponed);
        return due;
    }
}
