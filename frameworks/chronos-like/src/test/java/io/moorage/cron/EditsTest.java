package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Editing a job never causes, repeats or drops a run. */
class EditsTest extends CronScenario {

    @Test
    void shouldNotRunPastSlotsOfANewSchedule() {
        create("a", "'schedule':'30 * * * *'");
        host.advance(Duration.ofSeconds(310));
        create("a", "'schedule':'*/5 * * * *','missedRuns':'all','epsilon':'PT1H'");
        assertThat(drain("a")).isEmpty();
        host.advance(Duration.ofMinutes(5));
        assertThat(drain("a")).containsExactly(10L);
    }

    @Test
    void shouldKeepThePhaseOfAnIntervalWithoutAStart() {
        create("a", "'schedule':'R//PT10M'");
        succeed("a");
        host.advance(Duration.ofMinutes(4));
        create("a", "'schedule':'R//PT10M','mem':64");
        assertThat(drain("a")).isEmpty();
        host.advance(Duration.ofMinutes(6));
        assertThat(drain("a")).containsExactly(10L);
        create("a", "'schedule':'R//PT20M'");
        assertThat(drain("a")).isEmpty();
    }

    @Test
    void shouldKeepTheWaitingLastRunOfAFinishedSchedule() {
        create("a", "'schedule':'R1/2026-01-01T00:01:00Z/PT1M'");
        host.advance(MINUTE);
        assertThat(post("iso8601", job("a").toString()).status()).isEqualTo(204);
        assertThat(drain("a")).containsExactly(1L);
    }

    @Test
    void shouldKeepTheScheduleWhenAClientWritesBackAStaleCopy() {
        create("a", "'schedule':'R5/2026-01-31T10:00:00Z/P1M'");
        host.outage(Duration.ofDays(31));
        var stale = job("a").toString();
        host.outage(Duration.ofDays(31));
        assertThat(post("iso8601", stale).status()).isEqualTo(204);
        assertThat(job("a").get("schedule").asText()).isEqualTo("R3/2026-03-31T10:00:00.000Z/P1M");
    }

    @Test
    void shouldKeepQueuedAndOverdueRunsWhenThePoliciesChange() {
        create("a", EVERY_MINUTE + ",'overlap':'queue','missedRuns':'all'");
        host.settle(130);
        host.outage(Duration.ofMinutes(3));
        create("a", "'schedule':'@yearly'");
        assertThat(drain("a")).containsExactly(1L, 2L, 3L, 4L, 5L);
    }
}
