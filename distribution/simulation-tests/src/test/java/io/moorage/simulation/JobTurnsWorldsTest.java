package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Large jobs and gangs behind a stream of small jobs. */
@Tag("slow")
class JobTurnsWorldsTest {
    private final SharedPool pool = new SharedPool(false);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a | 0 | 1 | 'array':1,'cpus':4
            a | 0 | 1 | 'array':1,'cpus':4,'priority':1
            a | 0 | 8 | 'array':8,'gang':true
            a | 0 | 2 | 'array':2,'gang':true,'cpus':3,'constraints':[['hostname','UNIQUE']]
            a | 0 | 2 | 'array':2,'gang':true,'cpus':3,'constraints':[['rack','UNIQUE']]
            a | 5 | 1 | 'array':1,'cpus':4
            a | 5 | 5 | 'array':5,'gang':true
            b | 0 | 1 | 'array':1,'cpus':4
            b | 0 | 8 | 'array':8,'gang':true
            """)
    void shouldGiveALargeJobItsTurn(String role, int limit, int tasks, String fields) {
        if (limit > 0) {
            pool.limit("a", limit);
        }
        startSmallJobs();

        pool.job("large", "'command':'run','role':'%s',%s".formatted(role, fields));

        pool.await("large", tasks, 60);
    }

    @Test
    void shouldGiveALargeCronRunItsTurn() {
        startSmallJobs();

        pool.send(
                CronWatch.CRON,
                "POST",
                "/v1/scheduler/iso8601",
                "{'name':'large','command':'run','schedule':'R1//P1D','cpus':4,'mem':32,'role':'a'}");

        pool.await("large", 1, 60);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'array':1,'cpus':4", "'array':8,'gang':true"})
    void shouldNotStarveALargeJobWithLongTasksOfLowerPriority(String size) {
        for (int i = 0; i < 8; i++) {
            pool.job("small" + i, "'command':'exit 0 %d','array':1000,'concurrency':1".formatted(100 + 23 * i));
        }

        pool.job("large", "'command':'run','priority':1," + size);

        pool.cluster.runUntil(
                "the large job runs",
                Duration.ofMinutes(20),
                () -> !pool.tasks("large").isEmpty());
    }

    @Test
    void shouldBackfillOnlyJobsThatEndBeforeTheGangCanStart() {
        pool.job("first", "'command':'exit 0 99','array':1,'cpus':3,'timeoutSeconds':100");
        pool.job("gang", "'command':'run','array':8,'gang':true");
        pool.run(10);

        pool.job("unlimited", "'command':'exit 0 500','array':1");
        pool.job("long", "'command':'exit 0 500','array':1,'timeoutSeconds':600");
        pool.job("short", "'command':'exit 0 30','array':3,'timeoutSeconds':40");
        pool.job("pair", "'command':'exit 0 30','array':2,'gang':true,'timeoutSeconds':40");
        pool.run(3);

        assertThat(pool.tasks("short")).hasSize(3);
        assertThat(pool.tasks("pair")).hasSize(2);
        pool.await("gang", 8, 90);
    }

    @Test
    void shouldServeGangsOfTheSameMillisecondInTheOrderOfSubmission() {
        pool.job("first", "'command':'exit 0 20','array':8");
        var ids = List.of("z", "m", "a");
        for (var id : ids) {
            var body = "{'id':'%s','command':'exit 0 20','mem':32,'array':8,'gang':true}"
                    .formatted(id)
                    .replace('\'', '"');
            pool.cluster.request(
                    BatchWatch.BATCH,
                    new Request(
                            "POST",
                            "/moorage/v1/batch",
                            Map.of(),
                            Map.of("content-type", "application/json"),
                            Blob.utf8(body)),
                    response -> {});
        }

        ids.forEach(id -> pool.await(id, 8, 22));
    }

    @Test
    void shouldHoldNothingBehindAService() {
        pool.app("svc", "'cpus':1");
        pool.await("svc", 1, 10);
        pool.job("gang", "'command':'run','array':8,'gang':true,'priority':9");
        pool.run(30);

        pool.job("small", "'command':'run','array':7");

        pool.await("small", 7, 2);
    }

    @Test
    void shouldUseNoAttemptForAPreemptedJob() {
        pool.job("array", "'command':'exit 0 60','array':2,'cpus':2,'role':'a'");
        pool.job("gang", "'command':'exit 0 60','array':2,'gang':true,'role':'a'");
        pool.send(
                CronWatch.CRON,
                "POST",
                "/v1/scheduler/iso8601",
                "{'name':'run','command':'exit 0 60','schedule':'R1//P1D','cpus':1,'mem':32,'role':'a','retries':0}");
        pool.await("run", 1, 5);
        pool.preemptForWeb("a", 8);

        pool.app("svc", "'cpus':4,'instances':2");
        pool.await("svc", 2, 55);
        pool.send(SharedPool.SERVICE, "DELETE", "/v2/apps/svc", "");
        pool.limit("web", 0);
        pool.run(90);

        assertThat(pool.send(BatchWatch.BATCH, "GET", "/moorage/v1/batch/array", ""))
                .contains("\"state\":\"succeeded\"");
        assertThat(pool.send(BatchWatch.BATCH, "GET", "/moorage/v1/batch/gang", ""))
                .contains("\"state\":\"succeeded\"");
        assertThat(pool.send(CronWatch.CRON, "GET", "/v1/scheduler/job/run", ""))
                .contains("\"successCount\":1", "\"errorCount\":0");
    }

    /** Keeps every CPU busy with tasks that end at different times. */
    private void startSmallJobs() {
        for (int seconds : new int[] {7, 11, 13}) {
            pool.job("small" + seconds, "'command':'exit 0 %d','array':1000,'role':'a'".formatted(seconds));
            pool.run(2);
        }
        pool.run(20);
    }
}
