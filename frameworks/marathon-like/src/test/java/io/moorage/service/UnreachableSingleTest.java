package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.task.CutOffStop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replacement of an only instance waits for an agent that is cut off. */
class UnreachableSingleTest extends FormatScenario {
    private static final String WORKER = "'image':'worker'";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'image':'w'|0|30",
                "'image':'w','lostAfter':'1m'|60|90",
                "'image':'w','scale':{'min':1,'max':1,'cpus':'70%'}|0|30",
                "'containers':{'c':{'image':'w'}}|0|30"
            })
    void shouldWaitUntilTheAgentHasStoppedIt(String fields, String label, int seconds) {
        start(fields);
        assertThat(host.live().getFirst().info().labels()).containsEntry(CutOffStop.LABEL, label);

        loseTheAgent();
        pass(seconds - 1);
        assertThat(replacements()).isZero();
        assertThat(explained()).contains("The replacement waits until");

        pass(3);
        assertThat(replacements()).isOne();
    }

    @Test
    void shouldWaitAlthoughTheInstanceWasKilled() {
        start(WORKER);
        loseTheAgent();

        send("DELETE", "/v2/apps/web/tasks", "", 200);
        pass(28);
        assertThat(replacements()).isZero();

        pass(4);
        assertThat(replacements()).isOne();
    }

    @Test
    void shouldWaitAgainUnderANewLeader() {
        start(WORKER);
        loseTheAgent();

        host.outage(Duration.ofMinutes(10));
        pass(28);
        assertThat(replacements()).isZero();

        pass(4);
        assertThat(replacements()).isOne();
    }

    @Test
    void shouldReplaceSeveralInstancesAndAppsAtOnce() {
        start(WORKER + ",'instances':2");
        send("POST", "/v2/apps", "{'id':'old','cmd':'x'}", 201);
        pass(2);
        assertThat(host.live()).noneMatch(task -> task.info().labels().containsKey(CutOffStop.LABEL));

        loseTheAgent();
        pass(2);

        assertThat(replacements()).isEqualTo(3);
    }

    @Test
    void shouldTellTheAgentOfAChangeThatRestartsNothing() {
        start(WORKER + ",'instances':2");
        assertThat(orders()).isEmpty();

        run(WORKER, 200);
        pass(2);
        assertThat(orders()).isNotEmpty().containsOnly("0");
        pass(60);
        assertThat(orders()).containsExactly("0");

        run(WORKER + ",'lostAfter':'never'", 200);
        assertThat(orders()).containsExactly("never");
    }

    private List<String> orders() {
        return host.takeCalls().stream()
                .filter(SchedulerCall.MessageExecutor.class::isInstance)
                .map(call -> CutOffStop.fromMessage(((SchedulerCall.MessageExecutor) call).data()))
                .map(stop -> stop.orElseThrow().text())
                .toList();
    }

    private void loseTheAgent() {
        var first = host.agentIds().getFirst();
        host.addAgent("spare", 64, 100_000, Map.of());
        host.agentDown(first);
    }

    private int replacements() {
        return host.agentIds().stream()
                .filter(host::up)
                .mapToInt(agent -> host.tasksOn(agent).size())
                .sum();
    }
}
