package io.moorage.service.engine.rules;

import io.moorage.api.VolumeWriter;
import io.moorage.api.volume.VolumeUse;
import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Autoscale;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.mount.VolumeUses;
import java.util.List;
import java.util.Optional;

/** A service's claims on named volumes. */
public final class WriterRules {
    private WriterRules() {}

    public static List<VolumeUse> uses(AppDefinition app) {
        var workload = VolumeWriter.name("service", app.id().value());
        return VolumeUses.merge(app.spec().mounts().stream()
                .map(mount -> VolumeUses.of(workload, app.roles().role(), mount, instancesMax(app), false)));
    }

    /** Rejects more instances than a volume allows writers. The routes of the kind check a whole definition, but not a scaling. */
    public static Optional<Refusal> checkScaling(
            AppDefinition app, Optional<AppDefinition> before, KnownVolumes volumes) {
        return before.filter(old -> !app.differsBeyondCount(old) && instancesMax(app) > Math.max(1, instancesMax(old)))
                .flatMap(old -> volumes.rejection(uses(app)))
                .map(message -> Refusal.of(Refusal.Kind.CONFLICT, message));
    }

    private static int instancesMax(AppDefinition app) {
        return Math.max(
                app.instances(), app.autoscale().map(Autoscale::maxInstances).orElse(0));
    }
}
