package io.moorage.agent.runtime.build;

import io.moorage.api.ContainerId;
import io.moorage.content.image.ImageDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A small build that shows whether Buildah works on this host. It uses the scripts of a team's build, with the host's shell in
 * place of a base image, so it needs no registry. Needs root; blocks.
 */
public final class TrialBuild {
    static final String DOCKERFILE = """
            FROM scratch
            COPY --link --chown=1:1 root/ /
            USER 1
            RUN --mount=type=secret,id=trial,uid=1 read -r line </run/secrets/trial && test -O /bin/sh
            """;

    /** Between the roles' users and the subordinate IDs. */
    private static final int UID = 2_100_000_000;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int REPORTED_LINES = 5;

    /** Fills the sandbox, and runs its arguments in a PID namespace, so that slirp4netns exits with the build. */
    private static final String PREPARE = """
            umask 022
            mkdir -p context/root build-secrets
            cp -L --parents /bin/sh $(ldd /bin/sh | grep -o '/[^ ]*') context/root
            printf %s "$1" >context/Dockerfile
            echo not-a-secret >build-secrets/trial
            chown -R "$0:$0" .
            chown "$0:$0" ..
            shift
            exec unshare --pid --fork --mount-proc -- "$@"
            """;

    /** Replaces a directory by one that has only the trial, as the view of a team's task does. */
    private static final String OPEN_WAY = """
            exec 7<"$1"
            mount -n -t tmpfs -o mode=755 tmpfs "$0"
            (umask 022; mkdir -p "$1")
            mount -n --no-canonicalize --bind /proc/self/fd/7 "$1"
            cd "$1/sandbox"
            shift
            exec "$@" 7<&-
            """;

    private TrialBuild() {}

    /** Returns whether the host has the programs for a trial. */
    public static boolean hasPrograms() {
        return BuildCommands.missingForBuildah().isEmpty();
    }

    /** Builds in a temporary directory below an agent's data directory, and returns the cause if that fails. */
    public static Optional<String> failure(Path data) throws InterruptedException {
        return failure(data, List.of(), DOCKERFILE);
    }

    /** @param prefix the exec prefix of the build */
    static Optional<String> failure(Path data, List<String> prefix, String dockerfile) throws InterruptedException {
        try {
            var directory = Files.createTempDirectory(data.toRealPath(), "trial-build-");
            try {
                build(directory, prefix, dockerfile);
            } finally {
                LayerCaches.run("rm", "-rf", "--one-file-system", directory.toString());
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static void build(Path directory, List<String> prefix, String dockerfile)
            throws IOException, InterruptedException {
        var sandbox = Files.createDirectory(directory.resolve("sandbox"));
        var log = Files.createFile(directory.resolve("log"));
        var cache = new LayerCaches(directory.resolve("builds")).acquire(new ContainerId("trial"), UID);
        var command = new ArrayList<>(prefix);
        firstClosed(directory)
                .ifPresent(closed -> command.addAll(List.of(
                        "unshare", "--mount", "/bin/sh", "-ec", OPEN_WAY, closed.toString(), directory.toString())));
        command.addAll(List.of("/bin/sh", "-ec", PREPARE, String.valueOf(UID), dockerfile));
        command.addAll(BuildCommands.enterNamespaces(UID, UID, cache));
        command.addAll(BuildCommands.buildah(UID, cache));
        command.add("Dockerfile");
        var builder = new ProcessBuilder(command)
                .directory(sandbox.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().clear();
        builder.environment().put("PATH", BuildCommands.SYSTEM_PATH);
        if (await(builder.start()) != 0) {
            var lines = Files.readAllLines(log);
            throw new IOException(String.join(
                    "\n", lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size())));
        }
        var image = new ImageDirectory(name ->
                Files.newInputStream(sandbox.resolve(BuildCommands.LAYOUT).resolve(name)));
        for (int layer = image.config().diffIds().size() - 1; layer >= 0; layer--) {
            image.openLayer(layer).close();
        }
    }

    /** Returns the outermost ancestor that other users cannot enter, such as {@code /root}. */
    private static Optional<Path> firstClosed(Path directory) throws IOException {
        for (int depth = 1; depth < directory.getNameCount(); depth++) {
            var ancestor = Path.of("/").resolve(directory.subpath(0, depth));
            if (!Files.getPosixFilePermissions(ancestor).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return Optional.of(ancestor);
            }
        }
        return Optional.empty();
    }

    private static int await(Process process) throws IOException, InterruptedException {
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("It did not finish in %d minutes.".formatted(TIMEOUT.toMinutes()));
            }
            return process.exitValue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
