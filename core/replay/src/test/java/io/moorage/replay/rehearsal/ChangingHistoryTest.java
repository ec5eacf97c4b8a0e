package io.moorage.replay.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.offset;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Histories in which agents come and go, or tasks are interrupted. */
class ChangingHistoryTest {
    private static final Map<String, Double> AGENT = Map.of("cpus", 4.0, "mem", 4096.0);

    @Test
    void shouldCountAReplacedAgentOnceAndABriefOneNotAtAll() {
        var scenario = new Histories(2)
                .change(95, "agent", "brief", AGENT)
                .change(100, "agent", "brief", Map.of())
                .change(490, "agent", "new", AGENT)
                .change(500, "agent", "a0", Map.of())
                .job("ml", 8, 1, 600, 60)
                .scenario();

        assertThat(scenario.agents()).isEqualTo(2);
        assertThat(scenario.withAgents(1).replay().all().meanSeconds()).isCloseTo(30, offset(1.0));
        assertThat(Fidelity.of(scenario, Optional.empty(), scenario.replay()).approximations())
                .anyMatch(note -> note.startsWith("1 agents left"));
    }

    @Test
    void shouldRemoveANamedAgentAfterThoseOfOtherSizes() {
        var scenario = new Histories(1)
                .change(0, "agent", "small", Map.of("cpus", 2.0, "mem", 4096.0))
                .terms("{'constraints': ['hostname:IS:a0']}")
                .job("ml", 1, 1, 1, 60)
                .scenario();

        assertThat(scenario.withAgents(1).replay().all().started()).isOne();
    }

    @Test
    void shouldReportAnEvictedInstanceThatFindsNoRoom() {
        var outcome = new Histories(2)
                .change(100, "agent", "a1", Map.of())
                .service(2, 4, 1, 900, "running")
                .scenario()
                .replay();

        assertThat(outcome.all().neverStarted()).isOne();
    }

    @Test
    void shouldReplayAnEvictedRunThatWasNotRepeated() {
        var history = new Histories(1).launchedAt(1);
        history.add(1, history.task("batch", "ml", 4, 1, 100, "evicted"));

        assertThat(history.scenario().replay().utilization().get("cpus")).isGreaterThan(0.95);
    }

    @Test
    void shouldNameARoleThatTheReplayGetsWrong() {
        var history = new Histories(30)
                .launchedAt(1)
                .job("etl", 100, 1, 1, 100)
                .launchedAt(61)
                .job("ml", 1, 1, 1, 10)
                .build();
        var scenario = new Scenario(history);

        assertThat(Fidelity.of(scenario, Optional.of(Outcome.recorded(history)), scenario.replay())
                        .verdict())
                .contains("matches")
                .endsWith("differ by more: ml.");
    }

    @Test
    void shouldRejectAMisspelledResource() {
        var scenario = new Histories(1).job("ml", 1, 1, 1, 60).scenario();

        assertThatThrownBy(() -> scenario.withQuota("ml", Map.of("limit.cpu", 1.0)))
                .hasMessageContaining("no resource 'cpu'");
    }
}
