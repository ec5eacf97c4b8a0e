package io.moorage.cli.workload.compose;

import io.moorage.api.DockerVariables;
import java.util.List;

/** Translates a service's {@code healthcheck}. */
final class HealthChecks {
    /** The most that a definition allows. A command check has no value for "never". */
    private static final int NEVER_KILL = 1_000_000;

    private static final long INTERVAL_SECONDS = 30;

    /** The image's own interval is not known here, and other services may be waiting. */
    private static final long IMAGE_INTERVAL_SECONDS = 10;

    /** Files rarely allow enough time for a slow start, because it has no consequence in Compose. */
    private static final long GRACE_SECONDS_MIN = 300;

    private HealthChecks() {}

    static void translate(Service service) {
        var check = service.get("healthcheck");
        var test = check.get("test");
        var words = test.json().isArray()
                ? test.texts()
                : test.optional().map(line -> List.of("CMD-SHELL", line)).orElse(List.of());
        if (check.get("disable").flag(false)
                || (!words.isEmpty() && words.getFirst().equals("NONE"))) {
            check.skip();
        } else if (words.size() >= 2 && words.getFirst().matches("CMD|CMD-SHELL")) {
            var rest = words.subList(1, words.size());
            add(service, words.getFirst().equals("CMD") ? ShellWords.join(rest) : String.join(" ", rest));
        } else if (!words.isEmpty()) {
            throw test.invalid("must be NONE, or CMD or CMD-SHELL followed by a command");
        } else if (check.present() && service.composeDefaults()) {
            add(service, DockerVariables.IMAGE_HEALTHCHECK);
        } else if (check.present()) {
            check.warn("is ignored, because it has no 'test' and the image's HEALTHCHECK is not used; add the test");
            check.skip();
        }
    }

    /** Returns whether a service has a check to wait for. In Compose, only such a wait depends on the image's HEALTHCHECK. */
    static boolean require(Service service) {
        boolean own = service.get(Project.EXTENSION).json().has("healthChecks");
        if (service.composeDefaults()
                && !service.job()
                && !own
                && !service.json().has("healthChecks")
                && !service.get("healthcheck").present()) {
            add(service, DockerVariables.IMAGE_HEALTHCHECK);
        }
        return own || service.json().has("healthChecks");
    }

    private static void add(Service service, String command) {
        var check = service.get("healthcheck");
        long interval = positive(
                check.get("interval"),
                command.equals(DockerVariables.IMAGE_HEALTHCHECK) ? IMAGE_INTERVAL_SECONDS : INTERVAL_SECONDS);
        int retries = check.get("retries").count().filter(count -> count > 0).orElse(3);
        long start = check.get("start_period").seconds().orElse(0L);
        var json = service.json().putArray("healthChecks").addObject().put("protocol", "COMMAND");
        json.putObject("command").put("value", command);
        json.put(
                        "delaySeconds",
                        Math.min(interval, check.get("start_interval").seconds().orElse(5L)))
                .put("intervalSeconds", interval)
                .put("timeoutSeconds", positive(check.get("timeout"), 30))
                .put("gracePeriodSeconds", Math.max(GRACE_SECONDS_MIN, start))
                .put("maxConsecutiveFailures", service.composeDefaults() ? NEVER_KILL : retries);
        service.trace("healthChecks", check);
    }

    private static long positive(Setting duration, long defaultSeconds) {
        return duration.seconds().filter(seconds -> seconds > 0).orElse(defaultSeconds);
    }
}
