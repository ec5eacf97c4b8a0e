package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backfills and runs with parameters. */
class ManualRunsTest extends CronScenario {

    private static final String THREE_DAYS = "{'from':'2025-12-29','to':'2025-12-31'}";

    @BeforeEach
    void createJob() {
        create(
                "a",
                "'schedule':'5 1 * * *','scheduleTimeZone':'Europe/Berlin','environmentVariables':[{'name':'A','value':'1'}]");
    }

    @Test
    void shouldBackfillEachSlotWithItsDependentJobs() {
        depend("child", "'parents':['a']");
        assertThat(SchedulerHost.json(post("backfill/a", THREE_DAYS))
                        .get("slots")
                        .asInt())
                .isEqualTo(3);
        for (long day = -3; day < 0; day++) {
            assertThat(drain("a")).containsExactly(day * 1440 + 5);
            assertThat(minute(onlyTask("child"), "MOORAGE_ROOT_RUN_TIME")).isEqualTo(day * 1440 + 5);
            succeed("child");
        }
        assertThat(drain("a")).isEmpty();
    }

    @Test
    void shouldNotSkipAScheduledRunDuringABackfill() {
        post("backfill/a", THREE_DAYS);
        onlyTask("a");
        host.advance(Duration.ofMinutes(5));
        assertThat(drain("a")).containsExactly(-4315L, 5L, -2875L, -1435L);
    }

    @Test
    void shouldRejectAnOverlappingBackfillAndCancelTheRest() {
        post("backfill/a", THREE_DAYS);
        onlyTask("a");
        assertThat(post("backfill/a", THREE_DAYS).body().toUtf8()).contains("overlaps");
        assertThat(status("DELETE", "backfill/a")).isEqualTo(204);
        assertThat(drain("a")).hasSize(1);
        assertThat(history("a", "count")).containsExactly("2");
    }

    @Test
    void shouldLimitTheBackfillsOfAJob() {
        for (int year = 2000; year <= 2020; year++) {
            assertThat(post("backfill/a", THREE_DAYS.replace("2025", "" + year)).status())
                    .isEqualTo(year < 2020 ? 200 : 400);
        }
    }

    @Test
    void shouldPassParametersToOneRunAndItsRetries() {
        post("run/a", "{'parameters':{'A':'two $words'},'arguments':'-v'}");
        end(onlyTask("a"), TaskState.TASK_FAILED);
        host.outage(MINUTE);
        assertThat(onlyTask("a").info().command().environment()).containsEntry("A", "two $words");
        assertThat(onlyTask("a").info().command().value()).isEqualTo("run a -v");
        succeed("a");
        post("run/a", "{}");
        assertThat(onlyTask("a").info().command().environment()).containsEntry("A", "1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backfill/a | {'from':'yesterday','to':'2025-12-31'}                | must be a date or time
            backfill/a | {'from':'2025-02-30','to':'2025-12-31'}               | must be a date or time
            backfill/a | {'from':'2025-12-31'}                                 | must not be empty
            backfill/a | {'from':'2025-12-31','to':'2025-12-01'}               | must not be before
            backfill/a | {'from':'2027-01-01','to':'2027-01-02'}               | no past slot
            backfill/a | {'from':'2025-12-01 03:00','to':'2025-12-01T04:00Z'}  | from 2025-12-01T02:00:00Z to 2025-12-01T04:00:00Z
            backfill/a | {'from':'1971-01-01','to':'2025-12-31'}               | more than 10000 slots
            backfill/a | {'from':'1960-01-01','to':'1960-12-31'}               | no past slot
            backfill/b | {}                                                    | not found
            run/a      | {'params':{}}                                         | Unknown field
            run/a      | {'parameters':{'A B':'1'}}                            | Invalid parameter
            run/a      | {'parameters':{'MESOS_TASK_ID':'1'}}                  | Invalid parameter
            """)
    void shouldRejectBadInput(String path, String body, String message) {
        var response = post(path, body);
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.body().toUtf8()).contains(message);
        assertThat(launched("a")).isEmpty();
    }
}
