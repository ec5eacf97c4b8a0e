package io.moorage.service.engine;

import io.moorage.api.ImageResolution;
import io.moorage.api.TaskStatus;
import io.moorage.framework.model.ImageTag;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.ImageDigests;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps a configuration on one image. Its first task that starts reports the digest of the tag, and all later tasks name that
 * digest.
 */
record ImagePins(ServiceState state) {
    /** Above the number of stored versions, so that those need not be read at every change. */
    private static final int CONFIGURATIONS_MAX = AppHistory.VERSIONS_MAX + 10;

    Optional<String> digest(App app, String image) {
        return Optional.ofNullable(digests(app.id()).of(app.configVersion()).get(image));
    }

    /** Outside of a deployment, instances that have reported no digest may run the image that the agents have. */
    ImageResolution resolution(App app) {
        boolean deploys = state.stepOf(app.id())
                        .filter(step -> step.action() != Deployment.Action.ScaleApplication)
                        .isPresent()
                && state.deploymentOf(app.id()).filter(Deployment::rollback).isEmpty()
                && state.app(app.id()).map(App::configVersion).equals(Optional.of(app.configVersion()));
        return deploys ? ImageResolution.NEWEST : ImageResolution.PRESENT;
    }

    /** Stores the digest that a task reports. Returns false if its configuration has another, because the tag has just moved. */
    boolean accept(Instance instance, TaskStatus status) {
        var digest = ImageTag.reportedDigest(status);
        var image = digest.flatMap(any -> state.launched(instance))
                .filter(app -> app.matches(instance))
                .flatMap(app -> app.definition().tasks().stream()
                        .skip(instance.taskIds().indexOf(status.taskId()))
                        .findFirst())
                .flatMap(task -> task.spec().image());
        if (image.isEmpty()) {
            return true;
        }
        var known = digests(instance.appId()).of(instance.configVersion()).get(image.get());
        if (known == null) {
            add(instance.appId(), new ImageDigests.Entry(instance.configVersion(), image.get(), digest.orElseThrow()));
        }
        return known == null || known.equals(digest.orElseThrow());
    }

    /** Lets a new configuration run the images of an earlier one. */
    void inherit(AppId id, Instant earlier, Instant configVersion) {
        digests(id)
                .of(earlier)
                .forEach((image, digest) -> add(id, new ImageDigests.Entry(configVersion, image, digest)));
    }

    /** Sets the digests of the tags that an app uses. */
    void pin(App app, Map<String, String> wanted) {
        for (var task : app.definition().tasks()) {
            ImageTag.of(task.spec())
                    .filter(any -> app.definition().behavior().pinsImages())
                    .ifPresent(image -> Optional.ofNullable(wanted.get(image))
                            .filter(digest -> !digest(app, image).equals(Optional.of(digest)))
                            .ifPresent(digest ->
                                    add(app.id(), new ImageDigests.Entry(app.configVersion(), image, digest))));
        }
    }

    /** Returns whether a configuration has resolved one of these tags differently. */
    boolean differ(AppId id, Instant configVersion, Map<String, String> wanted) {
        return digests(id).differ(configVersion, wanted);
    }

    /** Returns whether the images have worked. Otherwise a restart resolves the tags again, which may have been corrected. */
    boolean haveWorked(App app) {
        var digests = digests(app.id());
        return state.instances(app.id()).stream().anyMatch(instance -> app.matches(instance) && instance.works())
                || new VersionHistory(state)
                        .lastHealthy(app.id())
                        .filter(healthy -> digests.of(healthy.configVersion()).equals(digests.of(app.configVersion())))
                        .isPresent();
    }

    boolean differ(AppId id, Instant one, Instant other) {
        return differ(id, one, digests(id).of(other));
    }

    private void add(AppId id, ImageDigests.Entry entry) {
        var digests = digests(id);
        if (digests.configVersions().size() >= CONFIGURATIONS_MAX) {
            digests = digests.only(state.versions(id).stream()
                    .flatMap(version -> state.version(id, version).stream())
                    .map(App::configVersion)
                    .collect(Collectors.toSet()));
        }
        state.put(id, state.history(id).with(digests.with(entry)));
    }

    private ImageDigests digests(AppId id) {
        return state.history(id).digests();
    }
}
