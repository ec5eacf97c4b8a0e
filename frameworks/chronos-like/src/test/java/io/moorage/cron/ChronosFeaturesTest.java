package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FetchUri;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Less common parts of the job definitions and API of Chronos. */
class ChronosFeaturesTest extends CronScenario {

    @Test
    void shouldFetchAndRunACommandThatIsAUrl() {
        post("iso8601", "{'name':'a','command':'https://files.example/report.sh --all'}");
        host.restart();
        var command = onlyTask("a").info().command();
        assertThat(command.value()).endsWith("/chronos-command --all");
        assertThat(command.uris())
                .containsExactly(
                        new FetchUri("https://files.example/report.sh", true, false, Optional.of("chronos-command")));
    }

    @Test
    void shouldKeepTheTaskOfAChronos2NameAcrossAFailover() {
        create("daily report #2", "'epsilon':'P1W'");
        assertThat(onlyTask("daily report #2").info().taskId().value()).contains(".daily~report~@2.");
        host.restart();
        succeed("daily report #2");
        assertThat(host.get("/v1/scheduler/jobs").at("/0/successCount").asInt()).isEqualTo(1);
        assertThat(host.get("/v1/scheduler/jobs").at("/0/epsilon").asText()).isEqualTo("PT168H");
    }

    @Test
    void shouldIgnorePortMappings() {
        create("a", "'container':{'image':'i','networkInfos':[{'name':'n','portMappings':[{'hostPort':1}]}]}");
        var container = onlyTask("a").info().container().orElseThrow();
        assertThat(container.portMappings()).isEmpty();
    }

    @Test
    void shouldReportProgressAndMetrics() {
        create("a", "'dataProcessingJobType':true");
        var path =
                "job/a/task/%s/progress".formatted(onlyTask("a").info().taskId().value());
        post(path, "{'numAdditionalElementsProcessed':5}");
        host.outage(Duration.ofSeconds(2));
        post(path, "{'numAdditionalElementsProcessed':2}");
        succeed("a");
        host.restart();

        assertThat(post(path, "{}").status()).isEqualTo(400);
        assertThat(job("stat/a").at("/taskStatHistory/0/numElementsProcessed").asInt())
                .isEqualTo(7);
        var metrics = host.get("/v1/scheduler/metrics");
        assertThat(metrics.at("/counters/jobs.run.success.a/count").asInt()).isEqualTo(1);
        assertThat(metrics.at("/histograms/jobs.run.time.a/p50").asInt()).isEqualTo(2010);
    }
}
