package io.moorage.engine.discovery;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.SchedulerCall.PublishAddresses;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.Decided;
import io.moorage.link.Capabilities;
import io.moorage.link.PublishedService;
import io.moorage.link.ServiceSample;
import io.moorage.link.ServiceUsers;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The sender of published addresses. An agent gets all services when it registers, and then the changes, combined. Of a large
 * service, it gets only a {@link ServiceSample} unless it follows the service. Agents that are due the same changes get the same
 * message objects, so that the edge encodes each once. Nothing is sent in a cluster that has never had a publisher.
 *
 * <p>A starting agent gets no addresses until every publishing plugin has sent its list, or while a restore awaits
 * confirmation.
 */
public final class AddressFeed {
    /** The shortest time between two rounds of changes. */
    static final Duration INTERVAL_MIN = Duration.ofMillis(50);

    /** The time that each receiver of a round adds to the interval, which limits the leader to 10,000 messages a second. */
    static final Duration PER_AGENT = Duration.ofNanos(100_000);

    /** The same for changes that are not urgent. */
    static final Duration PER_AGENT_UNHURRIED = Duration.ofMillis(5);

    /** How far the rounds that precede kills may run ahead of that rate. */
    static final Duration KILL_CREDIT = Duration.ofSeconds(2);

    /** How long after a first sample agents may still be about to follow. A restarted agent waits for its forwarder's report. */
    static final Duration FOLLOW_GRACE = Duration.ofSeconds(20);

    private static final int RESPONSES_MAX = 64;

    private final AddressTable table = new AddressTable();
    /** The agents that get samples, and all addresses of the services that they follow. */
    private final Audience sampled = new Audience();

    /** The agents that cannot follow services, and so get all addresses. */
    private final Audience unsampled = new Audience();

    private final Followers followers = new Followers();
    private final List<Command.AgentFollowedServices> requests = new ArrayList<>();

    /** When each service got its first sample, and when each session got the list, for the {@link #FOLLOW_GRACE}. */
    private final Map<String, Instant> newSamples = new LinkedHashMap<>();

    private final Map<Long, Instant> newSessions = new LinkedHashMap<>();

    /** The responses since the last round. After a failover, many agents request the same. */
    private final Map<ToMaster.FollowServices, List<ToAgent.Addresses>> responses = new HashMap<>();
    /** The publishers of earlier leaders that have not sent this one their complete list. */
    private final Set<FrameworkId> awaited = new TreeSet<>(Comparator.comparing(FrameworkId::value));

    private List<FrameworkId> sentAwaited;
    private long newestSession;
    private boolean active;
    private String lastProblem = "";
    private Instant nextRound = Instant.EPOCH;
    private Instant nextUnhurried = Instant.EPOCH;
    private Instant paidUntil = Instant.EPOCH;

    /** Agents that get the same version of every service. */
    private static final class Audience {
        /** The services as of the last round. */
        final Map<String, PublishedService> sent = new LinkedHashMap<>();

        final Map<AgentId, Long> sessions = new LinkedHashMap<>();
        final Map<AgentId, Long> joining = new LinkedHashMap<>();
        List<ToAgent.Addresses> snapshot = List.of();

        Optional<PublishedService> find(String name) {
            return Optional.ofNullable(sent.get(name));
        }

        /** Returns the previous entry. */
        Optional<PublishedService> replace(String name, Optional<PublishedService> next) {
            return Optional.ofNullable(next.isPresent() ? sent.put(name, next.get()) : sent.remove(name));
        }
    }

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

    /** Notes a request for the end of the turn. An agent requests nothing that counts before it has been sent the list. */
    public void requested(Command.AgentFollowedServices command) {
        if (isCurrent(command)) {
            requests.add(command);
        }
    }

    public void follow(Change change) {
        switch (change) {
            case LiveChange.AgentConnected c -> {
                leave(c.agentId());
                var audience = c.info().capabilities().contains(Capabilities.SERVICE_SAMPLES) ? sampled : unsampled;
                audience.joining.put(c.agentId(), c.session());
                newestSession = Math.max(newestSession, c.session());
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
            var round = takeChanges(now);
            effects.addAll(0, round);
            long receivers =
                    round.stream().map(Effect.SendToAgent::session).distinct().count();
            int agents = sampled.sessions.size() + unsampled.sessions.size();
            paidUntil = latest(paidUntil, now).plus(PER_AGENT.multipliedBy(receivers));
            nextRound = latest(paidUntil, now.plus(INTERVAL_MIN));
            nextUnhurried = latest(nextRound, now.plus(PER_AGENT_UNHURRIED.multipliedBy(agents)));
        }
        // After the round, whose edits are already part of what a new follower gets.
        requests.stream().filter(this::isCurrent).forEach(command -> effects.addAll(respond(command)));
        requests.clear();
        admit(sampled, effects, now);
        admit(unsampled, effects, now);
        expire(newSamples, now);
        expire(newSessions, now);
        limitWithdrawals(effects);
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
        newSamples.replaceAll((name, since) -> since.plus(step));
        newSessions.replaceAll((session, since) -> since.plus(step));
    }

    private static void expire(Map<?, Instant> oldestFirst, Instant now) {
        var times = oldestFirst.values().iterator();
        while (times.hasNext() && !times.next().plus(FOLLOW_GRACE).isAfter(now)) {
            times.remove();
        }
    }

    private void limitWithdrawals(List<Effect> effects) {
        var services = new TreeSet<String>();
        for (var effect : effects) {
            if (effect instanceof Effect.PluginIo io && io.call() instanceof IoCall.AwaitWithdrawal call) {
                services.add(call.service());
            }
        }
        if (!services.isEmpty()) {
            effects.addAll(
                    0,
                    services.stream()
                            .map(name -> new Effect.LimitWithdrawals(name, users(name)))
                            .toList());
        }
    }

    private ServiceUsers users(String name) {
        if (!isSampled(name) || newSamples.containsKey(name)) {
            return ServiceUsers.ALL;
        }
        var sessions = new HashSet<>(followers.of(name));
        sessions.addAll(newSessions.keySet());
        sessions.addAll(unsampled.sessions.values());
        return new ServiceUsers(sessions, newestSession);
    }

    private boolean isSampled(String name) {
        return sampled.find(name).filter(PublishedService::partial).isPresent();
    }

    private boolean isCurrent(Command.AgentFollowedServices command) {
        return Long.valueOf(command.session()).equals(sampled.sessions.get(command.agentId()));
    }

    private List<Effect.SendToAgent> takeChanges(Instant now) {
        var ofSamples = new AddressMessages(false);
        var ofAll = new AddressMessages(false);
        var followed = new HashMap<String, ServiceChange>();
        var due = new LinkedHashMap<Long, List<String>>();
        for (var name : table.takeChanged()) {
            var whole = table.find(name);
            var before = unsampled.replace(name, whole);
            var sample = whole.map(next -> ServiceSample.of(next, sampled.find(name)));
            boolean wasSampled = isSampled(name);
            ServiceChange.between(name, sampled.replace(name, sample), sample)
                    .ifPresent(change -> change.addTo(ofSamples));
            if (!isSampled(name)) {
                followers.removeService(name);
                newSamples.remove(name);
            } else if (!wasSampled) {
                newSamples.put(name, now);
            }
            if (!unsampled.sessions.isEmpty() || !followers.of(name).isEmpty()) {
                ServiceChange.between(name, before, whole).ifPresent(change -> {
                    change.addTo(ofAll);
                    followed.put(name, change);
                    followers
                            .of(name)
                            .forEach(session -> due.computeIfAbsent(session, first -> new ArrayList<>())
                                    .add(name));
                });
            }
        }
        boolean fewer = awaited.size() != sentAwaited.size();
        sentAwaited = List.copyOf(awaited);
        sampled.snapshot = List.of();
        unsampled.snapshot = List.of();
        responses.clear();

        // A follower gets a new definition with all addresses first, and so never has to fall back to the sample.
        var effects = sendToFollowers(due, followed);
        var news = Optional.of(sentAwaited).filter(any -> fewer);
        effects.addAll(send(ofSamples.finish(news), sampled.sessions.values()));
        effects.addAll(send(ofAll.finish(news), unsampled.sessions.values()));
        return effects;
    }

    private static List<Effect.SendToAgent> sendToFollowers(
            Map<Long, List<String>> due, Map<String, ServiceChange> changes) {
        var alike = new LinkedHashMap<List<String>, List<Long>>();
        due.forEach((session, names) ->
                alike.computeIfAbsent(names, first -> new ArrayList<>()).add(session));
        var effects = new ArrayList<Effect.SendToAgent>();
        alike.forEach((names, sessions) -> {
            var messages = new AddressMessages(false);
            names.forEach(name -> Objects.requireNonNull(changes.get(name)).addTo(messages));
            effects.addAll(send(messages.finish(Optional.empty()), sessions));
        });
        return effects;
    }

    /** Only a service with a sample has followers. The agent repeats its request when it gets a sample later. */
    private List<Effect.SendToAgent> respond(Command.AgentFollowedServices command) {
        var request = command.request();
        var names = new ArrayList<String>();
        request.names().stream()
                .limit(ToMaster.FollowServices.NAMES_MAX)
                .filter(this::isSampled)
                .forEach(name -> {
                    if (!request.follow()) {
                        followers.remove(command.session(), name);
                        names.add(name);
                    } else if (followers.add(command.session(), name)) {
                        names.add(name);
                    }
                });
        if (responses.size() >= RESPONSES_MAX) {
            responses.clear();
        }
        var response = responses.computeIfAbsent(new ToMaster.FollowServices(request.follow(), names), first -> {
            var messages = new AddressMessages(false);
            var source = request.follow() ? unsampled : sampled;
            names.forEach(name -> source.find(name).ifPresent(messages::change));
            return messages.finish(Optional.empty());
        });
        return send(response, List.of(command.session()));
    }

    private void admit(Audience audience, List<Effect> effects, Instant now) {
        if (!active || audience.joining.isEmpty()) {
            return;
        }
        if (audience.snapshot.isEmpty()) {
            var messages = new AddressMessages(true);
            audience.sent.values().forEach(messages::change);
            audience.snapshot = messages.finish(Optional.of(sentAwaited));
        }
        effects.addAll(send(audience.snapshot, audience.joining.values()));
        audience.sessions.putAll(audience.joining);
        audience.joining.values().forEach(session -> newSessions.put(session, now));
        audience.joining.clear();
    }

    private static List<Effect.SendToAgent> send(List<ToAgent.Addresses> messages, Collection<Long> receivers) {
        var effects = new ArrayList<Effect.SendToAgent>();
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
        for (var audience : List.of(sampled, unsampled)) {
            Optional.ofNullable(audience.sessions.remove(id)).ifPresent(followers::removeSession);
            audience.joining.remove(id);
        }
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
