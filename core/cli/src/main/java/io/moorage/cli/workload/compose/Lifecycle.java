package io.moorage.cli.workload.compose;

/** Translates how the containers of a service restart, stop and are replaced. */
final class Lifecycle {
    static final String RESTART_LABEL = "MOORAGE_RESTART";
    private static final long STOP_GRACE_SECONDS = 10;

    private Lifecycle() {}

    static void translate(Service service) {
        service.docker().put("stopSignal", true);
        service.json()
                .put("stopTimeout", service.get("stop_grace_period").seconds().orElse(STOP_GRACE_SECONDS) + "s");
        restart(service);
        update(service);
    }

    /** Stops old containers before new ones start, while a percentage of them keeps running. */
    static void stopFirst(Service service, int keepPercent) {
        service.json()
                .withObjectProperty("update")
                .put("keep", keepPercent + "%")
                .put("surge", "0%");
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
        service.label(RESTART_LABEL, "on-failure");
    }

    private static void update(Service service) {
        var own = service.get(Project.EXTENSION).json();
        var order = service.get("deploy").get("update_config").get("order");
        if (order.matching("stop-first|start-first", "stop-first or start-first")
                        .orElse("stop-first")
                        .equals("stop-first")
                && !own.has("update")
                && !own.has("scale")
                && !service.json().has("everyAgent")) {
            stopFirst(service, service.instances() > 1 ? 50 : 0);
        }
    }
}
