package io.moorage.testkit.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Stable;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract tests that every isolator must pass. Extend this class in the isolator's tests. */
@Stable
public abstract class IsolatorContract extends ExtensionContract<Isolator> {
    private static final int CONCURRENT_CONTAINERS = 16;

    /** Creates the contract. */
    protected IsolatorContract() {}

    @Test
    void shouldTakeATaskThroughItsLifeCycleInEachRuntime() throws IOException {
        var isolator = start();
        for (var runtime : runtimes()) {
            var config = prepare(isolator, launch(runtime));
            var process = new ProcessBuilder("sleep", "60").start();
            try {
                isolator.isolate(config.containerId(), process.pid());
                assertThat(isolator.watch(config.containerId()))
                        .as("An idle task violates no limit")
                        .isEmpty();
            } finally {
                process.destroyForcibly().onExit().join();
                finish(isolator, config);
            }
            checkReleased(isolator, config);
        }
    }

    @Test
    void shouldIgnoreContainersThatItDidNotPrepare() {
        var older = launch(TaskRuntime.PROCESS).config();
        var unknown = launch(TaskRuntime.PROCESS).config();
        var isolator = start(older);
        for (var config : List.of(older, unknown)) {
            isolator.grow(config.containerId(), Limits.NONE);
            assertThat(isolator.watch(config.containerId()))
                    .as("Installing an isolator must not kill idle tasks")
                    .isEmpty();
            finish(isolator, config);
            checkReleased(isolator, config);
        }
    }

    @Test
    void shouldTolerateRepeatedCalls() {
        var isolator = start();
        for (var runtime : runtimes()) {
            var launch = launch(runtime);
            prepare(isolator, launch);
            prepare(isolator, launch);
            finish(isolator, launch.config());
            finish(isolator, launch.config());
            checkReleased(isolator, launch.config());
        }
    }

    @Test
    void shouldRecoverRunningContainersAndReleaseTheOthers() {
        for (var runtime : runtimes()) {
            var crashed = start();
            var running = prepare(crashed, launch(runtime));
            var exited = prepare(crashed, launch(runtime));
            var statistics = Set.copyOf(crashed.usage(running.containerId()).keySet());
            var files = stateFiles(running);

            var restarted = start(running);

            assertThat(restarted.usage(running.containerId()).keySet())
                    .as("recover() must resume the statistics of running containers")
                    .isEqualTo(statistics);
            assertThat(stateFiles(running))
                    .as("recover() must keep the files of running containers")
                    .isEqualTo(files);
            checkReleased(restarted, exited);
            finish(restarted, running);
            checkReleased(restarted, running);
        }
    }

    @Test
    void shouldServeContainersConcurrently() throws InterruptedException, ExecutionException {
        var isolator = start();
        var calls = new ArrayList<Callable<ContainerConfig>>();
        for (var runtime : runtimes()) {
            Stream.generate(() -> launch(runtime))
                    .limit(CONCURRENT_CONTAINERS)
                    .forEach(launch -> calls.add(() -> {
                        finish(isolator, prepare(isolator, launch));
                        return launch.config();
                    }));
        }
        try (var threads = Executors.newCachedThreadPool()) {
            for (var finished : threads.invokeAll(calls)) {
                checkReleased(isolator, finished.get());
            }
        }
    }

    private static ContainerConfig prepare(Isolator isolator, Launch launch) {
        checkApplicable(launch, isolator.prepare(launch));
        return launch.config();
    }

    private static void finish(Isolator isolator, ContainerConfig config) {
        var id = config.containerId();
        assertThat(isolator.processes(id).orElse(List.of()))
                .as("The container has no processes")
                .isEmpty();
        isolator.destroy(id);
        assertThat(isolator.limitation(id)).as("An idle task reached no limit").isEmpty();
        isolator.cleanup(id);
    }

    private void checkReleased(Isolator isolator, ContainerConfig config) {
        var rule = "cleanup() and recover() must release terminated containers";
        assertThat(isolator.usage(config.containerId())).as(rule).isEmpty();
        assertThat(stateFiles(config)).as(rule).isEmpty();
    }

    /** Returns the files in the state directory that are named after the container. */
    private List<Path> stateFiles(ContainerConfig config) {
        var named = Pattern.compile(config.containerId().value() + "(?![0-9])").asPredicate();
        try (var files = Files.walk(stateDirectory())) {
            return files.filter(file -> named.test(file.toString())).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
