package io.moorage.batch;

import static io.moorage.batch.model.JobLimits.JOBS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.SchedulerCall;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The framework at its limit of jobs. Filling it takes seconds, so each test checks several things. */
class SharedLimitsTest {
    private final BatchHost batch = new BatchHost(1);

    @Test
    void shouldKeepAReserveForOtherTenantsAndExpireOnlyAsManyOldJobsAsItMust() {
        batch.addAgent("a1", 1);
        IntStream.range(0, 3).forEach(number -> batch.submit(job("red", number, "")));
        batch.runAll();
        IntStream.range(3, JOBS_MAX).forEach(number -> batch.submit(job("red", number, "")));
        var rejected = batch.request("POST", "", job("red", JOBS_MAX, ""));
        assertThat(rejected.status()).isEqualTo(422);
        assertThat(rejected.body().toUtf8()).contains("The limit of 10000 jobs has been reached.");

        batch.world().advance(Duration.ofDays(8));
        batch.submit(job("red", JOBS_MAX, ""));
        assertThat(IntStream.range(0, 3).map(number -> batch.request("GET", "/red-" + number, "").status()))
                .containsExactlyInAnyOrder(404, 200, 200);

        // The first two replace the remaining old jobs.
        IntStream.range(0, 500).forEach(number -> batch.submit(job("blue", number, "")));
        assertThat(batch.request("POST", "", job("blue", 500, "")).status()).isEqualTo(422);
        batch.submit(job("green", 0, ""));
        assertThat(batch.get("").path("jobs")).hasSize(10_499);
        assertThat(batch.get("?jobs=false").path("jobs")).isEmpty();
        assertThat(batch.world()
                        .get("/moorage/v1/explain/work/batch/")
                        .path("limits")
                        .toString())
                .contains("10499 jobs exist, and the limit is 10000");
    }

    @Test
    void shouldServeTheEndOfAFullQueueAndDeleteItInBatchesThatTheMasterAccepts() {
        for (int number = 0; number < JOBS_MAX - 2; number++) {
            var obstacle = number % 2 == 0 ? ",'disk':" + (20_000 + number) : ",'constraints':[['rack','LIKE','a']]";
            batch.submit(job("red", number, obstacle + ",'leaseSeconds':60"));
        }
        batch.submit(job("red", JOBS_MAX - 2, ""));
        batch.submit(job("red", JOBS_MAX - 1, ""));
        batch.world().restart();
        batch.addAgent("a1", 1);

        assertThat(batch.start()).containsExactly("red-9998", "red-9999");
        assertThat(batch.world().sharing().demands()).hasSize(JOBS_MAX - 2);
        assertThat(batch.get("/red-1").path("why").toString()).contains("does not meet constraint");
        assertThat(batch.get("/red-9997").path("why").toString()).contains("only the first 1000 waiting jobs");

        batch.world().takeCalls();
        batch.world().advance(Duration.ofSeconds(61));

        assertThat(mostDeletesInOneTurn()).isBetween(1, 1_500);
        assertThat(batch.get("").path("jobs")).hasSize(2);
        assertThat(batch.world().committed().keySet()).noneMatch(key -> key.contains("red-1"));
    }

    @Test
    void shouldDeleteOverSeveralTurnsTheJobsThatBecameDueDuringAnOutage() {
        batch.addAgent("a1", 1000);
        IntStream.range(0, 600).forEach(number -> batch.submit(job("red", number, ",'forgetAfterSeconds':60")));
        batch.runAll();
        batch.world().takeCalls();

        batch.world().outage(Duration.ofMinutes(2));
        batch.world().advance(Duration.ofSeconds(1));

        assertThat(mostDeletesInOneTurn()).isEqualTo(1_500);
        assertThat(batch.world().committed()).isEmpty();
    }

    /** Each turn sets its timer before it writes. */
    private int mostDeletesInOneTurn() {
        int most = 0;
        int deletes = 0;
        for (var call : batch.world().takeCalls()) {
            deletes = call instanceof SchedulerCall.Delete ? deletes + 1 : 0;
            most = Math.max(most, deletes);
        }
        return most;
    }

    private static String job(String role, int number, String more) {
        return "{'id':'%s-%d','role':'%s','command':'run','array':1,'cpus':0.1,'mem':16%s}"
                .formatted(role, number, role, more);
    }
}
