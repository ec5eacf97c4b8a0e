package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.link.ToHost;
import io.moorage.link.ExecFrame;
import io.moorage.link.LinkProtocol;
import io.moorage.protocol.Operation;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever comes to any path that is mounted is known, and sees and changes what is theirs. Routes are taken from the router, so a new one is walked, too. */
class EveryRouteTest {
    private static final List<String> FILES =
            List.of("/files/browse", "/files/read", "/files/download", "/files/debug", "/files/read.json");
    private static final String EVENTS = "/moorage/v1/events";
    /**
     * What anybody may ask: whether there is a master, of which version, where it leads, and the page that asks for a token. Those below
     * {@code /moorage/v1/cluster} are there with a cluster secret alone: {@link SecuredMasterTest} has them.
     */
    private static final Set<String> PUBLIC = Set.of(
            "/",
            "/moorage/ui/x",
            "/moorage/v1/ready",
            "/moorage/v1/version",
            "/moorage/v1/openapi.json",
            "/moorage/v1/login",
            "/moorage/v1/login/start",
            "/moorage/v1/login/finish",
            "/health",
            "/master/health",
            "/version",
            "/master/version",
            "/redirect",
            "/master/redirect",
            // These need a certificate, or without a cluster secret the local owner.
            "/moorage/v1/agent/leader",
            "/moorage/v1/agent/mesh-address",
            "/moorage/v1/agent/volume-move",
            "/moorage/v1/peer/cluster",
            "/moorage/v1/peer/disk",
            "/moorage/v1/peer/grid",
            "/moorage/v1/peer/history",
            "/moorage/v1/peer/history/unwritten",
            "/moorage/v1/peer/keys",
            "/moorage/v1/peer/store-keys",
            "/moorage/v1/peer/position",
            "/moorage/v1/peer/usage",
            // These respond with 404 unless the cluster has a secret.
            "/moorage/v1/cluster/authority",
            "/moorage/v1/cluster/join",
            "/moorage/v1/cluster/program",
            "/moorage/v1/cluster/setup/master",
            "/moorage/v1/cluster/join-tokens",
            "/moorage/v1/cluster/setup/ingress",
            "/moorage/v1/cluster/renewal",
            // Its ticket comes from an authorized request.
            ExecFrame.PATH,
            LinkProtocol.TRANSFER_PATH,
            // It needs a signature.
            "/moorage/v1/hooks/x/x",
            // They need a grant.
            "/moorage/v1/store/objects/x",
            "/moorage/v1/store/snapshots/x",
            "/moorage/v1/store/copy",
            // It needs the ID of the store, and a certificate if the cluster has a secret.
            "/moorage/v1/peer/store/x",
            // Their first message says who they are.
            "/moorage/v1/agent",
            HostProtocol.PATH);

    /** Of operators, in every API, and what they ask for; {@code $AGENT} is an agent. */
    private static final List<String> ORDERS = List.of(
            "PUT /moorage/v1/quota/red {\"limits\":{\"cpus\":9}}",
            "DELETE /moorage/v1/quota/red",
            "PUT /moorage/v1/weights/red {\"weight\":3}",
            "PUT /moorage/v1/priorities/red {\"priority\":3}",
            "POST /moorage/v1/agents/$AGENT/deactivate",
            "POST /moorage/v1/agents/$AGENT/reactivate",
            "PUT /moorage/v1/maintenance/schedule {\"windows\":[{\"machines\":[{\"hostname\":\"elsewhere\"}],\"start\":\"2100-01-01T00:00:00Z\"}]}",
            "POST /moorage/v1/maintenance/down {\"machines\":[{\"hostname\":\"elsewhere\"}]}",
            "POST /moorage/v1/maintenance/up {\"machines\":[{\"hostname\":\"elsewhere\"}]}",
            "POST /moorage/v1/plugins/board/restart",
            "POST /moorage/v1/tokens {\"principal\":\"ann\",\"ttlSeconds\":60,\"admin\":true}",
            "POST /board/things {}",
            "POST /moorage/v1/backup",
            "POST /moorage/v1/restore/report",
            "POST /moorage/v1/restore/allow-edits",
            "POST /moorage/v1/restore/confirm",
            "DELETE /moorage/v1/masters/127.0.0.1:1",
            "PUT /weights [{\"role\":\"red\",\"weight\":2.0}]",
            "POST /api/v1 {\"type\":\"UPDATE_WEIGHTS\",\"update_weights\":{\"weight_infos\":[{\"role\":\"red\",\"weight\":4.0}]}}",
            "POST /api/v1 {\"type\":\"UPDATE_QUOTA\",\"update_quota\":{\"quota_configs\":[{\"role\":\"red\",\"limits\":{\"cpus\":{\"value\":9}}}]}}",
            "POST /api/v1 {\"type\":\"DEACTIVATE_AGENT\",\"deactivate_agent\":{\"agent_id\":{\"value\":\"$AGENT\"}}}",
            "POST /api/v1 {\"type\":\"REACTIVATE_AGENT\",\"reactivate_agent\":{\"agent_id\":{\"value\":\"$AGENT\"}}}");

    @TempDir
    private static Path data;

    private static TwoTenants tenants;

    @BeforeAll
    static void start() throws IOException {
        tenants = new TwoTenants(data);
    }

    @AfterAll
    static void end() {
        tenants.close();
    }

    private static void walk(BiConsumer<String, String> visitor) {
        for (var operation : tenants.master.master.operations()) {
            var methods = operation.method().equals(Operation.ANY_METHOD)
                    ? List.of("GET", "POST", "PUT", "DELETE")
                    : List.of(operation.method());
            var paths = operation.path().equals("/files/{rest*}") ? FILES : List.of(path(operation));
            methods.forEach(method -> paths.forEach(path -> visitor.accept(method, path)));
        }
    }

    /** Fills in the IDs of blue's objects. */
    private static String path(Operation<?, ?> operation) {
        return operation
                .path()
                .replace("{frameworkId}", tenants.blueId)
                .replace("{agentId}", tenants.agentId())
                .replace("{pluginId}", "board")
                .replace("{taskId}", "t")
                .replace("v1{rest*}", "v1")
                .replaceAll("\\{[^}]+}", "x");
    }

    @Test
    void shouldLetInNobodyWhoDoesNotSayWhoTheyAre() {
        // given
        var strangers = List.of(
                Asker.nobody(tenants.master),
                Asker.basic(tenants.master, "red", "wrong"),
                Asker.basic(tenants.master, "stranger"),
                Asker.bearer(tenants.master, "moor1.x.y"));
        var open = new TreeSet<String>();
        var walked = new TreeSet<String>();

        // when
        walk((method, path) -> {
            walked.add(path);
            for (var stranger : strangers) {
                var answer = stranger.ask(method, path, "");
                if (answer.statusCode() != 401) {
                    open.add(path);
                } else {
                    assertThat(answer.headers().firstValue("www-authenticate")).isPresent();
                    assertThat(answer.body()).doesNotContain(TwoTenants.OF_BLUE);
                }
            }
        });

        // then
        assertThat(open).isEqualTo(new TreeSet<>(PUBLIC));
        assertThat(walked).hasSizeGreaterThan(100);
    }

    @Test
    void shouldShowATenantNothingOfAnother() {
        // given: what is looked for is there
        assertThat(tenants.ops.ask("GET", "/moorage/v1/state", "").body()).contains(TwoTenants.OF_BLUE);
        assertThat(tenants.ops.ask("GET", "/state", "").body()).contains(TwoTenants.OF_BLUE);
        var seen = new ArrayList<String>();

        // when
        walk((method, path) -> {
            if (method.equals("GET") && !path.equals(EVENTS)) {
                var body = tenants.red.ask(method, path, "").body();
                if (body.contains(TwoTenants.OF_BLUE)) {
                    seen.add(path);
                }
            }
        });
        var own = "/moorage/v1/explain/frameworks/" + tenants.redId;
        if (tenants.red.ask("GET", own, "").body().contains(TwoTenants.OF_BLUE)) {
            seen.add(own);
        }
        for (var call : List.of(
                "GET_STATE",
                "GET_FRAMEWORKS",
                "GET_TASKS",
                "GET_AGENTS",
                "GET_ROLES",
                "GET_WEIGHTS",
                "GET_QUOTA",
                "GET_MAINTENANCE_STATUS",
                "GET_METRICS",
                "GET_FLAGS")) {
            var body = tenants.red
                    .ask("POST", "/api/v1", "{\"type\":\"%s\",\"get_metrics\":{}}".formatted(call))
                    .body();
            if (body.contains(TwoTenants.OF_BLUE)) {
                seen.add(call);
            }
        }

        // then
        assertThat(seen).isEmpty();
        assertThat(tenants.red.ask("GET", "/moorage/v1/state", "").body()).contains("red-framework", "red-task");
        assertThat(tenants.red.ask("GET", "/state", "").body()).contains("red-framework", "red-task");
        assertThat(tenants.red.ask("GET", "/board/things", "").statusCode()).isEqualTo(403);
        assertThat(tenants.red
                        .ask("GET", "/moorage/v1/tasks/%s/hidden-task/files".formatted(tenants.blueId), "")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void shouldStreamATenantNothingOfAnother() throws Exception {
        // given
        var answer = RunningMaster.HTTP.send(
                tenants.red.request("GET", EVENTS, "").build(), HttpResponse.BodyHandlers.ofInputStream());
        var heard = new StringBuilder();

        // when
        tenants.launchMore("-two");

        // then
        try (var lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            while (!heard.toString().contains("red-two")) {
                heard.append(lines.readLine()).append('\n');
            }
        }
        assertThat(heard.toString()).doesNotContain(TwoTenants.OF_BLUE);
    }

    private static List<JsonObject> audited() throws IOException {
        try (var lines = Files.lines(data.resolve("audit.log"))) {
            return lines.map(JsonObject::new).toList();
        }
    }

    private static HttpResponse<String> order(Asker who, String order) {
        var words = order.replace("$AGENT", tenants.agentId()).split(" ", 3);
        return who.ask(words[0], words[1], words.length < 3 ? "" : words[2]);
    }

    @Test
    void shouldLetChangeOnlyWhoMayAndWriteDownWhoDid() throws IOException {
        for (var order : ORDERS) {
            // when
            int before = audited().size();
            var forbidden = order(tenants.red, order);

            // then
            assertThat(forbidden.statusCode()).as(order).isEqualTo(403);

            // when
            int between = audited().size();
            var done = order(tenants.ops, order);

            // then
            // A plugin of this process is not restarted, whoever asks.
            assertThat(done.statusCode())
                    .as("%s: %s", order, done.body())
                    .isIn(200, 202, order.contains("restart") ? 409 : 200);
            assertThat(between - before).as(order).isBetween(0, 1);
            assertThat(audited()).as(order).hasSize(between + 1);
            var line = audited().getLast();
            assertThat(line.getString("who")).isEqualTo("ops");
            assertThat(line.getInteger("status")).isEqualTo(done.statusCode());
        }
        assertThat(Files.readString(data.resolve("audit.log"))).doesNotContain("secret", "moor1.");
    }

    @Test
    void shouldAuthorizeAndAuditASignal() throws IOException {
        // given
        var order = "POST /moorage/v1/tasks/%s/red-task/signal {\"signal\":\"HUP\"}".formatted(tenants.redId);

        // then: blue and the clerk cannot see the task, and red may not tear down its framework
        for (var who : List.of(tenants.blue, tenants.clerk, tenants.red)) {
            assertThat(order(who, order).statusCode()).isEqualTo(403);
        }
        var authorized = order(tenants.ops, order);
        assertThat(authorized.statusCode()).as(authorized.body()).isBetween(200, 204);
        assertThat(audited().getLast().encode()).contains("ops", "red-task/signal", "HUP");
    }

    @Test
    void shouldWriteDownWhatFrameworksDo() throws IOException {
        // when / then
        var mine = audited().stream()
                .filter(line -> line.getString("path").equals("/api/v1/scheduler"))
                .toList();
        assertThat(mine).extracting(line -> line.getString("who")).containsExactly("blue", "red");
        assertThat(mine)
                .extracting(line -> line.getJsonObject("asked").getString("type"))
                .containsOnly("SUBSCRIBE");
        Await.eventually("the launches are written down", () -> {
            var tasks = Files.readString(data.resolve("audit-tasks.log"));
            return tasks.contains("\"type\":\"ACCEPT\"")
                    && tasks.contains("\"tasks\":1")
                    && tasks.contains("\"who\":\"blue\"");
        });
    }

    @Test
    void shouldHostNoPluginOfSomebodyWhoMayNotBringOne() {
        // when
        try (var host =
                FakeHost.hosting(tenants.master.port(), "brought", new TestFramework("brought", "/brought"), "p")) {
            // then
            assertThat(host.await(ToHost.Refused.class).sentence()).contains("MOOR_TOKEN");
        }
    }
}
