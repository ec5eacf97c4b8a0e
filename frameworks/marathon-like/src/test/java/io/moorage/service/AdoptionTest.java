package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.volume.PersistentVolumes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdoptionTest extends FormatScenario {
    private static final String OLD = "'command':'v1','volumes':{'data':'100MiB'}";
    private static final AgentId A1 = new AgentId("a1");

    private JsonNode adopt(int status) {
        return send("POST", TurnScheduler.VOLUMES_PATH + "adopt", "{'workload':'/web','snapshots':true}", status);
    }

    private List<String> mounts() {
        return host.live().stream()
                .flatMap(task -> task.info().volumes().stream())
                .map(mount -> mount.name() + ":" + mount.path())
                .sorted()
                .toList();
    }

    /** Only an adoption frees a persistent volume without an operation that destroys it. */
    private void assertAllAdopted() {
        assertThat(host.reserved(A1).isEmpty()).as("%s", host.reserved(A1)).isTrue();
        assertThat(host.takeCalls().toString()).doesNotContain("Destroy");
        assertThat(host.committed().keySet()).noneMatch(key -> key.contains("adoptions"));
    }

    @Test
    void shouldAdoptOneInstanceAfterAnotherAndTheVolumesOfStoppedOnes() {
        start(OLD + ",'instances':3");
        run(OLD + ",'instances':2", 200);
        pass(5);

        assertThat(adopt(200).path("volumes")).hasSize(3);
        for (int i = 0; i < 60; i++) {
            pass(1);
            assertThat(running()).isNotEmpty();
        }

        assertThat(mounts()).containsExactly("web-data-0:data", "web-data-1:data");
        assertThat(host.get("/v2/deployments")).isEmpty();
        assertAllAdopted();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void shouldFinishAfterACrash(int seconds) {
        start(OLD);
        adopt(200);
        pass(seconds);
        host.loseNextBatch();
        pass(20);

        assertThat(mounts()).containsExactly("web-data-0:data");
        assertAllAdopted();
    }

    @Test
    void shouldStartNothingEmptyWhileTheAgentIsAway() {
        start(OLD);
        pass(120);
        var other = host.addAgent("a2", 4);
        adopt(200);
        host.agentDown(A1);
        pass(400);
        assertThat(host.tasksOn(other)).isEmpty();
        assertThat(host.get(KIND + "/web").toString()).contains("adoption of 'web-data-0'");
        var binding = host.get(TurnScheduler.VOLUMES_PATH + "list")
                .at("/bindings/0/id")
                .asText();
        send("POST", TurnScheduler.VOLUMES_PATH + "destroy", "{'ids':['%s']}".formatted(binding), 409);

        host.agentUp(A1);
        pass(20);
        assertThat(mounts()).containsExactly("web-data-0:data");
        assertAllAdopted();
    }

    @Test
    void shouldFinishAfterTheServiceIsRemoved() {
        start(OLD);
        adopt(200);
        send("DELETE", "/v2/apps/web?force=true", "", 200);
        pass(10);

        assertThat(host.volumes().holders()).containsOnlyKeys("web-data-0");
        assertAllAdopted();
    }

    @Test
    void shouldRejectFilesThatWouldStartEmpty() {
        start(OLD);
        assertThat(run("'command':'v1','volumes':{'data':{'name':'v','size':'1GiB'}}", 422)
                        .toString())
                .contains("moor volume adopt /web");
        adopt(200);
        pass(30);

        assertThat(run(OLD, 422).toString()).contains("would start empty");
        adopt(409);
    }

    @Test
    void shouldConvertAMarathonAppAndAvoidATakenName() {
        host.volumes().create(PersistentVolumes.DEFAULT_ROLE, "web-data-0", 1, A1);
        var app =
                "{'id':'/web','container':{'type':'DOCKER','docker':{'image':'db'},'volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':100}},{'containerPath':'/var/db','hostPath':'data','mode':'RW'}]}}";
        send("POST", "/v2/apps", app, 201);
        pass(5);
        adopt(200);
        pass(20);

        assertThat(mounts()).containsExactly("web-data.2-0:/var/db", "web-data.2-0:data");
        assertAllAdopted();
        assertThat(host.request("PUT", "/v2/apps/web", app).status()).isGreaterThanOrEqualTo(400);
    }

    @Test
    void shouldNotStartOnAnotherVolumeThatTakesTheName() {
        start(OLD);
        adopt(200);
        host.volumes().create(PersistentVolumes.DEFAULT_ROLE, "web-data-0", 1, A1);
        pass(20);

        assertThat(host.live()).isEmpty();
        assertThat(host.get(KIND + "/web").toString()).contains("taken the name");
    }
}
