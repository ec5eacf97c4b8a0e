package io.moorage.service.autoscale;

import io.moorage.api.Role;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.Sleep;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Autoscale;
import io.moorage.service.model.RequestScale;
import io.moorage.service.traffic.Latency;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the scaler knows about one service that follows its requests. Only {@link #stats} survives a failover. */
final class ScaledService {
    final AppId id;
    final RecentDemand demand;
    final RequestStats stats;

    /** When a request woke the service, until an instance works. */
    Optional<Instant> wokeAt = Optional.empty();
    /** The start that failed last, until an instance works or the service changes. */
    Optional<Exit> failure = Optional.empty();
    /** Requests are rejected until then, after a failed start. */
    Optional<Instant> pausedUntil = Optional.empty();

    /** The service for which this one gave up an instance. It does not grow until that one has started. */
    Optional<AppId> yieldsTo = Optional.empty();

    private final ServiceEngine engine;

    ScaledService(ServiceEngine engine, App app, RequestStats stats, Instant now) {
        this.engine = engine;
        this.stats = stats;
        id = app.id();
        demand = new RecentDemand(engine.desired(app), now);
    }

    App app() {
        return engine.state().app(id).orElseThrow();
    }

    Autoscale policy() {
        return app().definition().autoscale().orElseThrow();
    }

    RequestScale settings() {
        return policy().requests().orElseThrow();
    }

    Latency latency(Instant now) {
        return engine.state().traffic().latency(id, now);
    }

    Role role() {
        return app().definition().roles().role();
    }

    /** Returns the top-level role. */
    String team() {
        return role().value().split("/", 2)[0];
    }

    /** A role beside or above its own may be another tenant, and has another quota. */
    boolean mayDisplace(ScaledService other) {
        return !other.id.equals(id) && other.role().within(role());
    }

    int count() {
        return app().definition().instances();
    }

    /** Returns whether a user has scaled the service to 0. */
    boolean suspended() {
        return count() == 0;
    }

    Optional<AppHistory.Asleep> asleep() {
        return new Sleep(engine.state()).of(app());
    }

    Duration asleepFor(Instant now) {
        return asleep().map(sleep -> Duration.between(sleep.since(), now)).orElse(Duration.ZERO);
    }

    /** Returns the instances that work or will. */
    List<Instance> live() {
        return engine.state().instances(id).stream()
                .filter(instance -> !instance.stopping() && !instance.unreachable())
                .toList();
    }

    boolean works() {
        return engine.state().instances(id).stream().anyMatch(Instance::works);
    }

    /** Returns whether stopping instances take all places that the maximum allows. */
    boolean awaitsExit() {
        return live().isEmpty()
                && engine.ledger(id).isEmpty()
                && engine.state().instances(id).stream()
                                .filter(Instance::stopping)
                                .count()
                        >= policy().maxInstances();
    }

    /** Returns whether a deployment waits for an instance of the service, rather than for a user or another service. */
    boolean proving() {
        var open = engine.state().deploymentOf(id).orElse(null);
        if (open == null || open.halted() || open.step(id).stage() > open.stage()) {
            return false;
        }
        if (open.step(id).canary()) {
            return app().rollout().autoPromote()
                    || (asleep().isEmpty() && !engine.progress(id).reached());
        }
        return asleep().map(sleep -> !sleep.proven())
                .orElseGet(() -> !engine.progress(id).complete());
    }

    boolean awaitsPromotion() {
        return engine.state().stepOf(id).filter(Deployment.Step::canary).isPresent()
                && engine.progress(id).reached();
    }

    /** Returns whether the version has worked, so that its deployment need not wake the service again. */
    boolean proven() {
        return failure.isEmpty()
                && (engine.state().deploymentOf(id).isPresent()
                        ? engine.progress(id).complete()
                        : works() || engine.state().history(id).lastHealthy().equals(Optional.of(app().version())));
    }

    /** Returns whether the failure of a new version will bring back an earlier one, for which requests can wait. */
    boolean willRollBack() {
        return app().rollout().autoRollback()
                && engine.state().history(id).lastHealthy().isPresent()
                && engine.state()
                        .deploymentOf(id)
                        .filter(open -> !open.halted()
                                && !open.rollback()
                                && open.step(id).action() == Deployment.Action.RestartApplication)
                        .isPresent();
    }

    /** Returns whether requests or a deployment wait for a first instance. */
    boolean starved(Instant now) {
        return engine.ledger(id).isPresent()
                && live().isEmpty()
                && (demand.load(now).current() > 0 || proving());
    }
}
