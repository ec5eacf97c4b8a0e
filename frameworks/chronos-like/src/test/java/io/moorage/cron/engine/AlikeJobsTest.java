package io.moorage.cron.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.cron.engine.HistoryEntry.Reason;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.JobReader;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.HomeRegion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many jobs that are alike in what they need: they cost the time and the memory of one. */
class AlikeJobsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final CronState state = new CronState();
    private final Turn turn = new Turn(new Delivery(NOW, 1, new SchedulerEvent.TimerFired("wake")));

    @Test
    void shouldHoldAlikeJobsAgainstAnOfferOnce() {
        // given
        var placement = new RunPlacement(state, new RunDemand(state, HomeRegion.NONE), turn, List.of());

        // when
        var first = placement.kind(run("a", 0.5));
        var second = placement.kind(run("b", 0.5));
        var larger = placement.kind(run("c", 2));

        // then
        assertThat(first).isEqualTo(second).isNotEqualTo(larger);
    }

    @Test
    void shouldKeepEqualPartsOfJobsOnce() {
        // given
        run("a", 0.5);
        run("b", 0.5);

        // when
        var a = definition("a");
        var b = definition("b");

        // then
        assertThat(a).isNotEqualTo(b);
        assertThat(a.spec().sizes()).isSameAs(b.spec().sizes());
        assertThat(a.policy()).isSameAs(b.policy());
        assertThat(a.labels()).isSameAs(b.labels());
    }

    @Test
    void shouldKeepShorterHistoriesOfManyJobs() {
        // given
        for (int i = 0; i < 20_000; i++) {
            run("j" + i, 0.5);
        }
        var name = new JobName("j7");

        // when
        for (int i = 0; i < 60; i++) {
            state.tell(name, new Missed(NOW, NOW, 1, Reason.CANCELLED));
        }
        state.flush(turn);

        // then
        assertThat(state.history(name).entries()).hasSize(25);
        assertThat(turn.toBatch().calls().stream()
                        .filter(Put.class::isInstance)
                        .map(put -> ((Put) put).key())
                        .filter(key -> key.startsWith("history:")))
                .hasSize(25);
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldRefuseMoreJobsThanItCanListInOneAnswer() {
        // given
        for (int i = 0; i < Commands.JOBS_MAX; i++) {
            run("j" + i, 0.5);
        }
        var commands = new CronEngine(
                        state,
                        Duration.ZERO,
                        new CronSchedulerFactory().describe().framework(),
                        HomeRegion.NONE,
                        true)
                .commands();

        // when, then
        assertThat(commands.put(turn, read("one-more", 0.5), Counters.NONE).orElseThrow())
                .contains("100000 jobs")
                .contains("Delete");
        assertThat(commands.put(turn, read("j7", 2), Counters.NONE)).isEmpty();
    }

    private Run run(String name, double cpus) {
        var job = new Job(read(name, cpus), Progress.from(NOW, Counters.NONE));
        state.put(job);
        return Run.ofSlot(job.name(), NOW, "mark", NOW);
    }

    private JobDefinition definition(String name) {
        return state.job(new JobName(name)).orElseThrow().definition();
    }

    private static JobDefinition read(String name, double cpus) {
        var json = JsonText.object()
                .put("name", name)
                .put("command", "echo " + name)
                .put("schedule", "R/%s/%s".formatted(NOW, Duration.ofHours(1)))
                .put("cpus", cpus);
        if (JobReader.readScheduled(json, NOW) instanceof Result.Ok<JobDefinition> ok) {
            return ok.value();
        }
        throw new AssertionError("It is a good job: " + json);
    }
}
