package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchKindTest {
    private static final String KIND = "/moorage/v1/workloads/batch";
    private static final String ONE = KIND + "/sweep";
    private static final String DEFINITION = "{'kind':'batch','id':'sweep','tasks':['work'],'cpus':1}";

    @Test
    void shouldRunAndRemoveThroughTheWorkloadApi() {
        var host = new SchedulerHost(new BatchSchedulerFactory(), 1);
        host.addAgent("a", 4);
        assertThat(host.request("POST", KIND + "?dryRun=true", DEFINITION.replace(":1}", ":-1}"))
                        .status())
                .isEqualTo(422);
        assertThat(host.request("POST", KIND, DEFINITION).status()).isEqualTo(201);
        host.settle(4);

        assertThat(host.get(KIND).at("/workloads/0/state").asText()).isEqualTo("RUNNING");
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
    void shouldReportProgressAndTheResult() {
        var host = new BatchHost(1);
        host.addAgent("a", 4);
        host.submit("{'id':'sweep','command':'work','array':2,'cpus':1,'retry':{'attempts':1}}");
        host.offer();
        host.start();
        var tasks = host.live();
        host.exit(tasks.getFirst(), 0);
        assertThat(host.world().get(ONE).path("message").asText()).startsWith("1 of 2 done, 1 active");
        assertThat(host.world().get(KIND).at("/workloads/0/columns/DONE").asText())
                .isEqualTo("1/2");

        host.exit(tasks.getLast(), 7);

        var report = host.world().get(ONE);
        assertThat(report.at("/result/summary").asText()).isEqualTo("1 of 2 tasks in 'sweep' failed.");
        assertThat(report.at("/result/cause").asText()).contains("exited with code 7");
        assertThat(report.at("/failureLog/taskId").asText())
                .isEqualTo(report.at("/status/lastFailures/0/taskId").asText())
                .isNotEmpty();
        assertThat(report.has("endedAt")).isTrue();
        assertThat(BatchHost.json(host.world().request("POST", ONE + "?action=retry", "{}"))
                        .at("/output/retried")
                        .asInt())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"70, about [56]\\d s", "340, about (9|10) min", "6400, about 3 h"})
    void shouldReportTheRateAndTheTimeLeft(int tasks, String left) {
        var host = new BatchHost(1);
        host.addAgent("a", 1);
        host.submit(
                "{'id':'sweep','command':'work','array':%d,'concurrency':1,'retry':{'attempts':1}}".formatted(tasks));

        // One task ends every two seconds, and the first one fails.
        for (int i = 0; i < 40; i++) {
            host.start();
            host.exit(host.live().getFirst(), i == 0 ? 1 : 0);
            host.world().advance(Duration.ofSeconds(2));
        }
        host.start();

        assertThat(host.world().get(ONE).path("message").asText())
                .matches("40 of %d done, 1 failed, 1 active, 0\\.[45]\\d* per second, %s left".formatted(tasks, left));
        assertThat(host.world().get(KIND).at("/workloads/0/columns/LEFT").asText())
                .matches(left);
    }

    @Test
    void shouldListAllRunningTasksOfALargeJobOnRequest() {
        var host = new SchedulerHost(new BatchSchedulerFactory(), 1);
        host.addAgent("a", 64);
        host.request(
                "POST",
                KIND,
                "{'kind':'batch','id':'sweep','command':'work','array':120,'concurrency':120,'cpus':0.1,'mem':32}");
        host.settle(8);

        assertThat(host.get(ONE).path("tasks")).hasSize(100);
        assertThat(host.get(ONE).path("moreTasks").asBoolean()).isTrue();
        assertThat(host.get(ONE + "?allTasks=true").path("tasks")).hasSize(120);
    }

    @Test
    void shouldSuggestReuseForManyShortTasks() {
        var host = new BatchHost(1);
        host.addAgent("a", 4);
        host.submit("{'id':'sweep','command':'work','array':500,'cpus':1}");
        host.offer();
        assertThat(host.world().get(ONE).has("advice")).isFalse();

        for (int round = 0; round < 30; round++) {
            host.start();
            host.live().forEach(task -> host.exit(task, 0));
            host.offer();
        }

        assertThat(host.world().get(ONE).path("advice").asText()).contains("\"reuse\": true");
    }

    @Test
    void shouldReportAStoredDefinitionWithoutListingIt() {
        var host = new SchedulerHost(new BatchSchedulerFactory(), 1);
        host.request(
                "PUT",
                "/moorage/v1/batch/_stored/sweep",
                "{'id':'sweep','tasks':['x'],'parameters':[{'name':'DAY'},{'name':'MODE','default':'fast'}]}");

        assertThat(host.get(ONE).at("/result/summary").asText())
                .isEqualTo("Run it with: moor batch dispatch sweep DAY=VALUE [MODE=fast]");
        assertThat(host.get(KIND).path("workloads")).isEmpty();
    }

    @Test
    void shouldGiveTheCliTheJsonOfItsOwnRoutes() {
        var host = new SchedulerHost(new BatchSchedulerFactory(), 1);
        host.request("POST", KIND, DEFINITION);

        assertThat(host.get(ONE + "?view=output&command=describe").path("output"))
                .isEqualTo(host.get("/moorage/v1/batch/sweep"));
        assertThat(host.get(KIND + "?view=output&command=ps").at("/output/jobs"))
                .hasSize(1)
                .isEqualTo(host.get("/moorage/v1/batch").path("jobs"));
    }
}
