package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Metric;
import io.moorage.workload.launch.Evictions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RevocableTest {
    private final EngineHost engine = new EngineHost();

    @ParameterizedTest
    @ValueSource(strings = {"'revocable': true", "'components': {'worker': {'revocable': true}}"})
    void shouldRestartOnlyTheWorkersAsRevocable(String fields) {
        engine.start("");
        assertThat(engine.host.get(EngineHost.PATH + "/c").toString()).doesNotContain("revocable");
        var head = engine.task("head-0");

        engine.start(fields);

        assertThat(engine.task("head-0")).isSameAs(head);
        assertThat(revocable()).hasSize(2).allMatch(name -> name.startsWith("worker-"));
        assertThat(engine.task("worker-0").info().resources().nonRevocable().byName())
                .containsOnlyKeys("ports");
    }

    @Test
    void shouldLeaveWorkersWithVolumesRegular() {
        engine.start(
                "'revocable': true, 'components': {'data': {'command': 'x', 'after': ['head'], 'scalable': true, 'volume': 8}}");

        assertThat(engine.names()).contains("data-0");
        assertThat(revocable()).containsExactly("worker-0", "worker-1");
    }

    @Test
    void shouldReplaceAnEvictedWorkerAtOnceAndUseRegularResourcesAfterThreeEvictions() {
        engine.start("'revocable': true");
        for (var state : List.of(TaskState.TASK_KILLED, TaskState.TASK_GONE, TaskState.TASK_LOST)) {
            assertThat(revocable()).contains("worker-1");
            engine.host.advance(Duration.ofSeconds(5));
            engine.host.evict(engine.task("worker-1").info().taskId(), state);
            assertThat(engine.host.io().metrics()).map(Metric::value).containsExactly(1.0);
            engine.host.restart();
            engine.host.offer();
        }
        engine.converge();

        assertThat(engine.field("/state")).isEqualTo("READY");
        assertThat(engine.field("/message")).isEmpty();
        assertThat(revocable()).containsExactly("worker-0");
        assertThat(engine.host.get(EngineHost.PATH + "/c").path("tasks").toString())
                .contains("\"revocable\":false,\"evictions\":3");

        engine.scale(1, "");
        engine.converge();
        engine.scale(2, "");
        engine.converge();
        assertThat(revocable()).containsExactly("worker-0", "worker-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'revocable': 'yes' | true or false
            'components': {'head': {'revocable': true}} | Only a scalable component
            'components': {'worker': {'revocable': true, 'volume': 8}} | persistent volume cannot be revocable
            'revocable': true, 'components': {'worker': {'volume': 8}} | without a persistent volume
            """)
    void shouldRejectWhatCannotBeEvicted(String fields, String message) {
        var response = engine.submit(fields);

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("/revocable", message);
    }

    @Test
    void shouldIgnoreEarlyEvictionsAndReturnToIdleResourcesIfNoRegularOnesCome() {
        engine.host.agentIds().forEach(agent -> engine.host.reclaim(agent, Resources.of(4, 0, 0)));
        engine.start("'revocable': true, 'components': {'worker': {'count': 1, 'cpus': 4.25}}");
        for (int runSeconds : List.of(5, 4, 5, 5)) {
            engine.host.advance(Duration.ofSeconds(runSeconds));
            engine.host.evict(engine.task("worker-0").info().taskId(), TaskState.TASK_KILLED);
            engine.host.offer();
        }

        engine.host.settle(9);
        assertThat(engine.names()).containsExactly("head-0");
        assertThat(engine.field("/message")).contains(Evictions.sentence(3));
        engine.host.settle(7);
        engine.host.restart();

        assertThat(revocable()).containsExactly("worker-0");
        assertThat(engine.field("/evictions")).isEqualTo("3");
        engine.host.evict(engine.task("worker-0").info().taskId(), TaskState.TASK_KILLED);
        assertThat(engine.field("/evictions")).isEqualTo("4");
    }

    private List<String> revocable() {
        return engine.names().stream()
                .filter(name -> engine.task(name).info().resources().anyRevocable())
                .toList();
    }
}
