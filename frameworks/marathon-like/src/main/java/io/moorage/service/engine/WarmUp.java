package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import java.time.Instant;
import java.util.Optional;

/** Keeps traffic from a new instance for its first seconds while older ones serve, so that a version that crashes early loses no request. */
record WarmUp(ServiceState state) {
    /** Returns an instance that has just begun to pass its checks, as warming up or as working. */
    Instance passed(Instance instance, Instant now) {
        boolean waits = instance.serving().workingSince().isEmpty()
                && state.app(instance.appId())
                        .filter(app -> app.rollout().warmupSeconds() > 0 && app.matches(instance) && olderServe(app))
                        .isPresent();
        return instance.withServing(
                waits
                        ? instance.serving().warming(Optional.of(now))
                        : instance.serving().working(now));
    }

    /** Ends the warm-ups that are over or protect nothing any more. Returns when the next one ends, or {@link Instant#MAX}. */
    Instant review(App app, Instant now) {
        var warming = state.instances(app.id()).stream()
                .filter(one -> one.serving().warmingSince().isPresent())
                .toList();
        boolean useful = !warming.isEmpty() && olderServe(app);
        var next = Instant.MAX;
        for (var instance : warming) {
            var since = instance.serving().warmingSince().orElseThrow();
            var end = since.plusSeconds(app.rollout().warmupSeconds());
            if (!app.matches(instance)) {
                continue; // Its version was rolled back or replaced, so it stops without having served.
            }
            if (useful && now.isBefore(end) && !now.isBefore(since)) {
                next = end.isBefore(next) ? end : next;
            } else {
                var ended = instance.withServing(instance.serving().warming(Optional.empty()));
                state.put(ended.works() ? ended.withServing(ended.serving().working(now)) : ended);
            }
        }
        return next;
    }

    private boolean olderServe(App app) {
        return state.counts().olderServe(app);
    }
}
