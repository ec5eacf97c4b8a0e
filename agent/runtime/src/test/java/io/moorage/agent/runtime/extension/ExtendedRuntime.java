package io.moorage.agent.runtime.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.contract.Events;
import io.moorage.agent.runtime.fetch.Fetchers;
import io.moorage.agent.runtime.fetch.FetchingContainerizer;
import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/** A runtime with extensions, wired as in an agent. Plugins are put before {@link #recover}, or at any later time. */
public final class ExtendedRuntime implements AutoCloseable {
    public final Events events = new Events();
    public final AgentExtensions extensions;
    public final PluginIsolation plugins;
    public final Containerizer runtime;
    public final List<ContainerConfig> launched = new ArrayList<>();
    private final Path directory;

    public ExtendedRuntime(Path directory, Duration timeout, Function<Isolator, Containerizer> inner) {
        this.directory = directory;
        extensions = new AgentExtensions(directory, timeout, Duration.ofMillis(10));
        plugins = new PluginIsolation(extensions, HostUsers.named());
        runtime = new FetchingContainerizer(
                plugins.attach(inner.apply(plugins.prepared())),
                Fetchers.withoutCache(timeout, Map.of()),
                HostUsers.named());
    }

    public ExtendedRuntime recover(List<ContainerConfig> known) {
        runtime.recover(known, events);
        plugins.recovered().join();
        return this;
    }

    public void put(AgentExtension extension) throws ExtensionException {
        extensions.put(extension.name(), List.of(extension));
    }

    /** Installs an isolator that only prepares. */
    public void put(String name, Function<Launch, Preparation> prepare) throws ExtensionException {
        put(new Isolator() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Preparation prepare(Launch launch) {
                return prepare.apply(launch);
            }
        });
    }

    public static TaskInfoBuilder shell(String line) {
        return TaskInfo.builder(new TaskId("task"), new AgentId("agent"))
                .resources(Resources.of(0.1, 64, 0))
                .command(CommandInfo.shell(line, Map.of()));
    }

    public ContainerId launch(TaskInfoBuilder builder) {
        return launch(builder, "");
    }

    /** Launches a container whose ID, and so the name of its sandbox, has a prefix. */
    public ContainerId launch(TaskInfoBuilder builder, String prefix) {
        var unique = UUID.randomUUID().toString();
        var id = new ContainerId(prefix + unique);
        var task = builder.build();
        var environment = new TreeMap<>(task.command().environment());
        environment.putIfAbsent("PATH", "/usr/bin:/bin");
        launched.add(new ContainerConfig(
                id, new FrameworkId("f"), task, sandbox(id).toString(), environment, unique.replace("-", "")));
        runtime.launch(launched.getLast());
        return id;
    }

    public Path sandbox(ContainerId id) {
        return directory.resolve("sandboxes").resolve(id.value());
    }

    /** Runs a task to its successful exit and returns its output. */
    public List<String> output(TaskInfoBuilder task) throws IOException {
        var id = launch(task);
        assertThat(events.exited(id).exit())
                .as(Files.readString(sandbox(id).resolve("stderr")))
                .isEqualTo(new ExitStatus.Exited(0));
        return Files.readAllLines(sandbox(id).resolve("stdout"));
    }

    /** Returns why a task did not start, which must also be in its sandbox. */
    public String failure(TaskInfoBuilder task) {
        var id = launch(task);
        var message = events.failed(id).sentence();
        assertThat(sandbox(id).resolve("stdout")).isEmptyFile();
        assertThat(sandbox(id).resolve("stderr")).hasContent(message);
        return message;
    }

    @Override
    public void close() {
        runtime.close();
        extensions.close();
    }
}
