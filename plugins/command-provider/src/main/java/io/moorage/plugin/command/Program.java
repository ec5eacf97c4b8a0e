package io.moorage.plugin.command;

import io.moorage.api.machine.ProviderException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One of the operator's programs. It runs without a shell, with limits on its time and output. */
record Program(String setting, Path file) {
    static final int OUTPUT_BYTES_MAX = 4 * 1024 * 1024;
    private static final int ERROR_BYTES_MAX = 800;
    private static final int POLL_MILLIS = 10;
    private static final int GROUP_WRITE = 0b010_000;
    private static final int OTHERS_WRITE = 0b010;
    private static final int STICKY = 1 << 9;

    /** Returns the program that a setting names, unless another user could have changed it. */
    static Program of(String setting, Map<String, String> settings) throws ProviderException {
        var name = settings.getOrDefault(setting, "");
        if (!name.startsWith("/") || name.contains("\0")) {
            throw rejected("Setting '%s' must be the absolute path of a program.".formatted(setting));
        }
        try {
            var file = Path.of(name).toRealPath();
            var problem = problem(Path.of(name), file);
            if (problem.isPresent()) {
                throw rejected("Cannot use the %s program '%s': %s.".formatted(setting, name, problem.get()));
            }
            return new Program(setting, Path.of(name));
        } catch (IOException e) {
            throw rejected("Cannot use the %s program '%s': %s. Install it on every master."
                    .formatted(setting, name, e instanceof NoSuchFileException ? "it does not exist" : e));
        }
    }

    private static Optional<String> problem(Path named, Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
            return Optional.of("it is not an executable file");
        }
        var owner = Files.getAttribute(file, "unix:uid");
        if (!owner.equals(0) && !owner.equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"))) {
            return Optional.of("it belongs to neither root nor the master's user. Change its owner");
        }
        if ((mode(file) & (GROUP_WRITE | OTHERS_WRITE)) != 0) {
            return Optional.of("other users can write to it. Run 'chmod go-w' on it");
        }
        for (var path : List.of(named, file)) {
            for (var directory = path.getParent(); directory != null; directory = directory.getParent()) {
                if ((mode(directory) & (OTHERS_WRITE | STICKY)) == OTHERS_WRITE) {
                    return Optional.of(
                            "any user can replace it in '%s'. Run 'chmod o-w' on that directory".formatted(directory));
                }
            }
        }
        return Optional.empty();
    }

    private static int mode(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:mode");
    }

    /** Returns the standard output of a successful run. */
    byte[] run(byte[] input, Duration timeout) throws ProviderException {
        Process process;
        try {
            var builder = new ProcessBuilder(file.toString());
            builder.environment().remove("MOOR_TOKEN");
            process = builder.start();
        } catch (IOException e) {
            throw rejected("Cannot start the %s program: %s.".formatted(setting, e.getMessage()));
        }
        try {
            Thread.ofPlatform().daemon().name("provider-input").start(() -> write(process, input));
            return await(process, timeout);
        } catch (IOException e) {
            throw unknown("could not be read: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unknown("was interrupted");
        } finally {
            if (process.isAlive()) {
                var children = process.descendants().toList();
                process.toHandle().destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static void write(Process process, byte[] input) {
        try (var out = process.getOutputStream()) {
            out.write(input);
        } catch (IOException ignored) {
            // The program need not read its input.
        }
    }

    /** Polls instead of reading to the end, because a process that the program left running may keep the pipes open. */
    private byte[] await(Process process, Duration timeout)
            throws IOException, InterruptedException, ProviderException {
        var output = new ByteArrayOutputStream();
        var errors = new ErrorTail(ERROR_BYTES_MAX);
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean exited = false;
        while (!exited) {
            exited = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
            output.writeBytes(available(process.getInputStream()));
            errors.add(available(process.getErrorStream()));
            if (output.size() > OUTPUT_BYTES_MAX) {
                throw unknown("printed more than %d bytes".formatted(OUTPUT_BYTES_MAX));
            }
            if (!exited && System.nanoTime() - deadline > 0) {
                throw unknown("was killed after %d s".formatted(timeout.toSeconds()));
            }
        }
        int code = process.exitValue();
        if (code != 0) {
            var text = errors.text();
            throw new ProviderException(
                    kind(code),
                    "The %s program exited with code %d%s"
                            .formatted(setting, code, text.isEmpty() ? "." : ": " + text));
        }
        return output.toByteArray();
    }

    private static byte[] available(InputStream in) throws IOException {
        return in.readNBytes(in.available());
    }

    private static ProviderException.Kind kind(int exitCode) {
        return switch (exitCode) {
            case 10 -> ProviderException.Kind.NO_CAPACITY;
            case 11 -> ProviderException.Kind.THROTTLED;
            case 12 -> ProviderException.Kind.REJECTED;
            default -> ProviderException.Kind.UNKNOWN;
        };
    }

    private ProviderException unknown(String what) {
        return new ProviderException(ProviderException.Kind.UNKNOWN, "The %s program %s.".formatted(setting, what));
    }

    private static ProviderException rejected(String message) {
        return new ProviderException(ProviderException.Kind.REJECTED, message);
    }
}
