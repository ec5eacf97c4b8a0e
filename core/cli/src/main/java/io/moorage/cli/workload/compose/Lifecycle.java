package io.moorage.cli.workload.compose;

import io.moorage.api.DockerVariables;
import java.util.Optional;

/** Translates how the containers of a service restart, stop and are replaced. */
final class Lifecycle {
    private static final long STOP_GRACE_SECONDS = 10;
    private static final int RESTART_DELAY_SECONDS_MAX = 60;

    private Lifecycle() {}

    static void translate(Service service) {
        var grace = service.get("stop_grace_period").seconds();
        grace.or(() -> Optional.of(STOP_GRACE_SECONDS).filter(any -> service.composeDefaults()))
                .ifPresent(seconds -> service.json().put("taskKillGracePeriodSeconds", seconds));
        if (service.composeDefaults() || service.get("stop_signal").present()) {
            service.correct("/env/" + DockerVariables.USE_STOP_SIGNAL, "true");
        }
        if (service.composeDefaults()) {
            service.json().put("maxLaunchDelaySeconds", RESTART_DELAY_SECONDS_MAX);
            restart(service);
            update(service);
        } else if (!service.get("restart").optional().orElse("always").matches("always|unless-stopped")) {
            service.get("restart")
                    .warn("is ignored, because a service always restarts; run one-time work with 'moor batch run'");
        }
    }

    /** Stops old containers before new ones start. The capacity is the share of them that keeps running meanwhile. */
    static void stopFirst(Service service, double capacity) {
        service.correct("/upgradeStrategy/minimumHealthCapacity", capacity);
        service.correct("/upgradeStrategy/maximumOverCapacity", 0);
    }

    private static void restart(Service service) {
        var policy = service.get("deploy").get("restart_policy");
        var given = service.get("restart");
        var restart = given.matching(
                        "(?i:|no|false)|always|unless-stopped|on-failure(:\\d+)?",
                        "no, always, unless-stopped or on-failure")
                .orElse("");
        if (policy.present()) {
            given = policy.get("condition");
            restart = given.matching("no|none|on-failure|any|always|unless-stopped", "none, on-failure or any")
                    .orElse("any");
        }
        if (restart.matches("always|unless-stopped|any")) {
            return;
        } else if (service.json().has("everyAgent")) {
            given.warn("does not keep a global service from restarting whenever it exits");
            return;
        } else if (!restart.matches("|on-failure")) {
            given.warn("applies only to exit code 0; a container that fails always restarts");
        }
        service.json().withObjectProperty("labels").put("MOORAGE_RESTART", "on-failure");
    }

    private static void update(Service service) {
        var own = service.get(Project.EXTENSION).json();
        var order = service.get("deploy").get("update_config").get("order");
        if (order.matching("stop-first|start-first", "stop-first or start-first")
                        .orElse("stop-first")
                        .equals("stop-first")
                && !own.has("upgradeStrategy")
                && !own.has("autoscale")
                && !service.json().has("everyAgent")) {
            stopFirst(service, service.instances() > 1 ? 0.5 : 0);
        }
    }
}
