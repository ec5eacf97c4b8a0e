package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the catalog describes logins, cookies, protocols and canaries to the built-in proxy. */
class ProxySettingsTest extends FormatScenario {
    private static final String LOGIN = "staff:ann:{SHA}CEo1Ae3vaEXy8eQZjsOiuBz1xrw=";
    private static final String PROXY = "/v2/discovery/proxies/p";
    private static final String CANARY = ",'update':{'canaries':1,'canaryPercent':%d}";

    @Test
    void shouldGiveAPortWithALoginOnlyToAProxyThatEnforcesIt() {
        start(WEB + ",'publish':true,'proxy':{'login':'%s','sticky':true,'http2':true}".formatted(LOGIN));
        send("PUT", PROXY, "{'httpPort':80,'addressLists':true,'logins':true}", 204);

        assertThat(port().path("login").asText()).isEqualTo(LOGIN);
        assertThat(port().path("sticky").asBoolean()).isTrue();
        assertThat(described().has("labelWarnings")).isFalse();
        assertThat(described().path("urls")).hasSize(1);

        send("PUT", PROXY, "{'httpPort':80,'addressLists':true}", 204);
        assertThat(host.get("/v2/discovery?addressLists=true").at("/services/0/ports"))
                .hasToString("[]");
        assertThat(described().has("urls")).isFalse();
        assertThat(described().path("labelWarnings").toString()).contains("cannot enforce logins. Upgrade it.");
    }

    @Test
    void shouldOpenNoServicePortInTcpModeBesideALogin() {
        var labels = "'HAPROXY_0_VHOST':'a.test','HAPROXY_0_MODE':'tcp','HAPROXY_0_AUTH':'%s'".formatted(LOGIN);
        send("POST", "/v2/apps", "{'id':'/web','cmd':'serve','ports':[7000],'labels':{%s}}".formatted(labels), 201);

        assertThat(port().path("servicePort")).hasToString("0");
        assertThat(port().path("hosts")).hasSize(1);
        assertThat(host.get("/v2/discovery?view=ingress").at("/services/0/ports/0/servicePort"))
                .hasToString("0");
        assertThat(described().path("labelWarnings").toString()).contains("do not open port 7000");
    }

    @Test
    void shouldChangeTheProtocolOfRunningInstancesButNotOfAnEarlierProgram() {
        start(WEB);
        var http2 = WEB + ",'proxy':{'http2':true}";
        run(http2, 200);
        pass(3);
        assertThat(port().path("backends").findValues("http2")).hasSize(3);

        run(WEB.replace("shop:1", "shop:2") + CANARY.formatted(10), 200);
        pass(15);
        assertThat(port().path("backends")).hasSize(4);
        assertThat(port().path("backends").findValues("http2")).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'update':{'canaries':1,'canaryPercent':10}",
                "'update':{'canaries':1},'labels':{'MOORAGE_CANARY_PERCENT':'10'}"
            })
    void shouldGiveCanariesTheirShareAndRaiseItWithoutARestart(String share) {
        start(WEB + "," + share);
        assertThat(port().has("canary")).isFalse();
        var next = WEB.replace("shop:1", "shop:2");

        run(next + "," + share, 200);
        pass(15);
        host.restart();

        assertThat(port().at("/canary/percent").asInt()).isEqualTo(10);
        assertThat(port().at("/canary/keys")).hasSize(1);
        assertThat(host.get("/v2/apps/web").at("/app/labels/MOORAGE_CANARY_PERCENT"))
                .hasToString("\"10\"");

        var before = running();
        run(next + CANARY.formatted(50), 200);
        pass(15);
        assertThat(port().at("/canary/percent").asInt()).isEqualTo(50);
        assertThat(running()).isEqualTo(before);
    }

    @Test
    void shouldRejectAShareWithoutCanaries() {
        assertThat(run(WEB + ",'update':{'canaryPercent':10}", 422).toString()).contains("Set 'canaries'");
    }

    @Test
    void shouldOrderTheCertificateOfAnAcmeRouteOrSayWhatToSet() {
        start(WEB + ",'proxy':{'acme':true}");
        assertThat(host.get("/v2/discovery/automatic-hosts").path("hosts").has("shop.example.org"))
                .isTrue();

        send("PUT", PROXY, "{'httpPort':80,'httpsPort':443}", 204);
        assertThat(described().path("labelWarnings").toString()).contains("acme-directory");

        send("PUT", PROXY, "{'httpPort':80,'httpsPort':443,'automaticCertificates':true}", 204);
        assertThat(described().has("labelWarnings")).isFalse();
        assertThat(described().at("/urls/0").asText()).isEqualTo("https://shop.example.org");
    }

    private JsonNode port() {
        return host.get("/v2/discovery?addressLists=true&logins=true").at("/services/0/ports/0");
    }

    private JsonNode described() {
        return host.get("/v2/discovery/apps/web");
    }
}
