package io.moorage.plugin.gpu;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The device {@code nvidia-uvm}, which CUDA needs. After a reboot it is missing until a privileged program creates it,
 * which a container or a sandboxed task cannot do.
 */
record UnifiedMemory(Path devices, String modprobe) {
    private static final int TIMEOUT_SECONDS = 20;

    /** Creates the device if it is missing. Returns why that failed, and what to do. */
    Optional<String> create() {
        var device = devices.resolve("nvidia-uvm");
        if (Files.exists(device)) {
            return Optional.empty();
        }
        var outcome = runModprobe();
        return Files.exists(device)
                ? Optional.empty()
                : Optional.of("CUDA needs '%s', which is missing, and '%s -u -c 0' %s; run that command as root"
                        .formatted(device, modprobe, outcome));
    }

    private String runModprobe() {
        try {
            var process = new ProcessBuilder(modprobe, "-u", "-c", "0")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        ? "exited with status " + process.exitValue()
                        : "did not finish within %d s".formatted(TIMEOUT_SECONDS);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            return "cannot be started (is it installed?)";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "was interrupted";
        }
    }
}
