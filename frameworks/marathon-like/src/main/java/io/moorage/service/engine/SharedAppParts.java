package io.moorage.service.engine;

import io.moorage.framework.state.SharedParts;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.spec.TaskSpec;
import java.util.HashMap;

/** Makes the equal parts of apps one object. Parts that deployments change are left out, or old ones would fill the table. */
final class SharedAppParts {
    private final SharedParts parts = new SharedParts();

    App share(App app) {
        return new App(
                share(app.definition()),
                app.version(),
                app.configVersion(),
                app.lastScalingAt(),
                app.sameConfigs(),
                app.createdAt(),
                app.pathsNeedOptIn(),
                app.routePositions());
    }

    private AppDefinition share(AppDefinition app) {
        return new AppDefinition(
                app.id(),
                share(app.spec()),
                app.instances(),
                app.networking(),
                parts.one(app.healthChecks()),
                parts.one(app.backoff()),
                parts.one(app.lifecycle()),
                app.labels(),
                parts.one(app.roles()),
                app.dependencies(),
                app.isPod() ? app.options() : parts.one(app.options()));
    }

    private TaskSpec share(TaskSpec spec) {
        var env = new HashMap<String, String>();
        spec.env().forEach((name, value) -> env.put(name, value.intern()));
        return new TaskSpec(
                spec.command(),
                env,
                spec.fetch(),
                spec.user(),
                spec.executor(),
                spec.container(),
                spec.network(),
                parts.one(spec.sizes()),
                parts.one(spec.claim()),
                parts.one(spec.constraints()),
                spec.secrets(),
                spec.files(),
                parts.one(spec.machines()),
                parts.one(spec.options()));
    }
}
