package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUsers;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The installations that engine tasks keep in their default directories; see {@code supervisor.sh}. Users control these
 * directories, so one is removed with the rights of its user. Blocks; thread-safe.
 */
public final class EngineInstallations {
    private static final Logger LOG = LoggerFactory.getLogger(EngineInstallations.class);
    private static final int PER_USER_MAX = 64;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A starting task touches the marker before it tests for it. So it is either noticed here, or waits for the lock and installs again. */
    private static final String REMOVE = """
            exec 9<"$0.lock" && flock -n 9 && mv "$0/.installed" "$0/.removing" || exit 1
            [ -n "$(find "$0/.removing" -mmin +2)" ] || { mv "$0/.removing" "$0/.installed"; exit 1; }
            rm -rf "$0"
            """;

    /** {@code base} is the home or temporary directory, whose owner is the user. */
    private record Installation(Path base, Path directory, long bytes) {}

    private final HostUsers users;
    private final Path passwd;
    private final Path temporary;
    private final Map<Path, Installation> known = new ConcurrentHashMap<>();

    /** Each is tried once between two measurements. */
    private final Set<Path> tried = ConcurrentHashMap.newKeySet();

    public EngineInstallations(HostUsers users, Path passwd, Path temporary) {
        this.users = users;
        this.passwd = passwd;
        this.temporary = temporary;
    }

    /** Finds the installations and returns their size. Each is measured once. */
    public long measure() {
        known.keySet().removeIf(directory -> !Files.exists(marker(directory)));
        try (var homeless = Files.newDirectoryStream(temporary, "moorage-engines-*")) {
            for (var cache : homeless) {
                if (Files.isDirectory(cache, LinkOption.NOFOLLOW_LINKS)) {
                    find(cache, "");
                }
            }
            Files.readAllLines(passwd, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> line.split(":", -1))
                    .filter(entry -> entry.length > 5 && entry[5].matches("/\\p{Print}+"))
                    .forEach(entry -> find(Path.of(entry[5]), ".cache/moorage/engines"));
        } catch (IOException e) {
            LOG.debug("Cannot list engine installations: {}", e.toString());
        }
        tried.clear();
        return known.values().stream().mapToLong(Installation::bytes).sum();
    }

    private void find(Path base, String cache) {
        // The name DIRECTORY/. cannot be a pipe, which would block.
        try (var entries = Files.list(base.toRealPath().resolve(cache).resolve("."))) {
            for (var directory : entries.map(Path::normalize)
                    .filter(entry -> Files.exists(marker(entry)))
                    .limit(PER_USER_MAX)
                    .toList()) {
                if (!known.containsKey(directory) && directory.equals(directory.toRealPath())) {
                    try (var files = Files.find(
                            directory, Integer.MAX_VALUE, (file, attributes) -> attributes.isRegularFile())) {
                        known.put(
                                directory,
                                new Installation(
                                        base.toRealPath(),
                                        directory,
                                        files.mapToLong(file -> file.toFile().length())
                                                .sum()));
                    }
                }
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.trace("No engine installations in '{}': {}", base, e.toString());
        }
    }

    /** Removes the least recently started installation on the disk of the path that no task uses, and returns whether it did. */
    public boolean removeOne(Path disk) {
        return known.values().stream()
                .filter(one -> !tried.contains(one.directory()))
                .sorted(Comparator.comparingLong(
                        one -> marker(one.directory()).toFile().lastModified()))
                .anyMatch(one -> remove(one, disk));
    }

    private boolean remove(Installation installation, Path disk) {
        var directory = installation.directory();
        try {
            if (!Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(disk, "unix:dev"))
                    || !tried.add(directory)
                    || isInUse(directory)) {
                return false;
            }
            var command = List.of("/bin/sh", "-c", REMOVE, directory.toString());
            var builder = users.ownerOf(installation.base()).map(user -> user.process(command));
            var self = Files.getOwner(Path.of("/proc/self"));
            if (builder.isEmpty()
                    && !(self.equals(Files.getOwner(installation.base(), LinkOption.NOFOLLOW_LINKS))
                            && self.equals(Files.getOwner(directory)))) {
                return false;
            }
            var process = builder.orElseGet(() -> new ProcessBuilder(command))
                    .directory(new File("/"))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                tried.addAll(known.keySet()); // The agent has other ways to free space, which must not wait longer.
            } else if (process.exitValue() == 0) {
                LOG.info("Removed unused engine installation '{}' to free disk space.", directory);
                known.remove(directory);
                return true;
            }
        } catch (IOException e) {
            tried.add(directory);
            LOG.warn("Cannot remove engine installation '{}': {}", directory, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** The supervisor of an engine task, on any agent of this host, has a link to the installation in its working directory. */
    private static boolean isInUse(Path directory) throws IOException {
        try (var processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (var process : processes) {
                var home = process.resolve("cwd/.engine/home");
                if (Files.exists(home) && Files.isSameFile(home, directory)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static Path marker(Path directory) {
        return directory.resolve(".installed");
    }
}
