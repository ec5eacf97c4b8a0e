package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.crew.CrewSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.FieldInfo;
import io.moorage.workload.operator.Operator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The catalog with the routes of services, jobs, a supervised kind and an operator, on the production master. */
class RoutesOfAllKindsTest {
    private static final String PROXY = "/v2/discovery/proxies/p";
    private static final Map<String, String> FIELDS = Map.of(
            "service", "'command': 'serve', 'port': 80, 'health': 'none'",
            "job", "'command': 'serve', 'port': 80, 'health': 'none'",
            "crew", "'head': 'serve', 'worker': 'work', 'port': 80, 'health': 'none'",
            "site", "'text': 'hello'");

    private final SimulatedCluster cluster = SimulatedCluster.hosting(
            new ServiceSchedulerFactory(),
            List.of(new BatchSchedulerFactory(), new CrewSchedulerFactory(), new Sites()),
            1);

    /** An operator whose routes lead to its child. */
    public static final class Sites extends Operator<Sites.Site, Sites.Status> {
        /** A definition. */
        public record Site(
                @FieldInfo("The page.") String text,
                @FieldInfo("The routes.") List<String> routes) {}

        /** A status. */
        public record Status(int ready) {}

        Sites() {
            super("site", Site.class, new Status(0));
        }

        @Override
        protected Status reconcile(Site site, Status status, Context context) {
            var child = context.child(
                    "service", context.id() + "/web", Map.of("command", site.text(), "port", 80, "health", "none"));
            var ready = child.instances().stream().filter(ChildInstance::ready).toList();
            context.publish("", 80, ready, site.routes());
            return new Status(ready.size());
        }
    }

    @BeforeEach
    void addAgents() {
        cluster.addAgent("a");
        cluster.addAgent("b");
        cluster.settle();
    }

    @ParameterizedTest
    @ValueSource(strings = {"job", "crew", "site"})
    void shouldServeARouteThroughAFailoverUntilTheWorkloadIsRemoved(String kind) {
        run(kind, "a", "'routes': ['a.example.org/app']");
        registerProxy();
        cluster.advance(Duration.ofSeconds(1));

        var port = entry(kind, "a").at("/ports/0");
        assertThat(port.at("/routes/0/host").asText()
                        + port.at("/routes/0/path").asText())
                .isEqualTo("a.example.org/app");
        assertThat(port.path("backends")).hasSize(1);
        assertThat(cluster.tasks())
                .anyMatch(task -> port.at("/backends/0/port")
                        .asText()
                        .equals(task.info().command().environment().get("PORT")));
        assertThat(cluster.get("/v2/discovery?view=ingress").body()).contains("a.example.org");
        assertThat(cluster.get("/v2/discovery/automatic-hosts")
                        .json()
                        .at("/hosts/a.example.org/0/kind")
                        .asText())
                .isEqualTo(path(kind));
        assertThat(report(kind, "a").path("endpoints").findValuesAsText("address"))
                .contains("http://a.example.org:8000/app");

        cluster.restartMaster();
        for (int i = 0; i < 300; i++) {
            cluster.advance(Duration.ofMillis(50));
            var response = cluster.get("/v2/discovery");
            if (response.status() == 200) {
                assertThat(entry(kind, "a").at("/ports/0")).isEqualTo(port);
            }
        }
        var cursor = cluster.get("/v2/discovery").json().path("cursor").asText();

        remove(kind, "a");

        var page = cluster.get("/v2/discovery?cursor=" + cursor).json();
        assertThat(page.path("ids").isArray()).isTrue();
        assertThat(page.path("ids")).isEmpty();
        assertThat(cluster.state().keySet()).noneMatch(key -> key.startsWith("routes/"));
    }

    @ParameterizedTest
    @CsvSource({"service, job", "service, site", "job, crew", "crew, job", "site, crew"})
    void shouldLeaveARouteWithItsFirstOwnerUntilThatIsRemoved(String first, String second) {
        run(first, "z", "'routes': ['example.org']");
        run(second, "a", "'routes': ['example.org', 'example.org/own']");
        cluster.restartMaster();
        cluster.settle();

        assertThat(paths(second, "a")).containsExactly("/own");
        assertThat(entry(first, "z").at("/ports/0/hosts/0").asText()).isEqualTo("example.org");
        assertThat(report(second, "a").path("notes").toString())
                .contains(
                        "No requests arrive for 'example.org'", first.equals("service") ? "'/z'" : path(first) + ":z");

        assertThat(report(second, "a").path("message").asText()).contains("No requests arrive");

        remove(first, "z");

        assertThat(paths(second, "a")).containsExactly("", "/own");
        assertThat(report(second, "a").path("notes").toString()).doesNotContain("No requests");
    }

    @Test
    void shouldRejectAServiceWithTheRouteOfAnotherKind() {
        run("job", "notebook", "'routes': ['example.org']");

        var response = put("service", "web", "'routes': ['example.org']");

        assertThat(response.status()).isEqualTo(409);
        assertThat(response.body()).contains("belongs to port 0 of 'batch:notebook'");
        run("service", "web", "'routes': ['example.org/api']");
    }

    @Test
    void shouldKeepTeamsFromEachOthersHostNamesAndEntries() {
        run("service", "web", "'role': 'shop', 'routes': ['shop.example.org']");
        run("job", "thief", "'role': 'blog', 'routes': ['shop.example.org/login', 'blog.example.org']");

        assertThat(entry("job", "thief").at("/ports/0/hosts"))
                .map(JsonNode::asText)
                .containsExactly("blog.example.org");
        assertThat(entry("job", "thief").toString()).doesNotContain("shop");
        assertThat(report("job", "thief").path("notes").toString())
                .contains("in use in another role")
                .doesNotContain("/web");

        cluster.actAs(Requester.of(List.of(new Role("shop")), LaunchPolicy.NONE));
        assertThat(cluster.get("/v2/discovery").json().path("services").findValuesAsText("name"))
                .contains("web")
                .doesNotContain("thief");
    }

    @Test
    void shouldGiveATeamNoHostNameWithoutTheGrant() {
        cluster.actAs(Requester.of(List.of(new Role("blog")), LaunchPolicy.NONE));

        for (var kind : List.of("job", "crew")) {
            var response = put(kind, "a", "'routes': ['bank.example.org']");
            assertThat(response.status()).as(response.body()).isEqualTo(403);
            assertThat(response.body()).contains("proxy_hosts");
        }
        run("site", "a", "'routes': ['bank.example.org']");

        assertThat(cluster.get("/v2/discovery").body()).doesNotContain("bank");
        assertThat(report("site", "a").path("notes").toString()).contains("proxy_hosts");
    }

    @Test
    void shouldFreeTheRouteOfAJobThatHasEnded() {
        run("job", "a", "'routes': ['example.org']");

        cluster.exit(cluster.tasks().getFirst(), 0);
        cluster.settle();

        assertThat(entry("job", "a").isMissingNode()).isTrue();
        run("service", "web", "'routes': ['example.org']");
    }

    @Test
    void shouldRejectAPortThatAJobCannotHave() {
        assertThat(put("job", "a", "'array': 3").body()).contains("one task, or a gang");
        assertThat(put("job", "a", "'routes': ['*.example.org']").body())
                .contains("without a scheme, port or wildcard");
        assertThat(put("job", "a", "'idle': '1m'").status()).isEqualTo(422);
    }

    @Test
    void shouldLeadToTheFirstMemberOfAGangAtTheContainersOwnPort() {
        run(
                "job",
                "a",
                "'array': 2, 'gang': true, 'ports': 1, 'image': 'notebook', 'network': 'own', 'routes': ['example.org']");

        var backends = entry("job", "a").at("/ports/0/backends");
        var first = cluster.tasks().stream()
                .map(task -> task.info())
                .filter(task -> task.command().environment().get("GANG_RANK").equals("0"))
                .findFirst()
                .orElseThrow();
        assertThat(backends).hasSize(1);
        assertThat(first.command().environment()).containsEntry("PORT", "80");
        assertThat(first.container().orElseThrow().portMappings())
                .contains(new ContainerInfo.PortMapping(backends.at("/0/port").asInt(), 80, "tcp"));
    }

    @Test
    void shouldSleepOnlyWhileEveryProxyReportsRequests() {
        cluster.put(PROXY, "");
        run("crew", "a", "'routes': ['example.org'], 'idle': '10s'");
        for (int i = 0; i < 5; i++) {
            cluster.put(PROXY, "");
            cluster.get("/v2/discovery?cursor=&proxy=p");
            cluster.advance(Duration.ofSeconds(5));
        }
        assertThat(cluster.tasks()).hasSize(2);

        registerProxy();
        cluster.advance(Duration.ofSeconds(25));
        assertThat(cluster.tasks()).isEmpty();
        assertThat(entry("crew", "a").at("/scale/sleeps").asBoolean()).isTrue();

        registerProxy();
        cluster.put(PROXY + "/load", "{\"services\": [{\"id\": \"/crew:a\", \"waiting\": 1, \"peak\": 1}]}");
        cluster.advance(Duration.ofSeconds(8));
        assertThat(entry("crew", "a").at("/ports/0/backends")).hasSize(1);
    }

    private void registerProxy() {
        cluster.put(PROXY, "{\"httpPort\": 8000, \"reportsLoad\": true, \"addressLists\": true}");
    }

    private SimulatedResponse put(String kind, String id, String fields) {
        var definition =
                "{'moorage': 1, 'kind': '%s', 'id': '%s', %s, %s}".formatted(kind, id, FIELDS.get(kind), fields);
        return cluster.put("/moorage/v1/workloads/" + path(kind), definition.replace('\'', '"'));
    }

    private void run(String kind, String id, String fields) {
        var response = put(kind, id, fields);
        assertThat(response.status()).as(response.body()).isBetween(200, 299);
        cluster.advance(Duration.ofSeconds(8));
    }

    private void remove(String kind, String id) {
        var response = cluster.delete("/moorage/v1/workloads/%s/%s?force=true".formatted(path(kind), id));
        assertThat(response.status()).as(response.body()).isBetween(200, 299);
        cluster.settle();
    }

    private JsonNode report(String kind, String id) {
        return cluster.get("/moorage/v1/workloads/%s/%s".formatted(path(kind), id))
                .json();
    }

    private JsonNode entry(String kind, String id) {
        var name = kind.equals("service") ? "/" + id : "/" + path(kind) + ":" + id;
        var services = cluster.get("/v2/discovery").json().path("services");
        return services.valueStream()
                .filter(service -> service.path("id").asText().equals(name))
                .findFirst()
                .orElse(services.path(-1));
    }

    private List<String> paths(String kind, String id) {
        return entry(kind, id).at("/ports/0/routes").findValuesAsText("path");
    }

    private static String path(String kind) {
        return kind.equals("job") ? "batch" : kind;
    }
}
