package io.moorage.browser;

import static io.moorage.browser.OpenApiClient.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.testing.LocalCluster;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the OpenAPI document against a real cluster with all bundled plugins. It needs no browser. */
@Timeout(120)
@Tag("gate")
class OpenApiResponsesTest {
    private static final String SMALL = "'cpus':0.01,'mem':16";
    private static final String ENGINE = "{'id':'tiny','template':{" + SMALL + ",'hints':{'Greet':'echo hello'},"
            + "'components':{'head':{'command':'exec sleep 600'},"
            + "'giant':{'scalable':true,'count':0,'cpus':999,'command':'true'}}}}";
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");
    private static final Pattern PLUGIN_PATH = Pattern.compile("/(batch|engines/|pools/|workloads/).*");

    private static final String STORED = "{'id':'report','parameters':[{'name':'DAY','default':'1'}],'tasks':['true']}";

    private static LocalCluster up;
    private static OpenApiClient api;

    /** Values for the path parameters. */
    private static Map<String, String> ids;

    @BeforeAll
    static void start() throws Exception {
        up = new LocalCluster().start("--prices", "cpus=0.5,currency=USD");
        api = new OpenApiClient(up);
        submitWork();
        var task = awaitTask("workload=tiny&status=running");
        api.call("PATCH", "/workloads/engine/tiny", "{'count':1}");
        var agentId = task.get("agentId").asText();
        configureCluster(agentId);
        ids = Map.of(
                "agentId", agentId,
                "frameworkId", task.get("frameworkId").asText(),
                "taskId", task.get("id").asText(),
                "role", "shop",
                "batchId", "ci",
                "storedId", "report",
                "kind", "service",
                "pluginId", "service",
                "workloadId", "huge",
                "name", "ray");
        awaitTask("workload=/web&status=running");
        up.await(
                "the workflow has failed",
                () -> up.api().get(ROOT + "/batch/ci").has("endedAt"));
    }

    private static void submitWork() throws Exception {
        api.call("PUT", "/secrets/password?role=shop", "{'value':'x'}");
        api.call("POST", "/workloads/service", "{'id':'/web','role':'shop','cmd':'sleep 600',%s}".formatted(SMALL));
        api.call("POST", "/workloads/service", "{'id':'/huge','role':'shop','cmd':'true','cpus':999}");
        api.call("POST", "/workloads/cron", "{'name':'nightly','schedule':'0 0 1 1 *','command':'true'}");
        api.call("POST", "/workloads/engine", ENGINE);
        api.call("PUT", "/batch/_stored/report", STORED);
        api.call("POST", "/batch", """
                {'id':'ci',%s,'steps':[{'name':'build','command':'true','matrix':{'OS':['linux']}},
                 {'name':'test','after':['build'],'command':'exit 3'}]}""".formatted(SMALL));
    }

    private static void configureCluster(String agentId) throws Exception {
        api.call("PUT", "/quota/shop", "{'guarantees':{'cpus':0.1},'limits':{'cpus':4}}");
        api.call("POST", "/tokens", "{'principal':'ann','ttlSeconds':600,'roles':['shop'],'readOnly':true}");
        api.call("POST", "/named-volumes/ray/create", "{'sizeMib':8}");
        api.call("PUT", "/secrets/ray", "{'value':'x'}");
        api.call("PUT", "/weights/shop", "{'weight':2}");
        api.call("PUT", "/priorities/shop", "{'priority':5,'preemptible':false}");
        api.call("POST", "/agents/" + agentId + "/reserve", """
                {'resources':[{'name':'mem','type':'SCALAR','scalar':{'value':8},
                 'reservations':[{'type':'DYNAMIC','role':'db'}]}]}""");
        api.call("PUT", "/maintenance/schedule", """
                {'windows':[{'machines':[{'hostname':'spare'}],'start':'2100-01-01T00:00:00Z','durationSeconds':60}]}""");
    }

    private static JsonNode awaitTask(String filter) {
        var path = ROOT + "/lists/tasks?" + filter;
        up.await(
                "a task with " + filter, () -> !up.api().get(path).path("items").isEmpty());
        return up.api().get(path).at("/items/0");
    }

    @AfterAll
    static void stop() throws Exception {
        if (api != null) {
            api.close();
        }
        if (up != null) {
            up.close();
        }
    }

    @Test
    void shouldMatchTheSchemaOfEveryPublicRead() throws Exception {
        for (var path : api.document.get("paths").properties()) {
            var read = path.getValue().path("get");
            boolean needsProvider = read.path("operationId").asText().equals("startLogin");
            boolean needsBundles = path.getKey().endsWith("/bundle-changes");
            boolean needsStore = path.getKey().startsWith("/store/checkpoints/");
            boolean needsMesh = path.getKey().equals("/agent/mesh-address");
            if (OpenApiClient.returnsJson(read)
                    && !needsProvider
                    && !needsBundles
                    && !needsStore
                    && !needsMesh
                    && !read.at("/tags/0").asText().equals("internal")) {
                var query = path.getKey().startsWith("/views/") ? "?id=" + fill("{workloadId}") : "";
                api.get(fill(path.getKey()) + (path.getKey().equals("/logs") ? "?pattern=." : query));
            }
        }
        for (var target : List.of(
                "/workloads/service/web",
                "/workloads/cron/nightly",
                "/workloads/batch/ci",
                "/batch/ci--test",
                "/batch/ci--test/status",
                "/workloads/engine/tiny",
                "/explain/roles/shop?cpus=999",
                "/explain/workloads/engine/tiny",
                "/rules",
                "/secrets?role=shop")) {
            api.get(target);
        }

        assertThat(api.violations).isEmpty();
    }

    @Test
    void shouldMatchTheSchemasOfThePluginsChanges() throws Exception {
        api.call("POST", "/batch?dryRun=true", "{'id':'once','command':'true','array':1}");
        var once = "{'id':'once','command':'sleep 600','ports':1,'leaseSeconds':600,%s}".formatted(SMALL);
        api.call("POST", "/batch", once);
        api.call("POST", "/batch?idempotent=true", once);
        api.call("POST", "/batch/once/lease", "");
        var taskId = awaitTask("workload=once&status=running").get("id").asText();
        api.get("/batch/once/results");
        api.call("DELETE", "/batch/once/tasks/" + taskId, "");
        up.await("the job has failed", () -> up.api().get(ROOT + "/batch/once").has("endedAt"));
        api.call("POST", "/batch/once/stop", "");
        api.call("POST", "/batch/once/retry", "{'failed':true}");
        api.call("DELETE", "/batch/once", "");
        api.call("POST", "/batch", "{'id':'fix','steps':[{'name':'a','command':'true','cpus':998}]}");
        api.call("PUT", "/batch/fix", "{'id':'fix','steps':[{'name':'a','command':'true','cpus':999}]}");
        api.call("DELETE", "/batch/fix", "");
        api.call("PUT", "/batch/_stored/other", STORED.replace("report", "other"));
        api.call("POST", "/batch/_stored/other/runs?dryRun=true", "{'id':'day2','parameters':{'DAY':'2'}}");
        api.call("DELETE", "/batch/_stored/other", "");
        api.call("POST", "/workloads/engine?dryRun=true", ENGINE.replace("tiny", "other"));
        api.call("POST", "/workloads/engine", ENGINE.replace("tiny", "other"));
        api.call("PATCH", "/workloads/engine/other", "{'count':0}");
        api.call("POST", "/workloads/engine/other", "{'component':'giant','count':1}");
        api.call("DELETE", "/workloads/engine/other?purge=true", "");
        var service = "{'moorage':1,'kind':'service','id':'short','command':'true','instances':0,'source':'here'}";
        api.call("PUT", "/workloads/service", service);
        api.call("PUT", "/workloads/service?dryRun=true", service);
        api.call("PUT", "/workloads/service?convert=true", "{'id':'/older','cmd':'true','tty':true}");
        api.get("/workloads/service/short?view=definition");
        api.get("/workloads/service?view=sources&source=here");
        api.get("/workloads/service?view=fields");
        api.get("/workloads/cron?view=actions");
        api.call("POST", "/workloads/service/short?action=restart&force=true", "{}");
        for (var view : List.of("actions", "versions", "diff")) {
            api.get("/workloads/service/short?view=" + view);
        }
        api.call("DELETE", "/workloads/service/short", "");
        var tar = new ProcessBuilder("tar", "-c", "pom.xml").start().getInputStream();
        var packed = api.putArchive("/workloads/application/packed?dryRun=true", tar.readAllBytes());
        assertThat(packed.statusCode()).as(packed.body()).isBetween(200, 201);

        assertThat(api.violations).isEmpty();
        for (var path : pluginPaths()) {
            var item = (ObjectNode) api.document.get("paths").get(path).deepCopy();
            assertThat(api.succeeded).containsAll(item.without("get").findValuesAsText("operationId"));
        }
    }

    @Test
    void shouldMatchTheErrorSchema() throws Exception {
        assertThat(api.check("GET", "/agents/unknown", "").statusCode()).isEqualTo(404);
        assertThat(api.check("GET", "/lists/tasks?sort=color", "").statusCode()).isEqualTo(400);
        assertThat(api.check("POST", "/batch", "{\"cpus\":-1}").statusCode()).isEqualTo(422);
        assertThat(api.check("POST", "/workloads/engine", "{}").statusCode()).isEqualTo(422);
        assertThat(api.check("POST", "/hooks/service/web", "{}").statusCode()).isEqualTo(403);

        assertThat(api.violations).isEmpty();
    }

    @Test
    void shouldDocumentEveryPrefixAndMethodOfThePlugins() throws Exception {
        var documented = pluginPaths().stream().map(path -> ROOT + path).toList();
        assertThat(api.get("/plugins").get("plugins")).hasSize(8);
        for (var plugin : api.get("/plugins").get("plugins")) {
            plugin.get("paths")
                    .valueStream()
                    .map(prefix -> prefix.asText().replaceFirst("/workloads/.+", "/workloads/{kind}"))
                    .filter(prefix -> prefix.startsWith(ROOT))
                    .forEach(prefix -> assertThat(documented).as(prefix).anyMatch(path -> path.startsWith(prefix)));
        }
        for (var path : pluginPaths()) {
            for (var method : List.of("GET", "PUT", "POST", "PATCH", "DELETE")) {
                if (!api.document.get("paths").get(path).has(method.toLowerCase(Locale.ROOT))) {
                    assertThat(api.send(method, fill(path), "").statusCode())
                            .as("undocumented %s %s", method, path)
                            .isIn(404, 405);
                }
            }
        }
    }

    @Test
    void shouldDetectMissingMistypedAndUndocumentedFields() throws Exception {
        var schemas = new StrictSchemas(api.document);
        var schema = api.operation("GET", "/state").at("/responses/200/content/application~1json/schema");
        var state = api.get("/state");
        var agent = (ObjectNode) state.at("/agents/0");
        agent.put("port", "none").put("color", "red").remove("hostname");

        assertThat(String.join("\n", schemas.violations(schema, state))).contains("/port", "color", "hostname");
    }

    private static List<String> pluginPaths() {
        return api.document
                .get("paths")
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(PLUGIN_PATH.asMatchPredicate())
                .toList();
    }

    private static String fill(String template) {
        return PARAMETER.matcher(template).replaceAll(match -> ids.get(match.group(1)));
    }
}
