package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostRoutesTest {
    private static final String API = "'HAPROXY_0_PATH':'/api/'";
    private static final String OPT_IN = ",'MOORAGE_PATH_ROUTING':'true'";

    private SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @BeforeEach
    void start() {
        assertThat(put("api", "blue", API + ",'MOORAGE_0_TLS_SECRET':'tls','HAPROXY_GROUP':'public'"))
                .startsWith("201");
    }

    @Test
    void shouldPublishPathsOnlyAsRoutes() {
        put("two", "blue", "'HAPROXY_0_PATH':'/a /b','HAPROXY_0_HTTP_BACKEND_PROXYPASS_PATH':'/a/'");

        assertThat(port("two").path("hosts")).isEmpty();
        assertThat(port("two").path("routes").findValuesAsText("path")).containsExactly("/a", "/b");
        assertThat(port("two").at("/routes/0").toString().replace('"', '\''))
                .isEqualTo("{'host':'shop.test','path':'/a','strip':'/a','tlsSecret':'','redirect':true}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'HAPROXY_0_PATH':'/api/v2'                            | blue | 201 | new
            'HAPROXY_0_PATH':'/','MOORAGE_0_TLS_SECRET':'tls'     | blue | 201 | new
            'HAPROXY_0_PATH':'/api','HAPROXY_GROUP':'internal'    | blue | 201 | new
            'HAPROXY_0_PATH':'/api'                               | blue | 409 | 'shop.test/api' belongs to port 0 of '/api'
            'HAPROXY_1_VHOST':'shop.test'                         | blue | 409 | of '/new'
            'MOORAGE_0_TLS_SECRET':'other'                        | blue | 409 | one certificate
            'MOORAGE_0_TLS_SECRET':'tls'                          | red  | 409 | one certificate
            'MOORAGE_0_TLS_SECRET':'../tls'                       | blue | 422 | Invalid secret name
            'MOORAGE_1_TLS_SECRET':'tls'                          | blue | 422 | HAPROXY_1_VHOST
            'HAPROXY_0_PATH':'-i /api'                            | blue | 422 | Invalid path '-i'
            'HAPROXY_0_PATH':'/a/../api'                          | blue | 422 | Invalid path
            'HAPROXY_0_PATH':'/%61pi'                             | blue | 422 | Invalid path
            'HAPROXY_0_HTTP_BACKEND_PROXYPASS_PATH':'//'          | blue | 422 | Invalid path
            """)
    void shouldRejectInvalidAndConflictingRoutes(String labels, String role, String status, String text) {
        labels += OPT_IN;
        assertThat(put("new", role, labels)).startsWith(status);
        if (!status.equals("201")) {
            assertThat(put("new", role, labels)).contains(text);
        }
    }

    @Test
    void shouldAcceptBothAppsOfABlueGreenDeployment() {
        var labels = "'HAPROXY_GROUP':'external','HAPROXY_DEPLOYMENT_GROUP':'web'";

        assertThat(put("web-blue", "blue", labels)).startsWith("201");
        assertThat(put("web-green", "blue", labels)).startsWith("201");

        assertThat(host.get("/v2/discovery/apps/web-green").toString())
                .contains(
                        "belongs to port 0 of '/web-blue'", "no effect on Moorage's proxy: HAPROXY_DEPLOYMENT_GROUP.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-i /api", "api"})
    void shouldIgnoreAnInvalidPathWithAWarning(String path) {
        assertThat(put("web", "blue", "'HAPROXY_0_PATH':'%s'".formatted(path))).startsWith("201");

        assertThat(port("web").path("hosts")).map(JsonNode::asText).containsExactly("shop.test");
        assertThat(host.get("/v2/discovery/apps/web").path("labelWarnings").toString())
                .contains("The path labels have no effect. Invalid path");
    }

    @ParameterizedTest
    @CsvSource({
        "AUTH, realm:user:hash",
        "BACKEND_NETWORK_ALLOWED_ACL, '10.1.0.0/16,'",
        "BACKEND_NETWORK_ALLOWED_ACL, 10.1.0.0/16 office.test",
        "HTTP_BACKEND_NETWORK_ALLOWED_ACL, 10.1.0.0/16",
        "BACKEND_HTTP_OPTIONS, http-request deny unless { src 10.0.0.0/8 }",
        "FRONTEND_HEAD, tcp-request connection reject if !office",
        "BIND_OPTIONS, ca-file ca.pem verify required"
    })
    void shouldNotServeAPortWithARestriction(String name, String value) {
        put("admin", "blue", "'HAPROXY_1_VHOST':'open.test','HAPROXY_0_%s':'%s'".formatted(name, value));

        var admin = host.get("/v2/discovery/apps/admin?addressLists=true");
        assertThat(admin.path("ports")).singleElement().asString().contains("open.test");
        assertThat(admin.path("labelWarnings").toString()).contains("Port 0 gets no traffic", "HAPROXY_0_" + name);
    }

    @Test
    void shouldGiveAPortWithAnAddressListOnlyToAProxyThatEnforcesIt() {
        put("admin", "blue", "'HAPROXY_0_BACKEND_NETWORK_ALLOWED_ACL':' 10.1.0.0/16  ::1'");
        host.request("PUT", "/v2/discovery/proxies/new", "{'httpPort':81,'addressLists':true}");

        assertThat(host.get("/v2/discovery?addressLists=true").findValue("allowed"))
                .hasToString("[\"10.1.0.0/16\",\"::1\"]");
        assertThat(host.get("/v2/discovery").findValues("hosts")).allMatch(JsonNode::isEmpty);
        assertThat(host.get("/v2/discovery/apps/admin").has("labelWarnings")).isFalse();

        host.request("PUT", "/v2/discovery/proxies/old", "{'httpPort':82}");
        var admin = host.get("/v2/discovery/apps/admin");
        assertThat(admin.path("urls")).map(JsonNode::asText).containsExactly("http://shop.test:81");
        assertThat(admin.path("labelWarnings").toString()).contains("cannot enforce address lists");
    }

    @ParameterizedTest
    @ValueSource(strings = {"api", "/"})
    void shouldLeaveARouteWithTheAppThatServesIt(String path) {
        host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        put("site", "blue", "'a':'b'");
        assertThat(put("api", "blue", "'HAPROXY_0_PATH':'%s'".formatted(path))).startsWith("201");
        put("site", "blue", "'a':'changed'");
        put("api", "blue", "'a':'changed','HAPROXY_0_PATH':'%s'".formatted(path));
        host.restart();

        assertThat(port("site").path("hosts")).hasSize(1);
        assertThat(port("api").path("hosts")).isEmpty();
        assertThat(host.get("/v2/discovery?view=ingress").findValues("host")).hasSize(1);
        assertThat(host.get("/v2/discovery/apps/api").path("routeConflicts").toString())
                .contains("of '/site'");
    }

    @Test
    void shouldPassARouteToTheNextAppWhenItsOwnerLeaves() {
        put("site", "blue", "'a':'b'");
        put("next", "blue", "'a':'b'");
        put("api", "blue", "'HAPROXY_0_PATH':'api'");
        var cursor = host.get("/v2/discovery").path("cursor").asText();

        host.request("DELETE", "/v2/apps/site", "");

        assertThat(host.get("/v2/discovery?cursor=" + cursor).path("services"))
                .filteredOn(service -> !service.at("/ports/0/hosts").isEmpty())
                .map(service -> service.path("id").asText())
                .containsExactly("/next");
    }

    @Test
    void shouldBoundTheRoutesOfAnApp() {
        var paths = new StringBuilder();
        var hosts = new StringBuilder();
        for (int i = 0; i < 32; i++) {
            paths.append(" /p").append(i);
            hosts.append(",h").append(i);
        }
        assertThat(put("many", "blue", "'HAPROXY_1_VHOST':'%s','HAPROXY_1_PATH':'%s'".formatted(hosts, paths) + OPT_IN))
                .contains("limit 1000");
    }

    @Test
    void shouldLetOneRequestMoveARoute() {
        var response = host.request(
                "PUT",
                "/v2/apps?force=true",
                "[%s,%s]".formatted(app("a", "blue", API), app("api", "blue", "'HAPROXY_0_PATH':'/old'")));

        assertThat(response.status()).isEqualTo(200);
    }

    @Test
    void shouldKeepATenantOutOfAnotherRolesHost() {
        assertThat(put("lent", "red", "'HAPROXY_0_PATH':'/red'")).startsWith("201");
        actAsRed(List.of("shop.test"));

        assertThat(put("own", "red", "'HAPROXY_0_PATH':'/api/login'"))
                .startsWith("409")
                .doesNotContain("'/api'");
        assertThat(put("lent", "red", "'HAPROXY_0_PATH':'/api/login'")).contains("409", "another role");
        assertThat(put("lent", "red", "'HAPROXY_0_PATH':'/red','MOORAGE_0_TLS_SECRET':'tls'"))
                .startsWith("409");
        assertThat(put("lent", "red", "'HAPROXY_0_PATH':'/red','HAPROXY_0_REDIRECT_TO_HTTPS':'true'"))
                .startsWith("200");
    }

    @Test
    void shouldListTheCallersCertificatesWithTheirGrant() {
        put("own", "red", "'HAPROXY_1_VHOST':'a.test,b.test','MOORAGE_1_TLS_SECRET':'/web/tls'");
        actAsRed(List.of("a.test"));

        var uses = host.get("/v2/discovery/certificates");

        assertThat(uses.findValuesAsText("host")).containsExactly("a.test", "b.test");
        assertThat(uses.findValuesAsText("secret")).containsOnly("web/tls");
        assertThat(uses.findValuesAsText("granted")).containsExactly("true", "false");
    }

    @Test
    void shouldIgnoreThePathLabelsOfOlderAppsUntilTheyOptIn() {
        put("web", "blue", "'HAPROXY_0_PATH':'/web'");
        // Apps of earlier releases have no time of creation.
        host.committed()
                .replaceAll((key, value) -> value.toUtf8().contains("createdAt")
                        ? Blob.utf8(value.toUtf8().replace("createdAt", "unknownAt"))
                        : value);
        host.restart();

        assertThat(port("web").path("hosts")).map(JsonNode::asText).containsExactly("shop.test");
        assertThat(host.get("/v2/discovery/apps/web").path("pathLabelsIgnored").asBoolean())
                .isTrue();
        assertThat(put("web", "blue", "'HAPROXY_0_PATH':'/web','HAPROXY_0_REDIRECT_TO_HTTPS':'true'"))
                .startsWith("200");
        assertThat(port("web").path("hosts")).hasSize(1);
        assertThat(put("web", "blue", "'HAPROXY_0_PATH':'/new'")).startsWith("200");
        assertThat(port("web").path("hosts")).hasSize(1);
        assertThat(put("web", "blue", "'HAPROXY_0_PATH':'/new','MOORAGE_PATH_ROUTING':'true'"))
                .startsWith("200");
        assertThat(port("web").at("/routes/0/path").asText()).isEqualTo("/new");
    }

    @Test
    void shouldReportTheRouteThatAStoredAppLosesAndNameOnlyTheCallersApps() {
        put("web", "red", "'HAPROXY_0_PATH':'/taken'");
        assertThat(host.get("/v2/discovery/apps/web").has("routeConflicts")).isFalse();
        assertThat(put("web", "red", API)).startsWith("200");

        assertThat(host.get("/v2/discovery/apps/api").has("routeConflicts")).isFalse();
        assertThat(host.get("/v2/discovery/apps/web").path("routeConflicts").toString())
                .contains("Port 0 gets no requests for 'shop.test/api'", "port 0 of '/api'");
        actAsRed(List.of("shop.test"));
        assertThat(host.get("/v2/discovery/apps/web").path("routeConflicts").toString())
                .contains("another role")
                .doesNotContain("'/api'");
    }

    private void actAsRed(List<String> hosts) {
        var red = new Role("red");
        var rules = new LaunchRules(Optional.empty(), false, true, Map.of("proxy_hosts", hosts));
        host.actAs(Requester.of(List.of(red), new LaunchPolicy(Map.of(red, rules), Optional.empty(), false)));
    }

    private JsonNode port(String id) {
        return host.get("/v2/discovery/apps/" + id).at("/ports/0");
    }

    private String put(String id, String role, String labels) {
        var response = host.request("PUT", "/v2/apps/" + id + "?force=true", app(id, role, labels));
        return response.status() + " " + response.body().toUtf8();
    }

    private static String app(String id, String role, String labels) {
        return "{'id':'%s','role':'%s','cmd':'run','instances':0,'ports':[0,0],'labels':{'HAPROXY_0_VHOST':'shop.test',%s}}"
                .formatted(id, role, labels);
    }
}
