package io.moorage.workload.offer;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalarDeciderTest extends DeciderContract<Sizes> {
    @Override
    protected Decider<Sizes> decider() {
        return new ScalarDecider<>(sizes -> sizes, sizes -> RoleClaim.DEFAULT);
    }

    @Override
    protected Sizes work() {
        return new Sizes(2, 100, 10);
    }

    @Override
    protected AgentOffer good() {
        return offering(2, 100, 10);
    }

    @Override
    protected AgentOffer bad() {
        return offering(1.999, 100, 10);
    }

    private static AgentOffer offering(double cpus, double mem, double disk) {
        return Agents.agent(Agents.offer("o", "a", Resources.of(cpus, mem, disk), Map.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "1.999, 100, 10, CPUS, 'agent ''a.host'' (a) offers 1.999 cpus, but the task needs 2'",
        "2, 99, 9, MEMORY, 'agent ''a.host'' (a) offers 99 MiB of memory, but the task needs 100'",
        "2, 100, 9, DISK, 'agent ''a.host'' (a) offers 9 MiB of disk, but the task needs 10'"
    })
    void shouldNameTheFirstLack(double cpus, double mem, double disk, Verdict.Reason reason, String sentence) {
        var no = (Verdict.No) decider().decide(work(), offering(cpus, mem, disk));
        assertThat(no.reason()).isEqualTo(reason);
        assertThat(no.sentence()).isEqualTo(sentence);
        assertThat(no.missing()).as("a small part is missing").isBetween(0.0001, 0.11);
    }
}
