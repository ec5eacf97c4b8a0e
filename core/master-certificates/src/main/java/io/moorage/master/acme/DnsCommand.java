package io.moorage.master.acme;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Changes a zone by running {@code PROGRAM present|cleanup NAME VALUE} without a shell, like lego's provider {@code exec}.
 * Only an administrator can name the program, as for the node provider {@code command}.
 */
public record DnsCommand(String program, Duration timeout) implements DnsPublisher {
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int OUTPUT_CHARS_MAX = 300;
    /** A child that the program leaves behind may keep the output open. */
    private static final Duration OUTPUT_WAIT = Duration.ofSeconds(1);

    @Override
    public void add(TxtRecord record, DnsLookup lookup) throws DnsException, InterruptedException {
        run("present", record);
    }

    @Override
    public void remove(TxtRecord record, DnsLookup lookup) throws DnsException, InterruptedException {
        run("cleanup", record);
    }

    private void run(String action, TxtRecord record) throws DnsException, InterruptedException {
        var process = start(action, record);
        try {
            var output = new AtomicReference<>("");
            var reader = Thread.ofPlatform()
                    .daemon()
                    .name("acme-dns-command")
                    .start(() -> keepEnd(process.getInputStream(), output));
            boolean exited = process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (!exited || process.exitValue() != 0) {
                reader.join(OUTPUT_WAIT.toMillis());
                var outcome = exited
                        ? "exited with status " + process.exitValue()
                        : "did not finish within %d s".formatted(timeout.toSeconds());
                var text = String.valueOf(output.get()).strip();
                throw new DnsException(
                        "'%s %s' %s%s".formatted(program, action, outcome, text.isEmpty() ? "" : ": " + text));
            }
        } finally {
            if (process.isAlive()) {
                var children = process.descendants().toList();
                process.toHandle().destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private Process start(String action, TxtRecord record) throws DnsException {
        var builder = new ProcessBuilder(program, action, record.name(), record.value()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("MOOR"));
        try {
            var problem = ProgramOwnership.problem(Path.of(program));
            if (problem.isPresent()) {
                throw new DnsException("the program '%s' %s".formatted(program, problem.get()));
            }
            var process = builder.start();
            process.getOutputStream().close();
            return process;
        } catch (IOException e) {
            throw new DnsException(
                    "the program of 'acme-dns-command' did not start (%s). Install it on every master".formatted(e), e);
        }
    }

    private static void keepEnd(InputStream stream, AtomicReference<String> end) {
        var buffer = new byte[8_192];
        try (stream) {
            for (int count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
                var text = end.get() + new String(buffer, 0, count, StandardCharsets.UTF_8);
                end.set(text.substring(Math.max(0, text.length() - OUTPUT_CHARS_MAX)));
            }
        } catch (IOException ignored) {
            // The program has exited.
        }
    }
}
