package io.moorage.endpoints.restic;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs restic on one repository. The process is killed when the backend fails for good, the caller is interrupted or this JVM dies.
 *
 * @param directory where restic works. The caller deletes {@link #SCRATCH} in it.
 * @param confined whether the directory becomes the root of restic's file system, so that no link leads out of it; needs root
 */
public record Restic(RestBackend backend, String password, Path directory, boolean confined) {
    /** The subdirectory for restic's cache and temporary files. */
    public static final String SCRATCH = ".restic";

    private static final int OUTPUT_BYTES_MAX = 1 << 20;
    private static final int CAUSE_LENGTH_MAX = 600;
    private static final long CHECK_MILLIS = 200;

    /** The end of a message, from the clause that recommends a command of restic. Nobody runs those by hand. */
    private static final Pattern OWN_ADVICE = Pattern.compile("(^|[.,;]\\s)[^.,;]*`(restic \\w|unlock`).*");

    /** How a run ended, with the start of its output. */
    public record Result(int status, String output, String errors) {
        /** Throws unless the run succeeded completely. */
        public Result orThrow() throws IOException {
            if (status != 0) {
                throw new IOException("restic exited with status %d: %s".formatted(status, cause()));
            }
            return this;
        }

        /** Returns the error messages as one line. They can contain a tenant's file names. */
        public String cause() {
            var text = errors.lines()
                    .limit(5)
                    .map(Result::message)
                    // The rest tells the reader to repair the repository by hand, which is the leader's job.
                    .takeWhile(message -> !message.contains("troubleshooting guide"))
                    .map(message -> OWN_ADVICE.matcher(message).replaceFirst(""))
                    .filter(message -> !message.isBlank())
                    .collect(Collectors.joining("; "))
                    .replaceAll("\\p{Cc}", " ");
            return text.substring(0, Math.min(text.length(), CAUSE_LENGTH_MAX));
        }

        /** Returns the summary of a command with {@code --json}, or an empty object. */
        public JsonObject summary() {
            return output.lines()
                    .map(Result::parse)
                    .filter(json -> "summary".equals(json.getValue("message_type")))
                    .findFirst()
                    .orElseGet(JsonObject::new);
        }

        private static String message(String line) {
            var json = parse(line);
            return (json.getValue("error") instanceof JsonObject error ? error : json).getString("message", line);
        }

        private static JsonObject parse(String line) {
            try {
                return new JsonObject(line);
            } catch (DecodeException plainText) {
                return new JsonObject();
            }
        }
    }

    /** Returns how an argument names an entry of the directory. */
    public String path(String name) {
        return (confined ? "/" : "./") + name;
    }

    /** Runs a command. Blocks. Throws if the backend fails, so a status other than 0 is never caused by an outage. */
    public Result run(String... arguments) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command(arguments)).directory(directory.toFile());
        Files.createDirectories(
                directory.resolve(SCRATCH),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        var failures = new RequestFailures();
        try (var server = new LoopbackServer(backend, failures)) {
            var environment = builder.environment();
            environment.keySet().retainAll(Set.of("PATH"));
            environment.putAll(server.environment());
            environment.putAll(
                    Map.of("RESTIC_PASSWORD", password, "RESTIC_CACHE_DIR", path(SCRATCH), "TMPDIR", path(SCRATCH)));
            // The kernel sends the death signal when the parent thread exits, which the carrier of a virtual thread may
            // do at any time.
            var run = new FutureTask<>(() -> supervise(builder.start(), failures));
            var parent = Thread.ofPlatform().daemon().name("restic").start(run);
            try {
                return run.get();
            } finally {
                parent.interrupt();
                parent.join();
            }
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
    }

    private List<String> command(String... arguments) throws IOException {
        var program = ResticProgram.find();
        var command = new ArrayList<String>();
        if ("Linux".equals(System.getProperty("os.name"))) {
            command.addAll(List.of("setpriv", "--pdeathsig", "KILL"));
        }
        command.addAll(confined ? ResticProgram.inChroot(program) : List.of(program.toString()));
        command.add("--quiet");
        command.addAll(List.of(arguments));
        return command;
    }

    private Result supervise(Process process, RequestFailures failures)
            throws IOException, InterruptedException, ExecutionException {
        try {
            process.getOutputStream().close();
            var output = collect(process.getInputStream());
            var errors = collect(process.getErrorStream());
            while (!process.waitFor(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                failures.check();
                backend.check();
            }
            failures.check();
            if (process.exitValue() != 0) {
                failures.checkResolved();
            }
            return new Result(process.exitValue(), output.get(), errors.get());
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private static FutureTask<String> collect(InputStream stream) {
        var text = new FutureTask<>(() -> {
            var start = stream.readNBytes(OUTPUT_BYTES_MAX);
            stream.transferTo(OutputStream.nullOutputStream());
            return new String(start, StandardCharsets.UTF_8);
        });
        Thread.ofPlatform().daemon().name("restic-output").start(text);
        return text;
    }

    @Override
    public String toString() {
        return "restic in " + directory;
    }
}
