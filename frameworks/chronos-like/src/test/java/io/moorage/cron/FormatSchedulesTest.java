package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The defaults of schedules in the format {@code moorage: 1}, and what the master learns of skipped runs. */
class FormatSchedulesTest extends CronScenario {
    private static final String KIND = "/moorage/v1/workloads/cron";

    private final FakeBatch batch = new FakeBatch(host);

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
        assertThat(runs()).isEmpty();
        assertThat(history("a")).isEmpty();

        host.advance(Duration.ofHours(1));
        assertThat(runs()).containsExactly(60L);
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
        assertThat(runs()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'0 0 31 2 *'", "'R0//P1D'", "'R3/2025-01-01T00:00:00Z/P1D'"})
    void shouldRejectAScheduleThatCanNeverRun(String schedule) {
        assertThat(put(schedule).body().toUtf8()).contains("/schedule", "would never run");
        apply("'@daily'");
        assertThat(put(schedule).status()).isEqualTo(422);
    }

    @Test
    void shouldListTheNextRunsInADryRun() {
        var job = "{'moorage':1,'kind':'job','id':'a','command':'x','schedule':'30 * * * *'}".replace('\'', '"');

        assertThat(host.request("PUT", KIND + "?dryRun=true", job).body().toUtf8())
                .contains("nextSlots", "2026-01-01T00:30:00Z", "2026-01-01T04:30:00Z");
    }

    @Test
    void shouldNotAnswerInTheWordsOfChronos() {
        apply("'@daily'");
        host.request("POST", KIND + "/a?action=run", "{}");
        assertThat(host.request("POST", KIND + "/a?action=run", "{}").body().toUtf8())
                .contains("does not let runs overlap")
                .doesNotContain("concurrent");

        batch.running();
        batch.end("succeeded", Map.of());
        host.request("POST", KIND + "/a?action=pause", "{}");
        assertThat(host.get(KIND + "?view=rows&id=a").at("/workloads/0/message").asText())
                .isEqualTo("The job is suspended.");
    }

    @Test
    void shouldAcceptTheFileOfAScheduleThatHasEnded() {
        apply("'R1/2026-01-01T00:01:00Z/P1D'");
        host.advance(MINUTE);
        assertThat(runs()).containsExactly(1L);

        assertThat(apply("'R1/2026-01-01T00:01:00Z/P1D'").get("changed").asBoolean())
                .isFalse();
        apply("'R1/2026-01-01T00:05:00Z/P1D'");
        host.advance(Duration.ofMinutes(4));
        assertThat(runs()).containsExactly(5L);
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
        assertThat(runs()).containsExactly(20L);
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
        assertThat(runs()).isEmpty();

        assertThat(apply("{'at':'20 * * * *','suspended':false}").get("warnings"))
                .isEmpty();
        assertThat(runs()).isEmpty();
        host.advance(Duration.ofMinutes(30));
        assertThat(runs()).containsExactly(80L);
    }

    @Test
    void shouldReportRunsThatAnOutageSkippedUntilOneSucceedsAndForFiveMinutes() {
        apply("{'at':'10 * * * *','missedRuns':'skip'}");
        host.outage(Duration.ofMinutes(30));
        assertThat(row().at("/details/skipped").asText()).contains("after an outage");

        assertThat(status("PUT", "job/a")).isEqualTo(204);
        assertThat(runs()).hasSize(1);
        assertThat(row().get("details").has("skipped")).isTrue();
        host.advance(Duration.ofMinutes(6));
        assertThat(row().get("details").has("skipped")).isFalse();
    }

    @Test
    void shouldReportARunThatIsSkippedWhileTheEarlierOneHangs() {
        apply("'10,20 * * * *'");
        host.advance(Duration.ofMinutes(10));
        assertThat(batch.running()).hasSize(1);
        host.advance(Duration.ofMinutes(10));
        assertThat(row().at("/details/skipped").asText()).contains("still active");
        assertThat(row().get("details").has("notifies")).isFalse();

        batch.end("succeeded", Map.of());
        assertThat(row().get("details").has("skipped")).isFalse();
    }

    @Test
    void shouldKeepTheImageOfTheFirstSuccessfulRunUntilTheTaskChanges() {
        var broken = "sha256:" + "a".repeat(64);
        var working = "sha256:" + "b".repeat(64);
        apply("'0 * * * *','retries':0,'image':'app:1'");

        assertThat(runWith(broken, "failed")).isEqualTo("app:1");
        assertThat(runWith(working, "succeeded")).isEqualTo("app:1");
        host.restart();
        apply("'1 * * * *','retries':0,'image':'app:1'");
        assertThat(runWith(broken, "failed")).isEqualTo("app:1@" + working);
        assertThat(runWith(broken, "succeeded")).isEqualTo("app:1@" + working);

        apply("'1 * * * *','retries':0,'image':'app:1','env':{'A':'b'}");
        assertThat(runWith(broken, "succeeded")).isEqualTo("app:1");
    }

    @Test
    void shouldContinueInAFurtherBatchJobUntilAllRetriesAreUsed() {
        apply("'R1//P1D','retries':150");

        assertThat(batch.running().getFirst().at("/retries/count").asInt()).isEqualTo(99);
        batch.end("failed", Map.of("attempts", "100"));
        host.restart();
        assertThat(batch.running().getFirst().at("/retries/count").asInt()).isEqualTo(50);
        batch.end("failed", Map.of("attempts", "51"));

        assertThat(batch.running()).isEmpty();
        assertThat(history("a", "outcome")).containsExactly("FAILED");
    }

    /** Runs the next slot, which reports this digest. Returns the image that it was submitted with. */
    private String runWith(String digest, String status) {
        host.advance(Duration.ofHours(1));
        var image = batch.running().getFirst().at("/image/name").asText();
        batch.end(status, Map.of("digest:", digest));
        return image;
    }

    /** Finishes runs, with a failover after each, and returns their due times in minutes since midnight. */
    private List<Long> runs() {
        var minutes = new ArrayList<Long>();
        for (var jobs = batch.running(); !jobs.isEmpty(); jobs = batch.running()) {
            jobs.forEach(job -> minutes.add(job.at("/env/MOORAGE_RUN_TIME").asLong() / 60_000 % 1440));
            batch.end("succeeded", Map.of());
            host.restart();
        }
        return minutes;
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
