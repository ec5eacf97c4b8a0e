package io.moorage.agent.runtime.fetch;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * One run of a program that reads a source. The time limit and an interrupt kill it with its children.
 *
 * @param name the program as error messages name it
 */
record SourceProgram(String name, ProcessBuilder builder, Duration timeout) {
    private static final int OUTPUT_BYTES_MAX = 64 * 1024;
    private static final int ERROR_LENGTH_MAX = 500;

    /** The form of a tool's own message, such as {@code cat: no such file}, among logs and stack traces. */
    private static final Pattern MESSAGE = Pattern.compile("(?m)^(?:-?[a-z][A-Za-z]*: |Exception in thread ).*");

    String output() throws IOException, InterruptedException {
        var output = new ByteArrayOutputStream();
        run(new LimitedOutput(output, OUTPUT_BYTES_MAX));
        return output.toString(StandardCharsets.UTF_8);
    }

    void run(OutputStream out) throws IOException, InterruptedException {
        var errors = Files.createTempFile("moor-fetch", ".err");
        try {
            // Not the sandbox, where a fetched file could be taken for a class or for configuration.
            var process = builder.directory(new File("/"))
                    .redirectInput(new File("/dev/null"))
                    .redirectError(errors.toFile())
                    .start();
            int code = await(process, out);
            if (code != 0) {
                throw new IOException("%s exited with code %d: %s".formatted(name, code, cause(errors)));
            }
        } finally {
            Files.delete(errors);
        }
    }

    private int await(Process process, OutputStream out) throws IOException, InterruptedException {
        // Reading a pipe cannot be interrupted, so another thread does it.
        var copy = new FutureTask<>(() -> {
            process.getInputStream().transferTo(out);
            return process.waitFor();
        });
        try {
            Thread.ofPlatform().daemon().name("fetch-output").start(copy);
            return copy.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("%s did not finish within %d s".formatted(name, timeout.toSeconds()), e);
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } finally {
            if (process.isAlive()) {
                var children = process.descendants().toList();
                process.toHandle().destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static String cause(Path errors) throws IOException {
        try (var in = Files.newInputStream(errors)) {
            var text = new String(in.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8)
                    .replaceAll("://[^\\s@]*:[^\\s@]*@", "://")
                    .replaceAll("(://[^\\s?]*)\\?[^\\s']*", "$1")
                    .strip();
            var message = MESSAGE.matcher(text)
                    .results()
                    .reduce((earlier, later) -> later)
                    .map(match -> match.group())
                    .orElse(text.isEmpty() ? "no error output" : text);
            return message.substring(0, Math.min(message.length(), ERROR_LENGTH_MAX))
                    .replaceAll("\\p{Cntrl}+", " ");
        }
    }
}
