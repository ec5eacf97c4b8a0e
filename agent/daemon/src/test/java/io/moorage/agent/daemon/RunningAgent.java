package io.moorage.agent.daemon;

import io.moorage.agent.daemon.http.HostView;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.ExecutorTimeouts;
import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.DiscoveryInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Ranges;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.endpoints.ProcessLog;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.testing.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An agent as the recorded one was, a master that has it run tasks, and a client of its port. */
final class RunningAgent implements AutoCloseable {
    static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final SortedMap<String, Number> USED = new TreeMap<>(
            Map.of("cpus_user_time_secs", 0.5, "cpus_system_time_secs", 0.25, "mem_rss_bytes", 142_278_656L));

    final ProcessLog log;
    private final FakeContainerizer containers = new FakeContainerizer();
    private final FakeMaster master = new FakeMaster();
    private final Agent agent;
    private final long version;

    /** @param directory all that it writes is below it, sandboxes in {@code data/work} */
    RunningAgent(Path directory) throws Exception {
        log = ProcessLog.into(directory.resolve("log/agent.log"));
        var settings = new AgentSettings(
                directory.resolve("data"),
                directory.resolve("data/work"),
                List.of(master.address()),
                new AgentSettings.Address("127.0.0.1", 0),
                false,
                "localhost",
                "127.0.0.1",
                Resources.of(16, 16_384, 10_240).with(Resources.PORTS, Ranges.of(31_000, 32_000)),
                new TreeMap<>(),
                new TreeMap<>(),
                "0.1",
                AgentSettings.MASTER_SILENCE_DEFAULT,
                Optional.empty(),
                Optional.empty(),
                false,
                SandboxRetention.DEFAULT,
                ExecutorTimeouts.DEFAULT);
        agent = Agent.start(
                settings, containers, HealthWatch.none(), new HostView(() -> pid -> USED, TreeMap::new, log), "boot-1");
        version = master.admit().agentVersion();
    }

    /** Returns when it runs. */
    ContainerConfig launch(FrameworkId framework, String id, Map<String, String> labels) throws Exception {
        return launch(framework, id, labels, Optional.empty());
    }

    /** Returns when it runs. */
    ContainerConfig launch(
            FrameworkId framework, String id, Map<String, String> labels, Optional<DiscoveryInfo> discovery)
            throws Exception {
        var task = new TaskInfo(
                new TaskId(id),
                id,
                FakeMaster.AGENT,
                Resources.of(0.1, 32, 0),
                CommandInfo.shell("sleep 1000", Map.of()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(labels),
                discovery,
                Optional.empty(),
                Optional.empty(),
                TaskLimits.NONE,
                Optional.empty(),
                Blob.EMPTY,
                List.of(),
                Collections.emptySortedMap(),
                List.of(),
                List.of(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Optional.empty(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                Optional.empty(),
                false,
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty());
        return launch(framework, List.of(task));
    }

    /** Launches a task group, and returns the container of its first member when all run. */
    ContainerConfig launchGroup(FrameworkId framework, String... ids) throws Exception {
        var executor = ExecutorInfo.builtIn(new ExecutorId(ids[0] + "-executor"), Resources.of(0.1, 32, 0));
        var group = Stream.of(ids).map(TaskId::new).toList();
        return launch(
                framework,
                group.stream()
                        .map(id -> TaskInfo.builder(id, FakeMaster.AGENT)
                                .name(id.value())
                                .resources(Resources.of(0.1, 32, 0))
                                .command(CommandInfo.shell("sleep 1000", Map.of()))
                                .executor(Optional.of(executor))
                                .group(group)
                                .build())
                        .toList());
    }

    /** Sends a message as the master. */
    void receive(ToAgent message) {
        master.say(message);
    }

    private ContainerConfig launch(FrameworkId framework, List<TaskInfo> tasks) throws Exception {
        var task = tasks.getFirst();
        var terms = LaunchTerms.of(
                new Role("trace"),
                new FrameworkInfo(
                                "bg",
                                "root",
                                List.of(new Role("trace")),
                                Duration.ZERO,
                                Set.of(FrameworkCapability.MULTI_ROLE),
                                "",
                                "")
                        .ofPrincipal(Optional.of("bg-principal")));
        master.say(new ToAgent.Launch(
                framework,
                version,
                tasks,
                terms,
                task.executor().map(ExecutorInfo::executorId).stream().toList()));
        acknowledge(TaskState.TASK_RUNNING, tasks.size());
        return containers.running.values().stream()
                .filter(config -> config.task().taskId().equals(task.taskId()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns when the agent has forgotten it. */
    void end(ContainerConfig container) throws Exception {
        containers.end(container.containerId(), new ExitStatus.Exited(0));
        acknowledge(TaskState.TASK_FINISHED, 1);
        Await.until(
                "the agent has removed the task",
                () -> agent.image()
                        .task(container.frameworkId(), container.task().taskId()),
                Optional::isEmpty);
    }

    private void acknowledge(TaskState wanted, int tasks) throws Exception {
        var reached = new HashSet<TaskId>();
        while (reached.size() < tasks) {
            for (var update : master.hear(ToMaster.StatusUpdates.class).updates()) {
                master.say(new ToAgent.Acknowledge(
                        update.frameworkId(),
                        update.status().taskId(),
                        update.status().uuid().orElseThrow()));
                if (update.status().state() == wanted) {
                    reached.add(update.status().taskId());
                }
            }
        }
    }

    /** Launches task "t" of a new executor and returns the executor's environment. */
    Map<String, String> launchExecutor(String framework) throws Exception {
        var info =
                ExecutorInfo.process(new ExecutorId("e"), Resources.of(1, 64, 0), CommandInfo.shell("run", Map.of()));
        var task = TaskInfo.builder(new TaskId("t"), FakeMaster.AGENT)
                .resources(Resources.of(1, 32, 0))
                .executor(Optional.of(info))
                .data(Blob.utf8("abc"))
                .build();
        var terms = LaunchTerms.of(
                Role.DEFAULT, new FrameworkInfo(framework, "", List.of(Role.DEFAULT), Duration.ZERO, Set.of(), "", ""));
        master.say(new ToAgent.Launch(
                new FrameworkId(framework), version, List.of(task), terms, List.of(info.executorId())));
        master.hear(ToMaster.LaunchAccepted.class);
        return containers.running.values().stream()
                .filter(config -> config.frameworkId().value().equals(framework))
                .findFirst()
                .orElseThrow()
                .environment();
    }

    AgentImage image() {
        return agent.image();
    }

    URI uri(String target) {
        return URI.create("http://127.0.0.1:%d%s".formatted(agent.httpPort(), target));
    }

    /** @param headers names and values in turn */
    HttpResponse<String> get(String target, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(uri(target));
        return HTTP.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }

    HttpResponse<String> call(String json) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(uri("/api/v1"))
                        .header("content-type", "application/json")
                        .POST(BodyPublishers.ofString(json))
                        .build(),
                BodyHandlers.ofString());
    }

    @Override
    public void close() throws Exception {
        agent.close();
        log.close();
        master.close();
    }
}
