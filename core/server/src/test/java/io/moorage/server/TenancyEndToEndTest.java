package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Two tenants with a service, a cron job, a batch job and an engine each. Everything of a tenant has its role in its name. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can switch users")
@Timeout(value = 45, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TenancyEndToEndTest {
    private static final String SIZE = "'cpus':0.01,'mem':32,'disk':1";
    private static final String LATER = "'schedule':'R/2099-01-01T00:00:00Z/P1D'";
    private static final String COMMAND = "echo uid=$(id -u) $$ $PWD; exec sleep 600";
    private static final String PINK_UID =
            "uid=" + RoleUser.id(RoleUser.of(new Role("pink"))).orElseThrow();

    private static LocalCluster up;
    private static TokenHolder operator;
    private static TokenHolder pink;
    private static TokenHolder blue;

    /** Stores two root workloads in role pink, and then restarts with a policy that they violate. */
    @BeforeAll
    static void start() throws Exception {
        up = new LocalCluster("marathon-like", "chronos-like", "batch", "engines", "../plugins/example-scheduler");
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        up.start("--authenticate");
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
        assertThat(operator.send(app("pink-old", ",'role':'pink'"))).startsWith("201");
        assertThat(operator.send(cron("pink-oldjob", ",'role':'pink'"))).startsWith("204");
        running(operator, "pink-old");
        up.kill();
        up.start(
                "--authenticate",
                "--launch-policy",
                Files.writeString(
                                up.home().resolve("policy.json"),
                                "{\"roles\": {\"pink\": {\"local_urls\": [\"http://localhost:*\", \"https://localhost:*\"]}, \"pink/locked\": {\"exec\": false, \"users\": [\"root\"]}}}")
                        .toString());
        TokenHolder.create(up, "cleanup --admin --save");
        assertThat(operator.moor("plugin", "restart", "cron", "--out-of-process")
                        .exitCode())
                .isZero();
        pink = tenant("pink");
        blue = tenant("blue");
    }

    @AfterAll
    static void stop() throws IOException {
        up.close();
    }

    private static TokenHolder tenant(String role) throws Exception {
        var tenant = TokenHolder.create(up, role + " --role " + role);
        for (var request : List.of(
                app(role + "-app", ""),
                app("shared/" + role, ",'constraints':[['hostname','LIKE','none']]"),
                cron(role + "-cron", ""),
                "PUT /v1/scheduler/job/" + role + "-cron",
                batch(role + "-batch", ""),
                engine(role + "-engine"))) {
            assertThat(tenant.send(request)).as(request).startsWith("20");
        }
        for (var kind : List.of("-app", "-cron", "-batch")) {
            running(tenant, role + kind);
        }
        return tenant;
    }

    private static String app(String id, String more) {
        return "POST /v2/apps {'id':'%s','cmd':'%s',%s%s}".formatted(id, COMMAND, SIZE, more);
    }

    private static String cron(String id, String more) {
        return "POST /v1/scheduler/iso8601 {'name':'%s','command':'%s',%s,%s%s}"
                .formatted(id, COMMAND, LATER, SIZE, more);
    }

    private static String batch(String id, String more) {
        return "POST /moorage/v1/batch {'id':'%s','array':1,'command':'%s',%s%s}".formatted(id, COMMAND, SIZE, more);
    }

    /** Too large for the agent, so that it starts no task. */
    private static String engine(String id) {
        return "POST /moorage/v1/workloads/engine {'id':'%s','template':{'components':{'main':{'command':'%s','cpus':999}}}}"
                .formatted(id, COMMAND);
    }

    private static Optional<JsonNode> task(TokenHolder user, String name) throws Exception {
        return user.json("/tasks")
                .path("tasks")
                .valueStream()
                .filter(task -> task.path("id").asText().contains(name)
                        && task.path("state").asText().equals("TASK_RUNNING"))
                .findFirst();
    }

    /** Returns the native path of a workload's task, once it has printed its first line. */
    private static String running(TokenHolder user, String name) throws Exception {
        up.await(name + " runs", () -> task(user, name).isPresent());
        var task = task(user, name).orElseThrow();
        var path = "/moorage/v1/tasks/%s/%s"
                .formatted(task.path("framework_id").asText(), task.path("id").asText());
        up.await(
                name + " prints",
                () -> user.send("GET " + path + "/file?path=stdout").contains("uid="));
        return path;
    }

    private static String output(TokenHolder user, String name) throws Exception {
        return user.send("GET " + running(user, name) + "/file?path=stdout")
                .substring(4)
                .strip();
    }

    @Test
    void shouldListOnlyTheTenantsOwnWork() throws Exception {
        var paths = """
        /v2/apps?embed=apps.tasks /v2/apps/* /v2/tasks /v2/queue /v2/groups /v2/groups/shared /v2/deployments
        /v1/scheduler/jobs /scheduler/jobs /v1/scheduler/jobs/search /v1/scheduler/jobs/summary
        /v1/scheduler/graph/dot /v1/scheduler/graph/csv /moorage/v1/batch /moorage/v1/workloads/service
        /moorage/v1/workloads/cron /moorage/v1/workloads/batch /moorage/v1/state /state /frameworks /tasks /roles
        /moorage/v1/workloads/engine /moorage/v1/workloads/engine?view=ids
        /moorage/v1/workloads/service?view=rows&id=/pink-app&id=/blue-app /moorage/v1/lists/workloads
        /moorage/v1/lists/tasks /moorage/v1/lists/frameworks /moorage/v1/lists/roles /moorage/v1/lists/problems
        /moorage/v1/lists/changes?limit=500""";
        for (var path : paths.split("\\s", -1)) {
            assertThat(operator.send("GET " + path)).as(path).contains("pink", "blue");
            assertThat(pink.send("GET " + path)).as(path).contains("pink").doesNotContain("blue");
            assertThat(blue.send("GET " + path)).as(path).contains("blue").doesNotContain("pink");
        }
    }

    @Test
    void shouldFindAndCountOnlyTheTenantsOwnWork() throws Exception {
        for (var workload :
                List.of("service&workload=/blue-app", "cron&workload=blue-cron", "batch&workload=blue-batch")) {
            var path = "/moorage/v1/lists/tasks?kind=" + workload;
            assertThat(blue.json(path).path("total").asInt()).as(path).isOne();
            assertThat(pink.json(path).path("counts")).as(path).isEmpty();
        }
        assertThat(blue.json("/moorage/v1/summary").at("/workloads/engine").toString())
                .isEqualTo("{\"unschedulable\":1}");
    }

    @Test
    @Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldRevealAndChangeNothingOfOthersOnAnyRoute() throws Exception {
        // given a tenant without workloads, whose requests therefore must all have no effect
        var gray = TokenHolder.create(up, "gray --role gray");
        var requests = requestsForBlue();
        assertThat(requests)
                .contains(
                        "GET /state",
                        "DELETE /v2/groups",
                        "POST /v2/apps/blue-app/restart",
                        "DELETE /v1/scheduler/task/kill/blue-cron",
                        "GET /moorage/v1/batch/blue-batch/results");
        var before = stateOfBlue();

        // when
        for (var request : requests) {
            var response = gray.stream(request.startsWith("P") ? request + " {}" : request);
            try (var body = response.body()) {
                if (response.headers().firstValue("content-type").orElse("").contains("event-stream")) {
                    continue;
                }
                var text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
                assertThat(text).as(request).doesNotContain("pink", "sleep 600", "uid=");
                // An error message may repeat the request.
                if (!request.contains("blue") || response.statusCode() < 400) {
                    assertThat(text).as(request).doesNotContain("blue");
                }
            }
        }

        // then
        assertThat(stateOfBlue()).isEqualTo(before);
    }

    private static Set<String> requestsForBlue() throws Exception {
        var task = task(blue, "blue-app").orElseThrow();
        var framework = task.path("framework_id").asText();
        var requests = new TreeSet<String>();
        for (var route : RouteCatalog.ofMaster(up.home().resolve("routes"))) {
            requests.add(route.replace("{frameworkId}", framework)
                            .replace(
                                    "agents/{agentId}",
                                    "agents/" + task.path("slave_id").asText())
                            .replace("{pluginId}", "service")
                            .replace("{taskId}", task.path("id").asText())
                            .replaceAll(
                                    "masters/\\{address}",
                                    "masters/"
                                            + blue.request("GET /")
                                                    .build()
                                                    .uri()
                                                    .getAuthority())
                            .replaceAll("\\{[^}]+}", "blue")
                    + (route.endsWith("/file") ? "?path=stdout" : ""));
        }
        requests.addAll(RouteCatalog.ofFramework("marathon-like", "/v2", "blue-app"));
        requests.addAll(RouteCatalog.ofFramework("chronos-like", "/v1/scheduler", "blue-cron"));
        requests.addAll(RouteCatalog.ofFramework("batch", "/moorage/v1/batch", "blue-batch"));
        Map.of(
                        "service/",
                        "blue-app",
                        "cron/",
                        "blue-cron",
                        "batch/",
                        "blue-batch",
                        "engine/",
                        "blue-engine",
                        "engines/",
                        "blue-engine")
                .forEach((kind, id) -> Stream.of("/moorage/v1/workloads/", "/moorage/v1/explain/work/")
                        .flatMap(root -> Stream.of(root + kind, root + kind + id))
                        .flatMap(RouteCatalog::everyMethod)
                        .forEach(requests::add));
        return requests;
    }

    private static List<Object> stateOfBlue() throws Exception {
        return List.of(
                blue.json("/v2/apps"),
                blue.json("/v1/scheduler/jobs"),
                blue.json("/moorage/v1/workloads/engine/blue-engine").path("components"),
                task(blue, "blue-app"),
                task(blue, "blue-cron"),
                task(blue, "blue-batch"));
    }

    @Test
    void shouldNotNameTheOtherTenantInOperatorCallsOrExplanations() throws Exception {
        for (var call : List.of("STATE", "TASKS", "FRAMEWORKS", "EXECUTORS", "AGENTS", "ROLES")) {
            assertThat(blue.send("POST /api/v1 {'type':'GET_%s'}".formatted(call)))
                    .startsWith("200")
                    .doesNotContain("pink");
        }
        var framework = blue.json("/v2/info").path("frameworkId").asText();
        assertThat(blue.send("GET /moorage/v1/explain/fit?role=blue&cpus=9999"))
                .startsWith("200")
                .contains("9999 cpus");
        assertThat(blue.send("GET /moorage/v1/explain/fit?accepts=pink&cpus=9999"))
                .startsWith("403");
        assertThat(blue.send("POST /moorage/v1/differences {'before':{},'after':{'a':[%s0]}}"
                        .formatted("0,".repeat(600_000))))
                .startsWith("400")
                .contains("too many values");
        var explain = "GET /moorage/v1/explain/frameworks/" + framework;
        assertThat(blue.send(explain + "?role=blue&cpus=1.99"))
                .startsWith("200")
                .doesNotContain("pink");
        assertThat(blue.send(explain)).startsWith("200").contains("blue").doesNotContain("pink");
        for (var request : List.of(explain + "?role=pink", "DELETE /moorage/v1/frameworks/" + framework)) {
            assertThat(blue.send(request)).as(request).startsWith("403");
        }
    }

    @Test
    void shouldNeitherReadNorChangeTheOtherTenantsWorkById() throws Exception {
        var before = blue.json("/v2/apps/blue-app").path("app");
        var task = before.at("/tasks/0/id").asText();
        var requests = """
        404 GET /v2/apps/blue-app
        404 GET /v2/apps/blue-app/tasks
        404 GET /v2/apps/blue-app/versions
        404 GET /v2/apps/blue-app/versions/VERSION
        404 PATCH /v2/apps/blue-app {'instances':0}
        404 PATCH /v2/apps [{'id':'/blue-app','instances':0}]
        404 POST /v2/apps/blue-app/restart
        404 DELETE /v2/apps/blue-app
        404 DELETE /v2/apps/blue-app/tasks
        404 DELETE /v2/apps/blue-app/tasks/TASK
        404 DELETE /v2/queue/shared/blue/delay
        404 DELETE /v2/deployments/DEPLOYMENT
        404 DELETE /v2/deployments/DEPLOYMENT?force=true
        409 PUT /v2/apps/blue-app?force=true {'cmd':'true'}
        409 PUT /v2/apps [{'id':'/blue-app','cmd':'true'}]
        409 POST /v2/dry-run {'id':'blue-app','cmd':'true'}
        409 PUT /v2/groups/shared?force=true {'apps':[{'id':'blue','cmd':'true'}]}
        403 POST /v2/apps {'id':'x','cmd':'true','dependencies':['/blue-app']}
        403 POST /v2/apps {'id':'x','cmd':'true','acceptedResourceRoles':['blue']}
        403 PATCH /v2/apps/pink-app {'role':'blue'}
        200 POST /v2/tasks/delete?scale=true {'ids':['TASK']}
        200 PUT /v2/groups/shared?force=true {'scaleBy':2}
        400 GET /v1/scheduler/job/blue-cron
        400 GET /v1/scheduler/job/stat/blue-cron
        400 PUT /v1/scheduler/job/blue-cron
        400 PUT /v1/scheduler/job/success/blue-cron
        400 DELETE /v1/scheduler/job/blue-cron
        400 DELETE /v1/scheduler/task/kill/blue-cron
        409 POST /v1/scheduler/iso8601 {'name':'blue-cron','command':'true',LATER}
        409 POST /v1/scheduler/dry-run {'job':{'name':'blue-cron','command':'true',LATER}}
        403 POST /v1/scheduler/dependency {'name':'x','command':'true','parents':['blue-cron']}
        404 GET ~batch/blue-batch
        404 GET ~batch/blue-batch/results
        404 POST ~batch/blue-batch/retry
        404 DELETE ~batch/blue-batch
        422 POST ~batch {'id':'x','array':1,'command':'true','after':['blue-batch']}
        404 GET ~workloads/service/blue-app
        404 DELETE ~workloads/cron/blue-cron
        404 GET ~workloads/engine/blue-engine
        404 PATCH ~workloads/engine/blue-engine {'count':0}
        404 DELETE ~workloads/engine/blue-engine?purge=true
        409 POST ~workloads/engine {'id':'blue-engine','template':'ray'}
        404 GET SANDBOX
        409 POST ~workloads/service {'id':'blue-app','cmd':'true'}
        403 POST ~workloads/service {'id':'x','cmd':'true','user':'root'}
        404 GET ~explain/work/service/blue-app
        404 GET ~explain/work/cron/blue-cron
        404 GET ~explain/work/batch/blue-batch
        403 GET ~everywhere
        403 POST ~backup {}
        403 POST ~backups {}
        403 POST ~plugins/service/restart {}
        403 PUT ~secrets/x?role=blue {'value':'x'}
        403 GET SANDBOX/files
        403 GET SANDBOX/file?path=stdout
        403 POST SANDBOX/signal {'signal':'KILL'}
        403 POST SANDBOX/exec {'command':['true']}""".replace("~", "/moorage/v1/")
                .replace("TASK", task)
                .replace("LATER", LATER)
                .replace("VERSION", before.path("version").asText())
                .replace("DEPLOYMENT", blue.json("/v2/deployments").at("/0/id").asText())
                .replace("SANDBOX", running(blue, "blue-app"));
        for (var line : requests.lines().toList()) {
            assertThat(pink.send(line.substring(4)))
                    .as(line)
                    .startsWith(line.substring(0, 3))
                    .doesNotContain("sleep 600");
        }
        assertThat(blue.json("/v2/apps/blue-app").path("app")).isEqualTo(before);
        assertThat(blue.json("/v2/apps/shared/blue").at("/app/instances").asInt())
                .isOne();
        assertThat(pink.send("PUT /v2/groups?dryRun=true {'apps':[],'groups':[]}"))
                .contains("pink-app")
                .doesNotContain("blue");
    }

    @Test
    void shouldNameTheViolatedRuleInEveryFramework() throws Exception {
        var rules = Map.of(
                ",'role':'pink'",
                "role 'pink'",
                ",'uris':['file://%s/policy.json']".formatted(up.home()),
                "'file_uris'",
                ",'container':{'type':'MESOS','volumes':[{'hostPath':'%s','containerPath':'x'}]}".formatted(up.home()),
                "'host_paths'");
        for (var rule : rules.entrySet()) {
            for (var request : List.of(app("x", rule.getKey()), cron("x", rule.getKey()), batch("x", rule.getKey()))) {
                assertThat(blue.send(request)).as(request).startsWith("403").contains(rule.getValue());
            }
        }
        assertThat(operator.send(app("x", ",'role':'pink','user':'root'"))).contains("rule 'users'");
        for (var user : Map.of("pink", RoleUser.of(new Role("pink")), "pink/locked", "root")
                .entrySet()) {
            assertThat(pink.send(cron("pink-user", ",'runAsUser':'root','role':'%s'".formatted(user.getKey()))))
                    .startsWith("204");
            assertThat(pink.json("/v1/scheduler/job/pink-user")
                            .path("runAsUser")
                            .asText())
                    .isEqualTo(user.getValue());
        }
        assertThat(pink.send(app("pink-locked", ",'role':'pink/locked'"))).startsWith("201");
        assertThat(pink.send("POST " + running(pink, "pink-locked") + "/exec {'command':['true']}"))
                .contains("rule 'exec'");
        var signal = "POST " + running(pink, "pink-locked") + "/signal {'signal':'%s'}";
        assertThat(pink.send(signal.formatted("CONT"))).startsWith("200");
        assertThat(pink.send(signal.formatted("NONE"))).startsWith("400");
    }

    @Test
    void shouldKeepATaskFromTheOtherTenantsProcessAndSandbox() throws Exception {
        for (var kind : List.of("-app", "-cron", "-batch")) {
            assertThat(output(pink, "pink" + kind)).startsWith(PINK_UID);
            var other = output(blue, "blue" + kind).split(" ", -1);
            var probe =
                    "cat /proc/PID/environ >/dev/null && printf e; cat DIR/stdout >/dev/null && printf r; touch DIR/x && printf w; kill -0 PID && printf k; echo ."
                            .replace("PID", other[1])
                            .replace("DIR", other[2]);
            var own = blue.moor("exec", "blue-app", "--", "sh", "-c", probe);
            assertThat(own.output()).as(own.errors()).isEqualTo("erwk.\n");
            assertThat(pink.moor("exec", "pink-app", "--", "sh", "-c", probe).output())
                    .isEqualTo(".\n");
        }
    }

    @Test
    @Tag("docker")
    void shouldRunAContainerAsTheRolesUserWithoutNewPrivileges() throws Exception {
        assumeTrue(
                new ProcessBuilder("../../examples/build-web-image.sh").start().waitFor() == 0,
                "needs Docker and busybox");
        var image = ",'container':{'type':'DOCKER','docker':{'image':'moorage-example/web:1'}}";
        var script =
                "cd $MESOS_SANDBOX; B=/bin/busybox; echo uid=$($B id -u) owner=$($B stat -c %u:%g health) $($B grep NoNewPrivs /proc/self/status); exec $B sleep 600";
        assertThat(pink.send(
                        "POST /v2/apps {'id':'pink-image','args':['sh','-c','%s'],'uris':['%s/health'],'taskKillGracePeriodSeconds':0,%s%s}"
                                .formatted(
                                        script,
                                        Terminal.at(up).master().address().url(),
                                        SIZE,
                                        image)))
                .startsWith("201");
        assertThat(output(pink, "pink-image"))
                .isEqualTo(PINK_UID + " owner=" + RoleUser.of(new Role("pink")) + " NoNewPrivs: 1");
    }

    @Test
    void shouldServeTheCliAndStreamOnlyOwnEvents() throws Exception {
        try (var events = pink.stream("GET /moorage/v1/events").body();
                var mesos = pink.stream("POST /api/v1 {'type':'SUBSCRIBE'}").body()) {
            runToTheEnd(blue, "blue-short");
            runToTheEnd(pink, "pink-short");
            for (var stream : List.of(events, mesos)) {
                assertThat(TokenHolder.readUntil(stream, "pink-short") + TokenHolder.readUntil(stream, "TASK_FINISHED"))
                        .doesNotContain("blue");
            }
        }
        for (var line : List.of(
                "ps",
                "describe pink-app",
                "explain shared/pink",
                "logs pink-cron",
                "logs pink-short",
                "scale pink-app 1",
                "rm pink-short")) {
            var result = pink.moor(line.split(" ", -1));
            assertThat(result.exitCode()).as("%s: %s", line, result).isZero();
            assertThat(result.output()).as(line).contains("pink").doesNotContain("blue");
        }
        assertThat(pink.send("GET /state")).contains("pink-short").doesNotContain("blue");
    }

    private static void runToTheEnd(TokenHolder tenant, String id) throws Exception {
        var file = Files.writeString(
                up.home().resolve("job.json"),
                "{'id':'%s','array':1,'command':'pwd',%s}".formatted(id, SIZE).replace('\'', '"'));
        var result = tenant.moor("run", file.toString());
        assertThat(result.exitCode()).as("%s", result).isZero();
    }

    @Test
    void shouldRestartAStoredViolatorButAcceptNoNewCodeForIt() throws Exception {
        var old = task(pink, "pink-old").orElseThrow().path("id").asText();
        assertThat(pink.send("POST /v2/apps/pink-old/restart?force=true")).startsWith("200");
        up.await("the task is replaced", () -> task(pink, old).isEmpty());
        assertThat(output(pink, "pink-old")).startsWith("uid=0 ");
        assertThat(operator.moor("doctor").output())
                .contains("'/pink-old': Launch policy", "'pink-oldjob'")
                .doesNotContain("pink-app", "pink-cron");
        assertThat(pink.moor("exec", "pink-old", "--", "true").errors()).contains("rule 'users'");
        assertThat(pink.send("PUT /v1/scheduler/job/pink-oldjob?arguments=x")).startsWith("403");
        assertThat(pink.send("POST /v2/dry-run?force=true {'id':'pink-old','cmd':'true'}"))
                .contains(RoleUser.of(new Role("pink")));
    }

    @Test
    void shouldApplyThePolicyToTasksExecutorsAndGroupsOfAMesosFramework() throws Exception {
        var response = pink.stream(
                "POST /api/v1/scheduler {'type':'SUBSCRIBE','subscribe':{'framework_info':{'name':'own','user':'','role':'pink','principal':'pink'}}}");
        try (var stream = response.body()) {
            var offer = TokenHolder.nextRecord(stream, "OFFERS").at("/offers/offers/0");
            var accept = """
        POST /api/v1/scheduler {'type':'ACCEPT','framework_id':FRAMEWORK,'accept':{'offer_ids':[OFFER],'operations':[
        {'type':'LAUNCH','launch':{'task_infos':[
          {'task_id':{'value':'pink-plain'},TASK,PLAIN},
          {'task_id':{'value':'bad-task'},TASK,ROOT},
          {'task_id':{'value':'bad-executor'},TASK,'executor':{'executor_id':{'value':'e'},ROOT}}]}},
        {'type':'LAUNCH_GROUP','launch_group':{'executor':{'executor_id':{'value':'f'},BUILT_IN},
          'task_group':{'tasks':[{'task_id':{'value':'bad-group'},TASK,PLAIN},{'task_id':{'value':'x'},TASK,ROOT}]}}},
        {'type':'LAUNCH_GROUP','launch_group':{'executor':{'executor_id':{'value':'g'},BUILT_IN},
          'task_group':{'tasks':[{'task_id':{'value':'pink-member'},TASK,PLAIN}]}}}]}}""".replace("BUILT_IN", "'type':'DEFAULT','framework_id':FRAMEWORK,SIZE")
                    .replace("TASK", "'name':'t','agent_id':" + offer.path("agent_id") + ",SIZE")
                    .replace(
                            "SIZE",
                            "'resources':[{'name':'cpus','type':'SCALAR','scalar':{'value':0.1}},{'name':'mem','type':'SCALAR','scalar':{'value':32}},{'name':'disk','type':'SCALAR','scalar':{'value':1}}]")
                    .replace("ROOT", "'command':{'value':'true','user':'root'}")
                    .replace("PLAIN", "'command':{'value':'" + COMMAND + "'}")
                    .replace("FRAMEWORK", offer.path("framework_id").toString())
                    .replace("OFFER", offer.path("id").toString());
            assertThat(pink.send(pink.request(accept)
                            .header(
                                    "mesos-stream-id",
                                    response.headers()
                                            .firstValue("mesos-stream-id")
                                            .orElseThrow())))
                    .startsWith("202");
            for (var id : List.of("bad-task", "bad-executor", "bad-group")) {
                assertThat(TokenHolder.nextRecord(stream, id).toString())
                        .contains("TASK_ERROR", "UNAUTHORIZED", "rule 'users'");
            }
            assertThat(output(pink, "pink-plain")).startsWith(PINK_UID);
            assertThat(output(pink, "pink-member")).startsWith(PINK_UID);
        }
    }
}
