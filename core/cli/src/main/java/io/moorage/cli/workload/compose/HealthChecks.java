package io.moorage.cli.workload.compose;

import java.util.List;
import java.util.Optional;

/** Translates a service's {@code healthcheck}. */
final class HealthChecks {
    private static final long INTERVAL_SECONDS = 30;

    /** The image's own interval is not known here, and other services may be waiting. */
    private static final long IMAGE_INTERVAL_SECONDS = 10;

    /** Files rarely allow enough time for a slow start, because it has no consequence in Compose. */
    private static final long GRACE_SECONDS_MIN = 300;

    private HealthChecks() {}

    static void translate(Service service) {
        var check = service.get("healthcheck");
        var test = check.get("test");
        service.json().put("health", "none");
        var words = test.json().isArray()
                ? test.texts()
                : test.optional().map(line -> List.of("CMD-SHELL", line)).orElse(List.of());
        if (check.get("disable").flag(false)
                || (!words.isEmpty() && words.getFirst().equals("NONE"))) {
            check.skip();
        } else if (words.size() >= 2 && words.getFirst().matches("CMD|CMD-SHELL")) {
            var rest = words.subList(1, words.size());
            add(service, Optional.of(words.getFirst().equals("CMD") ? ShellWords.join(rest) : String.join(" ", rest)));
        } else if (!words.isEmpty()) {
            throw test.invalid("must be NONE, or CMD or CMD-SHELL followed by a command");
        } else if (check.present()) {
            add(service, Optional.empty());
        }
    }

    /** Returns whether a service has a check to wait for. In Compose, only such a wait depends on the image's HEALTHCHECK. */
    static boolean require(Service service) {
        boolean own = service.get(Project.EXTENSION).json().has("health");
        if (!service.job() && !own && !service.get("healthcheck").present()) {
            add(service, Optional.empty());
        }
        return own || service.json().path("health").isContainerNode();
    }

    /** @param command empty for the image's HEALTHCHECK */
    private static void add(Service service, Optional<String> command) {
        var check = service.get("healthcheck");
        long interval = positive(check.get("interval"), command.isEmpty() ? IMAGE_INTERVAL_SECONDS : INTERVAL_SECONDS);
        // Both are validated, but the check has no use for them.
        var unusedRetries = check.get("retries").count();
        var unusedStartInterval = check.get("start_interval").seconds();
        long grace =
                Math.max(GRACE_SECONDS_MIN, check.get("start_period").seconds().orElse(0L));
        long timeout = positive(check.get("timeout"), 30);
        var health = service.json().putObject("health");
        command.ifPresentOrElse(line -> health.put("command", line), () -> health.put("fromImage", true));
        // As in Compose, an unhealthy container keeps running.
        health.put("every", interval + "s")
                .put("timeout", timeout + "s")
                .put("startTimeout", grace + "s")
                .put("failures", 0);
        if (grace > GRACE_SECONDS_MIN) {
            service.json().withObjectProperty("update").put("timeout", grace + GRACE_SECONDS_MIN + "s");
        }
        service.trace("health", check);
    }

    private static long positive(Setting duration, long defaultSeconds) {
        return duration.seconds().filter(seconds -> seconds > 0).orElse(defaultSeconds);
    }
}
