package io.moorage.agent.runtime.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ContainerId;
import io.moorage.api.TaskInfoBuilder;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskStep;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.PreparationStep;
import io.moorage.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginStepsTest {
    @TempDir
    private Path directory;

    private ExtendedRuntime agent;

    private static final class Waiting implements PreparationStep {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final Semaphore gate = new Semaphore(0);
        Duration limit = Duration.ofHours(1);

        @Override
        public String name() {
            return "wait";
        }

        @Override
        public Duration timeLimit() {
            return limit;
        }

        @Override
        public Result prepare(Task task) throws InterruptedException {
            task.progress().accept("Half\ndone.");
            gate.acquire();
            return Result.NONE;
        }

        @Override
        public void cleanup(ContainerId id) {
            calls.add("cleanup");
        }

        @Override
        public void recover(List<ContainerConfig> known) {
            calls.add("recover " + known.size());
        }
    }

    @BeforeEach
    void start() {
        agent = FakeRuntime.in(directory).recover(List.of());
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    private static TaskInfoBuilder task() {
        return ExtendedRuntime.shell(":")
                .settings(TaskSettings.NONE.withSteps(List.of(new TaskStep("wait", new TreeMap<>()))));
    }

    @Test
    void shouldFailOnlyTheTaskWhoseStepHangs() throws ExtensionException {
        var step = new Waiting();
        step.limit = Duration.ofNanos(1);
        agent.put(step);

        assertThat(agent.failure(task())).contains("step 'wait' took more than 0 s", "Half done.");
        assertThat(step.calls).endsWith("cleanup");
        assertThat(directory.resolve("extensions/steps")).isEmptyDirectory();
        agent.events.started(agent.launch(ExtendedRuntime.shell(":")));
    }

    @Test
    void shouldReplaceAPluginDuringItsStepAndLetTheNewVersionCleanUp() throws ExtensionException {
        var first = new Waiting();
        var second = new Waiting();
        agent.put(first);
        var id = agent.launch(task());
        Await.until("the step waits", first.gate::hasQueuedThreads);

        agent.put(second);
        first.gate.release();
        agent.events.started(id);
        agent.runtime.signal(id, 15);

        agent.events.exited(id);
        assertThat(second.calls).containsExactly("recover 1", "cleanup");
    }

    @Test
    void shouldRejectAMissingStepAndASecondOneOfTheSameName() throws ExtensionException {
        assertThat(agent.failure(task())).contains("this agent has no step 'wait'");

        agent.put(new Waiting());
        assertThatThrownBy(() -> agent.extensions.put("other", List.of(new Waiting())))
                .hasMessageContaining("already provides step 'wait'");
    }
}
