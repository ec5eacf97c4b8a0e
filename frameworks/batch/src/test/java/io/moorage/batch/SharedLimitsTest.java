package io.moorage.batch;

import static io.moorage.batch.model.JobLimits.JOBS_MAX;
import static io.moorage.batch.model.JobLimits.STEPS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.SchedulerCall;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The framework at its limit of jobs. Filling it takes seconds, so one test checks all that happens there. */
@Tag("slow")
class SharedLimitsTest {
    private static final String SCHEDULED = ",'env':{'MOORAGE_RUN_TIME':'1'}";

    private final BatchHost batch = new BatchHost(1);

    @Test
    void shouldServeAFullQueueAndThenAdmitOnlyReplacementsAndOtherTenants() {
        // given three old jobs, and a full queue of which only the last job fits
        batch.addAgent("a1", 1);
        IntStream.range(0, 3).forEach(number -> batch.submit(job("red", number, "")));
        batch.runAll();
        submitStepsThatFitNowhere("red", JOBS_MAX - 4);
        batch.world().advance(Duration.ofSeconds(1));
        batch.submit(job("red", 3, SCHEDULED));
        batch.world().restart();

        assertThat(batch.start()).containsExactly("red-3");
        assertThat(batch.world().sharing().demands()).hasSize(JOBS_MAX - 4);
        assertThat(batch.get("/red-w0--s1").path("why").toString()).contains("does not meet constraint");
        assertThat(batch.get("/red-w9--s1").path("why").toString()).contains("only the first 1000 waiting jobs");
        var rejected = batch.request("POST", "", job("red", 4, ""));
        assertThat(rejected.status()).isEqualTo(422);
        assertThat(rejected.body().toUtf8()).contains("The limit of 10000 jobs has been reached.");

        // A small tenant has a reserve.
        submitStepsThatFitNowhere("blue", 500);
        assertThat(batch.request("POST", "", job("blue", 0, "")).status()).isEqualTo(422);
        batch.submit(job("green", 0, ""));
        assertThat(batch.get("").path("jobs")).hasSize(4 + 50 + 3 + 1);
        assertThat(batch.get("?jobs=false").path("jobs")).isEmpty();
        assertThat(batch.world()
                        .get("/moorage/v1/explain/work/batch/")
                        .path("limits")
                        .toString())
                .contains("10501 jobs exist, and the limit is 10000");
        IntStream.range(0, 3).forEach(number -> batch.request("DELETE", "/blue-w" + number, ""));
        batch.request("DELETE", "/green-0", "");

        // Only as many old jobs expire as must.
        batch.world().advance(Duration.ofDays(8));
        batch.submit(job("red", 4, ""));
        assertThat(IntStream.range(0, 3)
                        .map(number ->
                                batch.request("GET", "/red-" + number, "").status()))
                .containsExactlyInAnyOrder(404, 200, 200);

        // The run of a schedule waits for room, and makes room a minute after its end.
        batch.submit(job("red", 5, ""));
        batch.submit(job("red", 6, ""));
        assertThat(batch.request("POST", "", job("red", 7, SCHEDULED)).status()).isEqualTo(409);
        batch.live("red-3").forEach(task -> batch.exit(task, 0));
        batch.world().advance(Duration.ofSeconds(61));
        batch.submit(job("red", 7, SCHEDULED));
        assertThat(batch.request("GET", "/red-3", "").status()).isEqualTo(404);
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

    @Test
    void shouldCancelOverSeveralTurnsTheJobsWhoseLeasesEndTogether() {
        // The large jobs exhaust the records of a turn, and the small ones its leases.
        IntStream.range(0, 20)
                .forEach(number -> batch.submit(
                        "{'id':'large-%d','command':'run','array':20000,'leaseSeconds':60}".formatted(number)));
        IntStream.range(0, 300).forEach(number -> batch.submit(job("red", number, ",'leaseSeconds':60")));
        batch.world().takeCalls();

        batch.world().advance(Duration.ofSeconds(61));

        assertThat(mostDeletesInOneTurn()).isLessThan(3 * 320);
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

    /** Each step counts as a job. Half of them are too large, each by another amount, and the others have a constraint. */
    private void submitStepsThatFitNowhere(String role, int count) {
        for (int from = 0; from < count; from += STEPS_MAX) {
            var steps = IntStream.range(from, Math.min(count, from + STEPS_MAX))
                    .mapToObj(number -> "{'name':'s%d','command':'run',%s}"
                            .formatted(
                                    number % STEPS_MAX,
                                    number % 2 == 0
                                            ? "'disk':" + (20_000 + number)
                                            : "'constraints':[['rack','LIKE','a']]"))
                    .collect(Collectors.joining(","));
            batch.submit("{'id':'%s-w%d','role':'%s','cpus':0.1,'steps':[%s]}"
                    .formatted(role, from / STEPS_MAX, role, steps));
        }
    }

    private static String job(String role, int number, String more) {
        return "{'id':'%s-%d','role':'%s','command':'run','array':1,'cpus':0.1,'mem':16%s}"
                .formatted(role, number, role, more);
    }
}
