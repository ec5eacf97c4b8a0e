package io.moorage.master;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.cluster.RelayMark;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.api.WorkloadApi;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Walks every route of the OpenAPI document as nobody, as another team and with a read-only token. */
class RouteDecisionsTest {
    private static final String EVENTS = "/moorage/v1/events";

    /** Plugins serve these paths, and decide what a team may do there. {@code TenancyEndToEndTest} walks them with the real plugins. */
    private static final Pattern OF_PLUGINS = Pattern.compile("/(batch|engines|pools|explain/work|workloads/).*");

    private static final String CPUS = "[{'name':'cpus','type':'SCALAR','scalar':{'value':1},$RESERVED}]";
    private static final String DISK = "[{'name':'disk','type':'SCALAR','scalar':{'value':1},$RESERVED,"
            + "'disk':{'persistence':{'id':'x'},'volume':{'container_path':'x','mode':'RW'}}}]";
    private static final String MACHINES = "{'machines':[{'hostname':'elsewhere'}]}";

    /** Valid bodies that aim at blue, for the changes that validate a request before they authorize it. */
    private static final Map<String, String> BODIES = Map.ofEntries(
            entry("/quota/{role}", "{'limits':{'cpus':9}}"),
            entry("/weights/{role}", "{'weight':3}"),
            entry("/cluster-resources/{name}", "{'total':3}"),
            entry("/priorities/{role}", "{'priority':3}"),
            entry(
                    "/maintenance/schedule",
                    "{'windows':[{'machines':[{'hostname':'other'}],'start':'2100-01-01T00:00:00Z'}]}"),
            entry("/maintenance/down", MACHINES),
            entry("/maintenance/up", MACHINES),
            entry("/agents/{agentId}/reserve", "{'resources':%s}".formatted(CPUS)),
            entry("/agents/{agentId}/unreserve", "{'resources':%s}".formatted(CPUS)),
            entry("/agents/{agentId}/volumes/create", "{'volumes':%s}".formatted(DISK)),
            entry("/agents/{agentId}/volumes/destroy", "{'volumes':%s}".formatted(DISK)),
            entry(
                    "/agents/{agentId}/volumes/grow",
                    "{'volume':%s,'addition':1}".formatted(DISK.substring(1, DISK.length() - 1))),
            entry(
                    "/agents/{agentId}/volumes/shrink",
                    "{'volume':%s,'subtraction':1}".formatted(DISK.substring(1, DISK.length() - 1))),
            entry("/volumes/adopt", "{'workload':'/x'}"),
            entry("/volumes/restore", "{'workload':'/x','volumes':['x']}"),
            entry("/volumes/destroy", "{'volumes':['x']}"),
            entry("/named-volumes/{name}/create", "{'sizeMib':1}"),
            entry("/named-volumes/{name}/resize", "{'sizeMib':1}"),
            entry("/secrets/{name}", "{'value':'x'}"),
            entry("/secret-versions/{name}", "{'to':1}"),
            entry("/secret-copies/{name}", "{'from':'$BLUE/env.shop.staging'}"),
            entry("/bundles/from-task", "{'frameworkId':'$FRAMEWORK','taskId':'$BLUE-task','path':'x'}"),
            entry("/tokens", "{'principal':'x','ttlSeconds':60,'roles':['$BLUE']}"),
            entry("/credentials", "{'principal':'x','scope':'ingress'}"),
            entry("/revocations", "{'principal':'x'}"),
            entry("/bundles", "{'parts':[{'sha256':'%s','size':1}]}".formatted("0".repeat(64))),
            entry("/store/checkpoints/{directory}", "{'role':'$BLUE','name':'postgres.db'}"),
            entry("/store/grants", "{'area':'bundles','role':'$BLUE'}"),
            entry("/tasks/{frameworkId}/{taskId}/exec", "{'command':['true']}"),
            entry("/tasks/{frameworkId}/{taskId}/port-forward", "{'port':'80'}"),
            entry("/tasks/{frameworkId}/{taskId}/signal", "{'signal':'HUP'}"),
            entry("/access/container", "{'frameworkId':'$FRAMEWORK','taskId':'$BLUE-task'}"));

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

    @Test
    void shouldDecideEveryDocumentedRouteForNobodyAnotherTeamAndAReader() {
        // given
        var team = bearerOf("'roles':['green']");
        var reader = bearerOf("'readOnly':true");
        var permissions = new HashMap<String, Permission>();
        for (var operation : tenants.master.master.operations()) {
            permissions.put(operation.method() + " " + operation.path().replace("*}", "}"), operation.permission());
        }
        var paths = tenants.ops.json(Operation.ROOT + "/openapi.json").getJsonObject("paths");
        var undecided = new ArrayList<String>();
        assertThat(paths.size()).isGreaterThan(150);

        // when
        for (var path : paths.fieldNames()) {
            for (var key : paths.getJsonObject(path).fieldNames()) {
                var method = key.toUpperCase(Locale.ROOT);
                if (Set.of("GET", "POST", "PUT", "PATCH", "DELETE").contains(method)) {
                    var permission = permissions.getOrDefault(method + " " + Operation.ROOT + path, unmounted(path));
                    undecided.addAll(
                            permission == null
                                    ? List.of("%s %s has no permission".formatted(method, path))
                                    : undecided(method, path, permission, team, reader));
                }
            }
        }

        // then
        assertThat(undecided).isEmpty();
    }

    @Test
    void shouldCompareDefinitionsForAReaderWithoutAuditingThem() throws IOException {
        var reader = bearerOf("'readOnly':true");
        var path = WorkloadApi.COMPARE_DEFINITIONS.path();

        var answer = reader.ask("POST", path, "{\"before\":{\"mem\":1},\"after\":{\"mem\":2}}");

        assertThat(answer.body())
                .contains("\"lines\":[\"~ mem: 1 -> 2\"]", "{\"field\":\"mem\",\"before\":1,\"after\":2}");
        assertThat(reader.ask("POST", path, "{\"before\":1,\"after\":{}}").statusCode())
                .isEqualTo(400);
        assertThat(reader.ask("POST", path, " ".repeat(WorkloadApi.COMPARISON_BYTES_MAX + 1))
                        .statusCode())
                .isEqualTo(413);
        assertThat(Files.readString(data.resolve("audit.log"))).doesNotContain(path);
    }

    /** Returns the permission of a documented path that this master does not mount itself. */
    private static @Nullable Permission unmounted(String path) {
        if (path.startsWith("/peer/plugins/")) {
            return Permission.MASTER; // Only with a cluster secret.
        }
        return OF_PLUGINS.matcher(path).matches() ? Permission.PLUGIN : null;
    }

    private static Asker bearerOf(String rights) {
        var body = "{'principal':'walker','ttlSeconds':600,%s}".formatted(rights);
        var created = tenants.ops.ask("POST", Operation.ROOT + "/tokens", body.replace('\'', '"'));
        return Asker.bearer(tenants.master, new JsonObject(created.body()).getString("token"));
    }

    /** Returns the responses that the permission does not allow. Nobody's request is relayed, so it is not the local owner's. */
    private static List<String> undecided(String method, String path, Permission permission, Asker team, Asker reader) {
        var faults = new ArrayList<String>();
        var nobody = Asker.nobody(tenants.master);
        for (var who : List.of(nobody, team, reader)) {
            if (!who.equals(nobody) && EVENTS.equals(Operation.ROOT + path)) {
                continue; // EveryRouteTest reads this endless response.
            }
            var answer = tenants.master.send(aimedAtBlue(who, method, path).header(RelayMark.HEADER, "test"));
            int status = answer.statusCode();
            boolean reads = method.equals("GET");
            boolean decided = switch (permission) {
                case PUBLIC -> reads;
                case OWN_CREDENTIAL -> status / 100 == 4;
                case RENEWING_CREDENTIAL -> status == 401;
                case MASTER -> status == 403;
                case MANAGE_PLUGINS, MANAGE_MASTERS, MANAGE_BACKUPS, MANAGE_RULES ->
                    status == (who.equals(nobody) ? 401 : 403);
                case READ, COMPUTE, METRICS, AGENT_METRICS, OWN_TOKEN -> (status == 401) == who.equals(nobody);
                case PLUGIN ->
                    who.equals(nobody)
                            ? status == 401
                            : status == 403 || status == 404 || (who.equals(reader) && reads);
                // A team is told that another's object does not exist.
                case WRITE -> who.equals(nobody) ? status == 401 : status == 403 || (who.equals(team) && status == 404);
                case MESOS_READ, MESOS_WRITE, MESOS_FRAMEWORK, MESOS_READ_ENDPOINT, MESOS_WRITE_ENDPOINT, MESOS_LOGS ->
                    false;
            };
            // An error message may repeat the request.
            boolean reveals =
                    !who.equals(reader) && status < 400 && answer.body().contains(TwoTenants.OF_BLUE);
            if (!decided || reveals) {
                var name = who.equals(nobody) ? "nobody" : who.equals(team) ? "another team" : "a reader";
                faults.add("%s %s as %s: %d %.200s".formatted(method, path, name, status, answer.body()));
            }
        }
        return faults;
    }

    private static HttpRequest.Builder aimedAtBlue(Asker who, String method, String path) {
        var target = path.replace("{frameworkId}", tenants.blueId)
                .replace("{taskId}", TwoTenants.OF_BLUE + "-task")
                .replace("{role}", TwoTenants.OF_BLUE)
                .replace("{agentId}", tenants.agentId())
                .replace("{pluginId}", "board")
                .replace("bundles/{id}", "bundles/" + BundleManifest.idOf("0".repeat(64)))
                .replaceAll("\\{[^}]+}", "x");
        var body = BODIES.getOrDefault(path, "{}")
                .replace("$RESERVED", "'reservations':[{'type':'DYNAMIC','role':'$BLUE'}]")
                .replace("$BLUE", TwoTenants.OF_BLUE)
                .replace("$FRAMEWORK", tenants.blueId)
                .replace('\'', '"');
        return who.request(
                method, Operation.ROOT + target + "?role=" + TwoTenants.OF_BLUE, method.startsWith("P") ? body : "");
    }
}
