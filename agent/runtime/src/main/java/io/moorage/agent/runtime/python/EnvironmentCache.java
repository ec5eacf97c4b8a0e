package io.moorage.agent.runtime.python;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.cache.AgentCache;
import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The installed environments of an agent. An environment {@code NAME} is complete if the file {@code NAME.installed} exists. That
 * file has its size and its Python, and its time is that of the last launch. Blocks; thread-safe.
 */
public final class EnvironmentCache extends AgentCache<Boolean> {
    private static final String RECORD = ".installed";

    EnvironmentCache(Path directory) {
        super(directory);
    }

    void recover(Map<ContainerId, Path> running) {
        running.forEach(this::retain);
        recovered();
    }

    void retain(ContainerId user, Path environment) {
        pin(user, () -> Stream.of(name(environment)));
    }

    /** Runs the installation unless the environment can be used. */
    void provide(Path environment, Work install) throws IOException, InterruptedException {
        fill(name(environment), () -> use(environment), true, any -> true, install);
    }

    /** Returns whether an environment is complete and its Python is still the host's, and records its use. */
    boolean use(Path environment) throws IOException {
        try {
            var lines = Files.readAllLines(record(environment));
            Files.setLastModifiedTime(record(environment), FileTime.from(Instant.now()));
            return lines.size() == 2 && lines.getLast().equals(python(environment));
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /** Makes a user's installation read-only, and moves it into place. */
    void add(Path installed, Optional<HostUser> user, Path environment) throws IOException {
        var taken = temporary();
        var replaced = temporary();
        try {
            Files.move(installed, taken, StandardCopyOption.ATOMIC_MOVE);
            var text = ReadOnlyTree.seal(taken, user) + "\n" + python(taken) + "\n";
            withdraw(name(environment), replaced);
            Files.move(taken, environment, StandardCopyOption.ATOMIC_MOVE);
            Files.move(Files.writeString(taken, text), record(environment), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            discard(taken);
            discard(replaced);
        }
    }

    @Override
    protected List<Entry> entries() {
        return names().filter(name -> name.matches("[0-9a-f]+"))
                .map(name -> new Entry(
                        name, bytes(path(name)), record(path(name)).toFile().lastModified()))
                .toList();
    }

    @Override
    protected void forget(String name) throws IOException {
        Files.deleteIfExists(record(path(name)));
    }

    private static long bytes(Path environment) {
        try {
            return Long.parseLong(
                    Files.readString(record(environment)).lines().findFirst().orElse(""));
        } catch (IOException | NumberFormatException incomplete) {
            return 0;
        }
    }

    /** An upgrade of the host can point {@code python3} to another version, for which the packages were not built. */
    private static String python(Path environment) throws IOException {
        return environment.resolve("bin/python").toRealPath().toUri().toString();
    }

    private static Path record(Path environment) {
        return environment.resolveSibling(name(environment) + RECORD);
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
