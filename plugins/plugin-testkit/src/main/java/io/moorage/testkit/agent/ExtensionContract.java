package io.moorage.testkit.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The fixtures and rules that the contracts of all agent extensions share. The extension's real code
 * runs on this host, but its results are only inspected: nothing is mounted and Docker is not needed.
 *
 * @param <E> the extension point
 */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Stable
public abstract class ExtensionContract<E extends AgentExtension> {
    private final List<E> opened = new ArrayList<>();
    private Path directory = Path.of("");
    private int launches;

    ExtensionContract() {}

    /** Returns a new, unconfigured instance of the extension under test. */
    protected abstract E create();

    /** Returns the settings with which each instance is configured. May write files to {@link #directory}. */
    protected Map<String, String> settings() throws IOException {
        return Map.of();
    }

    /** Adds what the extension needs in a task, such as a label or a network. */
    protected TaskInfo customize(TaskInfo task) {
        return task;
    }

    /** Returns the runtimes whose tasks the extension must accept. */
    protected Set<TaskRuntime> runtimes() {
        return EnumSet.allOf(TaskRuntime.class);
    }

    /** Returns a temporary directory for the current test. */
    protected final Path directory() {
        return directory;
    }

    /**
     * Creates, configures and opens an instance as an agent does. All instances of a test share one state directory, so
     * a second call is like a restart after a crash.
     *
     * @param running the containers that an isolator recovers
     */
    protected final E start(ContainerConfig... running) {
        var extension = create();
        try {
            Settings.apply(List.of(extension), settings());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        extension.open(new ExtensionContext(stateDirectory().toString(), directory.toString()));
        opened.add(extension);
        if (extension instanceof Isolator isolator) {
            isolator.recover(List.of(running));
        }
        return extension;
    }

    /**
     * Returns the launch of a new container with one CPU, 128 MiB and an empty sandbox. A Docker task has the user
     * that runs the test, so that an extension can give it files.
     */
    protected final Launch launch(TaskRuntime runtime) {
        var id = "contract-container-" + launches++;
        var image =
                new ContainerInfo("busybox", ContainerInfo.Network.HOST, List.of(), List.of(), List.of(), false, false);
        var task = TaskInfo.builder(new TaskId(id), new AgentId("agent"))
                .name(id)
                .resources(Resources.of(1, 128, 0))
                .command(CommandInfo.shell("sleep 60", Map.of()))
                .container(runtime == TaskRuntime.DOCKER ? Optional.of(image) : Optional.empty())
                .build();
        var config = new ContainerConfig(
                new ContainerId(id),
                new FrameworkId("framework"),
                customize(task),
                subdirectory("sandboxes/" + id).toString(),
                new TreeMap<>(),
                "%032x".formatted(launches));
        return runtime == TaskRuntime.DOCKER
                ? new Launch(config, Limits.of(config.task()), ownId("uid"), Map.of(), List.of(), ownId("gid"))
                : Launch.of(config);
    }

    private OptionalInt ownId(String kind) {
        return OptionalInt.of(attribute(directory, kind));
    }

    private static int attribute(Path path, String name) {
        try {
            return (int) Files.getAttribute(path, "unix:" + name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Checks that the writable mounts of a launch, such as a scratch directory, are the task's alone: its user owns
     * them, and their parent directory keeps out other tasks, also of that user.
     */
    protected final void assertPrivateMounts(Launch launch, Preparation preparation) {
        var sources = accepted(preparation).mounts().stream()
                .filter(mount -> !mount.readOnly())
                .map(mount -> Path.of(mount.hostPath()))
                .toList();
        assertThat(sources).as("The launch must have a writable mount").isNotEmpty();
        for (var source : sources) {
            assertThat(attribute(source, "uid"))
                    .as("launch.uid() must own '%s'", source)
                    .isEqualTo(launch.uid().orElse(attribute(directory, "uid")));
            assertThat(attribute(source, "mode") & 0002)
                    .as("Not everyone may write to '%s'; give it to launch.uid() instead", source)
                    .isZero();
            assertThat(attribute(source.resolveSibling("."), "mode") & 0077)
                    .as("The directory that contains '%s' must have mode 700", source)
                    .isZero();
        }
    }

    /** Returns the result of an accepted launch, or fails with the extension's reason. */
    protected static Preparation.Isolation accepted(Preparation preparation) {
        return switch (preparation) {
            case Preparation.Isolation isolation -> isolation;
            case Preparation.Refused refused ->
                throw new AssertionError(
                        "The launch was rejected: %s If that is intended, override customize() or runtimes()."
                                .formatted(refused.sentence()));
        };
    }

    static void checkApplicable(Launch launch, Preparation preparation) {
        var isolation = accepted(preparation);
        checkVariables(isolation.environment());
        assertThat(isolation.limits())
                .as("Limits may only be tightened; start from launch.unchanged()")
                .isEqualTo(launch.limits().tightened(isolation.limits()));
        if (launch.config().hasImage()) {
            assertThat(isolation.execPrefix())
                    .as("A Docker task fails if it has an exec prefix; check launch.config().hasImage()")
                    .isEmpty();
        }
        isolation
                .mounts()
                .forEach(mount -> assertThat(Path.of(mount.hostPath()))
                        .as("The source of a mount must exist")
                        .exists());
    }

    static void checkVariables(Map<String, String> environment) {
        assertThat(environment.keySet())
                .as("Environment variables need valid names")
                .allMatch(name -> name.matches("[A-Za-z_][A-Za-z0-9_]*"));
    }

    final Path stateDirectory() {
        return subdirectory("state");
    }

    private Path subdirectory(String name) {
        try {
            return Files.createDirectories(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    final void useDirectory(@TempDir Path temporary) {
        directory = temporary;
    }

    @AfterEach
    final void closeExtensions() {
        opened.forEach(AgentExtension::close);
    }

    @Test
    void shouldKeepItsNameAcrossRestarts() {
        assertThat(start().name()).as("The name must be constant").isNotBlank().isEqualTo(start().name());
    }

    @Test
    void shouldBeInstantiableByAnAgent() {
        var type = create().getClass();
        assertThat(type).as("The class must be public").isPublic();
        assertThat(type.getConstructors())
                .as("The class needs a public constructor without arguments")
                .anyMatch(constructor -> constructor.getParameterCount() == 0);
    }
}
