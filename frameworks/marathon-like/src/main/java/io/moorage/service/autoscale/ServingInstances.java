package io.moorage.service.autoscale;

import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Autoscale;
import java.util.List;
import java.util.stream.Stream;

/** The instances of an app that carry its load. While a deployment is on hold, they may be of an earlier version. */
record ServingInstances(ServiceEngine engine, App app) {
    /** Returns whether a deployment is changing the instances, rather than waiting for a user. */
    boolean deploying() {
        return engine.state()
                .deploymentOf(app.id())
                .filter(open -> !open.halted() && !awaitsPromotion(open))
                .isPresent();
    }

    private boolean awaitsPromotion(Deployment deployment) {
        var canaries =
                deployment.current().stream().filter(Deployment.Step::canary).toList();
        return !canaries.isEmpty()
                && canaries.stream()
                        .allMatch(step -> engine.progress(step.appId()).reached());
    }

    Stream<Instance> healthy() {
        return engine.state().instances(app.id()).stream().filter(Instance::works);
    }

    /** Returns the instances to measure. They are of one version, because versions may differ in size. */
    List<Instance> measurable() {
        var earlier = earlier();
        return earlier.isEmpty() ? healthy().toList() : earlier;
    }

    /** Returns the definition of the measured instances, with the number of instances that share the load. */
    AppDefinition definition(Autoscale policy) {
        var newest = app.definition();
        var earlier = earlier();
        if (earlier.isEmpty()) {
            return newest;
        }
        // An update may have lowered the count without having stopped any instance yet.
        int count = Math.max(newest.instances(), Math.min(earlier.size(), policy.maxInstances()));
        return engine.serving(app.id())
                .map(App::definition)
                .filter(old -> policy.appliesTo(old.spec().sizes()))
                .orElse(newest)
                .withInstances(count);
    }

    private List<Instance> earlier() {
        return engine.state().deploymentOf(app.id()).isEmpty()
                ? List.of()
                : healthy().filter(instance -> !app.matches(instance)).toList();
    }
}
