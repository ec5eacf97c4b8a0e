package io.moorage.service.engine;

import io.moorage.framework.model.Refusal;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.service.model.GroupPath;
import java.time.Instant;
import java.util.Optional;

/** An observer of the engine's state. Its methods are called during the turn and must not change the state. */
public interface EngineListener {
    default void appChanged(Optional<App> before, Optional<App> after) {}

    default void instanceChanged(Optional<Instance> before, Optional<Instance> after) {}

    /** Called when the last instance of a deleted app has terminated. */
    default void appTerminated(AppId id) {}

    default void groupChanged(GroupPath path, Instant version) {}

    default void groupChangeRejected(GroupPath path, Instant at, Refusal refusal) {}

    default void deploymentStarted(Deployment deployment) {}

    /** Called when {@link Deployment#current} begins. */
    default void stepStarted(Deployment deployment) {}

    default void stepFinished(Deployment deployment, boolean success) {}

    default void deploymentFinished(Deployment deployment, boolean success) {}
}
