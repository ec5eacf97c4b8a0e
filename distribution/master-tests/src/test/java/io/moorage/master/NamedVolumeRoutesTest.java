package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.master.identity.Acls;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamedVolumeRoutesTest {
    private static final String ROOT = "/moorage/v1";
    private static final String ACLS = """
            {"destroy_volumes":[{"principals":{"values":["junior"]},"creator_principals":{"type":"NONE"}}],
             "resize_volumes":[{"principals":{"values":["junior"]},"roles":{"type":"NONE"}}],
             "view_roles":[{"principals":{"values":["outsider"]},"roles":{"type":"NONE"}}]}""";

    @TempDir
    private static Path data;

    private static RunningMaster master;
    private static Asker ops;
    private static Asker red;
    private static Asker blue;

    @BeforeAll
    static void start() throws IOException {
        master = Asker.start(data, Acls.parse(ACLS), "ops", "junior", "outsider");
        ops = Asker.basic(master, "ops");
        red = token("red", false);
        blue = token("blue", false);
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    @Test
    void shouldHideAVolumeFromOtherTeams() {
        change(red, "payroll/create", "{'sizeMib':8}", 200);

        for (var path : List.of(ROOT + "/named-volumes?role=red", ROOT + "/lists/problems", "/metrics/prometheus")) {
            assertThat(get(red, path)).contains("payroll");
            assertThat(get(blue, path)).doesNotContain("payroll");
            assertThat(get(Asker.basic(master, "outsider"), path)).doesNotContain("payroll");
        }
        for (var action : List.of("snapshot", "move", "recover", "destroy", "restore", "delete")) {
            change(blue, "payroll/%s?role=red".formatted(action), "{}", 404);
        }
        change(blue, "payroll/create?role=red", "{'sizeMib':8}", 403);
        assertThat(change(blue, "copy/create", "{'from':'payroll'}", 404)).doesNotContain("red");
    }

    @Test
    void shouldKeepTheBodyOfARequestThatWaitsForCurrentState() {
        change(red, "waiting/create", "{'sizeMib':8}", 200);

        var resize = red.request("POST", ROOT + "/named-volumes/waiting/resize", "{\"sizeMib\":9}");
        expect(200, master.send(resize.header("x-moor-after", "999-0")));

        assertThat(volume(red, "waiting").getInteger("sizeMib")).isEqualTo(9);
    }

    @Test
    void shouldNeverGuessTheRoleOrCompleteAName() {
        change(red, "shared/create", "{'sizeMib':8}", 200);
        change(blue, "shared/create", "{'sizeMib':9}", 200);

        assertThat(change(ops, "shared/destroy", "{}", 404)).contains("--role 'blue' or 'red'");
        change(red, "shared2/create", "{'sizeMib':8}", 200);
        change(red, "share/destroy", "{}", 404);
        change(red, "shared/destroy", "{}", 200);

        assertThat(volume(blue, "shared").getString("state")).isEqualTo("UNPLACED");
        assertThat(volume(red, "shared").getString("state")).isEqualTo("DESTROYED");
        assertThat(get(red, "/metrics/prometheus")).doesNotContain("\"shared\"");
        change(red, "shared/restore", "{}", 200);
        assertThat(get(red, "/metrics/prometheus"))
                .contains("moorage_volume_snapshot_timestamp_seconds{role=\"red\",volume=\"shared\"} 0");
    }

    @Test
    void shouldAddressEachDestroyedVolumeByItsId() {
        var ids = new ArrayList<String>();
        for (int i = 0; i < 2; i++) {
            change(red, "reused/create", "{'sizeMib':8}", 200);
            ids.add(volume(red, "reused").getString("id"));
            change(red, "reused/destroy", "{}", 200);
        }
        assertThat(change(red, "reused/restore", "{}", 409)).contains(ids);
        assertThat(change(red, "reused/restore", "{'as':'any'}", 409)).contains(ids);
        assertThat(change(red, "reused/delete", "{}", 409)).contains(ids);
        change(red, "reused/create", "{'sizeMib':9}", 200);

        change(red, ids.getFirst() + "/destroy", "{}", 404);
        change(blue, ids.getFirst() + "/restore", "{'as':'stolen'}", 404);
        change(red, ids.getFirst() + "/restore", "{'as':'a b'}", 400);
        change(red, ids.getLast() + "/delete", "{'generation':1}", 400);
        change(ops, ids.getFirst() + "/restore", "{'as':'reused-old'}", 200);
        change(red, ids.getLast() + "/delete", "{}", 200);

        assertThat(volume(red, "reused-old").getString("id")).isEqualTo(ids.getFirst());
        assertThat(volume(red, "reused").getInteger("sizeMib")).isEqualTo(9);
        change(red, ids.getLast() + "/restore", "{'as':'deleted'}", 404);
    }

    @Test
    void shouldApplyReadOnlyTokensAndTheVolumeAcls() {
        var reader = token("red", true);
        var junior = Asker.basic(master, "junior");
        change(junior, "guarded/create?role=red", "{'sizeMib':8}", 200);

        for (var caller : List.of(reader, junior)) {
            change(caller, "guarded/destroy?role=red", "{}", 403);
            change(caller, "guarded/recover?role=red", "{'empty':true,'force':true}", 403);
            change(caller, "guarded/resize?role=red", "{'sizeMib':9}", 403);
        }
        assertThat(volume(reader, "guarded").getJsonArray("allowed")).isEmpty();
        assertThat(volume(junior, "guarded?role=red").getJsonArray("allowed"))
                .as("no other agent could take it, so it cannot move")
                .containsExactly("restore", "snapshot");
    }

    @Test
    void shouldRejectBadInputAndChangeNothing() {
        change(red, "input/create", "{'sizeMib':8}", 200);
        var before = volume(red, "input");

        change(red, "input/create", "{'sizeMib':9}", 409);
        change(red, "input/resize", "{'sizeMib':0}", 400);
        change(red, "input/recover", "{'empty':true,'snapshot':'ab'}", 400);
        change(red, "input/recover", "{'snapshot':''}", 404);
        change(red, "input/move", "{'agent':''}", 404);
        change(red, "other/create", "{}", 400);
        change(red, "other/create", "{'sizeMib':8,'before':'id'}", 400);
        change(red, "other/create", "{'from':'input'}", 409);
        change(red, "a%20b/create", "{'sizeMib':8}", 400);

        assertThat(volume(red, "input")).isEqualTo(before);
    }

    @Test
    void shouldExplainAFullVolumeABlockedDrainAndALoss() {
        String path;
        try (var agent = FakeAgent.current(master.port(), "host1", Asker.OF_AGENT)) {
            path = ROOT + "/agents/" + agent.agentId.orElseThrow().value();
            report(agent, List.of());
            agent.await(ToAgent.VolumeOrders.class);
            change(red, "orders/create", "{'sizeMib':10,'agent':'host1'}", 200);
            var order = Await.until(
                            "the order",
                            () -> agent.await(ToAgent.VolumeOrders.class).volumes(),
                            all -> !all.isEmpty())
                    .getFirst();
            report(
                    agent,
                    List.of(new VolumeCopy(
                            order,
                            1,
                            VolumeCopy.State.CURRENT,
                            order.createdAt(),
                            11 << 20,
                            false,
                            Duration.ZERO,
                            "Use btrfs.",
                            Optional.empty(),
                            Optional.empty())));
            assertThat(awaitProblem("is over its size")).contains("110%", "Use btrfs.");

            assertThat(get(red, path + "/drain-plan")).contains("orders", "no other agent is available");
            assertThat(get(blue, path + "/drain-plan")).doesNotContain("orders");
            assertThat(ops.json(path).containsKey("drain")).isFalse();

            ops.ask("POST", path + "/drain", "{}");
            assertThat(awaitProblem("blocks a drain")).contains("no other agent is available");
            assertThat(ops.json(path).getJsonObject("drain").getInteger("namedVolumes"))
                    .isOne();
        }
        awaitProblem("is on a disconnected agent");

        assertThat(new JsonObject(expect(409, ops.ask("POST", path + "/gone", "{}")))
                        .getJsonArray("losses")
                        .getJsonObject(0)
                        .getString("name"))
                .isEqualTo("red/orders");
        expect(200, ops.ask("POST", path + "/gone", "{\"lose\":[\"red/orders\"]}"));
        assertThat(awaitProblem("is lost")).contains("critical", "moor volume recover orders --role red --empty");
    }

    private static void report(FakeAgent agent, List<VolumeCopy> copies) {
        agent.say(new ToMaster.VolumeReport(1L + copies.size(), new AgentVolumes(copies, false)));
    }

    private static String awaitProblem(String text) {
        return Await.until(text, () -> get(red, ROOT + "/lists/problems?type=volume"), body -> body.contains(text));
    }

    private static Asker token(String role, boolean readOnly) {
        var request = JsonObject.of("principal", role, "ttlSeconds", 600, "roles", List.of(role), "readOnly", readOnly);
        return Asker.bearer(
                master,
                new JsonObject(ops.ask("POST", ROOT + "/tokens", request.encode())
                                .body())
                        .getString("token"));
    }

    private static JsonObject volume(Asker caller, String name) {
        return new JsonObject(get(caller, ROOT + "/named-volumes/" + name));
    }

    private static String get(Asker caller, String path) {
        return expect(200, caller.ask("GET", path, ""));
    }

    private static String change(Asker caller, String path, String body, int status) {
        return expect(status, caller.ask("POST", ROOT + "/named-volumes/" + path, body.replace('\'', '"')));
    }

    private static String expect(int status, HttpResponse<String> response) {
        assertThat(response.statusCode())
                .as("%s: %s", response.uri(), response.body())
                .isEqualTo(status);
        return response.body();
    }
}
