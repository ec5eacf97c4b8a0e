package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.settings.Settings;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedAgent;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.volume.PersistentVolumes;
import io.moorage.workload.volume.VolumeInventory;
import io.moorage.workload.volume.VolumeNames;
import io.moorage.workload.volume.VolumeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Apps and pods with persistent volumes on the production engines. */
@Tag("simulation")
class ResidentWorldsTest {
    private static final String DB = "/v2/apps/db";
    private static final String VOLUMES = TurnScheduler.VOLUMES_PATH;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data        | data        | 201
            /var/lib/db |             | 201
            data        | data/../..  | 403
            data        | data/sub    | 403
            /var/lib/db | /var/lib/db | 403
            """)
    void shouldLetATeamMountOnlyItsOwnVolume(String path, String hostPath, int status) {
        var mount = hostPath == null ? "" : ",{'containerPath':'/srv/db','hostPath':'%s'}".formatted(hostPath);
        cluster.actAs(Requester.of(List.of(new Role("red")), LaunchPolicy.NONE));

        assertThat(request(
                                "PUT",
                                DB,
                                "{'cmd':'one','container':{'volumes':[{'containerPath':'%s','persistent':{'size':64}}%s]}}"
                                        .formatted(path, mount))
                        .status())
                .isEqualTo(status);
        cluster.settle();

        assertThat(cluster.tasks()).hasSize(status == 201 ? 1 : 0);
    }

    @Test
    void shouldKeepDataWhenScaledDownAndDeleteItOnWipeAndPurge() {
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

        send("DELETE", "/moorage/v1/workloads/service/db?purge=true&lose=data", "");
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
                .contains("are on agent '%s'".formatted(lost.name()));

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

    @Test
    void shouldKeepRestoreAndPurgeTheVolumeOfARemovedPod() {
        var pod = """
                {'id':'/p','volumes':[{'name':'data','persistent':{'size':64}}],'containers':[
                 {'name':'a','exec':{'command':{'shell':'one'}},'resources':{'cpus':1,'mem':32},
                  'volumeMounts':[{'name':'data','mountPath':'store'}]}]}""";
        send("POST", "/v2/pods", pod);
        var data = volumesOnDisk();

        send("DELETE", "/moorage/v1/workloads/pod/p", "");
        assertThat(reserved()).isEqualTo(Resources.of(0, 0, 64));
        assertThat(keptUntil()).isBetween(inHours(23), inHours(24));

        send("POST", VOLUMES + "restore", naming(data, "/p"));
        send("POST", "/v2/pods", pod);
        assertThat(cluster.tasks()).hasSize(1);
        assertThat(volumesOnDisk()).hasSize(1).isEqualTo(data);

        send("DELETE", "/v2/pods/p", "");
        send("POST", "/v2/pods", pod);
        assertThat(volumesOnDisk()).hasSize(2).containsAll(data);

        send("DELETE", "/moorage/v1/workloads/pod/p?purge=true&lose=data", "");
        assertThat(volumesOnDisk()).isEqualTo(data);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepOnlyTheDiskOfARemovedAppThroughRandomFaults(long seed) {
        cluster = start(seed);
        send("PUT", DB, APP);
        var data = usedVolumes();

        cluster.delete(DB);
        cluster.weather(Duration.ofMinutes(2));
        assertThat(reserved()).isEqualTo(Resources.of(0, 0, 128));
        assertThat(keptUntil()).isBetween(inHours(23), inHours(24));

        send("PUT", DB, APP);
        assertThat(usedVolumes()).hasSize(2).doesNotContainAnyElementsOf(data);
        var empty = usedVolumes();
        send("POST", VOLUMES + "restore", naming(data, "/db"));
        assertThat(usedVolumes()).isEqualTo(data);
        assertThat(volumesOnDisk()).hasSize(4).containsAll(empty);
    }

    @Test
    void shouldDeleteKeptVolumesAfterTheConfiguredTimeInWhichAMasterRan() {
        var factory = new ServiceSchedulerFactory();
        factory.configure(Settings.of(factory.settings(), Map.of("volume_retention", "30m")));
        cluster = SimulatedCluster.hosting(factory, 1);
        List.of("a", "b").forEach(cluster::addAgent);
        cluster.settle();
        send("PUT", DB, APP);
        send("DELETE", DB, "");

        // A scheduler cannot tell a clock that jumped from an outage.
        cluster.killMaster();
        cluster.advance(Duration.ofMinutes(35));
        cluster.startMaster();
        cluster.advance(Duration.ofMinutes(10));
        cluster.changeLeader();
        cluster.advance(Duration.ofMinutes(8));
        assertThat(volumesOnDisk()).hasSize(2);

        cluster.advance(Duration.ofMinutes(3));
        assertThat(volumesOnDisk()).isEmpty();
        assertThat(reserved()).isEqualTo(Resources.NONE);
    }

    @Test
    void shouldReattachVolumesWhenARemovalIsUndone() {
        send("PUT", DB, APP);
        var data = usedVolumes();
        // The deployment stays open while the task cannot be killed.
        var slow = cluster.tasks().getFirst().agent();
        slow.losePower();

        var removal = cluster.delete(DB).json().path("deploymentId").asText();
        assertThat(cluster.delete("/v2/deployments/" + removal).status()).isEqualTo(200);
        slow.comeBack();
        cluster.settle();

        assertThat(usedVolumes()).isEqualTo(data).isEqualTo(volumesOnDisk());
    }

    @Test
    void shouldReattachTheVolumesOfTheVersionToWhichAGroupReturns() {
        var group = "/v2/groups/g";
        var withApp = "{'apps':[%s]}".formatted(APP.replaceFirst("[{]", "{'id':'db',"));
        var first = send("PUT", group, withApp).json().path("version").asText();
        var data = volumesOnDisk();
        send("PUT", group, "{'apps':[]}");
        send("PUT", group, withApp);
        send("PUT", group, "{'apps':[]}");
        assertThat(volumesOnDisk()).hasSize(4);

        send("PUT", group, "{'version':'%s'}".formatted(first));
        assertThat(usedVolumes("/v2/apps/g/db")).isEqualTo(data);

        send("DELETE", group + "?wipe=true", "");
        assertThat(volumesOnDisk()).hasSize(2).doesNotContainAnyElementsOf(data);
    }

    @Test
    void shouldKeepVolumesWhenTheCreatingDeploymentIsRolledBack() {
        var creation = send("PUT", DB, APP.replace("'instances':2", "'instances':4"));
        var data = usedVolumes();

        send("DELETE", "/v2/deployments/" + creation.json().path("deploymentId").asText(), "");

        assertThat(cluster.tasks()).isEmpty();
        assertThat(volumesOnDisk()).hasSize(3).isEqualTo(data);
    }

    @Test
    void shouldGiveAKeptVolumeOnlyToASuitableAppOfItsRole() {
        send("PUT", DB, APP.replace("'cpus':3", "'role':'red'"));
        var data = usedVolumes();
        assertThat(request("POST", VOLUMES + "destroy", naming(data, "")).body())
                .contains("belong to '/db'");
        send("DELETE", DB, "");
        send("PUT", "/v2/apps/path", APP.replace("'cpus':3", "'role':'red'").replace("'data'", "'other'"));
        assertThat(request("POST", VOLUMES + "restore", naming(data, "/path")).body())
                .contains("paths [data]");
        send("POST", VOLUMES + "restore", naming(data, "/db"));

        send("PUT", DB, APP.replace("'cpus':3", "'role':'blue'"));
        assertThat(usedVolumes()).hasSize(2).doesNotContainAnyElementsOf(data);
        assertThat(request("POST", VOLUMES + "restore", naming(data, "/db")).body())
                .contains("not in role 'red'");

        send("DELETE", DB, "");
        send("PUT", DB, APP.replace("'cpus':3", "'role':'red'"));
        assertThat(usedVolumes()).isEqualTo(data);
    }

    @Test
    void shouldReturnToTheVolumeThatWasUsedLast() {
        send("PUT", DB, APP);
        var first = cluster.get(DB + "/tasks")
                .json()
                .path("tasks")
                .valueStream()
                .filter(task -> task.findValue("persistenceId").asText().startsWith("db_0"))
                .findFirst()
                .orElseThrow();
        send("DELETE", DB + "/tasks/" + first.path("id").asText() + "?scale=true", "");
        var current = usedVolumes();

        send("PUT", DB, "{'instances':0}");
        cluster.restartScheduler();
        cluster.settle();
        send("PUT", DB, "{'instances':1}");

        assertThat(usedVolumes()).hasSize(1).isEqualTo(current);
    }

    @ParameterizedTest
    @CsvSource({
        // restoring, the known volume is active, the found one is active, the found one takes over
        "true, false, false, true",
        "true, true, true, true",
        "true, true, false, false",
        "false, true, true, false"
    })
    void shouldChooseBetweenTwoVolumesOfOneInstance(
            boolean restoring, boolean knownActive, boolean foundActive, boolean takesOver) {
        send("PUT", DB, APP.replace("'instances':2", "'instances':1"));
        var known = usedBinding();
        var found = new VolumeInventory.Found(
                "db_0-0123456789abcdef",
                "db#0",
                PersistentVolumes.DEFAULT_ROLE,
                cluster.agents().getFirst().id(),
                "a",
                1,
                List.of(new VolumeSpec("data", 64)));
        var active = Set.of(knownActive ? known : "x", foundActive ? found.id() : "y");

        report(new VolumeInventory(restoring, true, Set.of(), active, List.of(found)));

        assertThat(cluster.get(VOLUMES + "list").json().path("bindings"))
                .filteredOn(binding -> binding.path("status").asText().equals("unowned"))
                .extracting(binding -> binding.path("id").asText())
                .containsExactly(takesOver ? known : found.id());
        // The found volume is never offered, so an instance that has to use it waits.
        assertThat(cluster.tasks()).hasSize(takesOver ? 0 : 1);
        assertThat(volumesOnDisk()).containsExactly(known + ".0");
    }

    @Test
    void shouldReplaceAMissingVolumeOnlyWhenNoAgentCanHaveItsSuccessor() {
        send("PUT", DB, APP.replace("'instances':2", "'instances':1"));
        var known = usedBinding();

        report(new VolumeInventory(false, false, Set.of(known), Set.of(), List.of()));
        assertThat(usedBinding()).isEqualTo(known);

        report(new VolumeInventory(false, true, Set.of(known), Set.of(), List.of()));
        assertThat(usedBinding()).isNotEqualTo(known);
    }

    private void report(VolumeInventory inventory) {
        send("POST", VOLUMES + "inventory", inventory.toJson().toString());
    }

    private String usedBinding() {
        return VolumeNames.bindingId(usedVolumes().iterator().next()).orElseThrow();
    }

    private static String naming(Set<String> volumes, String workload) {
        return volumes.stream()
                .map(id -> "'" + VolumeNames.bindingId(id).orElseThrow() + "'")
                .collect(Collectors.joining(",", "{'workload':'" + workload + "','ids':[", "]}"));
    }

    private Instant keptUntil() {
        return Instant.parse(
                cluster.get(VOLUMES + "list").json().findValue("keptUntil").asText());
    }

    private Instant inHours(int hours) {
        return cluster.now().plus(Duration.ofHours(hours));
    }

    private SimulatedResponse request(String method, String path, String body) {
        return cluster.request(method, path, body.replace('\'', '"'));
    }

    private static SimulatedCluster start(long seed) {
        var started = SimulatedCluster.hosting(new ServiceSchedulerFactory(), seed);
        List.of("a", "b", "c").forEach(started::addAgent);
        started.settle();
        return started;
    }

    private SimulatedResponse send(String method, String path, String body) {
        var answer = request(method, path, body);
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        cluster.settle();
        return answer;
    }

    private Set<String> usedVolumes() {
        return usedVolumes(DB);
    }

    private Set<String> usedVolumes(String app) {
        return Set.copyOf(cluster.get(app + "/tasks").json().findValuesAsText("persistenceId"));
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
