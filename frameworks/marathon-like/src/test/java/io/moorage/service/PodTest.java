package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Role;
import io.moorage.api.SharedDirectory;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pods on the production master and agent engines. */
class PodTest {
    private static final String POD = """
            {'id':'/shop/p','environment':{'A':'pod','B':'pod'},'volumes':[{'name':'tmp'},{'name':'etc','host':'/etc'}],
             'containers':[
              {'name':'init','exec':{'command':{'argv':['prepare','a b']}},'resources':{'cpus':0.1,'mem':8},
               'volumeMounts':[{'name':'tmp','mountPath':'out'}]},
              {'name':'web','exec':{'command':{'shell':'serve'}},'resources':{'cpus':0.2,'mem':16},'environment':{'B':'own'},
               'endpoints':[{'name':'http','hostPort':31005}],'lifecycle':{'killGracePeriodSeconds':7},
               'volumeMounts':[{'name':'tmp','mountPath':'in'},{'name':'etc','mountPath':'etc','readOnly':true}]}]}""";
    private static final String PATH = "/v2/pods/shop/p";

    private final SimulatedCluster cluster = SimulatedCluster.hosting(new ServiceSchedulerFactory(), 1);

    @BeforeEach
    void createPod() {
        cluster.addAgent("a");
        cluster.addAgent("b");
        cluster.settle();
        send("POST", "/v2/pods", POD, 201);
    }

    @Test
    void shouldLaunchTheContainersAsOneGroup() {
        var web = task("web").info();
        assertThat(web.group()).containsExactly(task("init").info().taskId(), web.taskId());
        assertThat(web.command().environment())
                .containsAllEntriesOf(
                        Map.of("A", "pod", "B", "own", "ENDPOINT_HTTP", "31005", "MARATHON_CONTAINER_ID", "web"));
        assertThat(web.sharedDirectories()).containsExactly(new SharedDirectory("volume-tmp", "in"));
        assertThat(web.container().orElseThrow().volumes())
                .containsExactly(new ContainerInfo.Volume("/etc", "etc", true));
        assertThat(web.killGracePeriod()).contains(Duration.ofSeconds(7));
        assertThat(task("init").info().command().arguments()).containsExactly("prepare", "a b");
        assertThat(status("/status")).isEqualTo("STABLE");
        assertThat(status("/instances/0/containers/1/endpoints/0/allocatedHostPort"))
                .isEqualTo("31005");
        assertThat(status("/instances/0/resources/cpus")).isEqualTo("0.4");
    }

    @Test
    void shouldKeepAnInstanceWhoseFirstContainerFinishedAndStillDeleteIt() {
        var web = task("web").id();
        cluster.exit(task("init"), 0);
        cluster.settle();
        cluster.restartMaster();
        cluster.settle();
        send("PUT", PATH, POD, 200);
        send("PUT", PATH, cluster.get(PATH).body(), 200);
        assertThat(cluster.tasks()).extracting(RunningTask::id).containsExactly(web);
        assertThat(status("/instances/0/containers/0/status")).isEqualTo("TASK_FINISHED");
        assertThat(status("/status")).isEqualTo("STABLE");

        send("DELETE", PATH, "", 202);
        assertThat(cluster.tasks()).isEmpty();
        assertThat(cluster.get("/v2/deployments").json()).isEmpty();
    }

    @Test
    void shouldReplaceTheWholeInstanceWhenOneContainerFailsOrOnRequest() {
        var init = task("init").id();
        cluster.exit(task("web"), 3);
        cluster.advance(Duration.ofSeconds(30));
        assertThat(cluster.tasks()).hasSize(2).extracting(RunningTask::id).doesNotContain(init);
        assertThat(status("/terminationHistory/0/containers/0/termination/exitCode"))
                .isEqualTo("3");

        var id = status("/instances/0/id");
        send("DELETE", PATH + "::instances/" + id, "", 200);
        send("DELETE", PATH + "::instances/" + id, "", 404);
        assertThat(send("DELETE", PATH + "::instances", "['" + status("/instances/0/id") + "']", 200))
                .hasSize(1);
        assertThat(cluster.tasks()).hasSize(2);
    }

    @Test
    void shouldWithdrawAndReplaceAnInstanceWhoseServerFinished() {
        var web = task("web");
        var instance = status("/instances/0/id");
        assertThat(cluster.get("/v2/discovery").body()).contains(instance);

        cluster.exit(web, 0);
        cluster.advance(Duration.ofSeconds(30));

        assertThat(cluster.get("/v2/discovery").body()).doesNotContain(instance);
        assertThat(cluster.tasks()).hasSize(2).noneMatch(task -> task.id().startsWith(instance));
        assertThat(status("/terminationHistory/0/message")).contains(web.id(), "exited with code 0");
    }

    @Test
    void shouldUpgradeAndScaleThroughFaults() {
        cluster.put(PATH, POD.replace("serve", "next").replace("31005", "0").replace('\'', '"'));
        assertThat(cluster.get("/v2/deployments")
                        .json()
                        .at("/0/currentActions/0/action")
                        .asText())
                .isEqualTo("RestartPod");
        send("PATCH", "/moorage/v1/workloads/pod/shop/p?force=true", "{'count':3}", 200);
        cluster.weather(Duration.ofMinutes(3));
        cluster.advance(Duration.ofMinutes(6));

        assertThat(cluster.tasks())
                .hasSize(6)
                .filteredOn(task -> task.command().equals("next"))
                .hasSize(3);
        var first = cluster.get(PATH + "::versions").json().get(2).asText();
        assertThat(cluster.get(PATH + "::versions/" + first).body()).contains("serve");
    }

    @Test
    void shouldShareIdsAndGroupsWithAppsButNotTheirRoutes() {
        send("HEAD", "/v2/pods", "", 200);
        send("POST", "/v2/pods", POD, 409);
        send("PUT", "/v2/pods/other", POD, 400);
        send("PUT", "/v2/apps/shop/p", "{'cmd':'run'}", 409);
        send("PUT", "/v2/apps/shop/p?partialUpdate=false", "{'cmd':'run'}", 409);
        send("DELETE", "/v2/apps/shop/p", "", 404);
        assertThat(cluster.get("/v2/apps").json().get("apps")).isEmpty();
        assertThat(cluster.get("/v2/tasks").json().get("tasks")).isEmpty();

        send("PUT", "/v2/groups/shop", "{'apps':[{'id':'a','cmd':'run'}]}", 200);
        send("PUT", "/v2/groups/shop", "{'scaleBy':0}", 200);
        assertThat(cluster.get("/v2/groups/shop")
                        .json()
                        .at("/pods/0/scaling/instances")
                        .asInt())
                .isEqualTo(1);
        send("PUT", "/v2/groups/shop", "{'pods':[" + POD.replace("/shop/p", "q") + "]}", 200);
        assertThat(cluster.get("/v2/pods/::status").json())
                .extracting(pod -> pod.get("id").asText())
                .containsExactly("/shop/q");
        send("DELETE", "/v2/groups/shop", "", 200);
        assertThat(cluster.tasks()).isEmpty();
    }

    @Test
    void shouldApplyATenantsPolicyToEveryContainer() {
        cluster.actAs(Requester.of(List.of(new Role("team")), LaunchPolicy.NONE));
        var own = POD.replace("/shop/p", "own");
        var allowed = own.replace(",{'name':'etc','mountPath':'etc','readOnly':true}", "");
        send("GET", PATH + "::status", "", 404);
        send("PUT", PATH, allowed.replaceFirst("own", "/shop/p"), 409);
        assertThat(send("POST", "/v2/pods", own, 403).toString()).contains("host_paths");
        send("POST", "/v2/pods", allowed.replace("'name':'web'", "'name':'web','user':'root'"), 403);
        send("POST", "/v2/pods", allowed, 201);
        assertThat(cluster.tasks())
                .filteredOn(task -> task.id().startsWith("own"))
                .hasSize(2)
                .allMatch(task -> task.info().command().user().equals(Optional.of(RoleUser.of(new Role("team")))));
    }

    private JsonNode send(String method, String path, String body, int status) {
        var answer = cluster.request(method, path, body.replace('\'', '"'));
        assertThat(answer.status()).as(answer.body()).isEqualTo(status);
        cluster.advance(Duration.ofSeconds(30));
        return answer.body().isEmpty() ? JsonText.object() : answer.json();
    }

    private String status(String pointer) {
        return cluster.get(PATH + "::status").json().at(pointer).asText();
    }

    private RunningTask task(String name) {
        return cluster.tasks().stream()
                .filter(task -> task.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
