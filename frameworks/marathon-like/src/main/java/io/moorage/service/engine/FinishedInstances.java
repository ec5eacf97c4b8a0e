package io.moorage.service.engine;

import io.moorage.api.TaskStatus;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.task.TaskEnd;
import java.util.Optional;

/**
 * Counts the instances that exited with code 0 and are not replaced, because their app has the label
 * {@code MOORAGE_RESTART=on-failure}. The count belongs to one version, so any change or restart runs them again.
 */
public record FinishedInstances(ServiceState state) {

    public static boolean staysFinished(AppDefinition app) {
        return app.behavior().staysFinished() && !app.isPod() && !app.everyAgent();
    }

    public int count(App app) {
        return state.history(app.id())
                .finished()
                .filter(finished -> finished.version().equals(app.version()))
                .map(finished -> Math.min(finished.count(), app.definition().instances()))
                .orElse(0);
    }

    /** Returns the app with the number of instances that still have to run. */
    App remaining(App app) {
        int count = count(app);
        return count == 0 ? app : app.withInstances(app.definition().instances() - count);
    }

    /** Returns the app's history with this exit counted, or empty if the instance must be replaced. */
    Optional<AppHistory> after(Instance instance, TaskStatus status) {
        // Many servers exit with 0 when a drain or a preemption signals them.
        if (!TaskEnd.of(status).completed()) {
            return Optional.empty();
        }
        var history = state.history(instance.appId());
        return state.launched(instance)
                .filter(app -> staysFinished(app.definition()))
                .map(app -> history.finished()
                                .filter(newer -> newer.version().isAfter(app.version()))
                                .isPresent()
                        ? history
                        : history.with(new AppHistory.Finished(app.version(), count(app) + 1)));
    }

    Optional<String> explain(App app) {
        int count = count(app);
        return count == 0
                ? Optional.empty()
                : Optional.of("%s finished with exit code 0. To run again, use 'moor restart %s'."
                        .formatted(count == 1 ? "1 instance has" : count + " instances have", app.id()));
    }
}
