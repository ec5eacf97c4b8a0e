package io.moorage.service.autoscale;

import io.moorage.api.Role;
import io.moorage.service.engine.ScaledDownInstances;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.Sleep;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.LaunchDelay;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides the count of services that follow their requests, in one turn.
 *
 * @param counted tells whether all requests for a role's services are reported
 * @param statsChanged stores the totals of a service
 */
record ScaleActions(
        ServiceEngine engine,
        Turn turn,
        DecisionLog decisions,
        Predicate<Role> counted,
        Consumer<ScaledService> statsChanged) {
    /** How long a count stays at least, and how long instances without room are wanted after their demand has gone. */
    private static final Duration SHORT_WINDOW = Duration.ofSeconds(2);

    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);

    /** @param starved the services that may displace this one, and have no room for their first instance */
    void evaluate(ScaledService service, List<AppId> starved) {
        var now = turn.now();
        if (service.suspended()) {
            return;
        }
        noteStart(service);
        service.yieldsTo = service.yieldsTo.filter(starved::contains);
        var load = service.demand.load(now);
        if (service.asleep().isPresent()) {
            service.demand.active(now); // A user may wake it too.
            if (service.proving()) {
                wake(service, service.policy().minAwake(), "Woken to prove a new version.");
            } else if (load.current() > 0 && service.pausedUntil.isEmpty()) {
                service.wokeAt = Optional.of(now);
                service.demand.need(needed(service, load.current()), now);
                wake(service, target(service), "Woken by %s.".formatted(requests(load.current())));
            }
            return;
        }
        if (service.proving()) {
            service.demand.active(now);
        }
        var idle = Duration.ofSeconds(service.settings().idleSeconds());
        if (maySleep(service, !starved.isEmpty() && service.live().isEmpty() ? RoomMaker.IDLE_MIN : idle)) {
            sleep(
                    service,
                    "No request for %d s.".formatted(service.demand.idleFor(now).toSeconds()));
            return;
        }
        service.demand.need(needed(service, load.peak()), now);
        int count = target(service);
        scale(
                service,
                count,
                count > service.count() ? "%s at a time.".formatted(requests(load.peak())) : "Demand has fallen.");
    }

    private void noteStart(ScaledService service) {
        if (service.works()) {
            service.wokeAt.ifPresent(at -> {
                service.stats.addColdStart(Duration.between(at, turn.now()));
                statsChanged.accept(service);
            });
            service.wokeAt = Optional.empty();
            service.failure = Optional.empty();
        }
        service.pausedUntil = service.pausedUntil.filter(
                at -> service.failure.isPresent() && turn.now().isBefore(at));
    }

    /** Rejects the service's requests until the next attempt, which only a new request causes if the service can sleep. */
    void startFailed(ScaledService service, Exit exit) {
        if (!service.live().isEmpty() || service.willRollBack() || service.suspended()) {
            return;
        }
        var earliest = turn.now().plus(PAUSE_MIN);
        service.failure = Optional.of(exit);
        service.pausedUntil = Optional.of(engine.delay(service.app(), turn.now())
                .map(LaunchDelay::notBefore)
                .filter(earliest::isBefore)
                .orElse(earliest));
        if (service.app().definition().canSleep()
                && !service.proving()
                && service.asleep().isEmpty()) {
            sleep(service, "The start failed. " + exit.sentence());
        }
    }

    private static int needed(ScaledService service, int requests) {
        return Math.min(
                service.policy().maxInstances(),
                Math.ceilDiv(requests, service.settings().concurrency()));
    }

    /** Instances that exist stay for the whole window. Others are wanted only while they are needed. */
    private int target(ScaledService service) {
        var policy = service.policy();
        int live = service.live().size();
        int kept = Math.min(live, service.demand.needed(Duration.ofSeconds(policy.stabilizationSeconds()), turn.now()));
        int wanted = Math.max(kept, service.demand.needed(SHORT_WINDOW, turn.now()));
        return Math.clamp(
                service.yieldsTo.isPresent() ? Math.min(wanted, live) : wanted,
                policy.minAwake(),
                policy.maxInstances());
    }

    boolean maySleep(ScaledService service, Duration idle) {
        return service.app().definition().canSleep()
                && !service.proving()
                && service.demand.idleFor(turn.now()).compareTo(idle) >= 0
                && counted.test(service.role());
    }

    void sleep(ScaledService service, String reason) {
        decisions.add(service.id, turn.now(), service.count(), 0, reason);
        setCount(service, service.policy().minAwake());
        if (service.awaitsPromotion()) {
            new Sleep(engine.state()).keepCanariesProven(service.app());
        }
        new Sleep(engine.state()).begin(service.app(), service.proven(), turn.now());
        service.demand.forgetNeeds();
        service.wokeAt = Optional.empty();
    }

    private void wake(ScaledService service, int count, String reason) {
        new Sleep(engine.state()).end(service.id);
        decisions.add(service.id, turn.now(), 0, count, reason);
        setCount(service, count);
        new ScaledDownInstances(engine.state()).resume(service.app());
        service.wokeAt = service.wokeAt.filter(any -> !service.works());
    }

    void scale(ScaledService service, int count, String reason) {
        if (count != service.count()) {
            decisions.add(service.id, turn.now(), service.count(), count, reason);
            setCount(service, count);
        }
        new ScaledDownInstances(engine.state()).resume(service.app());
    }

    private void setCount(ScaledService service, int count) {
        if (count != service.count()) {
            engine.commands().autoscale(turn, service.id, count);
        }
    }

    private static String requests(int count) {
        return count == 1 ? "1 request" : count + " requests";
    }
}
