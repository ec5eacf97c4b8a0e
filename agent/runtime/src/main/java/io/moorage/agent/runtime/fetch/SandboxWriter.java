package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUser;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Puts files into a sandbox and unpacks them there. Where the task runs as another user than its agent, everything is done with that user's rights:
 * what the agent alone may read is not for it, and a link that an archive left there leads the agent nowhere.
 *
 * @param user absent for the agent's own
 */
record SandboxWriter(Path sandbox, Optional<HostUser> user) {
    private static final int COMPLAINT_MAX = 500;
    private static final int ARGUMENTS_MAX = 200;
    private static final long CHECK_INTERVAL_MILLIS = 20;
    private static final String GUNZIP = "exec gzip -dc \"$1\" >\"$2\"";

    /** The programs that unpack, by how a file's name ends. */
    private static final Map<String, List<String>> UNPACKING = Map.of(
            ".tar", List.of("tar", "-xf"),
            ".tar.gz", List.of("tar", "-xzf"),
            ".tgz", List.of("tar", "-xzf"),
            ".tar.bz2", List.of("tar", "-xjf"),
            ".tbz2", List.of("tar", "-xjf"),
            ".tar.xz", List.of("tar", "-xJf"),
            ".txz", List.of("tar", "-xJf"),
            ".zip", List.of("unzip", "-q", "-o"));

    private static final String COPY = """
            if [ -e "$2" ] && [ ! -f "$2" ]; then echo "'$2' is not a regular file" >&2; exit 1; fi
            mkdir -p "${1%/*}" && cat "$2" >"$1"
            """;

    private static final Path NOTHING = Path.of("/dev/null");

    void copy(Path from, Path to) throws IOException, InterruptedException {
        if (user.isPresent()) { // whether it is there at all is not for everybody to know
            shell(COPY, NOTHING, here(to), from.toString());
        } else if (!Files.isRegularFile(from)) {
            throw new IOException("no such file on this host");
        } else {
            makeFolderOf(to);
            try (var source = TaskFile.OPENER.open(from.toRealPath(), List.of(), false)) {
                Files.copy(source.path(), to, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Copies a file that only the agent can open. The user's program gets it as a read-only descriptor. */
    void copyOfAgent(Path from, Path to) throws IOException, InterruptedException {
        if (user.isPresent()) {
            shell("mkdir -p \"${1%/*}\" && cat >\"$1\"", from, here(to));
        } else {
            try (var in = Files.newInputStream(from)) {
                write(in, to);
            }
        }
    }

    /** Returns the number of bytes written. */
    long write(InputStream in, Path to) throws IOException, InterruptedException {
        if (user.isEmpty()) {
            makeFolderOf(to);
            return Files.copy(in, to, StandardCopyOption.REPLACE_EXISTING);
        }
        var passed = Files.createTempFile("moor-fetch", ".part");
        // Replacing the file would drop its mode 0600, and other users could read the download.
        try (var out = Files.newOutputStream(passed)) {
            long bytes = in.transferTo(out);
            copyOfAgent(passed, to);
            return bytes;
        } finally {
            Files.delete(passed);
        }
    }

    void move(Path from, Path to) throws IOException, InterruptedException {
        shell("mkdir -p \"${2%/*}\" && mv -fT \"$1\" \"$2\"", NOTHING, here(from), here(to));
    }

    void delete(Path file) throws IOException, InterruptedException {
        run("cannot delete the archive", List.of("rm", "-f", here(file)), NOTHING);
    }

    void makeExecutable(Path file) throws IOException, InterruptedException {
        if (user.isPresent()) {
            shell("chmod a+x \"$1\"", NOTHING, here(file));
        } else if (!file.toFile().setExecutable(true, false)) {
            throw new IOException("cannot make the file executable");
        }
    }

    /** Extracts a file that has an archive's name. */
    void unpack(Path file, ExtractionLimit limit) throws IOException, InterruptedException {
        var name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        var ending = UNPACKING.keySet().stream().filter(name::endsWith).findFirst();
        var before = entries();
        var created = new ArrayList<String>();
        var command = new ArrayList<String>();
        if (ending.isPresent()) {
            command.addAll(UNPACKING.getOrDefault(ending.get(), List.of()));
            command.add(here(file));
        } else if (name.endsWith(".gz")) {
            created.add(here(file).replaceFirst("\\.[^.]*$", ""));
            command.addAll(List.of("/bin/sh", "-c", GUNZIP, "fetch", here(file), created.getFirst()));
        } else {
            return;
        }
        try {
            run("cannot extract the archive", command, NOTHING, limit::exceeded);
        } catch (IOException e) {
            if (!limit.exceeded()) {
                throw e;
            }
            // To free this space, the agent would first delete the sandboxes of all other finished tasks.
            entries().stream().filter(entry -> !before.contains(entry)).forEach(created::add);
            deleteAll(created);
            throw new IOException(limit.problem(), e);
        }
    }

    private Set<String> entries() throws IOException {
        return TaskFile.list(sandbox).stream().map(this::here).collect(Collectors.toSet());
    }

    private void deleteAll(List<String> paths) throws IOException, InterruptedException {
        for (int from = 0; from < paths.size(); from += ARGUMENTS_MAX) {
            var some = paths.subList(from, Math.min(from + ARGUMENTS_MAX, paths.size()));
            shell("rm -rf \"$@\" || true", NOTHING, some.toArray(String[]::new));
        }
    }

    private static void makeFolderOf(Path file) throws IOException {
        var folder = file.getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
    }

    /** Seen from the sandbox: what lies above it a user may not be allowed to pass. It never looks like an option. */
    private String here(Path file) {
        return "./" + sandbox.relativize(file);
    }

    private void shell(String line, Path input, String... paths) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("/bin/sh", "-c", line, "fetch"));
        command.addAll(List.of(paths));
        run("cannot write the file to the sandbox", command, input);
    }

    /** An archive can make a program complain without end. */
    private static String beginning(Path complaints) throws IOException {
        try (var in = Files.newInputStream(complaints)) {
            return new String(in.readNBytes(COMPLAINT_MAX), StandardCharsets.ISO_8859_1).strip();
        }
    }

    private void run(String problem, List<String> command, Path input) throws IOException, InterruptedException {
        run(problem, command, input, () -> false);
    }

    private void run(String problem, List<String> command, Path input, BooleanSupplier mustStop)
            throws IOException, InterruptedException {
        var complaints = Files.createTempFile("moor-fetch", ".err");
        Process process = null;
        try {
            process = user.map(one -> one.process(command))
                    .orElseGet(() -> new ProcessBuilder(command))
                    .directory(sandbox.toFile())
                    .redirectInput(input.toFile())
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(complaints.toFile())
                    .start();
            while (!process.waitFor(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                if (mustStop.getAsBoolean()) {
                    kill(process);
                }
            }
            int code = process.exitValue();
            if (code != 0) {
                throw new IOException("%s: '%s' exited with code %d: %s"
                        .formatted(problem, command.get(0), code, beginning(complaints)));
            }
        } finally {
            if (process != null && process.isAlive()) {
                kill(process);
            }
            Files.delete(complaints);
        }
    }

    private static void kill(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
