package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FetchUri;
import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CronKindTest {
    private static final String KIND = "/moorage/v1/workloads/cron";
    private static final String ONE = KIND + "/nightly";
    private static final String DEFINITION =
            "{'kind':'cron','name':'nightly','command':'work','schedule':'R/2026-01-01T00:00:01Z/P1D','cpus':1}";

    @Test
    void shouldReadTheSharedFieldsExceptInChronosRoutes() {
        var host = new SchedulerHost(new CronSchedulerFactory(), 1);
        host.addAgent("a", 4);
        var bundle = "sha256:" + "a".repeat(64);
        var shared = DEFINITION.replace(
                "}", ",'image':'img','env':{'A':'b'},'uris':['http://h/a'],'workdir':'%s'}".formatted(bundle));

        assertThat(host.request("POST", KIND, shared.replace(bundle, ".")).status())
                .isEqualTo(422);
        assertThat(host.request("POST", KIND, shared.replace("'name'", "'id'")).status())
                .isEqualTo(201);
        assertThat(host.request("POST", "/v1/scheduler/definition", shared.replace("nightly", "edited"))
                        .status())
                .isEqualTo(204);
        assertThat(host.request("POST", "/v1/scheduler/iso8601", shared.replace("nightly", "old"))
                        .status())
                .isEqualTo(204);
        host.settle(4);

        assertThat(host.live()).hasSize(3).allSatisfy(task -> {
            var command = task.info().command();
            boolean read = !command.environment().get("CHRONOS_JOB_NAME").equals("old");
            assertThat(task.info().container().map(ContainerInfo::image).orElse(""))
                    .isEqualTo(read ? "img" : "");
            assertThat(command.environment().containsKey("A")).isEqualTo(read);
            assertThat(command.uris())
                    .map(FetchUri::value)
                    .isEqualTo(read ? List.of("bundle:" + bundle, "http://h/a") : List.of("http://h/a"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"'name':'nightly'", "'name':'nightly','sharedFields':true", "'id':'nightly'"})
    void shouldReadTheSharedFields(String name) {
        var host = host();
        var definition = DEFINITION.replace("'name':'nightly'", name + ",'image':'img','env':{'A':'b'}");

        assertThat(host.request("POST", KIND, definition).status()).isEqualTo(201);

        var job = host.get(ONE).path("definition");
        assertThat(job.at("/container/image").asText()).isEqualTo("img");
        assertThat(job.path("environmentVariables")).hasSize(1);
    }

    @Test
    void shouldReportAnInvalidEnvAlone() {
        var definition = DEFINITION.replace("}", ",'env':'production'}");

        assertThat(host().request("POST", KIND, definition).body().toUtf8())
                .contains("Must be an object")
                .doesNotContain("Unknown field");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'type':'MESOS',", "'image':'img',"})
    void shouldRejectAPersistentVolumeButAcceptAHostPath(String type) {
        var host = host();
        var definition =
                DEFINITION.replace("}", ",'container':{" + type + "'volumes':[{'containerPath':'/data',%s}]}}");

        for (var path : List.of(KIND, "/v1/scheduler/definition")) {
            var response = host.request("POST", path, definition.formatted("'persistent':{'size':8}"));
            assertThat(response.status()).isBetween(400, 422);
            assertThat(response.body().toUtf8()).contains("cannot have a persistent volume", "outputs");
        }
        assertThat(host.request("POST", KIND, definition.formatted("'hostPath':'/srv','mode':'RW'"))
                        .status())
                .isEqualTo(201);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'mode':'RW'", "'persistent':{'size':8}"})
    void shouldRejectAVolumeWithoutASourceOnChronosRoutes(String fields) {
        var job =
                "{'name':'a','command':'true','schedule':'R//P1D','container':{'image':'i','volumes':[{'containerPath':'/d',%s}]}}"
                        .formatted(fields);

        var response = host().request("POST", "/v1/scheduler/iso8601", job);

        assertThat(response.status()).isBetween(400, 422);
        assertThat(response.body().toUtf8()).contains("without 'hostPath'");
    }

    private static SchedulerHost host() {
        return new SchedulerHost(new CronSchedulerFactory(), 1);
    }

    @Test
    void shouldRunAndRemoveThroughTheWorkloadApi() {
        var host = new SchedulerHost(new CronSchedulerFactory(), 1);
        host.addAgent("a", 4);
        assertThat(host.request("POST", KIND + "?dryRun=true", DEFINITION.replace(":1}", ":-1}"))
                        .status())
                .isEqualTo(400);
        assertThat(host.request("POST", KIND, DEFINITION).status()).isEqualTo(201);
        host.settle(4);

        assertThat(host.get(KIND).at("/workloads/0/state").asText()).isEqualTo("READY");
        assertThat(host.get(ONE).at("/tasks/0/state").asText()).isEqualTo("TASK_RUNNING");
        assertThat(host.request("PATCH", ONE, "{'count':2}").status()).isEqualTo(422);
        host.settle(4);
        assertThat(host.live()).hasSize(1);

        assertThat(host.request("DELETE", ONE, "").status()).isEqualTo(200);
        host.settle(4);
        assertThat(host.live()).isEmpty();
        assertThat(host.get(KIND).path("workloads")).isEmpty();
    }

    @Test
    void shouldReportUpcomingRunsAndColumns() {
        var host = host();
        host.request("POST", KIND, DEFINITION.replace("2026", "2999"));

        assertThat(host.get(ONE).at("/notes/0").asText()).startsWith("Next: 2999-01-01T00:00:01");
        assertThat(host.get(ONE).path("lifetime").asText()).isEqualTo("recurring");
        var columns = host.get(KIND).at("/workloads/0/columns");
        assertThat(columns.path("STATE").asText()).isEqualTo("idle");
        assertThat(columns.path("NEXT").asText()).startsWith("2999-01-01T00:00:01");
    }

    @Test
    void shouldReportALineForEachEndedAndMissedRun() {
        var host = host();
        host.addAgent("a", 4);
        host.request("POST", KIND, DEFINITION.replace("}", ",'retries':0}"));
        host.settle(4);
        var task = host.live().getFirst().info().taskId();

        host.update(task, TaskState.TASK_FAILED, Optional.empty(), Optional.of(new ExitStatus.Exited(3)));
        host.outage(Duration.ofHours(60));
        host.settle(1);

        assertThat(host.get(ONE).path("notes"))
                .map(JsonNode::asText)
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("Next: 2026-01-04T00:00:01.000Z"),
                        line -> assertThat(line).matches("2026-01-02T00:00:01.000Z  missed 2: \\w.+"),
                        line -> assertThat(line)
                                .isEqualTo(
                                        "2026-01-01T00:00:01.000Z  failed, code 3  on a.host, task " + task.value()));
    }

    @Test
    void shouldGiveTheCliTheJsonOfItsOwnRoutes() {
        var host = host();
        host.request("POST", KIND, DEFINITION.replace("2026", "2999"));

        assertThat(host.get(ONE + "?view=output&command=describe").path("output"))
                .isEqualTo(host.get("/v1/scheduler/job/nightly?embed=moorage.explain"));
        assertThat(host.get(KIND + "?view=output&command=ps").at("/output/cronJobs"))
                .hasSize(1)
                .isEqualTo(host.get("/v1/scheduler/jobs/summary?embed=moorage.explain")
                        .path("jobs"));
    }
}
