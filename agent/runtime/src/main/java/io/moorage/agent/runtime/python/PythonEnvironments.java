package io.moorage.agent.runtime.python;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.api.ContainerId;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.HostGrants;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Connects Python environments to an agent's process runtime and disk account. */
public final class PythonEnvironments {
    private final EnvironmentCache cache;
    private final PythonTools tools;
    private final HostUsers users;
    private final boolean available;

    /**
     * Creates the cache without touching its files.
     *
     * @param directory the parent of the directories that the agent's engine gives to tasks
     * @param path the search path of tasks
     */
    public PythonEnvironments(Path directory, Optional<Path> uv, String path, HostUsers users) {
        this.users = users;
        cache = new EnvironmentCache(directory);
        tools = new PythonTools(directory.resolve("tools"), uv);
        available = uv.isPresent() && find("python3", path).isPresent();
    }

    /** Returns the first program of that name in a search path. */
    public static Optional<Path> find(String program, String path) {
        return Stream.of(path.split(":"))
                .filter(directory -> directory.startsWith("/"))
                .map(directory -> Path.of(directory, program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** Returns whether the host has uv and Python. */
    public boolean available() {
        return available;
    }

    public EnvironmentCache cache() {
        return cache;
    }

    public LaunchStep step(Function<ContainerId, Optional<HostGrants>> grants) {
        return new PythonStep(cache, tools, users, grants);
    }

    static Path directoryOf(ContainerConfig container) {
        return Path.of(Objects.requireNonNull(container.environment().get(PythonEnvironment.VARIABLE)));
    }
}
