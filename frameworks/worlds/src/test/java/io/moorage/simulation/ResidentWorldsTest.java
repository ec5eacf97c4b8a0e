package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.Answer;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedAgent;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Apps and pods with persistent volumes on the production engines. */
@Tag("simulation")
class ResidentWorldsTest {
    private static final String DB = "/v2/apps/db";
    private static final String APP = """
            {'cmd':'one','cpus':3,'instances':2,'constraints':[['hostname','UNIQUE']],
             'container':{'volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':64}}]}}""";

    private SimulatedCluster cluster = start(1);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(1, 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldUpgradeInPlaceThroughRandomFaults(long seed) {
        cluster = start(seed);
        send("PUT", DB, APP);
        var used = usedVolumes();
        assertThat(used).hasSize(2);

        cluster.put(DB, "{\"cmd\":\"two\",\"upgradeStrategy\":{\"minimumHealthCapacity\":1}}");
        cluster.weather(Duration.ofMinutes(3));

        assertThat(cluster.tasks()).extracting(RunningTask::command).containsExactly("two", "two");
        assertThat(usedVolumes()).isEqualTo(used).isEqualTo(volumesOnDisk());
    }

    @Test
    void shouldKeepDataWhenScaledDownAndDeleteItOnWipeAndRemoval() {
        send("PUT", DB, APP);
        var used = usedVolumes();

        send("PUT", DB, "{'instances':0}");
        assertThat(reserved()).isEqualTo(Resources.of(0, 0, 128));
        send("PUT", DB, "{'instances':2}");
        assertThat(usedVolumes()).isEqualTo(used);

        var wiped = send("DELETE", DB + "/tasks/" + cluster.tasks().getFirst().id() + "?wipe=true", "")
                .json()
                .findValue("persistenceId")
                .asText();
        assertThat(usedVolumes())
                .hasSize(2)
                .doesNotContain(wiped)
                .containsAnyElementsOf(used)
                .isEqualTo(volumesOnDisk());

        assertThat(cluster.delete("/moorage/v1/workloads/service/db").body()).contains("--purge");
        send("DELETE", DB, "");
        assertThat(reserved()).isEqualTo(Resources.NONE);
        assertThat(volumesOnDisk()).isEmpty();
    }

    @Test
    void shouldWaitForALostAgentUntilItsVolumesAreWiped() {
        send("PUT", DB, APP);
        var lost = cluster.tasks().getFirst().agent();
        lost.losePower();
        lost.lose();

        send("DELETE", DB + "/tasks", "");
        assertThat(usedVolumes()).hasSize(1);
        assertThat(cluster.get(DB + "?embed=moorage.explain").body())
                .contains("are on agent '%s'".formatted(lost.id().value()));

        send("DELETE", DB + "/tasks?wipe=true&host=" + lost.name(), "");
        lost.comeBack();
        cluster.settle();
        assertThat(lost.volumes()).isEmpty();
        assertThat(usedVolumes()).hasSize(2).isEqualTo(volumesOnDisk());
    }

    @Test
    void shouldKeepTheVolumeOfAPodUntilItsInstanceIsWiped() {
        var pod = """
                {'id':'/p','volumes':[{'name':'data','persistent':{'size':64}}],'containers':[
                 {'name':'a','exec':{'command':{'shell':'%s'}},'resources':{'cpus':2,'mem':32},
                  'volumeMounts':[{'name':'data','mountPath':'store'}]},
                 {'name':'b','exec':{'command':{'shell':'side'}},'resources':{'cpus':1,'mem':32}}]}""";
        send("POST", "/v2/pods", pod.formatted("one"));
        var data = volumesOnDisk();

        send("PUT", "/v2/pods/p", pod.formatted("two"));
        assertThat(cluster.tasks()).extracting(RunningTask::command).containsExactlyInAnyOrder("two", "side");
        assertThat(volumesOnDisk()).hasSize(1).isEqualTo(data);

        var instance =
                cluster.get("/v2/pods/p::status").json().at("/instances/0/id").asText();
        send("DELETE", "/v2/pods/p::instances/" + instance + "?wipe=true", "");
        assertThat(volumesOnDisk()).hasSize(1).isNotEqualTo(data);
    }

    private static SimulatedCluster start(long seed) {
        var started = SimulatedCluster.hosting(new ServiceSchedulerFactory(), seed);
        List.of("a", "b", "c").forEach(started::addAgent);
        started.settle();
        return started;
    }

    private Answer send(String method, String path, String body) {
        var answer = cluster.request(method, path, body.replace('\'', '"'));
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        cluster.settle();
        return answer;
    }

    private Set<String> usedVolumes() {
        return Set.copyOf(cluster.get(DB + "/tasks").json().findValuesAsText("persistenceId"));
    }

    private Set<String> volumesOnDisk() {
        return cluster.agents().stream()
                .flatMap(agent -> agent.volumes().stream())
                .map(path -> path.replaceFirst(".*/", ""))
                .collect(Collectors.toSet());
    }

    private Resources reserved() {
        return Resources.sum(
                        cluster.agents().stream().map(SimulatedAgent::reserved).toList())
                .flattened();
    }
}
