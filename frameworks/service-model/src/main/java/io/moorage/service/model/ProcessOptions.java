package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskLimits;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.SpecLimits;
import io.moorage.workload.spec.TaskSpec;
import java.util.Optional;

/** An app's {@code resourceLimits}, {@code tty} and {@code container.linuxInfo}. */
public record ProcessOptions(TaskLimits limits, boolean tty, Optional<Integer> shmSizeMib) {
    private static final String UNLIMITED = "unlimited";
    private static final double THOUSANDTHS = 1000;
    private static final double MIB = 1024 * 1024;

    static ProcessOptions read(Cursor app, TaskSpec spec) {
        var limits = app.object("resourceLimits")
                .map(at -> new TaskLimits(
                        limit(at, "cpus", spec.sizes().cpus(), THOUSANDTHS),
                        limit(at, "mem", spec.sizes().mem(), MIB)))
                .orElse(TaskLimits.NONE);
        boolean tty = app.bool("tty", false);
        if (spec.executor().isPresent() && (tty || !limits.equals(TaskLimits.NONE))) {
            app.invalidAt(tty ? "tty" : "resourceLimits", "Must not be combined with a custom executor.");
        }
        var linux = app.object("container").flatMap(container -> container.object("linuxInfo"));
        boolean image = spec.image().isPresent();

        linux.flatMap(at -> at.object("seccomp"))
                .filter(at -> at.has("profileName") || (image && at.bool("unconfined", false)))
                .ifPresent(at -> at.invalid(
                        "Processes are always unconfined, and containers have Docker's profile. Remove this field."));
        return new ProcessOptions(
                limits, tty, linux.flatMap(at -> at.object("ipcInfo")).flatMap(at -> shmSize(at, image)));
    }

    private static Optional<Long> limit(Cursor limits, String name, double request, double scale) {
        if (!limits.has(name)) {
            return Optional.empty();
        }
        return Optional.of(
                limits.get(name).asText().equals(UNLIMITED)
                        ? TaskLimits.UNBOUNDED
                        : Math.round(limits.number(name, request, request, SpecLimits.AMOUNT_MAX) * scale));
    }

    private static Optional<Integer> shmSize(Cursor ipc, boolean image) {
        var mode = image ? "PRIVATE" : "SHARE_PARENT";
        if (!ipc.text("mode", mode, AppLimits.NAME_LENGTH_MAX).equals(mode) || (!image && ipc.has("shmSize"))) {
            ipc.invalid("A container with an image has mode PRIVATE. A process has mode SHARE_PARENT and no shmSize.");
        }
        return ipc.integer("shmSize", 1, Integer.MAX_VALUE);
    }

    void write(ObjectNode json) {
        limits.cpuThousandths().ifPresent(limit -> writeLimit(json, "cpus", limit, THOUSANDTHS));
        limits.memBytes().ifPresent(limit -> writeLimit(json, "mem", limit, MIB));
        if (tty) {
            json.put("tty", true);
        }
        shmSizeMib.ifPresent(size -> json.withObject("/container/linuxInfo/ipcInfo")
                .put("mode", "PRIVATE")
                .put("shmSize", size));
    }

    private static void writeLimit(ObjectNode app, String name, long limit, double scale) {
        var json = app.withObjectProperty("resourceLimits");
        if (limit == TaskLimits.UNBOUNDED) {
            json.put(name, UNLIMITED);
        } else {
            // Rounding must not take the limit below the request, or the stored definition would be invalid.
            AppWriter.number(json, name, Math.max(limit / scale, app.path(name).asDouble()));
        }
    }
}
