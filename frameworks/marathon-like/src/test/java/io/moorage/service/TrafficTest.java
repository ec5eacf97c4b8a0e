package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The figures of routes, from the proxies' reports to the API and the metrics. */
class TrafficTest extends RequestScenario {
    private static final String PROXY = "/v2/discovery/proxies/p";
    private static final String TRAFFIC = "/v2/discovery/traffic";
    private static final String ROUTED = "'image':'%s','port':8080,'routes':['shop.example.org']";

    @BeforeEach
    void startTheService() {
        register();
        start(ROUTED.formatted("shop:1"));
    }

    @Test
    void shouldReportEachReleaseAndTheRequestsWithoutAnInstance() {
        var first = release();
        count(1, sample(first, 100, 1) + ",{'id':'/web','release':'','requests':5,'errors':5}");
        run(ROUTED.formatted("shop:2"), 200);
        pass(10);
        count(2, sample(release(), 10, 4));

        var item = item("");

        assertThat(item.path("releases"))
                .map(row -> row.path("current").asText("none") + " " + row.get("requests") + " " + row.get("errors"))
                .containsExactly("true 10 4", "false 100 1", "none 5 5");
        assertThat(item.get("requests").asInt()).isEqualTo(115);
        assertThat(item.get("latencyMillis")).hasToString("{\"p50\":2.0,\"p95\":2.0,\"p99\":400.0}");
        assertThat(item("&seconds=5").path("releases")).hasSize(1);
    }

    @Test
    void shouldCountARepeatedReportOnceAlsoAfterTheRegistrationHasEnded() {
        count(1, sample(release(), 10, 0));
        count(1, sample(release(), 10, 0));
        send("DELETE", PROXY, "", 204);
        register();

        count(1, sample(release(), 10, 0));
        count(2, sample(release(), 3, 0));

        assertThat(item("").get("requests").asInt()).isEqualTo(13);
    }

    @Test
    void shouldChartALateReportAtTheTimeWhenItWasTaken() {
        pass(60);
        var report = "{'services':[],'traffic':[{'sequence':1,'ageMillis':40000,'samples':[%s]}]}"
                .formatted(sample(release(), 10, 2));
        send("PUT", PROXY + "/load", report, 204);

        var json = host.get(TRAFFIC + "?workload=service:web&series=true");

        var requests = json.at("/items/0/releases/0/series/requests")
                .valueStream()
                .map(JsonNode::asInt)
                .toList();
        assertThat(requests).hasSize(json.get("times").size()).containsOnly(0, 10);
        assertThat(host.now().getEpochSecond()
                        - json.get("times").get(requests.indexOf(10)).asLong())
                .isBetween(40L, 49L);
        assertThat(item("&seconds=30").get("requests").asInt()).isZero();
    }

    @Test
    void shouldKeepATeamFromReportingOrReadingAnothersFigures() {
        var release = release();
        count(1, sample(release, 10, 0));
        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));
        send("PUT", "/v2/discovery/proxies/blue", "", 204);
        var report = "{'services':[],'traffic':[{'sequence':9,'samples':[%s]}]}".formatted(sample(release, 50, 50));

        send("PUT", "/v2/discovery/proxies/blue/load", report, 204);
        send("PUT", PROXY + "/load", report, 404);

        assertThat(host.get(TRAFFIC).get("items")).isEmpty();
        assertThat(host.get(TRAFFIC + "?workload=service:web").get("items")).isEmpty();
        host.actAs(Requester.UNRESTRICTED);
        assertThat(item("").get("errors").asInt()).isZero();
    }

    @Test
    void shouldStoreNothingAndStartTheCountersAtZeroAfterAFailover() {
        pass(30);
        var stored = Map.copyOf(host.committed());
        count(1, sample(release(), 100, 3));
        pass(65);
        assertThat(host.committed()).isEqualTo(stored);
        assertThat(metric("request_errors_total").value()).isEqualTo(3);
        var histogram = metric("request_duration_seconds");
        assertThat(histogram.labels()).containsEntry("workload", "/web").containsKeys("kind", "role", "release");
        assertThat(histogram.value()).isEqualTo(0.5);
        assertThat(histogram.histogram().orElseThrow().buckets())
                .contains(new Metric.Bucket(0.001, 0), new Metric.Bucket(0.25, 99), new Metric.Bucket(0.5, 100));

        host.restart();
        pass(1);
        count(2, sample(release(), 7, 0));
        pass(4);

        assertThat(metric("requests_total").value()).isEqualTo(7);
        assertThat(host.get(TRAFFIC).get("seconds").asInt()).isLessThan(10);
    }

    @Test
    void shouldListTheServicesOfAnApplication() {
        var part = "'image':'a','port':80,'routes':['a.example.org'],'source':'owner:application:shop'";
        send("PUT", KIND + "?force=true", definition("part", part), 201);
        count(1, "{'id':'/part','requests':3},{'id':'/web','requests':4}");

        assertThat(host.get(TRAFFIC + "?workload=application:shop").get("items"))
                .map(item -> item.get("id").asText() + " " + item.get("requests"))
                .containsExactly("/part 3");
    }

    @Test
    void shouldDeleteTheFiguresWithTheService() {
        count(1, sample(release(), 10, 0));
        pass(4);

        send("DELETE", "/v2/apps/web", "", 200);
        pass(5);
        start(ROUTED.formatted("shop:1"));

        assertThat(host.io().metrics()).noneMatch(metric -> metric.name().equals("requests_total"));
        assertThat(item("").get("requests").asInt()).isZero();
    }

    @Test
    void shouldSayThatTraefikAndOldProxiesAreNotCountedInsteadOfShowingZero() {
        send("PUT", PROXY, "{'httpPort':80,'traefik':true,'reportsTraffic':true}", 204);
        send("PUT", "/v2/discovery/proxies/old", "{'httpPort':81}", 204);

        assertThat(item("").has("requests")).isFalse();
        assertThat(item("").get("uncounted").toString()).contains("through Traefik are not counted", "Upgrade");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "901", "-1", "x", "99999999999"})
    void shouldRejectAPeriodThatIsNotKept(String seconds) {
        assertThat(send("GET", TRAFFIC + "?seconds=" + seconds, "", 400).toString())
                .contains("the limit is 900");
    }

    /** All responses but one take 2 ms. */
    private static String sample(String release, int requests, int errors) {
        return "{'id':'/web','release':'%s','requests':%d,'errors':%d,'latencySumMicros':500000,'latencyMicros':[[2000,%d],[400000,1]]}"
                .formatted(release, requests, errors, requests - 1);
    }

    private String release() {
        return Collections.max(catalog("web").findValuesAsText("release"), Comparator.comparing(Instant::parse));
    }

    private JsonNode item(String query) {
        return host.get(TRAFFIC + "?workload=service:/web" + query).at("/items/0");
    }

    private Metric metric(String name) {
        return host.io().metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
