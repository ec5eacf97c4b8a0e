package io.moorage.framework.model;

import io.moorage.workload.spec.TaskSpec;

/** Starts a job that exchanges files in its sandbox in Docker too, so that the relative paths of those files mean the same. */
public final class SandboxCommand {
    private SandboxCommand() {}

    /** Returns whether a job with this specification and without inputs enters its sandbox. */
    public static boolean entersSandbox(TaskSpec spec) {
        return !spec.options().outputs().isEmpty() && startsElsewhere(spec);
    }

    /** Returns a shell command that runs in the sandbox, unless the job has chosen a directory. */
    public static String inSandbox(TaskSpec spec, String line) {
        return startsElsewhere(spec) ? "cd \"$MESOS_SANDBOX\" || exit; " + line : line;
    }

    private static boolean startsElsewhere(TaskSpec spec) {
        return spec.image().isPresent()
                && spec.container().orElseThrow().parameters().stream()
                        .noneMatch(option -> option.key().equals("workdir"));
    }
}
