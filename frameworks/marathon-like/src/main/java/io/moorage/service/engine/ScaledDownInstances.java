package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;

/**
 * The instances that were withdrawn because a service had fewer requests. They finish their requests without a time limit,
 * and return to service if demand rises meanwhile.
 */
public record ScaledDownInstances(ServiceState state) {

    public boolean includes(Instance instance) {
        return instance.serving().scaledDown() && mayStay(instance);
    }

    /** Returns whether nothing but the count speaks against keeping the instance. */
    boolean mayStay(Instance instance) {
        return !instance.details().stale()
                && state.app(instance.appId())
                        .filter(app -> app.definition().requestScale().isPresent()
                                && app.definition().instances() > 0
                                && (app.matches(instance) || keepsEarlierVersion(app)))
                        .isPresent();
    }

    private boolean keepsEarlierVersion(App app) {
        return state.deploymentOf(app.id())
                .filter(open -> open.halted()
                        || open.step(app.id()).canary()
                        || open.step(app.id()).stage() > open.stage())
                .isPresent();
    }

    /** Returns instances to service until the app has its count. */
    public void resume(App app) {
        for (var instance : state.instances(app.id())) {
            if (includes(instance) && instance.running() && isMissing(app, instance)) {
                state.put(instance.withServing(instance.serving().withScaledDown(false)));
            }
        }
    }

    /** Canaries run in addition to the count. */
    private boolean isMissing(App app, Instance instance) {
        int count = app.definition().instances();
        boolean canaries =
                state.stepOf(app.id()).filter(Deployment.Step::canary).isPresent();
        long present = state.instances(app.id()).stream()
                .filter(other -> !other.stopping() && (!canaries || app.matches(other) == app.matches(instance)))
                .count();
        return instance.index().orElse(0) < count
                && present
                        < (canaries && app.matches(instance)
                                ? Math.min(count, app.rollout().canaries())
                                : count);
    }
}
