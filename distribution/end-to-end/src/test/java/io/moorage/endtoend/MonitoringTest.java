package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code examples/monitoring} in a real Prometheus, against a cluster with TLS and authentication. */
@Tag("full")
@Tag("scenarios")
@Tag("prometheus")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path EXAMPLES = AuthorShell.ROOT.resolve("examples/monitoring");
    private static final String MOOR = "~/moorage/moor ";
    private static final String PROMTOOL = "'" + PrometheusServer.program("promtool") + "' ";
    private static final String MASTER = "https://127.0.0.1:5050";
    private static final Pattern SELECTOR = Pattern.compile("\\b((moorage|jvm|process)_\\w+|up\\b)(\\{[^}]*})?");
    private static final Pattern LABEL = Pattern.compile("\\{\\{(?: \\$labels\\.)?(\\w+) ?}}");

    private AuthorShell shell;
    private PrometheusServer prometheus;

    @BeforeAll
    void start() throws IOException {
        shell = new AuthorShell("monitoring");
        shell.linkBuild();
        shell.output("""
                PATH=~/moorage:$PATH
                moor cluster init
                mkdir -p .moor/data/master/plugins && echo text > .moor/data/master/plugins/broken.zip
                moor up --detach --agents 2 --runtime process --http 127.0.0.1:5050 --log-format json \
                    --cluster-secret .moor/cluster.secret
                echo '{"protect_services": {"monitoring_addresses": ["127.0.0.1"]}}' > policy.json
                moor cluster authority > authority.pem
                moor token create admin --admin > admin
                MOOR_TOKEN=$(cat admin) moor rules apply --launch-policy policy.json
                moor token create prometheus --read-only --ttl 90d > token
                moor token create ann --role shop > tenant
                """);
        configurePrometheus();
        prometheus = new PrometheusServer(shell.home());
        post("/v2/apps", """
                {"id": "/shop/web", "role": "shop", "cpus": 0.1, "mem": 128, "portDefinitions": [{"name": "metrics"}],
                 "labels": {"HAPROXY_0_VHOST": "shop.test"},
                 "cmd": "echo orders_total 7 > metrics; $JAVA_HOME/bin/jwebserver -b 127.0.0.1 -p $PORT0 -d $PWD"}""");
        post("/v2/apps", """
                {"id": "/busy", "cmd": "while :; do :; done", "cpus": 0.02, "mem": 32, "resourceLimits": {"cpus": 0.02}}""");
        post("/v2/apps", """
                {"id": "/crash", "cmd": "exit 3", "cpus": 0.1, "mem": 32, "backoffFactor": 1.5}""");
        post("/moorage/v1/batch", """
                {"id": "sweep", "array": "0-1", "command": "exit 1", "cpus": 0.1, "mem": 32}""");
        post("/v1/scheduler/iso8601", """
                {"name": "report", "schedule": "R//PT1H", "command": "exit 1", "retries": 0, "mem": 32, "disk": 1}""");
        prometheus.await("count(up{job=~'moorage-.*'} == 1) == 3");
        prometheus.await("count(moorage_task_threads) == 2");
        startProxy();
    }

    /** The proxy has the credential that {@code moor setup} gives an ingress. */
    private void startProxy() {
        shell.output("""
                PATH=~/moorage:$PATH
                (umask 077; MOOR_TOKEN=$(cat admin) moor token create edge --renewing ingress > credential)
                moor proxy --credential credential --http 127.0.0.1:%1$d --service-ports none > proxy.log 2>&1 &
                echo $! > clients
                while sleep 0.3; do curl -s -H 'Host: shop.test' 127.0.0.1:%1$d/metrics || true; done > /dev/null 2>&1 &
                echo $! >> clients
                """.formatted(Ports.free()));
        prometheus.await("moorage_plugin_service_request_duration_seconds_count{workload='/shop/web',release!=''} > 0");
    }

    /** Follows the comments in the example, and shortens its waiting times. */
    private void configurePrometheus() throws IOException {
        var config = Files.readString(EXAMPLES.resolve("prometheus.yml"))
                .replaceAll("# (authorization|scheme|tls_config):", "$1:")
                .replace("http://", "https://")
                .replace("15s", "2s");
        // The shell substitutes the master's port.
        shell.output("cat > prometheus.yml <<'END'\n" + config + "END");
        Files.writeString(
                shell.home().resolve("alerts.yml"),
                Files.readString(EXAMPLES.resolve("alerts.yml")).replaceAll("for: \\w+", "for: 2s"));
    }

    @AfterAll
    void stop() throws IOException, InterruptedException {
        if (prometheus != null) {
            prometheus.stop();
        }
        shell.output("kill $(cat clients) || true");
        shell.close();
    }

    @Test
    void shouldPassPromtoolsChecks() {
        var rulesTest = Path.of("src/test/resources/alerts-test.yml").toAbsolutePath();
        shell.output("cp -R '%s' shipped; cp '%s' shipped".formatted(EXAMPLES, rulesTest));
        assertThat(shell.output(PROMTOOL + "check config shipped/prometheus.yml"))
                .contains("SUCCESS");
        assertThat(shell.output(PROMTOOL + "test rules shipped/alerts-test.yml"))
                .contains("SUCCESS");
        for (var url : List.of(MASTER + "/metrics", relayedUrl(), directUrl())) {
            assertThat(shell.output(curl("token", "-f " + url) + " | tee text")).contains("jvm_threads_current");
            assertThat(shell.output(PROMTOOL + "check metrics < text")).isEmpty();
        }
    }

    @Test
    void shouldFindSeriesForEveryDashboardQuery() throws IOException {
        var dashboard = JSON.readTree(Files.readString(EXAMPLES.resolve("grafana-dashboard.json"))
                .replaceAll("\\$(role|workload)", ".*")
                .replace("$__rate_interval", "1m"));
        assertThat(dashboard.findParents("expr")).hasSizeGreaterThan(20);
        for (var target : dashboard.findParents("expr")) {
            var expression = target.path("expr").asText();
            awaitSelectors(expression);
            assertHasLabels(
                    List.of(prometheus.await(expression)),
                    target.path("legendFormat").asText());
        }
        for (var variable : dashboard.path("templating").findParents("allValue")) {
            assertHasLabels(
                    awaitSelectors(variable.path("query").asText()),
                    "{{" + variable.path("name").asText() + "}}");
        }
    }

    @Test
    void shouldFindSeriesAndAManualEntryForEveryAlert() {
        var rules = prometheus.get("rules").findParents("query");
        assertThat(rules).hasSizeGreaterThan(10);
        for (var rule : rules) {
            var expression = rule.path("query").asText();
            assertHasLabels(
                    awaitSelectors(expression), rule.at("/annotations/summary").asText());
            // With a threshold that every value passes, a result proves that the operands' labels match.
            prometheus.await(expression.replaceAll("([<>]|==) [0-9.]+", "!= -1").replace("absent", ""));
            assertThat(rule.path("health").asText()).isEqualTo("ok");
            assertThat(AuthorShell.ROOT.resolve("docs/operate/monitoring.md"))
                    .content()
                    .contains("### " + rule.path("name").asText());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ServiceCrashLooping, workload, /crash",
        "ServiceBelowInstanceCount, workload, /crash",
        "WorkloadFailed, workload, sweep",
        "WorkloadFailed, workload, report",
        "TaskCpuThrottled, workload, /busy",
        "PluginFailed, plugin, broken.zip"
    })
    void shouldFire(String alert, String label, String value) {
        prometheus.await("ALERTS{alertstate='firing',alertname='Moorage%s',%s='%s'}".formatted(alert, label, value));
        assertThat(prometheus.query("ALERTS{alertname='Moorage%s',workload='/shop/web'}".formatted(alert)))
                .isEmpty();
    }

    @Test
    void shouldScrapeADiscoveredServiceWithTheLabelsOfItsTask() {
        var series = prometheus.await(
                "orders_total == 7 and on (task_id, workload, role) moorage_task_memory_limit_bytes == 128 * 2^20");
        assertThat(series.path("workload").asText()).isEqualTo("/shop/web");
    }

    @Test
    void shouldShowATenantOnlyItsWorkloads() {
        assertThat(shell.output(curl("tenant", MASTER + "/metrics")))
                .contains("/shop/web", "moorage_plugin_service_request_duration_seconds_bucket")
                .doesNotContain("/busy", "sweep", "jvm_");
        for (var url : List.of(relayedUrl(), directUrl(), MASTER + "/moorage/v1/discovery/prometheus")) {
            var status = "-o /dev/null -w '%{http_code}' " + url;
            assertThat(shell.output(curl("tenant", status))).isEqualTo("403");
            assertThat(shell.output(curl("/dev/null", status))).isEqualTo("401");
        }
    }

    @Test
    void shouldLogTheIdsOfMetricsAsJsonFields() throws IOException {
        var series = prometheus.await("moorage_task_threads{workload='/busy'}");
        var components = new ArrayList<String>();
        for (var line : Files.readAllLines(shell.home().resolve(".moor/data/log/moorage.log"))) {
            var json = JSON.readTree(line);
            if (Stream.of("task_id", "agent_id", "framework_id")
                    .allMatch(id -> json.path(id).equals(series.get(id)))) {
                components.add(json.path("component").asText());
                assertThat(shell.home().resolve(".moor/data/up.log")).content().contains(line);
            }
        }
        assertThat(components).contains("master", "agent");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldDropTheSeriesOfARemovedAppAndAlertWhenTheMasterStops() {
        prometheus.await("moorage_task_cpu_limit_cores{workload='/busy'} == 0.02");
        shell.output(curl("admin", "-f -X DELETE " + MASTER + "/v2/apps/busy"));
        prometheus.await("absent({__name__=~'moorage_.*',workload='/busy'}) and on () min(up) == 1");
        assertThat(prometheus.query("ALERTS{alertname='MoorageNoLeader'}")).isEmpty();

        shell.output(MOOR + "down");

        prometheus.await("ALERTS{alertname='MoorageNoLeader',alertstate='firing'}");
    }

    private List<JsonNode> awaitSelectors(String expression) {
        return SELECTOR.matcher(expression)
                .results()
                .map(selector -> prometheus.await(selector.group()))
                .toList();
    }

    private static void assertHasLabels(List<JsonNode> series, String template) {
        var labels =
                LABEL.matcher(template).results().map(label -> label.group(1)).toList();
        assertThat(series)
                .as(template)
                .isNotEmpty()
                .allMatch(each -> labels.stream().allMatch(each::has));
    }

    private String relayedUrl() {
        return MASTER
                + "/moorage/v1/agents/%s/metrics"
                        .formatted(prometheus
                                .await("moorage_task_threads")
                                .path("agent_id")
                                .asText());
    }

    private String directUrl() {
        var discovered = prometheus.get("targets").findParent("__meta_moorage_agent_id");
        return "http://%s/metrics".formatted(discovered.path("__address__").asText());
    }

    private void post(String path, String json) {
        shell.output(curl(
                "admin",
                "--fail-with-body -H content-type:application/json -d '%s' %s%s".formatted(json, MASTER, path)));
    }

    private static String curl(String tokenFile, String arguments) {
        return "curl -sS --cacert authority.pem -H \"Authorization: Bearer $(cat %s)\" %s"
                .formatted(tokenFile, arguments);
    }
}
