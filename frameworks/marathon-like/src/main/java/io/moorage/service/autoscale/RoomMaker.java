package io.moorage.service.autoscale;

import io.moorage.api.AgentId;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.workload.offer.OfferLedger;
import io.moorage.workload.offer.Verdict;
import io.moorage.workload.offer.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Frees resources within a team for a service that gets no offer. It stops one service or instance at a time, because only
 * the master knows how much is missing.
 */
final class RoomMaker {
    /** A shorter pause is the gap between two requests. */
    static final Duration IDLE_MIN = Duration.ofSeconds(1);

    /** An offer that exists arrives well within this time. */
    private static final Duration PATIENCE = Duration.ofMillis(300);
    /** Freed resources may go to another role, and then no offer shows that they were too few. */
    private static final Duration FREED_OFFER_TIMEOUT = Duration.ofSeconds(2);
    /** A further instance is less urgent than a first one. */
    private static final Duration IDLE_MIN_FOR_GROWTH = Duration.ofSeconds(30);
    /** A service that fits nowhere must not keep its whole team asleep. */
    private static final int ATTEMPTS_MAX = 8;

    private static final Duration ATTEMPTS_PERIOD = Duration.ofMinutes(1);
    private static final Set<Reason> COMMON_SHORTAGES = Set.of(Reason.CPUS, Reason.MEMORY, Reason.DISK);
    private static final Set<Reason> SPECIAL_SHORTAGES = Set.of(Reason.GPUS, Reason.OTHER);

    private final ServiceEngine engine;
    private final Map<AppId, Attempt> attempts = new HashMap<>();

    /**
     * The latest attempt for a service since it last launched an instance.
     *
     * @param at when the victim was last seen to hold the resources
     * @param offers how many offers the waiting service had got by then
     */
    private record Attempt(AppId victim, AgentId agent, int number, Instant at, int offers) {
        boolean failed(int offersNow, Instant now) {
            return !now.isBefore(at.plus(offersNow > offers ? PATIENCE : FREED_OFFER_TIMEOUT));
        }
    }

    private record Candidate(ScaledService service, AgentId agent) {}

    RoomMaker(ServiceEngine engine) {
        this.engine = engine;
    }

    /** Call it when a service has launched an instance, changed or been removed. */
    void reset(AppId id) {
        attempts.remove(id);
    }

    /** Call it when an instance of a service has exited. Only later offers can include its resources. */
    void exited(AppId victim) {
        attempts.replaceAll((id, attempt) -> attempt.victim().equals(victim)
                ? new Attempt(victim, attempt.agent(), attempt.number(), attempt.at(), offers(id))
                : attempt);
    }

    private int offers(AppId id) {
        return engine.ledger(id).map(OfferLedger::processed).orElse(0);
    }

    /** Acts for a service with instances to launch, given the services of its team. Returns whether it stopped anything. */
    boolean review(ScaleActions actions, ScaledService waiting, Collection<ScaledService> team) {
        var now = actions.turn().now();
        int offers = offers(waiting.id);
        var last = Optional.ofNullable(attempts.computeIfPresent(waiting.id, (id, attempt) -> update(attempt, now)));
        if (last.filter(attempt -> team.stream().anyMatch(other -> other.yieldsTo.equals(Optional.of(waiting.id)))
                        && obstacle(waiting, attempt.agent()).isPresent())
                .isPresent()) {
            giveUp(waiting, last.get(), team);
            return false;
        }
        if (engine.unplacedSince(waiting.app(), now)
                        .filter(at -> !now.isBefore(at.plus(PATIENCE)))
                        .isEmpty()
                || last.filter(attempt -> !attempt.failed(offers, now) || attempt.number() >= ATTEMPTS_MAX)
                        .isPresent()) {
            return false;
        }
        boolean urgent = waiting.starved(now) || waiting.proving();
        if (!urgent && waiting.demand.load(now).waiting() == 0) {
            return false;
        }
        var candidates = team.stream()
                .filter(other -> waiting.mayDisplace(other) && other.asleep().isEmpty())
                .flatMap(other -> other.live().stream()
                        .filter(instance -> helps(other, instance, waiting))
                        .map(instance -> new Candidate(other, instance.agentId())))
                .sorted(Comparator.comparing(
                                (Candidate one) -> !last.map(Attempt::agent).equals(Optional.of(one.agent())))
                        .thenComparing(one -> one.service().demand.idleFor(now), Comparator.reverseOrder()))
                .toList();
        var stopped = sleepIdle(actions, waiting, candidates, urgent ? IDLE_MIN : IDLE_MIN_FOR_GROWTH)
                .or(() -> waiting.starved(now) ? shrinkLargest(actions, waiting, candidates) : Optional.empty())
                .or(() -> last.filter(attempt -> attempt.victim().equals(waiting.id))
                                .isEmpty()
                        ? stopOutdated(actions, waiting)
                        : Optional.empty());
        stopped.ifPresent(victim -> attempts.put(
                waiting.id,
                new Attempt(
                        victim.service().id,
                        victim.agent(),
                        last.map(Attempt::number).orElse(0) + 1,
                        now,
                        offers)));
        return stopped.isPresent();
    }

    /** The freed room has shown that something else is in the way, so the victim may have it back. */
    private void giveUp(ScaledService waiting, Attempt last, Collection<ScaledService> team) {
        team.forEach(other -> other.yieldsTo = other.yieldsTo.filter(id -> !id.equals(waiting.id)));
        attempts.put(waiting.id, new Attempt(last.victim(), last.agent(), ATTEMPTS_MAX, last.at(), last.offers()));
    }

    /** An instance that is finishing requests may stay for hours, so only one that is about to exit is waited for. */
    private @Nullable Attempt update(Attempt attempt, Instant now) {
        boolean exiting = engine.state().instances(attempt.victim()).stream()
                .anyMatch(one -> one.stopping()
                        && !one.unreachable()
                        && one.serving().killAt().orElse(now).plus(IDLE_MIN).isAfter(now));
        if (exiting) {
            return new Attempt(attempt.victim(), attempt.agent(), attempt.number(), now, attempt.offers());
        }
        return Duration.between(attempt.at(), now).abs().compareTo(ATTEMPTS_PERIOD) > 0 ? null : attempt;
    }

    /** A service that needs a GPU gains from an instance without one only where its offers lacked something else. */
    private boolean helps(ScaledService owner, Instance instance, ScaledService waiting) {
        var ledger = engine.ledger(waiting.id).orElseThrow();
        // Without any offer, the cause may be the quota, which counts all agents.
        if (!engine.mayRunOn(waiting.app(), instance.agentId()) && ledger.processed() > 0) {
            return false;
        }
        var special = waiting.app().definition().spec().sizes().others().keySet();
        return owner.app().definition().spec().sizes().others().keySet().containsAll(special)
                || ledger.lastAnswers().stream()
                        .anyMatch(answer -> answer.agentId().equals(instance.agentId())
                                && answer.verdict() instanceof Verdict.No no
                                && COMMON_SHORTAGES.contains(no.reason()));
    }

    private static Optional<Candidate> sleepIdle(
            ScaleActions actions, ScaledService waiting, List<Candidate> candidates, Duration idle) {
        var victim = candidates.stream()
                .filter(one -> actions.maySleep(one.service(), idle))
                .findFirst();
        victim.ifPresent(
                one -> actions.sleep(one.service(), "It was idle, and '%s' needed room.".formatted(waiting.id)));
        return victim;
    }

    /** The victim is in use, so the waiting service must be sure to fit into its place. */
    private Optional<Candidate> shrinkLargest(ScaleActions actions, ScaledService waiting, List<Candidate> candidates) {
        var victim = candidates.stream()
                .filter(one -> surplus(one.service()) > 0
                        && fitsInto(waiting.app(), one.service().app())
                        && one.service().live().stream()
                                .map(Instance::agentId)
                                .allMatch(agent -> engine.mayRunOn(waiting.app(), agent)
                                        && obstacle(waiting, agent).isEmpty()))
                .max(Comparator.comparingInt(one -> surplus(one.service())));
        victim.map(Candidate::service).ifPresent(service -> {
            service.yieldsTo = Optional.of(waiting.id);
            actions.scale(
                    service,
                    service.policy().minAwake() + surplus(service) - 1,
                    "'%s' needed room for its first instance.".formatted(waiting.id));
        });
        return victim;
    }

    /** Returns why an agent's last offer was unsuitable, unless it was only too small. */
    private Optional<Reason> obstacle(ScaledService waiting, AgentId agent) {
        return engine.ledger(waiting.id).stream()
                .flatMap(ledger -> ledger.lastAnswers().stream())
                .filter(answer -> answer.agentId().equals(agent))
                .flatMap(answer -> answer.verdict() instanceof Verdict.No no ? Stream.of(no.reason()) : Stream.empty())
                .filter(reason -> !COMMON_SHORTAGES.contains(reason) && !SPECIAL_SHORTAGES.contains(reason))
                .findFirst();
    }

    /** An old instance may hold the host port that the new one needs. */
    private boolean mayReplace(ScaledService waiting, App old, AgentId agent) {
        var app = waiting.app();
        return fitsInto(app, old)
                && obstacle(waiting, agent)
                        .map(reason -> reason == Reason.PORTS
                                && old.definition()
                                        .networking()
                                        .equals(app.definition().networking()))
                        .orElse(true);
    }

    private static boolean fitsInto(App app, App other) {
        return other.definition()
                .spec()
                .sizes()
                .toResources()
                .contains(app.definition().spec().sizes().toResources());
    }

    private static int surplus(ScaledService service) {
        return Math.min(service.count(), service.live().size())
                - service.policy().minAwake();
    }

    /** Lets an update proceed without spare room, if a new instance is sure to fit where an old one is. Requests wait. */
    private Optional<Candidate> stopOutdated(ScaleActions actions, ScaledService waiting) {
        var app = waiting.app();
        var live = waiting.live();
        if (!waiting.proving()
                || engine.state()
                        .stepOf(waiting.id)
                        .filter(Deployment.Step::canary)
                        .isPresent()
                || live.size() <= waiting.policy().minInstances()
                || !live.stream().allMatch(Instance::works)) {
            return Optional.empty();
        }
        var victim = live.stream()
                .filter(one -> !app.matches(one) && engine.mayRunOn(app, one.agentId()))
                .filter(one -> engine.state()
                        .launched(one)
                        .filter(old -> mayReplace(waiting, old, one.agentId()))
                        .isPresent())
                .findFirst();
        victim.ifPresent(one -> engine.commands().kill(actions.turn(), List.of(one)));
        return victim.map(one -> new Candidate(waiting, one.agentId()));
    }
}
