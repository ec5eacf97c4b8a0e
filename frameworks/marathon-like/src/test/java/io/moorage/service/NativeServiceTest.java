package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.ContainerInfo;
import io.moorage.api.HealthCheck;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.ServiceProtection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeServiceTest extends FormatScenario {
    @Test
    void shouldGiveAShortFileSafeDefaults() {
        start("'image':'shop:1','port':8080");

        var task = host.live().getFirst().info();
        assertThat(task.container().orElseThrow().network()).isEqualTo(ContainerInfo.Network.BRIDGE);
        assertThat(task.command().environment()).containsEntry("PORT", "8080").doesNotContainKey("HOST");
        assertThat(task.killGracePeriod()).contains(Duration.ofSeconds(30));
        assertThat(task.healthCheck().orElseThrow().probe()).isInstanceOf(HealthCheck.Tcp.class);
        assertThat(task.healthCheck().orElseThrow().delay()).isZero();
        assertThat(ports()).isEmpty();
        assertThat(host.get("/v2/deployments"))
                .as("a first deployment needs no time of proof")
                .isEmpty();
    }

    @Test
    void shouldLetAProcessListenOnAFreePortBehindItsNumber() {
        start("'command':'serve','port':8080,'health':{'port':8080}");

        var task = host.live().getFirst().info();
        int port = Integer.parseInt(task.command().environment().get("PORT"));
        assertThat(port).isNotEqualTo(8080);
        assertThat(task.healthCheck().orElseThrow().probe()).isEqualTo(new HealthCheck.Tcp(port));
        assertThat(host.get("/v2/discovery/apps/web")
                        .at("/published/ports/0/stablePorts/0")
                        .asInt())
                .isEqualTo(8080);
    }

    @Test
    void shouldOpenOnlyWhatRoutesAndPublishName() {
        start(
                "'image':'a','port':80,'routes':['a.test',{'match':'B.test/api/','strip':'/api'}],'ports':{'db':{'port':5432,'publish':true},'admin':9000}");

        assertThat(ports().findValuesAsText("servicePort")).containsExactly("0", "5432");
        assertThat(ports().at("/0/routes")
                        .valueStream()
                        .map(route ->
                                route.get("host").asText() + route.get("path").asText()))
                .containsExactly("a.test", "b.test/api");
        assertThat(host.get("/v2/discovery?view=ingress")
                        .at("/services/0/ports")
                        .findValuesAsText("servicePort"))
                .containsExactly("0", "5432");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | shop   | false | can still reach
            true  | *      | false | can still reach
            true  | shop   | false | can still send UDP
            true  | images | false |
            false | shop   | true  |
            """)
    void shouldWarnWhereHiddenServicesStayOpenByAddress(
            boolean firewall, String role, boolean internal, String warning) {
        var protection =
                Optional.of(new ServiceProtection(List.of(), List.of())).filter(any -> firewall);
        host.actAs(Requester.of(
                role.equals("*") ? List.of() : List.of(new Role(role)),
                new LaunchPolicy(
                        Map.of(),
                        Optional.empty(),
                        false,
                        List.of(),
                        Map.of(),
                        protection,
                        List.of(new Role("images")))));

        var response = run(
                "'image':{'name':'a','internal':%b},'env':{'MOORAGE_HIDDEN_SERVICES':'/p/'},'role':'%s'"
                        .formatted(internal, role),
                201);

        assertThat(response.path("warnings"))
                .hasSize(warning == null ? 0 : 1)
                .allMatch(text -> text.asText().contains(warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | shop | 10.0.0.0/8  | red | 1
            true  | *    | 10.0.0.0/8  | red | 1
            true  | shop | 10.0.0.0/8  | *   | 1
            true  | shop | 10.0.0.0/8  | red | 0
            false | shop | 127.0.0.0/8 | red | 0
            """)
    void shouldWarnWhereTasksCanAvoidAnAddressList(
            boolean firewall, String role, String network, String visibleTo, int warnings) {
        var protection =
                Optional.of(new ServiceProtection(List.of(), List.of())).filter(any -> firewall);
        host.actAs(Requester.of(
                List.of(),
                new LaunchPolicy(Map.of(), Optional.empty(), false, List.of(), Map.of(), protection, List.of())));

        var response = run(
                "'command':'serve','port':8080,'publish':true,'role':'%s','proxy':{'allow':'%s'},'visibleTo':'%s'"
                        .formatted(role, network, visibleTo),
                201);

        assertThat(response.path("warnings"))
                .hasSize(warnings)
                .allMatch(text -> text.asText().contains("connecting directly"));
    }

    @Test
    void shouldGiveTheProxyOnlyPublishedUdpPorts() {
        host.request("PUT", "/v2/apps/old", "{'cmd':'run','portDefinitions':[{'port':5353,'protocol':'udp'}]}");
        start("""
                'image':'a','health':'none','ports':{'t':{'port':53,'publish':true},
                'u':{'port':53,'protocol':'udp','publish':true},'private':{'port':54,'protocol':'udp'}}""");

        var udp = host.get("/v2/discovery/apps/web").path("udpPorts");

        assertThat(udp.findValuesAsText("servicePort")).containsExactly("53");
        assertThat(ports().findValuesAsText("servicePort")).containsExactly("53");
        assertThat(udp.at("/0/backends/0/port").asInt())
                .isPositive()
                .isNotEqualTo(ports().at("/0/backends/0/port").asInt());
        assertThat(host.get("/v2/discovery/apps/old").has("udpPorts")).isFalse();
    }

    @Test
    void shouldChangeNothingForAnUnchangedFileAfterAFailoverOrInAnotherSpelling() {
        start(WEB + ",'env':{'B':1,'A':'x'},'mem':'1GiB'");
        var tasks = running();
        host.restart();

        var result = run(
                WEB.replace("'/healthz'", "{'path':'/healthz','every':'10s'}")
                        + ",'mem':'1024Mi','env':{'A':'x','B':'1'}",
                200);

        assertThat(result.get("changed").asBoolean()).isFalse();
        assertThat(host.get("/v2/apps/web/versions").get("versions")).hasSize(1);
        assertThat(running()).isEqualTo(tasks);
    }

    @Test
    void shouldResetWhatAFileNoLongerHas() {
        start(WEB + ",'env':{'A':'x'},'constraints':[['hostname','UNLIKE','x']],'publish':80");

        run("'image':'shop:1','port':8080", 200);

        assertThat(stored()).hasToString(definition("web", "'image':'shop:1','port':8080"));
        assertThat(ports()).isEmpty();
    }

    @Test
    void shouldChangeRoutesAndPoliciesWithoutReplacingAnInstance() {
        start(WEB);
        var tasks = running();

        run(WEB.replace("shop.example.org", "new.example.org") + ",'update':{'surge':'50%'},'backoff':'2s'", 200);
        pass(20);

        assertThat(running()).isEqualTo(tasks);
        assertThat(ports().at("/0/hosts/0").asText()).isEqualTo("new.example.org");
    }

    @Test
    void shouldCheckAChangedRouteLikeANewOne() {
        send("PUT", KIND, definition("other", WEB.replace("shop.", "taken.") + ",'role':'red'"), 201);
        var red = new Role("red");
        var rules = new LaunchRules(Optional.empty(), false, true, Map.of("proxy_hosts", List.of("*.example.org")));
        host.actAs(Requester.of(List.of(red), new LaunchPolicy(Map.of(red, rules), Optional.empty(), false)));
        start(WEB);

        assertThat(run(WEB.replace("shop.example.org", "bank.test"), 403).toString())
                .contains("proxy_hosts");
        assertThat(run(WEB.replace("shop.", "taken."), 409).toString()).contains("belongs to port 0 of '/other'");
        assertThat(run(WEB, 200).get("changed").asBoolean()).isFalse();
    }

    @Test
    void shouldKeepTheAutoscalersCount() {
        var fields = "'command':'serve','scale':{'min':2,'max':9,'cpus':'70%'}";
        start(fields);
        send("PATCH", KIND + "/web", "{\"count\":5}", 200);
        host.settle(4);
        host.restart();

        run(fields + ",'mem':'64MiB'", 200);

        assertThat(host.get("/v2/apps/web").at("/app/instances").asInt()).isEqualTo(5);
    }

    @Test
    void shouldLetMarathonsRoutesScaleRestartAndRemoveButNotEdit() {
        start(WEB);
        var shown = (ObjectNode) host.get("/v2/apps/web").get("app");

        send("PUT", "/v2/apps/web?force=true", "{\"instances\":1}", 200);
        send(
                "PUT",
                "/v2/apps/web?force=true&partialUpdate=false",
                shown.put("instances", 3).toString(),
                200);
        send("POST", "/v2/apps/web/restart?force=true", "", 200);
        var edits = List.of(
                send("PUT", "/v2/apps/web?force=true", "{\"mem\":64}", 409),
                send("PUT", "/v2/groups/?force=true", "{\"apps\":[{\"id\":\"/web\",\"cmd\":\"x\"}]}", 409),
                send("POST", KIND + "?force=true", "{\"id\":\"/web\",\"cmd\":\"x\"}", 409));

        assertThat(edits).allSatisfy(error -> assertThat(error.toString()).contains("moor convert /web"));
        assertThat(stored()).hasToString(definition("web", WEB));
        assertThat(shown.get("upgradeStrategy").properties())
                .as("Marathon's clients fail on unknown fields")
                .hasSize(2);
        send("DELETE", "/v2/apps/web", "", 200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'image':'a','mem':256 | /mem | such as 256MiB
            'image':'a','helth':'/x' | /helth | Did you mean 'health'?
            'cmd':'a' | /cmd | Use 'command'
            'image':'a','surge':'10%' | /surge | inside 'update'
            'mem':'1GiB' | `` | Needs 'command', 'image' or both
            'image':'a','routes':['a.test'] | /routes | Needs 'port'
            'image':'a','health':'/x' | /health | Add 'port'
            'image':'a','port':80,'health':'healthz' | /health | starts with '/'
            'image':'a','port':80,'routes':['https://a.test'] | /routes/0 | without a scheme
            'image':'a','port':53,'protocol':'udp','routes':['a.org'] | /protocol | only TCP
            'image':'a','port':80,'ports':{'b':80} | /ports/b/port | Another port
            'image':'a','port':80,'publish':true,'proxy':{'allow':['']} | /proxy/allow | addresses or networks
            'image':'a','labels':{'HAPROXY_0_VHOST':'a'} | /labels/HAPROXY_0_VHOST | Use 'routes'
            'image':'a','update':{'timeout':'10s'} | /update/timeout | longer than
            'image':'a','volumes':{'data':'1GiB'},'update':{'surge':'50%'} | /update | must be 0
            'image':'a','volumes':{'/data':{}} | /volumes//data | what to mount
            'image':'a','instances':2,'scale':{'max':3,'cpus':'50%'} | /instances | only one of
            'image':{'name':'a','options':['nope=1']} | /image/options/0 | nope
            'command':'a','network':'own' | /network | Only a container
            'port':80,'containers':{'a':{'image':'a'}} | /port | belongs to one of them
            'containers':{'a':{'image':'a','kind':'init'}} | /containers | main container
            'containers':{'a':{'command':'a','files':{'f':'{{NOPE}}'}}} | /containers/a/files/f | not a variable
            """)
    void shouldRejectAnInvalidDefinitionAtItsField(String fields, String path, String message) {
        var detail = run(fields, 422).at("/details/0");

        assertThat(detail.get("path").asText()).isEqualTo(path);
        assertThat(detail.at("/errors/0").asText()).contains(message);
        assertThat(host.get("/v2/apps").get("apps")).isEmpty();
    }

    @Test
    void shouldKeepOneFolderFromTakingAnothersService() {
        start("'command':'a','source':'one'");

        assertThat(run("'command':'b','source':'two'", 409).toString()).contains("belongs to the folder 'one'");
        run("'command':'a','instances':2", 200);
        assertThat(host.get(KIND + "?view=sources&source=one").get("ids")).hasToString("[\"/web\"]");
        assertThat(host.get(KIND + "?view=sources&source=two").get("ids")).isEmpty();
    }
}
