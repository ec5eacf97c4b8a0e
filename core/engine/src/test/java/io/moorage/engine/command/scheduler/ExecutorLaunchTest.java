package io.moorage.engine.command.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.FetchUri;
import io.moorage.api.Filters;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.link.ToAgent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecutorLaunchTest {
    private static final ExecutorInfo EXECUTOR = executor(0.5);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1").register();
    private final FakeFramework framework = scene.framework("web");

    @Test
    void shouldChargeAnExecutorOnceAndNameItInOffers() {
        // when
        framework.accept(offer(), task("a", EXECUTOR), task("b", EXECUTOR));
        framework.accept(offer(), task("c", EXECUTOR));

        // then
        assertThat(offer().resources()).isEqualTo(agent.resources().minus(Resources.of(2, 128, 0)));
        assertThat(offer().executorIds()).containsExactly(EXECUTOR.executorId());
        assertThat(agent.heard(ToAgent.Launch.class))
                .extracting(launch -> launch.newExecutors().size())
                .containsExactly(1, 0);
    }

    @Test
    void shouldRejectExecutorsThatDoNotFitOrDiffer() {
        // when
        framework.accept(offer(), task("large", executor(999)), task("a", EXECUTOR), task("differs", executor(1)));

        // then
        assertError("large", "the executor needs");
        assertError("differs", "different ExecutorInfo");
    }

    @Test
    void shouldReuseAnExecutorWhoseCacheFlagAnOlderReleaseDropped() {
        for (boolean cache : List.of(false, true)) {
            var command =
                    EXECUTOR.command().fetching(List.of(new FetchUri("/a", false, true, Optional.empty(), cache)));
            framework.accept(
                    offer(),
                    task("t" + cache, ExecutorInfo.process(EXECUTOR.executorId(), EXECUTOR.resources(), command)));
        }

        assertThat(agent.heard(ToAgent.Launch.class))
                .extracting(launch -> launch.newExecutors().size())
                .containsExactly(1, 0);
    }

    @Test
    void shouldRejectAnInvalidSecretName() {
        // given
        var secrets = new TreeMap<>(Map.of("PASSWORD", new SecretReference("../db", Optional.empty())));

        // when
        framework.accept(
                offer(),
                NewTask.named("a").on(offer()).build().toBuilder()
                        .secrets(secrets)
                        .build());

        // then
        assertError("a", "Invalid secret name '../db'");
    }

    @Test
    void shouldRejectAWholeGroupThatExceedsTheOffer() {
        // given
        var small = NewTask.named("small").on(offer()).build();
        var large = NewTask.named("large").on(offer()).with(agent.resources()).build();
        var group = new SchedulerCall.LaunchGroup(
                ExecutorInfo.builtIn(new ExecutorId("g"), Resources.NONE), List.of(small, large));

        // when
        framework.call(new SchedulerCall.Accept(List.of(offer().id()), List.of(group), Filters.DEFAULT));

        // then
        assertError("small", "Task 'large' needs");
        assertError("large", "Task 'large' needs");
        assertThat(scene.live(agent.id()).uses()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            first   | main | must be init, main or sidecar
            sidecar | init | at least one main task
            """)
    void shouldRejectAGroupWithInvalidKinds(String first, String second, String message) {
        // given
        var tasks = Stream.of(first, second)
                .map(kind -> TaskInfo.builder(new TaskId(kind), agent.id())
                        .resources(Resources.of(0.5, 32, 0))
                        .command(CommandInfo.shell("run", Map.of()))
                        .labels(new TreeMap<>(Map.of(GroupMemberKind.LABEL, kind)))
                        .build())
                .toList();
        var group = new SchedulerCall.LaunchGroup(ExecutorInfo.builtIn(new ExecutorId("g"), Resources.NONE), tasks);

        // when
        framework.call(new SchedulerCall.Accept(List.of(offer().id()), List.of(group), Filters.DEFAULT));

        // then
        assertError(first, message);
        assertError(second, message);
    }

    private void assertError(String task, String message) {
        assertThat(framework.statuses(task)).singleElement().satisfies(status -> {
            assertThat(status.state()).isEqualTo(TaskState.TASK_ERROR);
            assertThat(status.message()).contains(message);
        });
    }

    private Offer offer() {
        return framework.offerOf(agent);
    }

    private TaskInfo task(String id, ExecutorInfo executor) {
        return TaskInfo.builder(new TaskId(id), agent.id())
                .resources(Resources.of(0.5, 32, 0))
                .executor(Optional.of(executor))
                .build();
    }

    private static ExecutorInfo executor(double cpus) {
        return ExecutorInfo.process(new ExecutorId("e"), Resources.of(cpus, 32, 0), CommandInfo.shell("run", Map.of()));
    }
}
