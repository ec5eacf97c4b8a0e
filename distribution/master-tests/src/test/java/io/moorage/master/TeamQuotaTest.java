package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.master.identity.Acls;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a team may change of a quota, and how its named volumes count. */
class TeamQuotaTest {
    private static final String ROOT = "/moorage/v1/";

    @TempDir
    private static Path data;

    private static RunningMaster master;
    private static Asker ops;
    private static Asker blue;

    @BeforeAll
    static void start() throws IOException {
        master = Asker.start(data, Acls.NONE, "ops");
        ops = Asker.basic(master, "ops");
        var token = send(ops, "POST", "tokens", "{'principal':'ann','ttlSeconds':600,'roles':['blue']}");
        blue = Asker.bearer(master, new JsonObject(token.body()).getString("token"));
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    @Test
    void shouldLetATeamChangeALimitButNotAnAdministratorsGuarantee() {
        var path = "quota/blue/prod";
        assertThat(send(ops, "PUT", path, "{'guarantees':{'cpus':500},'limits':{'cpus':600},'force':true}")
                        .statusCode())
                .isEqualTo(200);

        for (var body :
                List.of("{'guarantees':{}}", "{'guarantees':{},'limits':{'cpus':9}}", "{'guarantees':{'cpus':1}}")) {
            assertThat(send(blue, "PUT", path, body).statusCode()).as(body).isEqualTo(403);
        }
        assertThat(send(blue, "DELETE", path, "").statusCode()).isEqualTo(403);
        assertThat(blue.ask("DELETE", "/quota/blue/prod", "").statusCode()).isEqualTo(403);
        for (var config : List.of("", ",'guarantees':{'cpus':{'value':1}}", ",'limits':{'cpus':{'value':900}}")) {
            assertThat(updateQuota("blue/prod", config)).as(config).isEqualTo(403);
        }
        assertThat(updateQuota("blue/new", ",'guarantees':{'cpus':{'value':1}}"))
                .isEqualTo(403);
        assertThat(updateQuota("blue/new", ",'limits':{'cpus':{'value':1}}")).isEqualTo(200);
        var older =
                "{'role':'blue/old','force':true,'guarantee':[{'name':'cpus','type':'SCALAR','scalar':{'value':1}}]}";
        assertThat(blue.ask("POST", "/quota", older.replace('\'', '"')).statusCode())
                .isEqualTo(403);
        assertThat(operatorCall("{'type':'SET_QUOTA','set_quota':{'quota_request':%s}}".formatted(older)))
                .isEqualTo(403);
        assertThat(operatorCall("{'type':'REMOVE_QUOTA','remove_quota':{'role':'blue/prod'}}"))
                .isEqualTo(403);
        assertThat(send(blue, "PUT", path, "{'limits':{'cpus':1}}").body()).contains("guarantees 500");

        for (var body : List.of(
                "{'limits':{}}", "{'guarantees':{'cpus':500},'limits':{'cpus':800}}", "{'limits':{'cpus':700}}")) {
            assertThat(send(blue, "PUT", path, body).statusCode()).as(body).isEqualTo(200);
        }
        assertThat(ops.json(ROOT + path).encode())
                .contains("\"guarantees\":{\"cpus\":500.0},\"limits\":{\"cpus\":700.0}");

        send(ops, "PUT", path, "{'guarantees':{}}");
        assertThat(ops.json(ROOT + path).encode()).contains("\"guarantees\":{},\"limits\":{\"cpus\":700.0}");
        assertThat(send(blue, "DELETE", path, "").statusCode()).isEqualTo(200);
    }

    @Test
    void shouldCountNamedVolumesInEveryDiskFigure() {
        try (var agent = FakeAgent.current(master.port(), "host1", Asker.OF_AGENT)) {
            agent.say(new ToMaster.VolumeReport(1, new AgentVolumes(List.of(), true)));
            agent.await(ToAgent.VolumeOrders.class);
            assertThat(send(ops, "POST", "named-volumes/orders/create?role=red/db", "{'sizeMib':16,'agent':'host1'}")
                            .statusCode())
                    .isEqualTo(200);

            var tooLow = send(ops, "PUT", "quota/red", "{'limits':{'disk':10}}");
            assertThat(tooLow.statusCode()).isEqualTo(409);
            assertThat(tooLow.body()).contains("volumes already use 16");

            send(ops, "PUT", "quota/red", "{'limits':{'disk':10},'force':true}");
            assertThat(send(ops, "PUT", "quota/red", "{'limits':{'disk':10,'cpus':2}}")
                            .statusCode())
                    .isBetween(200, 204);

            send(ops, "PUT", "quota/red", "{'limits':{'disk':100}}");
            assertThat(disk(ops.json(ROOT + "quota/red"), "consumed")).isEqualTo(16);
            assertThat(disk(first("lists/roles?role=red"), "allocated")).isEqualTo(16);
            assertThat(disk(first("usage/top?by=role&role=red"), "allocated")).isEqualTo(16);
            assertThat(disk(first("lists/agents"), "allocated")).isEqualTo(16);
            assertThat(disk(ops.json(ROOT + "summary"), "allocated")).isEqualTo(16);
            assertThat(ops.ask("GET", "/metrics/prometheus", "").body())
                    .contains("moorage_quota_consumed{resource=\"disk\",role=\"red\"} 16");
            assertThat(blue.json(ROOT + "lists/roles").encode()).doesNotContain("red");
            assertThat(blue.json(ROOT + "usage/top?by=workload").encode()).doesNotContain("orders");
        }
    }

    private static JsonObject first(String path) {
        return ops.json(ROOT + path).getJsonArray("items").getJsonObject(0);
    }

    private static double disk(JsonObject json, String field) {
        return json.getJsonObject(field).getDouble("disk", 0.0);
    }

    private static HttpResponse<String> send(Asker caller, String method, String path, String body) {
        return caller.ask(method, ROOT + path, body.replace('\'', '"'));
    }

    private int updateQuota(String role, String config) {
        return operatorCall("{'type':'UPDATE_QUOTA','update_quota':{'force':true,'quota_configs':[{'role':'%s'%s}]}}"
                .formatted(role, config));
    }

    private int operatorCall(String call) {
        return blue.ask("POST", "/api/v1", call.replace('\'', '"')).statusCode();
    }
}
