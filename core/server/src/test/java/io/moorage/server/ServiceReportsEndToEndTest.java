package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What {@code moor run} and {@code moor describe} report about services on a real cluster. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(OS.LINUX)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServiceReportsEndToEndTest {
    private final LocalCluster up;

    ServiceReportsEndToEndTest() throws IOException {
        up = new LocalCluster("marathon-like");
    }

    @BeforeAll
    void start() throws IOException {
        up.start("--domain", "eu/eu-a");
    }

    @AfterAll
    void stop() throws IOException {
        up.close();
    }

    @Test
    void shouldDescribeAddresses() throws IOException {
        run("id: shop/web, instances: 0, ports: [10080], labels: {HAPROXY_0_VHOST: shop.test}");

        assertThat(describe("shop/web")).contains("web-shop.marathon.mesos", "service port 10080, host shop.test");
    }

    @Test
    void shouldShowAServiceInTheUnitsAndWordsOfTheFormat() throws IOException {
        var text = "{moorage: 1, kind: service, id: plain/web, command: serve, port: 80, mem: 64MiB, instances: 0}";
        var file = Files.writeString(up.home().resolve("plain.yaml"), text);
        assertThat(Terminal.at(up).run("run", file.toString()).exitCode()).isZero();

        assertThat(describe("plain/web")).contains("64 MiB").doesNotContain("marathon");
        assertThat(Terminal.at(up).run("ps").output()).startsWith("SERVICE ");
    }

    @Test
    void shouldWarnOfASharedDnsName() throws IOException {
        run("id: api-mall, instances: 0");

        assertThat(run("id: mall/api, instances: 0").errors()).contains("resolves only to '/api-mall'");
        var described = Terminal.at(up).run("describe", "/mall/api");
        assertThat(described.output()).contains("api.mall.marathon.mesos");
        assertThat(described.errors()).contains("resolves only to '/api-mall'");
    }

    @Test
    void shouldDescribeAutoscalingDecisions() throws Exception {
        run("id: idle, instances: 2, autoscale: {maxInstances: 3, cpuPercent: 90, stabilizationSeconds: 0}");

        up.await("a decision", () -> describe("idle").contains("from 2 to 1"));

        assertThat(describe("idle")).contains("1 to 3 instances").containsPattern("scaled +from 2 to 1, .*CPU use is");
    }

    @Test
    void shouldNameTheFailingHealthCheck() throws IOException {
        var check =
                "{protocol: COMMAND, command: {value: %s}, delaySeconds: 0, intervalSeconds: 1, gracePeriodSeconds: 0, maxConsecutiveFailures: 2}";

        var result = run("id: sick, backoffSeconds: 0, healthChecks: [%s, %s]"
                .formatted(check.formatted("test -d /"), check.formatted("test -e absent")));

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains("not passing the health check (COMMAND test -e absent)")
                .doesNotContain("test -d");
        assertThat(Terminal.at(up).run("rm", "sick").errors()).isEmpty();
    }

    @Test
    void shouldTreatTheRegionOfTheMasterAsLocal() throws IOException {
        assertThat(run("id: near").errors()).isEmpty();

        var task = Terminal.at(up).master().get("/v2/apps/near/tasks").json().at("/tasks/0");
        assertThat(task.path("zone").asText()).isEqualTo("eu-a");
    }

    private String describe(String id) {
        return Terminal.at(up).run("describe", id).output();
    }

    private Terminal.Result run(String fields) throws IOException {
        var text = "{cmd: exec sleep 600, cpus: 0.05, mem: 16, %s}".formatted(fields);
        return Terminal.at(up)
                .run(
                        "run",
                        Files.writeString(up.home().resolve("app.yaml"), text).toString());
    }
}
