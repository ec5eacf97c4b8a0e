package io.moorage.service.engine.stored;

import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Rollout;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * An app as it is wanted now.
 *
 * @param version of the last change of any kind; grows
 * @param configVersion of the last change that replaces instances
 * @param lastScalingAt the version that last changed the count, or a later time; see {@link #scaledOnHold}
 * @param sameConfigs earlier configuration versions that equal this one and still had instances when it was stored
 * @param createdAt the first version, or the epoch for an app from before release 0.3
 * @param pathsNeedOptIn whether it was created under the defaults of release 0.2
 * @param routePositions by host name and path, or by published port, its position behind the apps that already had it; 0 if absent
 */
public record App(
        AppDefinition definition,
        Instant version,
        Instant configVersion,
        Instant lastScalingAt,
        List<Instant> sameConfigs,
        Instant createdAt,
        boolean pathsNeedOptIn,
        Map<String, Integer> routePositions) {
    public App {
        sameConfigs = List.copyOf(sameConfigs);
        routePositions = Map.copyOf(routePositions);
    }

    /** Creates a version that gets its route positions when it is stored. */
    public App(
            AppDefinition definition,
            Instant version,
            Instant configVersion,
            Instant lastScalingAt,
            List<Instant> sameConfigs,
            Instant createdAt,
            boolean pathsNeedOptIn) {
        this(definition, version, configVersion, lastScalingAt, sameConfigs, createdAt, pathsNeedOptIn, Map.of());
    }

    /** Returns the first version of an app. */
    public static App created(AppDefinition definition, Instant at, boolean pathsNeedOptIn) {
        return new App(definition, at, at, at, List.of(), at, pathsNeedOptIn);
    }

    /** Returns whether the instance has this configuration, so that it need not be replaced. */
    public boolean matches(Instance instance) {
        return hasConfig(instance.configVersion());
    }

    public boolean hasConfig(Instant launchedWith) {
        return configVersion.equals(launchedWith) || sameConfigs.contains(launchedWith);
    }

    /** Returns whether the autoscaler changed the count while this version's deployment was on hold. */
    public boolean scaledOnHold() {
        return lastScalingAt.isAfter(version) && definition.autoscale().isPresent();
    }

    /** Returns a copy with another count in the same version. It is for planning and reports, and must not be stored. */
    public App withInstances(int count) {
        return with(definition.withInstances(count));
    }

    /** Returns a copy with another definition in the same version. */
    public App with(AppDefinition changed) {
        return new App(
                changed, version, configVersion, lastScalingAt, sameConfigs, createdAt, pathsNeedOptIn, routePositions);
    }

    public App withRoutePositions(Map<String, Integer> positions) {
        return new App(
                definition, version, configVersion, lastScalingAt, sameConfigs, createdAt, pathsNeedOptIn, positions);
    }

    public Rollout rollout() {
        return definition.lifecycle().rollout();
    }

    public AppId id() {
        return definition.id();
    }
}
