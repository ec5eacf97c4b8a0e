package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.FetchUri;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Fetchers and containers for tests. */
public final class Fetchers {
    private Fetchers() {}

    public static Fetcher withoutCache(Duration stall, Map<String, String> environment) {
        return new Fetcher(new FetchSettings(stall, Path.of("/nonexistent"), 0, Optional.empty(), stall), environment);
    }

    /** Returns a fetcher that takes a container's ID for its role. */
    static Fetcher connected(FetchSettings settings, Map<String, String> environment) {
        var fetcher = new Fetcher(settings, environment);
        fetcher.connect(id -> Optional.of(new Role(id.value())));
        return fetcher;
    }

    static FetchUri cached(String uri) {
        return new FetchUri(uri, false, true, Optional.empty(), true);
    }

    static ContainerConfig container(Path sandbox, List<FetchUri> uris) {
        return container(sandbox, "role", Optional.empty(), uris);
    }

    static ContainerConfig container(Path sandbox, String role, Optional<String> user, List<FetchUri> uris) {
        var command = CommandInfo.shell("true", Map.of("HADOOP_OPTS", "task"))
                .fetching(uris)
                .as(user);
        var task = TaskInfo.process(new TaskId("t"), "t", new AgentId("a"), Resources.NONE, command);
        return new ContainerConfig(
                new ContainerId(role),
                new FrameworkId("f"),
                task,
                sandbox.toString(),
                new TreeMap<>(command.environment()),
                "");
    }

    /** Fetches into a new sandbox below the directory, and returns the sandbox. */
    static Path fetch(Fetcher fetcher, Path directory, String role, Optional<String> user, FetchUri uri)
            throws IOException, InterruptedException {
        var container = container(directory.resolve("run: %41" + UUID.randomUUID()), role, user, List.of(uri));
        var owner = HostUsers.named().fetching(container.task());
        var sandbox = Path.of(container.sandbox());
        Sandbox.create(sandbox, owner);
        fetcher.fetch(container, owner);
        return sandbox;
    }
}
