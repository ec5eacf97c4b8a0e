package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import io.moorage.api.scheduler.Response;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AutoscaleTest {
    private static final String POLICY =
            "{'minInstances':2,'maxInstances':8,'cpuPercent':50,'memPercent':80,'stabilizationSeconds':60}";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @BeforeEach
    void start() {
        host.addAgent("a1", 5);
        assertThat(put("{'cmd':'run','cpus':1,'mem':100,'autoscale':" + POLICY + "}")
                        .status())
                .isEqualTo(201);
        host.settle(3);
    }

    @Test
    void shouldFollowLastingLoadAndIgnoreSpikesAndDips() {
        assertThat(load(1.08, 10, 60)).as("within the tolerance").isEqualTo(2);
        assertThat(load(2, 10, 20)).isEqualTo(2);
        assertThat(load(1, 10, 10)).isEqualTo(2);
        assertThat(load(2, 10, 45)).isEqualTo(4);
        assertThat(load(0, 10, 50)).isEqualTo(4);
        assertThat(load(2, 10, 10)).isEqualTo(4);
        assertThat(load(0, 10, 50)).isEqualTo(4);
        assertThat(load(0, 10, 25)).isEqualTo(2);
        assertThat(host.live()).hasSize(2);
    }

    @Test
    void shouldKeepItsDecisionsAndRestartTheWindowAfterAFailover() {
        assertThat(load(0, 190, 45)).isEqualTo(3);
        load(0, 10, 50);

        host.restart();

        assertThat(load(0, 10, 50)).isEqualTo(3);
        assertThat(host.get("/v2/autoscale/web").at("/decisions/0/reason").asText())
                .isEqualTo("Memory use is 95%; the target is 80%.");
        assertThat(load(0, 10, 25)).isEqualTo(2);
    }

    @Test
    void shouldStopAtTheMaximumAndComeBackFromAFullCluster() {
        assertThat(load(50, 10, 60)).isEqualTo(8);
        assertThat(host.live()).hasSize(5);
        assertThat(host.get("/v2/deployments")).isEmpty();

        assertThat(load(0, 10, 150)).isEqualTo(2);
    }

    @Test
    void shouldLeaveAnAppAloneWithoutMeasurementsOrInstances() {
        put("{'instances':4}");
        host.settle(3);
        host.advance(Duration.ofMinutes(5));
        assertThat(instances()).isEqualTo(4);

        put("{'instances':0}");
        assertThat(load(9, 10, 60)).isZero();
    }

    @Test
    void shouldChangeOrRemoveThePolicyWithoutReplacingInstances() {
        var tasks = host.get("/v2/tasks").findValuesAsText("id");

        put("{'autoscale':{'minInstances':3,'maxInstances':4,'cpuPercent':50}}");
        assertThat(load(0, 10, 15)).isEqualTo(3);
        put("{'autoscale':{}}");

        assertThat(load(9, 10, 60)).isEqualTo(3);
        assertThat(host.get("/v2/tasks").findValuesAsText("id")).containsAll(tasks);
        assertThat(host.get("/v2/apps/web").path("app").has("autoscale")).isFalse();
        assertThat(host.committed()).doesNotContainKey("autoscale:/web");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "PUT|/v2/apps/web?partialUpdate=false|%s",
                "PUT|/v2/apps?partialUpdate=false|[%s]",
                "PUT|/v2/groups|{'apps':[%s]}",
                "POST|/v2/deployments?partialUpdate=false|{'apps':[%s]}",
                "POST|/v2/definition?revision=%s|%s"
            })
    void shouldKeepAnOmittedCountWhenTheDefinitionIsReplaced(String method, String path, String body) {
        assertThat(load(2, 10, 45)).isEqualTo(4);
        var revision = host.get("/v2/definition/web").path("revision").asText();

        var response = host.request(
                method, path.formatted(revision), body.formatted("{'id':'web','cmd':'v2','autoscale':" + POLICY + "}"));

        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(200);
        assertThat(host.get("/v2/apps/web").at("/app/cmd").asText()).isEqualTo("v2");
        assertThat(instances()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "4|'autoscale':{'maxInstances':3,'cpuPercent':50}|3",
                "4|'autoscale':{'minInstances':5,'maxInstances':6,'cpuPercent':50}|5",
                "0|'autoscale':{'maxInstances':6,'cpuPercent':50}|0",
                "4|'autoscale':{'maxInstances':6,'cpuPercent':50},'instances':2|2",
                "4|'autoscale':{}|1"
            })
    void shouldKeepOnlyAnOmittedCountAndOnlyWithinTheNewLimits(int before, String fields, int after) {
        put("{'instances':%d}".formatted(before));

        var plan = host.request(
                "POST", "/v2/dry-run?partialUpdate=false&force=true", "{'id':'web','cmd':'v2',%s}".formatted(fields));

        assertThat(SchedulerHost.json(plan).at("/after/instances").asInt(-1)).isEqualTo(after);
    }

    @Test
    void shouldNotReportTheCountAsASettingThatReplacingWouldReset() {
        var plan = host.request("POST", "/v2/dry-run", "{'id':'web','cmd':'v2','autoscale':" + POLICY + "}");

        assertThat(SchedulerHost.json(plan).path("retained")).hasToString("[\"mem\"]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'cpuPercent':50}",
                "{'maxInstances':3}",
                "{'minInstances':4,'maxInstances':3,'cpuPercent':50}",
                "{'maxInstances':3,'cpuPercent':0}",
                "{'maxInstances':3,'cpuPercent':50,'window':1}",
                "7"
            })
    void shouldRejectAnInvalidPolicyWithItsPath(String policy) {
        var response = put("{'autoscale':" + policy + "}");

        assertThat(response.status()).isIn(400, 422);
        assertThat(SchedulerHost.json(response).at("/details/0/path").asText()).startsWith("/autoscale");
    }

    /** Spreads a total load over the running instances for some time, and returns the count after it. */
    private int load(double cpus, long memMib, int seconds) {
        var end = host.now().plusSeconds(seconds);
        while (host.now().isBefore(end)) {
            var tasks = host.live();
            tasks.forEach(task -> host.io()
                    .measure(new TaskUsage(
                            new TaskKey(new FrameworkId("f"), task.info().taskId()),
                            cpus / tasks.size(),
                            (memMib << 20) / tasks.size())));
            host.advance(Duration.ofSeconds(1));
            host.offer();
            host.progress();
        }
        return instances();
    }

    private int instances() {
        return host.get("/v2/apps/web").at("/app/instances").asInt();
    }

    private Response put(String body) {
        return host.request("PUT", "/v2/apps/web", body);
    }
}
