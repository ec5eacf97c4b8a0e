package io.moorage.service.engine;

import io.moorage.service.engine.rebalance.MovePlan.Reason;
import io.moorage.service.engine.stored.App;
import io.moorage.workload.spec.ContainerSpec;
import java.util.Optional;

/** Finds out why a rebalancing must leave all instances of an app where they are. */
final class MoveObstacles {
    private MoveObstacles() {}

    static Optional<Reason> of(ServiceState state, App app) {
        var definition = app.definition();
        var instances = state.instances(app.id());
        int wanted = new FinishedInstances(state).remaining(app).definition().instances();
        if (definition.resident()
                || definition.hasNamedVolumes()
                || definition.tasks().stream()
                        .flatMap(task -> task.spec().container().stream())
                        .anyMatch(MoveObstacles::holdsData)) {
            return because("volume", "It has a volume or a writable host directory.");
        }
        if (definition.spec().claim().revocable()) {
            return because("revocable", "It uses revocable resources, which keep no machine.");
        }
        if (state.deploymentOf(app.id()).isPresent()) {
            return because("deployment", "A deployment is running.");
        }
        if (new DisruptionBudget(definition, wanted).ceiling() <= wanted) {
            return because("surge", "Its update policy allows no additional instance. Raise 'update.surge'.");
        }
        boolean steady = instances.size() == wanted
                && instances.stream()
                        .allMatch(one -> one.works()
                                && app.matches(one)
                                && !one.details().stale());
        return steady
                ? Optional.empty()
                : because("not-ready", "Some of its instances are not ready, or are being replaced.");
    }

    private static boolean holdsData(ContainerSpec container) {
        return !container.driverVolumes().isEmpty()
                || container.volumes().stream()
                        .anyMatch(volume ->
                                !volume.readOnly() && volume.hostPath().startsWith("/"));
    }

    private static Optional<Reason> because(String code, String message) {
        return Optional.of(new Reason(code, message));
    }
}
