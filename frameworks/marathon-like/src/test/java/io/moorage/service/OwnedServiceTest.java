package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator that deploys services relies on. */
class OwnedServiceTest extends FormatScenario {
    private static final String OWNED = ",'source':'owner:application:shop'";
    private static final String SERVED = "'command':'x','port':8080,'routes':['shop.example.org'],'publish':24501";
    private static final String VOLUME = "'command':'x','volumes':{'data':{'name':'orders','size':'1GiB'}}";
    private static final String A = "sha256:" + "a".repeat(64);
    private static final String B = "sha256:" + "b".repeat(64);

    @ParameterizedTest
    @ValueSource(strings = {OWNED, ",'source':'owner:application:other'", ",'after':['db']"})
    void shouldChangeTheSourceOrOrderWithinTheVersion(String field) {
        run("'command':'v0','source':'dir'", 201);
        pass(30);
        run("'command':'v1'", 200);
        pass(60);
        var tasks = running();
        var versions = versions();

        assertThat(put("web", "'command':'v1'" + field, "takeOver=true", 200)
                        .get("changed")
                        .asBoolean())
                .isTrue();

        assertThat(host.get("/v2/deployments")).isEmpty();
        host.restart();
        pass(30);
        assertThat(running()).isEqualTo(tasks);
        assertThat(versions()).isEqualTo(versions);
        assertThat(put("web", "'command':'v1'" + field, "", 200).get("changed").asBoolean())
                .isFalse();
    }

    @Test
    void shouldLeaveAnOpenDeploymentAloneWhenTheSourceChanges() {
        var canary = "'command':'v2','update':{'canaries':1}";
        start("'command':'v1'");
        pass(30);
        run(canary, 200);
        pass(30);
        var deployments = host.get("/v2/deployments");

        put("web", canary + OWNED, "force=true", 200);

        assertThat(host.get("/v2/deployments")).hasSize(1).isEqualTo(deployments);
    }

    @Test
    void shouldRejectACycleThatOnlyTheOrderAdds() {
        put("db", "'command':'x','after':['web']", "", 201);
        start("'command':'x'");

        put("web", "'command':'x','after':['db']", "force=true", 422);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'command':'%s'", "'containers':{'app':{'command':'%s'}}"})
    void shouldRollBackPastAChangeOfOrderAndKeepTheOwner(String program) {
        run(program.formatted("v0") + ",'source':'dir'", 201);
        pass(30);
        run(program.formatted("v1"), 200);
        pass(60);
        run(program.formatted("v1") + ",'instances':2", 200);
        pass(60);
        put("web", program.formatted("v1") + ",'instances':2,'after':['db']" + OWNED, "takeOver=true", 200);

        var kind = program.contains("containers") ? "/moorage/v1/workloads/pod" : KIND;
        send("POST", kind + "/web?action=rollback", "", 200);
        host.restart();

        assertThat(stored().toString()).contains("v0", "owner:application:shop");
    }

    @Test
    void shouldKeepTheNewOwnerInAnAutomaticRollback() {
        start("'command':'v1','source':'dir'");
        pass(30);

        put("web", "'command':'v2','cpus':100" + OWNED, "takeOver=true", 200);
        pass(310);

        assertThat(stored().toString()).contains("v1", "owner:application:shop");
    }

    @Test
    void shouldKeepTheOwnerFromARollbackToTheOlderSyntax() {
        send("POST", "/v2/apps", "{'id':'web','cmd':'v1'}", 201);
        pass(30);
        run("'command':'v2'" + OWNED, 200);
        pass(60);

        assertThat(send("POST", KIND + "/web?action=rollback", "", 409).toString())
                .contains("older syntax");
    }

    @Test
    void shouldFailAServiceThatCannotBePlacedAndStartItAgainOnlyForARetry() {
        var large = "'command':'x','cpus':100" + OWNED;
        run(large, 201);
        pass(310);
        assertThat(state()).isEqualTo("FAILED");

        assertThat(put("web", large, "force=true", 200).has("repeats")).isFalse();
        assertThat(put("web", large, "retry=true&dryRun=true", 200).has("repeats"))
                .isTrue();
        assertThat(state()).isEqualTo("FAILED");

        assertThat(put("web", large, "retry=true", 200).has("repeats")).isTrue();
        assertThat(state()).isEqualTo("WAITING");
        host.addAgent("large", 100, 100_000, Map.of());
        pass(30);
        assertThat(state()).isEqualTo("READY");
        assertThat(put("web", large, "retry=true", 200).get("changed").asBoolean())
                .isFalse();
    }

    @Test
    void shouldStartACrashingServiceAgainWithoutItsDelay() {
        var fields = "'command':'x','backoff':{'first':'20s','max':'1h'}";
        run(fields, 201);
        while (!state().equals("FAILED")) {
            pass(1);
            running().forEach(task -> host.update(task, TaskState.TASK_FAILED));
        }

        put("web", fields, "retry=true", 200);

        assertThat(state()).isNotEqualTo("FAILED");
        pass(3);
        assertThat(running()).hasSize(1);
    }

    @Test
    void shouldFailANewServiceThatNeverBecomesHealthy() {
        run("'command':'x','port':80,'health':{'startTimeout':'1h'},'update':{'timeout':'1m'}", 201);

        for (int second = 0; second < 62; second++) {
            host.offer();
            running().forEach(task -> host.update(task, TaskState.TASK_RUNNING, Optional.of(false), Optional.empty()));
            host.advance(Duration.ofSeconds(1));
        }

        assertThat(state()).isEqualTo("FAILED");
    }

    @Test
    void shouldFailAnUpdateWithoutACheckThatCrashesSlowly() {
        start("'command':'v1'");
        run("'command':'v2','update':{'healthyFor':'50s','timeout':'1m','rollback':false}", 200);
        pass(40);
        assertThat(state()).isEqualTo("STARTING");

        host.update(tasks("v2").getFirst(), TaskState.TASK_FAILED);
        pass(22);

        assertThat(state()).isEqualTo("FAILED");
    }

    @Test
    void shouldReportThatAnOwnedServiceCannotGrowAndKeepWhatFits() {
        start("'command':'x','cpus':30" + OWNED);
        pass(30);

        run("'command':'x','cpus':30,'instances':3", 200);
        pass(310);
        assertThat(state()).isEqualTo("FAILED");
        assertThat(running()).hasSize(2);

        host.addAgent("a2", 64, 100_000, Map.of());
        pass(30);
        assertThat(state()).isEqualTo("READY");
    }

    @Test
    void shouldPassARouteAndAPortOnWhenTheEarlierServiceIsRemoved() {
        put("old", SERVED + OWNED, "", 201);

        for (var names : List.of(List.of("old", "new"), List.of("new", "old"))) {
            put(names.getLast(), SERVED + OWNED, "", 201);
            host.restart();
            pass(30);
            assertThat(addresses(names.getFirst())).isEqualTo("[\"shop.example.org\"] 24501");
            assertThat(addresses(names.getLast())).isEqualTo("[] 0");
            var cursor = host.get("/v2/discovery").get("cursor").asText();

            send("DELETE", KIND + "/" + names.getFirst() + "?force=true", "", 200);

            assertThat(host.get("/v2/discovery?cursor=" + cursor)
                            .get("services")
                            .toString())
                    .contains("shop.example.org", "24501");
            pass(30);
        }
    }

    @Test
    void shouldPassAPortOnWhenTheEarlierServiceDropsIt() {
        var published = "'command':'x','port':53,'protocol':'udp','publish':24502" + OWNED;
        put("old", published, "", 201);
        put("new", published, "", 201);
        assertThat(host.get("/v2/discovery/apps/new").has("udpPorts")).isFalse();
        var cursor = host.get("/v2/discovery").get("cursor").asText();

        put("old", "'command':'x','port':53,'protocol':'udp'", "force=true", 200);

        assertThat(host.get("/v2/discovery?cursor=" + cursor).findValuesAsText("servicePort"))
                .containsExactly("24502");
    }

    @Test
    void shouldLetOnlyASuccessorWaitForARoute() {
        put("old", SERVED + ",'source':'dir'", "", 201);

        put("new", SERVED + ",'source':'dir'", "", 409);
        put("new", SERVED + OWNED, "dryRun=true", 409);
        put("new", SERVED + OWNED, "dryRun=true&replaces=service:other", 409);
        put("new", SERVED + OWNED, "dryRun=true&replaces=service:old", 200);
        put("old", SERVED + OWNED, "takeOver=true", 200);
        put("new", SERVED + ",'source':'owner:application:other'", "", 409);
    }

    @Test
    void shouldLetASuccessorWaitForAVolume() {
        put("old", VOLUME, "", 201);
        pass(30);
        var writer = running();

        put("new", VOLUME, "dryRun=true", 409);
        put("new", VOLUME, "dryRun=true&replaces=service:old", 200);
        put("new", VOLUME, "replaces=service:/old", 201);
        pass(30);
        assertThat(running()).isEqualTo(writer);

        send("DELETE", KIND + "/old?force=true", "", 200);
        pass(30);
        assertThat(running()).hasSize(1).isNotEqualTo(writer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"db web", "web db"})
    void shouldRemoveDependentServicesInAnyOrder(String order) {
        put("db", "'command':'x'", "", 201);
        put("web", "'command':'x','after':['db']", "", 201);
        pass(3);

        for (var id : order.split(" ", -1)) {
            send("DELETE", KIND + "/" + id + "?force=true", "", 200);
        }

        pass(30);
        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldRunTheDigestThatASubmissionNames() {
        put("web", "'image':'shop:1'", "image=shop:1@" + A + "&image=other:1@" + B, 201);
        pass(30);
        assertThat(host.get(KIND + "/web").get("images").toString()).isEqualTo("{\"shop:1\":\"" + A + "\"}");
        assertThat(put("web", "'image':'shop:1'", "image=shop:1@" + A, 200)
                        .get("changed")
                        .asBoolean())
                .isFalse();
        put("web", "'image':'shop:1'", "dryRun=true&image=shop:1@" + B, 200);
        pass(30);
        assertThat(running()).hasSize(1).isEqualTo(running("shop:1@" + A));

        put("web", "'image':'shop:1'", "image=shop:1@" + B, 200);
        host.restart();
        pass(60);
        assertThat(running()).hasSize(1).isEqualTo(running("shop:1@" + B));
        assertThat(stored().get("image").asText()).isEqualTo("shop:1");

        put("web", "'image':'shop:1','instances':2", "image=shop:1@" + A, 200);
        pass(60);
        assertThat(running()).hasSize(2).isEqualTo(running("shop:1@" + A));
        put("web", "'image':'shop:1'", "image=shop:1@sha256:short", 400);
    }

    private JsonNode put(String id, String fields, String query, int status) {
        return send("PUT", KIND + (query.isEmpty() ? "" : "?" + query), definition(id, fields), status);
    }

    private String state() {
        return host.get(KIND + "/web").get("state").asText();
    }

    private List<String> versions() {
        return host.get(KIND + "/web?view=versions").findValuesAsText("version");
    }

    private String addresses(String id) {
        var port = host.get("/v2/discovery/apps/" + id).at("/ports/0");
        return port.get("hosts") + " " + port.get("servicePort");
    }
}
