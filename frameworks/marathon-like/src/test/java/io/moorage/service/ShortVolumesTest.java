package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Volumes without a name in the format {@code moorage: 1}. */
class ShortVolumesTest extends FormatScenario {
    private static final String DB = "'command':'v1','volumes':{'data':'100MiB'}";

    private List<VolumeMount> mounts() {
        return host.live().stream()
                .flatMap(task -> task.info().volumes().stream())
                .toList();
    }

    @Test
    void shouldGiveEachInstanceANamedVolumeWithSnapshots() {
        start(DB + ",'instances':2");

        assertThat(mounts()).extracting(VolumeMount::name).containsExactlyInAnyOrder("web--data-0", "web--data-1");
        assertThat(mounts())
                .allMatch(mount ->
                        mount.settings().orElseThrow().snapshotEvery().equals(VolumeSettings.DEFAULT.snapshotEvery()));
        assertThat(host.reserved(host.agentIds().getFirst()).isEmpty()).isTrue();
        assertThat(stored().path("role").asText()).isIn("", "*");
        assertThat(run(DB + ",'instances':2", 200).path("changed").asBoolean()).isFalse();
    }

    @Test
    void shouldKeepItsRoleAndSoItsSecretsWhenAVolumeIsAdded() {
        start("'command':'v1'");
        var role = stored().path("role");

        run(DB, 200);
        pass(30);

        assertThat(stored().path("role")).isEqualTo(role);
        assertThat(mounts()).extracting(VolumeMount::name).containsExactly("web--data-0");
    }

    @Test
    void shouldFindTheDataOfARemovedServiceInTheRoleStateful() {
        start(DB + ",'role':'stateful'");
        send("DELETE", KIND + "/web", "", 200);
        pass(5);
        host.restart();
        pass(5);

        start(DB);

        assertThat(stored().path("role").asText()).isEqualTo("stateful");
    }

    @Test
    void shouldFindTheDataAgainAfterAPurgingRemoval() {
        start(DB);
        var holder = host.volumes().holders().get("web--data-0");
        send("DELETE", KIND + "/web?purge=true", "", 200);
        pass(5);
        host.advance(Duration.ofDays(3));
        host.addAgent("a0", 1000);

        start(DB);

        assertThat(host.volumes().holders()).containsOnlyKeys("web--data-0");
        assertThat(host.tasksOn(holder)).hasSize(1);
    }

    @Test
    void shouldFitWhereverItsSizeFits() {
        var agent = host.agentIds().getFirst();
        host.drainAgent(agent);
        var small = host.addAgent("small", Resources.of(4, 4096, 1000), Map.of());

        start("'command':'v1','instances':3,'volumes':{'data':'330MiB'}");

        assertThat(host.tasksOn(small)).hasSize(3);
    }

    @Test
    void shouldTakeSettingsWithoutAName() {
        start("'command':'v1','volumes':{'data':{'size':'1GiB','snapshots':'1h','recover':'auto'}}");

        var settings = mounts().getFirst().settings().orElseThrow();
        assertThat(settings.snapshotEvery()).isEqualTo(Duration.ofHours(1));
        assertThat(settings.lease()).isPositive();
    }

    @Test
    void shouldStartEmptyAfterALossOnlyIfAsked() {
        start(DB);
        assertThat(mounts().getFirst().settings().orElseThrow().emptyIfLost()).isFalse();
        assertThat(run(DB + ",'onVolumeLoss':'hold'", 200).path("changed").asBoolean())
                .isFalse();

        run(DB + ",'onVolumeLoss':'replace'", 200);
        pass(30);

        assertThat(mounts().getFirst().settings().orElseThrow().emptyIfLost()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'volumes':{'data':'100MiB'},'command':'v1'}",
                "{'volumes':{'/var/lib/db':'1GiB'},'image':'db'}",
                "{'containers':{'a':{'command':'x','volumes':{'in':{'shared':'files'}}},'b':{'command':'y','volumes':{'out':{'size':'1GiB','shared':'files'}}}}}"
            })
    void shouldShowTheDefinitionAsWritten(String fields) {
        start(fields.substring(1, fields.length() - 1));

        assertThat(stored().toString()).doesNotContain("web--", "web__", "perInstance");
        assertThat(mounts().stream().map(VolumeMount::name).distinct()).hasSize(1);
        var again = host.requestExactly("PUT", KIND, stored().toString());
        assertThat(SchedulerHost.json(again).path("changed").asBoolean(true)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'command':'v1','volumes':{'moved':'100MiB'}",
                "'command':'v1','volumes':{'data':{'name':'other','size':'100MiB'}}",
                "'containers':{'a':{'command':'v1','volumes':{'data':{'shared':'files','size':'100MiB'}}}}"
            })
    void shouldRejectAnUpdateThatWouldStartEmpty(String fields) {
        start(DB);

        assertThat(run(fields, 422).toString()).contains("would start empty", "name: web--data, perInstance: true");
    }

    @Test
    void shouldKeepTheDataAtAnotherPathAndBesideAnotherVolume() {
        start(DB);

        run("'command':'v1','volumes':{'moved':{'name':'web--data','perInstance':true},'logs':'10MiB'}", 200);
        pass(30);

        assertThat(mounts()).extracting(VolumeMount::name).containsExactlyInAnyOrder("web--data-0", "web--logs-0");
    }

    @Test
    void shouldKeepTheDataWhenAnUpdateNamesTheInstancesVolume() {
        start(DB);

        run("'command':'v1','volumes':{'data':{'name':'web--data-0'}}", 200);
        pass(30);

        assertThat(mounts()).extracting(VolumeMount::name).containsOnly("web--data-0");
    }

    @Test
    void shouldNotReplaceANamedVolumeWithAnEmptyOne() {
        start("'command':'v1','role':'shop','volumes':{'data':{'name':'web-data','size':'100MiB','perInstance':true}}");

        assertThat(run(DB, 422).toString()).contains("would start empty", "web-data");
    }

    @Test
    void shouldNotSayThatARunningInstanceWaitsForItself() {
        start(DB);
        assertThat(explained()).contains("1 of 1 instance running").doesNotContain("is in use");

        run(DB.replace("v1", "v2"), 200);
        host.offer();
        assertThat(explained()).contains("a task of 'service:web' still writes to it");
    }

    @Test
    void shouldRejectAnotherRoleAndReportThatAVolumeDoesNotShrink() {
        start(DB);

        assertThat(run(DB + ",'role':'shop'", 422).toString()).contains("belong to role '*'");
        assertThat(run(DB.replace("100", "50"), 200).path("warnings").toString())
                .contains("keeps its 100 MiB", "moor volume resize web--data-0");
    }
}
