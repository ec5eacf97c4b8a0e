package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.spec.LoadBalancerLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The catalog as {@code moor ingress} gets it. */
class IngressViewTest {
    private static final String TRAEFIK =
            "{'traefik':true,'httpPort':80,'httpsPort':8443,'problems':{'/web':['Late.']}}";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @Test
    void shouldListOnlyPublishedPortsOfTheCallersAppsWithGrantedHostNames() {
        deploy(
                "'ports':[0,0,5432,0],'labels':{'HAPROXY_3_ENABLED':'true','HAPROXY_0_VHOST':'a.test,b.test,*.test,a.test.,x`y'}");
        assertThat(ports().findValuesAsText("index")).containsExactly("0", "2", "3");
        assertThat(ports().findValuesAsText("servicePort")).containsExactly("0", "5432", "10002");
        assertThat(ports().at("/0/routes").findValuesAsText("host")).containsExactly("a.test", "b.test");

        actAs("red", "a.test", "b.test");
        var cursor = host.get("/v2/discovery?view=ingress").path("cursor").asText();
        actAs("red", "b.test");
        assertThat(host.get("/v2/discovery?view=ingress&cursor=" + cursor)
                        .at("/services/0/ports/0/routes")
                        .findValuesAsText("host"))
                .containsExactly("b.test");
        actAs("blue", "a.test");
        assertThat(host.get("/v2/discovery?view=ingress").path("services")).isEmpty();
    }

    @Test
    void shouldListTheGrantedHostNamesOfAnAppWithACertificate() {
        deploy("'ports':[0],'labels':{'HAPROXY_0_VHOST':'a.test','MOORAGE_0_TLS_SECRET':'tls'}");
        assertThat(host.get("/v2/discovery?view=ingress").at("/services/0/grantedHosts"))
                .hasToString("[\"*\"]");

        actAs("red", "*.test");
        assertThat(host.get("/v2/discovery?view=ingress").at("/services/0/grantedHosts"))
                .hasToString("[\"*.test\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HAPROXY_0_AUTH                        | realm:ann:$6$salt$hash
            HAPROXY_0_BACKEND_NETWORK_ALLOWED_ACL | 10.0.0.0/33
            HAPROXY_00_AUTH                       | realm:ann:{SHA}CEo1Ae3vaEXy8eQZjsOiuBz1xrw=
            HAPROXY_0_BACKEND_HEAD                | http-request deny
            """)
    void shouldCloseOnlyThePortWithAnInvalidLabelAndSayWhy(String label, String value) {
        deploy("'ports':[0,0],'labels':{'HAPROXY_0_VHOST':'a.test','HAPROXY_1_VHOST':'b.test','%s':'%s'}"
                .formatted(label, value));
        host.request("PUT", "/v2/discovery/proxies/p", TRAEFIK);

        assertThat(ports().findValues("backends")).map(JsonNode::size).containsExactly(0, 1);
        assertThat(ports().at("/0/routes")).hasSize(1);
        assertThat(host.get("/v2/discovery?addressLists=true&logins=true").findValues("backends"))
                .map(JsonNode::size)
                .containsExactly(0, 1);
        assertThat(described().path("labelWarnings").toString()).contains("Port 0 gets no traffic");
    }

    @Test
    void shouldServeAPortDespiteAnInvalidLabelThatRestrictsNothing() {
        deploy("'ports':[0],'labels':{'HAPROXY_0_VHOST':'a.test','MOORAGE_0_PROTOCOL':'quic'}");

        assertThat(ports().at("/0/backends")).hasSize(1);
        assertThat(described().path("labelWarnings").toString()).contains("MOORAGE_0_PROTOCOL must be one of");
    }

    @Test
    void shouldGiveThePreviousReleasesIngressEveryFieldThatItNeeds() {
        deploy("'ports':[5432]");

        var service = host.get("/v2/discovery?view=ingress").at("/services/0");
        assertThat(service.fieldNames()).toIterable().contains("id", "role", "grantedHosts");
        assertThat(service.at("/ports/0").fieldNames())
                .toIterable()
                .contains("login", "allowed", "groups", "routes", "backends");
    }

    @Test
    void shouldShowUrlsAndProblemsOnlyFromAnIngressThatSeesTheApp() {
        deploy("'ports':[0],'labels':{'HAPROXY_0_VHOST':'a.test','MOORAGE_0_ACME':'true'}");
        actAs("blue");
        host.request("PUT", "/v2/discovery/proxies/other", TRAEFIK);
        host.actAs(Requester.UNRESTRICTED);
        assertThat(described().toString()).doesNotContain("urls", "Late.");

        host.request("PUT", "/v2/discovery/proxies/p", TRAEFIK);
        assertThat(described().toString()).contains("[\"https://a.test:8443\"]", "[\"Late.\"]");
        assertThat(host.request("PUT", "/v2/discovery/proxies/p", " ".repeat(65_537))
                        .status())
                .isEqualTo(413);

        host.restart();
        assertThat(host.get("/v2/discovery?proxy=p").path("needsDescription").asBoolean())
                .isTrue();
    }

    @Test
    void shouldRejectATenantsAcmeLabelOnAHostNameThatItShares() {
        deploy("'ports':[0],'labels':{'HAPROXY_0_VHOST':'a.test','HAPROXY_0_PATH':'/red'}");
        host.request("POST", "/v2/apps", "{'id':'/b','role':'blue','cmd':'run','labels':{'HAPROXY_0_VHOST':'a.test'}}");
        var update =
                "{'cmd':'%s','labels':{'HAPROXY_0_VHOST':'a.test','HAPROXY_0_PATH':'/red','MOORAGE_0_ACME':'true'}}";

        actAs("red", "a.test");
        assertThat(host.request("PUT", "/v2/apps/web?force=true", update.formatted("run"))
                        .status())
                .isEqualTo(409);
        host.actAs(Requester.UNRESTRICTED);
        host.request("PUT", "/v2/apps/web?force=true", update.formatted("run"));
        actAs("red", "a.test");
        assertThat(host.request("PUT", "/v2/apps/web?force=true", update.formatted("new"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldGiveCanariesTheirShare() {
        deploy("'instances':3,'ports':[0],'upgradeStrategy':{'canaries':1},"
                + "'labels':{'HAPROXY_0_VHOST':'a.test','MOORAGE_CANARY_PERCENT':'10'}");
        assertThat(ports().findValuesAsText("weight")).containsExactly("1", "1", "1");

        host.request("PUT", "/v2/apps/web", "{'cmd':'new'}");
        run();

        assertThat(ports().findValuesAsText("weight")).containsExactlyInAnyOrder("90", "90", "90", "30");
    }

    /** The rule: an IPv6 address has eight groups, or up to seven and one gap. */
    @Test
    void shouldAcceptExactlyTheValidIpv6Networks() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            int groups = random.nextInt(10);
            int gap = random.nextInt(-3, groups + 1);
            var text = new StringBuilder();
            for (int group = 0; group < groups; group++) {
                text.append(group == gap ? "::" : group > 0 ? ":" : "")
                        .append(Integer.toHexString(random.nextInt(65_536)));
            }
            int bits = random.nextInt(140);
            var network = text + (gap == groups ? "::/" : "/") + bits;
            assertThat(LoadBalancerLabels.isNetwork(network))
                    .as(network)
                    .isEqualTo(bits <= 128 && (gap < 0 ? groups == 8 : groups < 8));
        }
    }

    @Test
    void shouldListOnlyIssuableAndGrantedNamesForAutomaticCertificates() {
        deploy(
                "'ports':[0],'labels':{'HAPROXY_0_VHOST':'A.test,xn--b-0ga.test,10.0.0.1,a.localhost,web,*.test,a_b.test,-a.test,a.test.,a.test:80'}");
        assertThat(automaticHosts()).containsExactly("a.test", "xn--b-0ga.test");

        host.request("PUT", "/v2/discovery/proxies/p", "{'httpPort':80,'httpsPort':443,'automaticCertificates':true}");
        assertThat(described().path("urls").toString()).contains("https://a.test", "http://a.localhost");
        actAs("red", "a.test");
        assertThat(automaticHosts()).containsExactly("a.test");
        actAs("blue", "a.test");
        assertThat(automaticHosts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"MOORAGE_0_TLS_SECRET, tls", "MOORAGE_AUTO_HTTPS, false"})
    void shouldOrderNothingForANameOnWhichAnyRouteDecidesOtherwise(String label, String value) {
        deploy("'ports':[0],'labels':{'HAPROXY_0_VHOST':'a.test,b.test'}");
        host.request(
                "POST",
                "/v2/apps",
                "{'id':'/b','cmd':'run','labels':{'HAPROXY_0_VHOST':'a.test','HAPROXY_0_PATH':'/b','%s':'%s'}}"
                        .formatted(label, value));

        assertThat(automaticHosts()).containsExactly("b.test");
    }

    @Test
    void shouldSendAProxyNoInstancesOfPortsThatItDoesNotServe() {
        deploy("'ports':[0],'labels':{'HAPROXY_GROUP':'inner'}");
        assertThat(host.get("/v2/discovery").at("/services/0/tasks")).hasSize(1);

        var own = host.get("/v2/discovery?tasks=false&groups=inner,outer");
        var foreign = host.get("/v2/discovery?tasks=false&groups=outer");

        assertThat(own.at("/services/0/tasks")).isEmpty();
        assertThat(own.at("/services/0/ports/0/backends")).hasSize(1);
        assertThat(foreign.at("/services/0/id").asText()).isEqualTo("/web");
        assertThat(foreign.findValues("host")).isEmpty();
    }

    private List<String> automaticHosts() {
        return host.get("/v2/discovery/automatic-hosts")
                .path("hosts")
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    private void deploy(String fields) {
        host.addAgent("a1", 4);
        var app = "{'id':'/web','role':'red','cmd':'run','cpus':0.1,%s}".formatted(fields);
        assertThat(host.request("POST", "/v2/apps", app).status()).isEqualTo(201);
        run();
    }

    private void run() {
        host.offer();
        host.live()
                .forEach(task ->
                        host.update(task.info().taskId(), TaskState.TASK_RUNNING, Optional.empty(), Optional.empty()));
        host.advance(Duration.ofSeconds(10));
    }

    private JsonNode ports() {
        return host.get("/v2/discovery?view=ingress").at("/services/0/ports");
    }

    private JsonNode described() {
        return host.get("/v2/discovery/apps/web");
    }

    private void actAs(String name, String... hosts) {
        var role = new Role(name);
        var rules = new LaunchRules(Optional.empty(), false, true, Map.of("proxy_hosts", List.of(hosts)));
        host.actAs(Requester.of(List.of(role), new LaunchPolicy(Map.of(role, rules), Optional.empty(), false)));
    }
}
