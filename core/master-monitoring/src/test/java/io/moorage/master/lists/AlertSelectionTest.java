package io.moorage.master.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.notice.Subject;
import io.moorage.engine.state.ClusterState;
import io.moorage.master.alerts.Findings;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.workloads.WorkloadIndex;
import io.moorage.protocol.api.AlertApi;
import io.moorage.protocol.api.PeerApi;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertSelectionTest {
    private static final Instant NOW = Instant.parse("2027-01-10T00:00:00Z");
    private static final AlertApi.ClusterAlert OPEN =
            new AlertApi.ClusterAlert("id", "critical", "unhealthy", "workload", "/web", "", "");

    @ParameterizedTest
    @CsvSource({
        "service, waiting, 0, 2, '', 1, true",
        "pod, starting, 0, 2, '', 1, true",
        "service, crashing, 0, 2, '', 1, true",
        "service, deploying, 0, 2, d, 6, true",
        "service, deploying, 0, 2, d, 1, false",
        "service, unschedulable, 0, 2, d, 1, false",
        "service, suspended, 0, 0, '', 9, false",
        "service, crashing, 1, 2, '', 9, false",
        "redis, crashing, 0, 2, '', 1, true",
        "redis, crashing, 1, 2, '', 9, false",
        "redis, starting, 0, 2, '', 9, false",
        "batch, failed, 0, 2, '', 9, false"
    })
    void shouldSendOnlyAServiceThatIsCompletelyDown(
            String kind, String status, int ready, int desired, String deployment, int ageMinutes, boolean sent) {
        var json = JsonText.object()
                .put("id", "/web")
                .put("status", status)
                .put("ready", ready)
                .put("desired", desired);
        json.putArray("events")
                .addObject()
                .put("atMillis", NOW.minus(Duration.ofMinutes(ageMinutes)).toEpochMilli());
        if (!deployment.isEmpty()) {
            json.putObject("details").put("deployment", deployment);
        }
        var findings = select(new WorkloadIndex.Result(List.of(Rows.read(kind, json)), List.of()), true);
        assertThat(findings.problems())
                .hasSize(sent ? 1 : 0)
                .allMatch(problem -> problem.critical() && problem.key().equals("outage"));
        assertThat(findings.unknown().test(OPEN)).isEqualTo(sent || !deployment.isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            cron  | failed    | 900 | 'lastResult':'failed','nextRunAt':'t'                 | failed       | failed
            cron  | running   | 900 | 'lastResult':'failed','nextRunAt':'t'                 | failed       | failed
            cron  | suspended | 1   | 'lastResult':'failed'                                 | ""           | ""
            cron  | scheduled | 1   | 'lastResult':'succeeded','nextRunAt':'t'              | ""           | failed
            cron  | scheduled | 6   | 'lastResult':'succeeded','nextRunAt':'t'              | ""           | ""
            cron  | failed    | 1   | 'lastResult':'failed','notifies':true                 | failed       | ""
            cron  | scheduled | 900 | 'skippedAt':'2027-01-01T00:00:00Z','nextRunAt':'t'    | skipped      | skipped
            cron  | succeeded | 900 | 'skippedAt':'2027-01-01T00:00:00Z'                    | ""           | ""
            cron  | scheduled | 900 | 'skippedAt':'2027-01-09T23:00:00Z','notifies':true    | skipped      | ""
            batch | failed    | 1   | 'failed':1                                            | failed       | failed
            batch | failed    | 1   | 'trigger':'schedule'                                  | failed       | ""
            batch | failed    | 1   | 'phase':'stopped'                                     | ""           | ""
            app   | ready     | 0   | 'failedAt':'2027-01-10T00:00:00Z'                     | failed       | failed
            app   | ready     | 0   | 'failedAt':'2027-01-10T00:00:00Z','notifies':true     | failed       | ""
            app   | ready     | 0   | 'failedAt':'2027-01-09T23:59:00Z'                     | ""           | failed
            app   | ready     | 0   | 'failedAt':'2027-01-09T23:00:00Z'                     | ""           | ""
            batch | succeeded | 1   | 'notifies':true,'notifyError':'HTTP status 404'       | notification | notification
            """)
    void shouldSendTheRunsAndWebhooksThatNobodyElseReports(
            String kind, String status, int ageMinutes, String details, String listed, String sent) {
        var text = "{'id':'j','status':'%s','details':{%s},'events':[{'atMillis':%d}]}"
                .formatted(
                        status,
                        details,
                        NOW.minus(Duration.ofMinutes(ageMinutes)).toEpochMilli());
        var row = Rows.read(kind, ((Parsed.Document) JsonText.parse(text.replace('\'', '"'))).node());
        var rows = new WorkloadIndex.Result(List.of(row), List.of());

        assertThat(new ProblemFinder()
                        .workloads(rows, same -> same, NOW).problems().stream()
                                .map(Problem::type)
                                .collect(Collectors.joining()))
                .isEqualTo(listed);
        assertThat(select(rows, true).problems().stream()
                        .map(Findings.Finding::type)
                        .collect(Collectors.joining()))
                .isEqualTo(sent);
        assertThat(new RunProblems(row, NOW).mayAlert()).isEqualTo(!sent.isEmpty());
    }

    @Test
    void shouldNotEndAnOutageWhileThePluginIsMissing() {
        assertThat(select(new WorkloadIndex.Result(List.of(), List.of("service")), true)
                        .unknown())
                .accepts(OPEN);
        assertThat(select(new WorkloadIndex.Result(List.of(), List.of()), false).unknown())
                .accepts(OPEN);
        assertThat(select(new WorkloadIndex.Result(List.of(), List.of()), true).unknown())
                .rejects(OPEN);
    }

    @Test
    void shouldIgnoreChangingTextsButNotNames() {
        assertThat(key("Late by 9 days")).isEqualTo(key("Late by 10 days")).isNotEqualTo(key("Full"));
        assertThat(key("'web1' expires in 10 days"))
                .isEqualTo(key("'web1' has expired"))
                .isNotEqualTo(key("'web2' expires in 10 days"));
    }

    @ParameterizedTest
    @CsvSource({
        "100000, 4000, 9000, warning",
        "100000, 500, 9000, critical",
        "100000, 50000, 10, critical",
        "1000000, 20000, 9000, ''",
        "500, 300, 9000, ''"
    })
    void shouldReportAMastersFullDisk(long mebibytes, long free, long freeInodes, String status) {
        var disk = new PeerApi.PeerDisk(mebibytes << 20, free << 20, 10_000, freeInodes, Optional.empty());
        var problems = new MasterProblems(
                        () -> Map.of(new MasterAddress("m", 5050), disk), () -> Optional.of("for operators"))
                .find(false);
        assertThat(problems.stream().map(Problem::status).collect(Collectors.joining()))
                .isEqualTo(status);
    }

    private static String key(String title) {
        return new Problem(false, "storage", Subject.CLUSTER, title, "").alertKey();
    }

    private static Findings select(WorkloadIndex.Result rows, boolean pluginsLoaded) {
        return AlertSelection.of(
                new ProblemFinder().workloads(rows, row -> row, NOW).problems(),
                ClusterState.EMPTY,
                rows,
                pluginsLoaded,
                NOW);
    }
}
