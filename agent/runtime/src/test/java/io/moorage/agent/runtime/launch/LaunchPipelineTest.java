package io.moorage.agent.runtime.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.RecordingContainerizer;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaunchPipelineTest {
    private static final ContainerId ID = new ContainerId("c");
    private static final Duration PACE = Duration.ofMillis(5);

    @TempDir
    private Path directory;

    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    private final List<String> reports = new CopyOnWriteArrayList<>();
    private final List<String> ended = new CopyOnWriteArrayList<>();
    private final Semaphore gate = new Semaphore(0);
    private Duration grace = Duration.ofMinutes(1);
    private LaunchPipeline pipeline;

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private class Step implements LaunchStep {
        private final String name;
        private final Work work;

        Step(String name, Work work) {
            this.name = name;
            this.work = work;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Change prepare(StepContext context) throws IOException, InterruptedException {
            context.progress(() -> name + " waits.");
            work.run();
            return config -> {
                var environment = new TreeMap<>(config.environment());
                environment.merge("STEPS", name, String::concat);
                return config.withEnvironment(environment);
            };
        }

        @Override
        public ContainerEvent ended(StepContext context, ContainerEvent event) throws InterruptedException {
            ended.add(name);
            return event;
        }
    }

    @AfterEach
    void close() {
        gate.release(10);
        pipeline.close();
    }

    private void launch(List<List<LaunchStep>> stages) {
        start(stages, List.of());
        pipeline.launch(container());
    }

    private void start(List<List<LaunchStep>> stages, List<ContainerConfig> known) {
        pipeline = new LaunchPipeline(
                List.of(new RecordingContainerizer(heard::add)),
                stages,
                UnstartedContainers.in(directory.resolve("unstarted")),
                new LaunchPipeline.Timing(PACE, PACE, grace));
        pipeline.recover(known, event -> {
            if (event instanceof ContainerEvent.Progress progress) {
                reports.add(progress.message());
            } else {
                heard.add(event);
            }
        });
    }

    private ContainerConfig container() {
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a")).build();
        return new ContainerConfig(
                ID, new FrameworkId("f"), task, directory.resolve("runs/c").toString(), new TreeMap<>(), "");
    }

    private void restart(LaunchStep step) {
        pipeline.close();
        start(List.of(List.of(step)), List.of(container()));
    }

    private <T> T next(Class<T> type) throws InterruptedException {
        var next = heard.poll(1, TimeUnit.MINUTES);
        assertThat(next).isInstanceOf(type);
        return type.cast(next);
    }

    private Step quick(String name) {
        return new Step(name, () -> {});
    }

    @Test
    void shouldRunTheStepsOfAStageTogetherAndApplyTheirChangesInOrder() throws InterruptedException {
        launch(List.of(List.of(new Step("a", gate::acquire), new Step("b", gate::acquire)), List.of(quick("c"))));
        Await.until(
                "both wait",
                () -> gate.getQueueLength() == 2 && reports.contains("Preparing (a, b): a waits. b waits."));

        gate.release(2);

        assertThat(next(ContainerConfig.class).environment()).containsEntry("STEPS", "abc");
    }

    @Test
    void shouldLaunchOnTheCallersThreadIfNoStepBlocks() {
        launch(List.of(List.of(new CpuCapStep())));

        assertThat(heard).singleElement().isInstanceOf(ContainerConfig.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldCleanUpInReverseAndNeverStartAfterAKillInAnyStep(int blocked) throws InterruptedException {
        launch(IntStream.range(0, 3)
                .mapToObj(i -> List.<LaunchStep>of(i == blocked ? new Step("" + i, gate::acquire) : quick("" + i)))
                .toList());
        Await.until("the step waits", gate::hasQueuedThreads);

        pipeline.signal(ID, 15);

        assertThat(next(ContainerEvent.Exited.class).exit()).isEqualTo(new ExitStatus.Signalled(15));
        assertThat(String.join("", ended)).isEqualTo("210".substring(2 - blocked));
        assertThat(heard).isEmpty();
    }

    @Test
    void shouldNotStartIfAStepSucceedsAlthoughItWasKilled() throws InterruptedException {
        launch(List.of(List.of(new Step("a", gate::acquireUninterruptibly))));
        Await.until("the step waits", gate::hasQueuedThreads);

        pipeline.signal(ID, 9);
        gate.release();

        next(ContainerEvent.Exited.class);
        assertThat(ended).containsExactly("a");
    }

    @Test
    void shouldStopTheOtherStepsAndNameTheOneThatThrows() throws InterruptedException {
        var broken = new Step("b", () -> {
            throw new NoClassDefFoundError("Missing");
        });
        launch(List.of(List.of(new Step("a", gate::acquire), broken), List.of(quick("c"))));

        var message = next(ContainerEvent.Failed.class).sentence();

        assertThat(message).contains("step 'b' failed", "Missing");
        assertThat(directory.resolve("runs/c/stderr")).hasContent(message);
        assertThat(ended).containsExactly("b", "a");
    }

    @Test
    void shouldFailAtTheTimeLimitAndCleanUpAHungStepWhenItReturns() throws InterruptedException {
        grace = PACE;
        var hung = new Step("hung", gate::acquireUninterruptibly) {
            @Override
            public Optional<Duration> timeLimit() {
                return Optional.of(Duration.ZERO);
            }
        };
        launch(List.of(List.of(quick("a")), List.of(hung)));

        assertThat(next(ContainerEvent.Failed.class).sentence()).contains("step 'hung' took more than 0 s");
        assertThat(ended).containsExactly("a");

        gate.release();
        Await.until("it has cleaned up", () -> ended.equals(List.of("a", "hung")));
    }

    @Test
    void shouldReportTheEndAndRunTheOtherCleanUpsIfOneThrows() throws InterruptedException {
        var broken = new Step("b", gate::acquire) {
            @Override
            public ContainerEvent ended(StepContext context, ContainerEvent event) {
                throw new IllegalStateException("broken");
            }
        };
        launch(List.of(List.of(quick("a")), List.of(broken)));
        Await.until("the step waits", gate::hasQueuedThreads);

        pipeline.signal(ID, 15);

        next(ContainerEvent.Exited.class);
        assertThat(ended).containsExactly("a");
    }

    @Test
    void shouldCleanUpAndPrepareAgainAfterARestartButStartOnlyOnce() throws IOException, InterruptedException {
        launch(List.of(List.of(new Step("a", gate::acquire))));
        var leftover = Files.createDirectories(directory.resolve("runs/c/half"));
        Await.until("the step waits", gate::hasQueuedThreads);

        restart(quick("a"));
        Await.until("the leftovers are removed", () -> Files.notExists(leftover));
        assertThat(ended).containsExactly("a");
        assertThat(heard).isEmpty();
        pipeline.resume();
        assertThat(next(ContainerConfig.class).environment()).containsEntry("STEPS", "a");

        restart(quick("a"));
        pipeline.resume();
        pipeline.signal(ID, 15);
        assertThat(next(Integer.class)).as("the runtime has the container").isEqualTo(15);
        assertThat(ended).containsExactly("a");
    }

    @Test
    void shouldKillATaskThatWaitsToBePreparedAgain() throws InterruptedException {
        launch(List.of(List.of(new Step("a", gate::acquire))));
        restart(quick("a"));

        pipeline.signal(ID, 15);

        assertThat(next(ContainerEvent.Exited.class).exit()).isEqualTo(new ExitStatus.Signalled(15));
    }

    @Test
    void shouldNotPrepareAKilledTaskAgain() throws InterruptedException {
        grace = PACE;
        launch(List.of(List.of(new Step("a", gate::acquireUninterruptibly))));
        Await.until("the step waits", gate::hasQueuedThreads);
        pipeline.signal(ID, 15);
        next(ContainerEvent.Exited.class);

        restart(quick("a"));
        pipeline.signal(ID, 9);

        assertThat(next(Integer.class)).as("the runtime reports its end").isEqualTo(9);
    }

    @Test
    void shouldLeaveTheOutcomeToTheNextRunWhenTheAgentStops() {
        launch(List.of(List.of(new Step("a", gate::acquire))));
        Await.until("the step waits", gate::hasQueuedThreads);

        pipeline.close();

        assertThat(gate.hasQueuedThreads()).isFalse();
        assertThat(heard).isEmpty();
    }
}
