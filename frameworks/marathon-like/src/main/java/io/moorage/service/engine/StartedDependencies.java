package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment.Step;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The dependencies that an app lists in the label {@code MOORAGE_STARTED_DEPENDENCIES}. They need only be running, so they share
 * the app's stage of a deployment, and the app waits within that stage.
 *
 * @param complete whether an app has completed its step, as one that is scaled to zero or has finished
 */
record StartedDependencies(ServiceState state, Predicate<AppId> complete) {

    /** Only entries of {@code dependencies} count, because those have no cycle. */
    static boolean includes(AppDefinition app, String id) {
        // An app on every agent is launched by its stage alone.
        return !app.everyAgent()
                && app.behavior().startedDependencies().contains(id)
                && app.dependencies().contains(id);
    }

    /** Returns a dependency that the app's present step waits for. A step that has begun does not wait again. */
    Optional<AppId> awaited(App app) {
        if (app.definition().behavior().startedDependencies().isEmpty()
                || state.instances(app.id()).stream().anyMatch(app::matches)) {
            return Optional.empty();
        }
        return state.deploymentOf(app.id()).stream()
                .filter(deployment -> deployment.step(app.id()).stage() == deployment.stage())
                .flatMap(deployment -> deployment.current().stream())
                .map(Step::appId)
                .filter(id -> includes(app.definition(), id.value()) && !complete.test(id) && !runs(id))
                .findFirst();
    }

    private boolean runs(AppId id) {
        return state.app(id)
                .map(app -> state.instances(id).stream().anyMatch(one -> one.running() && app.matches(one)))
                .orElse(true);
    }
}
