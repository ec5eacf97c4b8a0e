package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The commands and the lists behind the web UI lead with the same cause. */
@Tag("full")
@Tag("scenarios")
@EnabledOnOs(value = OS.LINUX, disabledReason = "process tasks need Linux")
class CausesEndToEndTest {
    private static LocalCluster up;
    private static TokenHolder operator;

    @BeforeAll
    static void start() throws IOException {
        up = new LocalCluster("marathon-like", "chronos-like", "batch", "engines");
        up.start("--authenticate", "--resources", "cpus:4;mem:2048;disk:1024");
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
    }

    @AfterAll
    static void stop() throws IOException {
        up.close();
    }

    @Test
    void shouldLeadWithTheQuotaForEveryKindAndATeamsToken() throws Exception {
        assertThat(operator.moor("quota", "set", "blue", "--limit", "cpu=1").errors())
                .contains("the cluster has no resource 'cpu'");
        operator.moor("quota", "set", "blue", "--limit", "cpus=1");
        var blue = TokenHolder.create(up, "blue --role blue");
        var cause = "Role 'blue' has a quota limit of 1 cpus and is using 0;";
        for (var request : List.of(
                "POST /v2/pods {'id':'/blue/duo','containers':[{'name':'a','exec':{'command':{'shell':'true'}},'resources':{'cpus':2,'mem':16}}]}",
                "POST /moorage/v1/batch {'id':'sweep','array':2,'command':'true','cpus':2}",
                "POST /moorage/v1/batch {'id':'ring','gang':true,'array':3,'command':'true','cpus':0.5}",
                "POST /v1/scheduler/iso8601 {'name':'nightly','command':'true','schedule':'R/2099-01-01T00:00:00Z/P1D','cpus':2}",
                "PUT /v1/scheduler/job/nightly",
                "POST /moorage/v1/workloads/engine {'id':'tiny','template':{'components':{'main':{'command':'true','cpus':2}}}}")) {
            assertThat(blue.send(request)).as(request).startsWith("20");
        }

        assertThat(blue.moor("run", file("{'id':'/blue/over','cmd':'true','cpus':2}"), "--timeout", "0")
                        .errors())
                .contains(cause);
        for (var id : List.of("over", "/blue/over", "duo", "sweep", "ring", "nightly", "tiny")) {
            assertThat(blue.moor("explain", id).output().lines().toList().get(1))
                    .as(id)
                    .contains(cause);
            assertThat(blue.moor("describe", id).output())
                    .as(id)
                    .contains(cause)
                    .doesNotContain("but the task needs");
        }
        assertThat(blue.moor("explain", "blue").output()).contains(cause);
        assertThat(blue.moor("ps").output()).contains(cause);
        assertThat(blue.send("GET /moorage/v1/lists/workloads?prefix=/blue/over"))
                .contains("\"message\":\"" + cause);
    }

    @Test
    void shouldHideTheLimitOfAParentAndTheWorkloadsOfOtherTeams() throws Exception {
        operator.moor("quota", "set", "eng", "--limit", "cpus=0.75");
        var web = TokenHolder.create(up, "web --role eng/web");
        var red = TokenHolder.create(up, "red --role red");
        web.send("POST /v2/apps {'id':'/shop','cmd':'true','cpus':1}");

        assertThat(web.moor("explain", "shop").output())
                .contains("A quota limit on a parent of role 'eng/web'")
                .doesNotContain("0.75", "'eng'");
        assertThat(red.send("GET /moorage/v1/explain/workloads/service/shop")).startsWith("404");
        assertThat(red.send("GET /moorage/v1/explain/roles/eng/web")).startsWith("403");
        assertThat(web.send("GET /moorage/v1/explain/roles/eng")).startsWith("403");
    }

    @Test
    void shouldNameTheQuotaThatBlocksAnUpgrade() throws Exception {
        operator.moor("quota", "set", "full", "--limit", "cpus=0.2");
        var app = "{'id':'/full','role':'full','instances':2,'cmd':'sleep %d','cpus':0.1,'mem':16}";
        assertThat(operator.moor("run", file(app.formatted(600))).errors()).isEmpty();

        operator.moor("run", file(app.formatted(601)), "--detach");

        assertThat(operator.moor("describe", "full").output())
                .contains("quota limit of 0.2 cpus and is using 0.2", "or lower 'minimumHealthCapacity'")
                .doesNotContain("offers 0 cpus");
    }

    @Test
    void shouldQuoteTheHealthCheckThatKilledATask() throws Exception {
        var app = """
                {'id':'/sick','cmd':'sleep 600','cpus':0.1,'mem':16,'healthChecks':[{'protocol':'COMMAND',
                 'command':{'value':'exit 3'},'gracePeriodSeconds':0,'delaySeconds':0,'maxConsecutiveFailures':1}]}""";
        var cause = "illed after failing its health check: Command returned exit status 3";

        assertThat(operator.moor("run", file(app)).errors()).contains(cause).doesNotContain("--stderr");
        assertThat(operator.moor("describe", "sick").output()).contains(cause).doesNotContain("signal", "143");
        assertThat(operator.moor("ps").output()).contains(cause);
        operator.moor("rm", "sick");
    }

    @Test
    void shouldWarnOfAVolumeInADrainAndThenNameTheAgent() throws Exception {
        var app = """
                {'id':'/db','cmd':'sleep 600','cpus':0.1,'mem':16,'container':{'type':'MESOS',
                 'volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':16}}]}}""";
        assertThat(operator.moor("run", file(app)).errors()).isEmpty();
        var host = operator.moor("agents", "-o", "json")
                .json()
                .at("/agents/0/hostname")
                .asText();

        var drain = operator.moor("drain", host, "--deadline", "0s");
        try {
            assertThat(drain.errors()).contains("1 task with a persistent volume cannot move to another agent: db.");
            assertThat(drain.output()).contains("Agent '%s' is drained.".formatted(host));
            assertThat(operator.moor("describe", "db").output())
                    .contains("reason      Agent '%s' is drained".formatted(host))
                    .doesNotContain("has not offered", "reason      Task");
        } finally {
            operator.moor("reactivate", host);
        }
    }

    private static String file(String json) throws IOException {
        return Files.writeString(up.home().resolve("app.json"), json.replace('\'', '"'))
                .toString();
    }
}
