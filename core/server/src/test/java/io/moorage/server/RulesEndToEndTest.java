package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Changes the rules of three master processes with the CLI. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can switch users")
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RulesEndToEndTest {
    private static final String SIZE = "'cpus':0.01,'mem':32,'disk':1";
    private static final String STORED =
            "PUT /moorage/v1/batch/_stored/ID {'id':'ID','array':1,'command':'true','parameters':[]," + SIZE + "}";
    private static final String CRON =
            "POST /v1/scheduler/iso8601 {'name':'ID','command':'sleep 600','schedule':'R/2099-01-01T00:00:00Z/P1D',"
                    + SIZE;
    private static final String APP = "POST /v2/apps {'id':'/ID','cmd':'sleep 600'," + SIZE;
    private static final List<String> SUBMISSIONS = List.of(
            "POST /v2/apps {'id':'/ID/web','cmd':'true','instances':0}",
            "POST /v2/apps {'id':'/db-ID','cmd':'true','instances':0}",
            "POST /v2/groups {'id':'/ID/group'}",
            "POST /v2/pods {'id':'/ID/pod','scaling':{'kind':'fixed','instances':0},'containers':[{'name':'c','exec':{'command':{'shell':'true'}},'resources':{'cpus':0.1,'mem':32}}]}",
            CRON + "}",
            "POST /moorage/v1/batch {'id':'ID-job','array':1,'command':'true'," + SIZE + "}",
            STORED,
            "POST /moorage/v1/workloads/engine {'id':'ID-ray','template':{'components':{'main':{'command':'true','cpus':999}}}}");

    private LocalCluster up;
    private TokenHolder operator;

    @AfterEach
    void stop() throws IOException {
        up.close();
    }

    @Test
    void shouldApplyAPolicyToEveryWorkloadKindAndKeepItThroughAFailover() throws Exception {
        // given: root workloads, and workloads with red's names, that were accepted after their plugins started
        up = new LocalCluster("marathon-like", "chronos-like", "batch", "engines");
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        var file = Files.writeString(up.home().resolve("policy.json"), "{}");
        up.start("--authenticate", "--masters", "3", "--launch-policy", file.toString());
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
        var red = TokenHolder.create(up, "ann --role red");
        var blue = TokenHolder.create(up, "bob --role blue");
        moor("plugin", "restart", "cron", "--out-of-process");
        assertThat(operator.send(APP.replace("ID", "red/old") + ",'role':'blue'}"))
                .startsWith("201");
        assertThat(operator.send(CRON.replace("ID", "old") + ",'role':'blue'}")).startsWith("204");
        assertThat(blue.send(STORED.replace("ID", "red-old"))).startsWith("20");
        awaitRunning("red_old.", 1);
        var leader = new MasterTrio(operator).awaitLeader();

        // when
        Files.writeString(file, "{\"roles\": {\n\"blue\": {\"user\": []}}}");
        assertThat(operator.moor("rules", "reload").errors()).contains("policy.json", "Line 2");
        assertThat(operator.moor("rules", "apply", "--launch-policy", file.toString())
                        .errors())
                .contains("policy.json", "Line 2");
        Files.writeString(file, "{\"roles\": {\"blue\": {}}, \"id_prefixes\": {\"red\": [\"red\"]}}");
        assertThat(blue.send("POST /moorage/v1/rules/reload")).startsWith("403");
        assertThat(moor("rules", "reload")).contains("launch-policy");

        // then
        for (var request : SUBMISSIONS) {
            assertThat(blue.send(request.replace("ID", "red")))
                    .as(request)
                    .startsWith("403")
                    .contains("id_prefixes");
            assertThat(blue.send(request.replace("ID", "redis"))).as(request).startsWith("20");
            assertThat(red.send(request.replace("ID", "red"))).as(request).startsWith("20");
        }
        assertThat(blue.send("POST /moorage/v1/batch/_stored/red-old/runs {}")).startsWith("20");
        assertThat(operator.send("PUT /v2/apps/red/old?force=true {'instances':2}"))
                .startsWith("200");
        assertThat(operator.send("PUT /v1/scheduler/job/old")).startsWith("20");
        awaitRunning("red_old.", 2);
        awaitRunning(".old.", 1);
        assertThat(operator.moor("doctor").output()).contains("version 3", "'/red/old'", "'red-old'", "id_prefixes");

        leader.destroyForcibly();
        // Until then, the list of masters can still describe the old term.
        leader.onExit().join();
        assertThat(new MasterTrio(operator).awaitLeader().pid()).isNotEqualTo(leader.pid());
        up.await("the plugins run", () -> operator.moor("doctor").output().contains("'/red/old'"));
        assertThat(moor("rules")).contains("Version 3", "policy.json");
        assertThat(moor("rules", "show", "launch-policy")).contains("id_prefixes");
        assertThat(blue.send(APP.replace("ID", "red/late") + "}")).startsWith("403");
        assertThat(operator.send("PUT /v2/apps/red/old?force=true {'instances':3}"))
                .startsWith("200");
        awaitRunning("red_old.", 3);

        // The master's secret repairs a lock-out.
        var acls = Files.writeString(up.home().resolve("acls.json"), "{\"permissive\": false}");
        moor("rules", "apply", "--acls", acls.toString());
        assertThat(operator.send("GET /moorage/v1/rules")).startsWith("403");
        moor(
                "rules",
                "apply",
                "--acls",
                Files.writeString(acls, "{\"permissive\": true}").toString());
        assertThat(operator.send("GET /moorage/v1/rules")).startsWith("200");
    }

    /** Without the optimizing compiler, as under {@code moor up}, the hashes take longer than the CLI's usual timeout. */
    @Test
    void shouldWaitForTheHashesOfManyPasswords() throws Exception {
        up = new LocalCluster("batch");
        up.start("--authenticate");
        operator = TokenHolder.create(up, "operator --admin");
        var lines =
                IntStream.range(0, 130).mapToObj("user%d hunter2"::formatted).toList();

        moor(
                "rules",
                "apply",
                "--credentials",
                Files.write(up.home().resolve("credentials"), lines).toString());

        assertThat(moor("rules", "show", "credentials"))
                .hasLineCount(130)
                .contains("user129")
                .doesNotContain("hunter2");
    }

    private String moor(String... arguments) {
        var result = operator.moor(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.output();
    }

    /** Also checks that the master has rejected no launch. */
    private void awaitRunning(String name, int count) throws Exception {
        up.await(
                name + " runs",
                () -> tasks().path("tasks")
                                .valueStream()
                                .filter(task -> task.path("id").asText().contains(name)
                                        && task.path("state").asText().equals("TASK_RUNNING"))
                                .count()
                        == count);
        assertThat(tasks().toString()).doesNotContain("TASK_ERROR");
    }

    private JsonNode tasks() throws Exception {
        var response = operator.send(operator.request("GET /tasks")
                .uri(URI.create("http://" + new MasterTrio(operator).leaderAddress() + "/tasks")));
        return Json.read(response.startsWith("200") ? response.substring(4) : "{}");
    }
}
