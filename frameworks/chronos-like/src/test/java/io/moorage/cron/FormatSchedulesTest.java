package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.StartReport;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Response;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The defaults of schedules in the format {@code moorage: 1}, and what the master learns of skipped runs. */
class FormatSchedulesTest extends CronScenario {
    private static final String KIND = "/moorage/v1/workloads/cron";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'0 * * * *'",
                "'R/2025-01-01T00:00:00Z/PT1H'",
                "{'at':'0 * * * *','startWithin':'1d','missedRuns':'all'}"
            })
    void shouldNotRunForATimeBeforeTheJobExisted(String schedule) {
        host.advance(Duration.ofSeconds(27));
        apply(schedule);
        assertThat(drain("a")).isEmpty();
        assertThat(history("a")).isEmpty();

        host.advance(Duration.ofHours(1));
        assertThat(drain("a")).containsExactly(60L);
    }

    @Test
    void shouldLookBackOnlyForAnIntervalInChronosSyntax() {
        host.advance(Duration.ofSeconds(27));
        create("cron", "'schedule':'0 * * * *'");
        create("interval", "'schedule':'R/2026-01-01T00:00:00Z/PT1H'");

        assertThat(drain("cron")).isEmpty();
        assertThat(drain("interval")).containsExactly(0L);
    }

    @Test
    void shouldNotRunForATimeBeforeTheScheduleChanged() {
        apply("'30 * * * *'");
        host.advance(Duration.ofSeconds(310));
        apply("'5 * * * *'");
        assertThat(drain("a")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'0 0 31 2 *'", "'R0//P1D'", "'R3/2025-01-01T00:00:00Z/P1D'"})
    void shouldRejectAScheduleThatCanNeverRun(String schedule) {
        assertThat(put(schedule).body().toUtf8()).contains("/schedule", "would never run");
        apply("'@daily'");
        assertThat(put(schedule).status()).isEqualTo(422);
    }

    @Test
    void shouldAcceptTheFileOfAScheduleThatHasEnded() {
        apply("'R1/2026-01-01T00:01:00Z/P1D'");
        host.advance(MINUTE);
        assertThat(drain("a")).containsExactly(1L);

        assertThat(apply("'R1/2026-01-01T00:01:00Z/P1D'").get("changed").asBoolean())
                .isFalse();
        apply("'R1/2026-01-01T00:05:00Z/P1D'");
        host.advance(Duration.ofMinutes(4));
        assertThat(drain("a")).containsExactly(5L);
    }

    @Test
    void shouldNotListAChronosJobThatCanNeverRunAsScheduled() {
        create("a", "'schedule':'0 0 31 2 *'");
        assertThat(row().get("status").asText()).isEqualTo("suspended");
    }

    @Test
    void shouldMakeUpTheLatestMissedRun() {
        apply("'10,20 * * * *'");
        host.outage(Duration.ofMinutes(50));

        assertThat(row().get("details").has("skipped")).isFalse();
        assertThat(drain("a")).containsExactly(20L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""                                        | latest | 1m
            ,'startWithin':'1m'                       | skip   | 1m
            ,'startWithin':'15m'                      | skip   | 15m
            ,'missedRuns':'skip'                      | skip   | 1m
            ,'startWithin':'15m','missedRuns':'latest' | latest | 15m
            """)
    void shouldKeepALimitOnLatenessAlsoInTheShortenedDefinition(String fields, String missedRuns, String within) {
        apply("{'at':'@daily'%s}".formatted(fields));
        var shown = host.get(KIND + "/a?view=definition");

        assertThat(shown.at("/complete/schedule/missedRuns").asText()).isEqualTo(missedRuns);
        assertThat(shown.at("/complete/schedule/startWithin").asText()).isEqualTo(within);
        assertThat(shown.get("definition").toString()).doesNotContain("suspended");
        assertThat(apply(shown.at("/definition/schedule").toString())
                        .get("changed")
                        .asBoolean())
                .isFalse();
    }

    @Test
    void shouldKeepASuspensionUntilItIsEndedAndThenMakeUpNothing() {
        apply("'10 * * * *'");
        post("iso8601", ((ObjectNode) job("a")).put("disabled", true).toString());

        assertThat(apply("'20 * * * *'").get("warnings").toString()).contains("moor jobs a --resume");
        host.outage(Duration.ofMinutes(50));
        assertThat(drain("a")).isEmpty();

        assertThat(apply("{'at':'20 * * * *','suspended':false}").get("warnings"))
                .isEmpty();
        assertThat(drain("a")).isEmpty();
        host.advance(Duration.ofMinutes(30));
        assertThat(drain("a")).containsExactly(80L);
    }

    @Test
    void shouldReportRunsThatAnOutageSkippedUntilOneSucceedsAndForFiveMinutes() {
        apply("{'at':'10 * * * *','missedRuns':'skip'}");
        host.outage(Duration.ofMinutes(30));
        assertThat(row().at("/details/skipped").asText()).contains("after an outage");

        run("a", TaskState.TASK_FINISHED);
        assertThat(row().get("details").has("skipped")).isTrue();
        host.advance(Duration.ofMinutes(6));
        assertThat(row().get("details").has("skipped")).isFalse();
    }

    @Test
    void shouldReportARunThatIsSkippedWhileTheEarlierOneHangs() {
        apply("'10,20 * * * *'");
        host.advance(Duration.ofMinutes(10));
        onlyTask("a");
        host.advance(Duration.ofMinutes(10));
        assertThat(row().at("/details/skipped").asText()).contains("still active");
        assertThat(row().get("details").has("notifies")).isFalse();

        succeed("a");
        assertThat(row().get("details").has("skipped")).isFalse();
    }

    @Test
    void shouldKeepTheImageOfTheFirstSuccessfulRunUntilTheTaskChanges() {
        var broken = "sha256:" + "a".repeat(64);
        var working = "sha256:" + "b".repeat(64);
        apply("'0 * * * *','retries':0,'image':'app:1'");

        assertThat(runWith(broken, TaskState.TASK_FAILED)).isEqualTo("app:1 NEWEST");
        assertThat(runWith(working, TaskState.TASK_FINISHED)).isEqualTo("app:1 NEWEST");
        host.restart();
        apply("'1 * * * *','retries':0,'image':'app:1'");
        assertThat(runWith(broken, TaskState.TASK_FAILED)).isEqualTo("app:1@" + working + " PINNED");
        assertThat(runWith(broken, TaskState.TASK_FINISHED)).isEqualTo("app:1@" + working + " PINNED");

        apply("'1 * * * *','retries':0,'image':'app:1','env':{'A':'b'}");
        assertThat(runWith(broken, TaskState.TASK_FINISHED)).isEqualTo("app:1 NEWEST");
    }

    /** Runs the next slot, whose agent reports this digest. Returns the image and the resolution that the task asked for. */
    private String runWith(String digest, TaskState end) {
        host.advance(Duration.ofHours(1));
        host.offer();
        var task = host.live().getFirst().info();
        var container = new ContainerStatus(new ContainerId("c"), "", 1)
                .withStart(new StartReport(Optional.of(digest), new TreeMap<>()));
        host.sendRunning(task.taskId(), container);
        host.update(task.taskId(), end);
        return task.container().orElseThrow().image() + " "
                + TaskSettings.of(task).imageResolution().orElseThrow();
    }

    private JsonNode row() {
        return host.get(KIND + "?view=rows&id=a").at("/workloads/0");
    }

    private JsonNode apply(String schedule) {
        var response = put(schedule);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        return SchedulerHost.json(response);
    }

    private Response put(String schedule) {
        return host.request(
                "PUT", KIND, "{'moorage':1,'kind':'job','id':'a','command':'x','schedule':%s}".formatted(schedule));
    }
}
