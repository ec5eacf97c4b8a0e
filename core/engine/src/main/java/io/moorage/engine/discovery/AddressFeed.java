package io.moorage.engine.discovery;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.SchedulerCall.PublishAddresses;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.Decided;
import io.moorage.link.AddressEdit;
import io.moorage.link.PublishedService;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The sender of published addresses. An agent gets all services when it registers, and then the changes, combined. All agents
 * get the same message objects, so that the edge encodes each once. Nothing is sent in a cluster that has never had a publisher.
 *
 * <p>A starting agent gets no addresses until every publishing plugin has sent its list, or while a restore awaits
 * confirmation.
 */
public final class AddressFeed {
    /** The shortest time between two rounds of changes. */
    static final Duration INTERVAL_MIN = Duration.ofMillis(50);

    /** The time that each agent adds to the interval, which limits the leader to 10,000 messages a second. */
    static final Duration PER_AGENT = Duration.ofNanos(100_000);

    /** The same for changes that are not urgent. */
    static final Duration PER_AGENT_UNHURRIED = Duration.ofMillis(5);

    /** How far the rounds that precede kills may run ahead of that rate. */
    static final Duration KILL_CREDIT = Duration.ofSeconds(2);

    private final AddressTable table = new AddressTable();
    /** The services as the agents in {@link #sessions} have them. */
    private final Map<String, PublishedService> sent = new LinkedHashMap<>();
    /** The publishers of earlier leaders that have not sent this one their complete list. */
    private final Set<FrameworkId> awaited = new TreeSet<>(Comparator.comparing(FrameworkId::value));

    private final Map<AgentId, Long> sessions = new LinkedHashMap<>();
    private final Map<AgentId, Long> joining = new LinkedHashMap<>();
    private List<FrameworkId> sentAwaited;
    private List<ToAgent.Addresses> snapshot = List.of();
    private boolean active;
    private String lastProblem = "";
    private Instant nextRound = Instant.EPOCH;
    private Instant nextUnhurried = Instant.EPOCH;
    private Instant paidUntil = Instant.EPOCH;

    public AddressFeed(Decided decided) {
        for (var framework : decided.frameworks().values()) {
            if (framework.plugin().isPresent() && ServiceAddresses.publishedBy(framework.info())) {
                active = true;
                if (framework.tornDownAt().isEmpty()) {
                    awaited.add(framework.id());
                }
            }
        }
        sentAwaited = List.copyOf(awaited);
    }

    /** Handles the call of a connected plugin. */
    public Result.Outcome publish(View view, FrameworkId id, PublishAddresses call) {
        var info = view.live().framework(id).orElseThrow().info();
        if (!ServiceAddresses.publishedBy(info)) {
            return note("Cannot publish the services of framework '%s': it lacks the label '%s'."
                    .formatted(info.name(), ServiceAddresses.LABEL));
        }
        var problem = table.publish(id, info, call);
        if (call.complete()) {
            active = true;
            awaited.remove(id);
        }
        return problem.map(this::note).orElse(Result.Outcome.NOTHING);
    }

    /** Passes an agent's counts of connections to the publishers of the services. */
    public Result.Outcome counted(View view, Command.AgentCountedConnections command) {
        return view.agent(command.agentId(), command.session())
                .map(agent -> new ConnectionCounts(view, table)
                        .route(agent, command.report().services()))
                .orElse(Result.Outcome.NOTHING);
    }

    public void follow(Change change) {
        switch (change) {
            case LiveChange.AgentConnected c -> {
                leave(c.agentId());
                joining.put(c.agentId(), c.session());
            }
            case LiveChange.AgentDisconnected c -> leave(c.agentId());
            case LiveChange.AgentRemoved c -> leave(c.agentId());
            case LiveChange.FrameworkConnected c -> table.subscribed(c.frameworkId());
            case DurableChange.FrameworkSubscribed c
            when !ServiceAddresses.publishedBy(c.info()) -> forget(c.frameworkId());
            case DurableChange.FrameworkTornDown c -> forget(c.frameworkId());
            default -> {}
        }
    }

    /** Adds the messages that are due to a turn's effects. Changes go first, so that a task leaves before it is killed. */
    public void settle(List<Effect> effects, Instant now) {
        if (nextRound()
                .filter(at -> !at.isAfter(now)
                        || (table.hasUrgentChanges() && paidUntil.isBefore(now.plus(KILL_CREDIT)) && kills(effects)))
                .isPresent()) {
            effects.addAll(0, send(takeChanges(), sessions.values()));
            paidUntil = latest(paidUntil, now).plus(PER_AGENT.multipliedBy(sessions.size()));
            nextRound = latest(paidUntil, now.plus(INTERVAL_MIN));
            nextUnhurried = latest(nextRound, now.plus(PER_AGENT_UNHURRIED.multipliedBy(sessions.size())));
        }
        if (active && !joining.isEmpty()) {
            effects.addAll(send(snapshot(), joining.values()));
            sessions.putAll(joining);
            joining.clear();
        }
    }

    /** Returns when the waiting changes are due, if there are any. */
    public Optional<Instant> nextRound() {
        if (table.hasUrgentChanges() || awaited.size() != sentAwaited.size()) {
            return Optional.of(nextRound);
        }
        return table.hasChanges() ? Optional.of(nextUnhurried) : Optional.empty();
    }

    public void clockStepped(Duration step) {
        nextRound = nextRound.plus(step);
        nextUnhurried = nextUnhurried.plus(step);
        paidUntil = paidUntil.plus(step);
    }

    private List<ToAgent.Addresses> takeChanges() {
        var messages = new AddressMessages(false);
        for (var name : table.takeChanged()) {
            var after = table.find(name).orElse(null);
            var before = after == null ? sent.remove(name) : sent.put(name, after);
            if (after == null && before != null) {
                messages.remove(name);
            } else if (after != null && !after.equals(before)) {
                Optional.ofNullable(before)
                        .filter(known -> known.publisher().equals(after.publisher()))
                        .flatMap(known -> AddressEdit.between(known.service(), after.service()))
                        .ifPresentOrElse(messages::edit, () -> messages.change(after));
            }
        }
        boolean fewer = awaited.size() != sentAwaited.size();
        sentAwaited = List.copyOf(awaited);
        snapshot = List.of();
        return messages.finish(fewer ? Optional.of(sentAwaited) : Optional.empty());
    }

    private List<ToAgent.Addresses> snapshot() {
        if (snapshot.isEmpty()) {
            var messages = new AddressMessages(true);
            sent.values().forEach(messages::change);
            snapshot = messages.finish(Optional.of(sentAwaited));
        }
        return snapshot;
    }

    private static List<Effect> send(List<ToAgent.Addresses> messages, Collection<Long> receivers) {
        var effects = new ArrayList<Effect>();
        messages.forEach(
                message -> receivers.forEach(session -> effects.add(new Effect.SendToAgent(session, message))));
        return effects;
    }

    private static boolean kills(List<Effect> effects) {
        return effects.stream()
                .anyMatch(
                        effect -> effect instanceof Effect.SendToAgent send && send.message() instanceof ToAgent.Kill);
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private void leave(AgentId id) {
        sessions.remove(id);
        joining.remove(id);
    }

    private void forget(FrameworkId id) {
        table.removeAll(id);
        awaited.remove(id);
    }

    private Result.Outcome note(String problem) {
        boolean repeated = problem.equals(lastProblem);
        lastProblem = problem;
        return repeated ? Result.Outcome.NOTHING : new Result.Outcome(List.of(), List.of(new Effect.Note(problem)));
    }
}
