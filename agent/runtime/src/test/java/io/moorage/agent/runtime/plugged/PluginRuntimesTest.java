package io.moorage.agent.runtime.plugged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.RuntimeFeatures;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import io.moorage.testing.Await;
import io.moorage.testkit.runtime.Events;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginRuntimesTest {
    private static final ContainerId ID = new ContainerId("c");

    @TempDir
    Path directory;

    private final Events events = new Events();
    private final List<RuntimeStatus> advertised = new CopyOnWriteArrayList<>();
    private volatile Function<Isolation, Isolation> additions = Function.identity();
    private volatile boolean ofTeam;
    private PluginRuntimes runtimes;

    /** Starts every container at once, and ends it at any signal. */
    private static class FakeRuntime implements Containerizer {
        final List<ContainerConfig> launched = new CopyOnWriteArrayList<>();
        final Set<String> features;
        String name = "fake";
        volatile ContainerListener listener;

        FakeRuntime(String... features) {
            this.features = Set.of(features);
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Set<String> features() {
            return features;
        }

        @Override
        public void recover(List<ContainerConfig> known, ContainerListener next) {
            listener = next;
            known.forEach(config -> next.on(new ContainerEvent.Started(config.containerId(), 0, "")));
        }

        @Override
        public void launch(ContainerConfig config) {
            launched.add(config);
            listener.on(new ContainerEvent.Started(config.containerId(), 0, ""));
        }

        @Override
        public void signal(ContainerId id, int signal) {
            listener.on(new ContainerEvent.Exited(id, new ExitStatus.Signalled(signal), ""));
        }

        @Override
        public void remove(ContainerId id) {}

        @Override
        public void close() {}
    }

    @BeforeEach
    void create() {
        runtimes = create(Await.TIMEOUT);
    }

    private PluginRuntimes create(Duration timeout) {
        var isolator = new Isolator() {
            @Override
            public String name() {
                return "test";
            }

            @Override
            public Preparation prepare(Launch launch) {
                return additions.apply(launch.unchanged());
            }
        };
        var created = new PluginRuntimes(new PreparedLaunches(isolator, TaskNames.Source.NONE, id -> ofTeam), timeout);
        created.subscribe(states -> {
            advertised.clear();
            advertised.addAll(states);
        });
        return created;
    }

    @Test
    void shouldGiveARuntimeTheAdditionsOfIsolators() {
        var runtime = new FakeRuntime(RuntimeFeatures.IMAGE, RuntimeFeatures.MOUNTS, "cap-drop");
        additions = none -> none.withVariable("SECRET", "s")
                .withMount(new Mount(directory.toString(), "data", true))
                .withDockerOption("cap-drop", "ALL");
        install("p", runtime);
        runtimes.recover(List.of(), events);

        runtimes.launch(config(ID));
        events.started(ID);

        var prepared = runtime.launched.getFirst();
        var container = prepared.task().container().orElseThrow();
        assertThat(prepared.environment()).containsEntry("SECRET", "s").doesNotContainKey("PATH");
        assertThat(container.volumes())
                .containsExactly(new ContainerInfo.Volume(directory.toString(), "/mnt/mesos/sandbox/data", true));
        assertThat(container.parameters()).containsExactly(new ContainerInfo.Parameter("cap-drop", "ALL"));
        assertThat(advertised)
                .containsExactly(new RuntimeStatus("fake", true, "", List.of("cap-drop", "image", "mounts")));
    }

    @ParameterizedTest
    @CsvSource({
        "team, cannot confine the tasks of teams",
        "option, does not support cap-drop",
        "mount, does not support mounts",
        "prefix, cannot apply an isolator's wrapper"
    })
    void shouldKeepATaskFromARuntimeThatWouldIgnoreItsRestrictions(String restriction, String cause) {
        var runtime = new FakeRuntime(RuntimeFeatures.IMAGE);
        ofTeam = restriction.equals("team");
        additions = none -> switch (restriction) {
            case "option" -> none.withDockerOption("cap-drop", "ALL");
            case "mount" -> none.withMount(Mount.masking("/secret"));
            case "prefix" -> none.withCommandPrefix(List.of("jail"));
            default -> none;
        };
        install("p", runtime);
        runtimes.recover(List.of(), events);

        runtimes.launch(config(ID));

        assertThat(events.failed(ID).sentence()).contains(cause);
        assertThat(runtime.launched).isEmpty();
    }

    @Test
    void shouldHandRunningTasksToTheNextVersionAndKeepAKillUntilThen() {
        var first = install("p", new FakeRuntime(RuntimeFeatures.IMAGE));
        runtimes.recover(List.of(), events);
        runtimes.launch(config(ID));
        events.started(ID);
        assertThat(runtimes.removalProblem("p")).isPresent();

        first.close();
        assertThat(advertised).isEmpty();
        runtimes.signal(ID, 9);
        var late = new ContainerId("late");
        runtimes.launch(config(late));
        assertThat(events.failed(late).sentence()).contains("runtime 'fake' is not loaded");
        install("p", new FakeRuntime(RuntimeFeatures.IMAGE));

        assertThat(events.exited(ID).exit()).isEqualTo(new ExitStatus.Signalled(9));
        assertThat(events.of(ID)).hasSize(2);
        assertThat(runtimes.removalProblem("p")).isEmpty();
    }

    @Test
    void shouldFailOnlyTheTaskWhoseLaunchThrowsOrHangs() {
        runtimes = create(Duration.ofSeconds(2));
        install("p", new FakeRuntime(RuntimeFeatures.IMAGE) {
            @Override
            public void launch(ContainerConfig config) {
                switch (config.containerId().value()) {
                    case "throws" -> throw new NoSuchMethodError("gone");
                    case "hangs" ->
                        assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
                    default -> super.launch(config);
                }
            }
        });
        runtimes.recover(List.of(), events);

        List.of("throws", "hangs", "c").forEach(id -> runtimes.launch(config(new ContainerId(id))));

        assertThat(events.failed(new ContainerId("throws")).sentence()).contains("failed in launch()", "gone");
        assertThat(events.failed(new ContainerId("hangs")).sentence()).contains("did not return from launch()");
        events.started(ID);
    }

    @ParameterizedTest
    @CsvSource({"docker, reserved or invalid", "Big Name, reserved or invalid", "fake, plugin 'p' already provides"})
    void shouldRejectARuntimeWithoutANameOfItsOwn(String name, String cause) {
        install("p", new FakeRuntime());
        var other = new FakeRuntime();
        other.name = name;

        assertThatThrownBy(() -> install("q", other)).hasMessageContaining(cause);
    }

    private RuntimeExtension install(String pluginId, Containerizer runtime) {
        var extension = runtimes.extension(pluginId, runtime);
        extension.open(new ExtensionContext(directory.toString()));
        assertThat(extension.problem()).isEmpty();
        extension.activate();
        return extension;
    }

    private ContainerConfig config(ContainerId id) {
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .resources(Resources.of(1, 32, 0))
                .container(Optional.of(new ContainerInfo(
                        "app", ContainerInfo.Network.HOST, List.of(), List.of(), List.of(), false, false)))
                .settings(TaskSettings.NONE.withRuntime(Optional.of("fake")))
                .build();
        return new ContainerConfig(
                id,
                new FrameworkId("f"),
                task,
                directory.resolve("sandboxes/" + id.value()).toString(),
                new TreeMap<>(Map.of("PATH", "/bin")),
                "00");
    }
}
