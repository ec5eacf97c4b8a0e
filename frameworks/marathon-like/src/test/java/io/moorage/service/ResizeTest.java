package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes of the resources and volume sizes of apps and pods with persistent volumes. */
class ResizeTest {
    private static final String DB = "/v2/apps/db";
    private static final String FORCED = DB + "?force=true";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @Test
    void shouldGrowAndShrinkOnTheSameVolume() {
        var agent = start();
        var volumes = volumeIds();
        host.addAgent("other", 8);

        deploy(DB, app(2, 256, 128));
        assertThat(host.reserved(agent).flattened()).isEqualTo(Resources.of(2, 256, 128));

        var unconfirmed = host.request("PUT", DB, app(0.5, 512, 32));
        assertThat(unconfirmed.status()).isEqualTo(422);
        assertThat(unconfirmed.body().toUtf8()).contains("would shrink from 128 to 32 MiB", "--force");

        deploy(FORCED, app(0.5, 512, 32));
        assertRuns(agent, 0.5, 512, 32);
        assertThat(volumeIds()).isEqualTo(volumes);
    }

    @Test
    void shouldKeepRunningUntilThereIsRoomAndSayWhy() {
        var agent = start();
        deploy("/v2/apps/neighbor", "{'cmd':'x','cpus':2}");
        var task = task();

        deploy(DB, app(3, 128, 100));
        host.advance(Duration.ofMinutes(1));
        host.settle(3);

        var cause = "keeps its old size until it can reserve 2 cpus and 36 MiB of disk more there";
        assertThat(task()).isEqualTo(task);
        assertThat(host.reserved(agent).flattened()).isEqualTo(Resources.of(1, 128, 64));
        assertThat(host.get(DB + "?embed=moorage.explain").toString()).contains(cause);
        assertThat(host.get("/moorage/v1/workloads/service?view=rows&id=/db").toString())
                .contains("unschedulable", cause);

        host.request("DELETE", "/v2/apps/neighbor", "");
        host.settle(10);
        assertRuns(agent, 3, 128, 100);
    }

    @Test
    void shouldKeepTheRoomFromOtherAppsWhileTheInstanceRestarts() {
        var agent = start();
        host.request("PUT", DB, app(3, 128, 64));
        host.offer();

        deploy("/v2/apps/a-rival", "{'cmd':'x','cpus':2,'role':'stateful'}");

        assertThat(host.live()).hasSize(1);
        assertThat(host.reserved(agent).flattened()).isEqualTo(Resources.of(3, 128, 64));
    }

    @Test
    void shouldReturnToTheOldSizeIfAnInstanceCrashesWithoutRoomAndIsRolledBack() {
        var agent = start();
        deploy(DB, app(1, 128, 20_000));
        host.update(task(), TaskState.TASK_FAILED);
        host.advance(Duration.ofMinutes(1));
        host.settle(5);
        assertThat(host.get(DB + "?embed=moorage.explain").toString()).contains("by which the volumes");

        rollBack();
        host.settle(10);

        assertRuns(agent, 1, 128, 64);
    }

    static Stream<Arguments> interruptions() {
        return Stream.of("restart", "lost batch", "void offers", "rollback", "rollback, restart", "update", "remove")
                .flatMap(fault -> IntStream.range(0, 5).mapToObj(step -> Arguments.of(fault, step)));
    }

    @ParameterizedTest
    @MethodSource("interruptions")
    void shouldLeakNothingWhenInterruptedAtAnyStep(String fault, int step) {
        var agent = start();
        var volumes = volumeIds();
        host.request("PUT", DB, app(2, 256, 128));
        for (int i = 0; i < step; i++) {
            if (i == 2) {
                host.progress();
            } else {
                host.offer();
            }
        }

        switch (fault) {
            case "lost batch" -> host.loseNextBatch();
            case "void offers" -> host.voidNextOffers();
            case "rollback" -> rollBack();
            case "rollback, restart" -> {
                rollBack();
                host.restart();
            }
            case "update" -> host.request("PUT", FORCED, app(1.5, 512, 100));
            case "remove" -> host.request("DELETE", FORCED, "");
            default -> host.restart();
        }
        for (int i = 0; i < 3; i++) {
            host.settle(6);
            host.advance(Duration.ofMinutes(2));
        }

        switch (fault) {
            case "rollback", "rollback, restart" -> assertRuns(agent, 1, 128, 64);
            case "update" -> assertRuns(agent, 1.5, 512, 100);
            case "remove" ->
                assertThat(host.reserved(agent)).isEqualTo(host.reserved(agent).persistentVolumes());
            default -> assertRuns(agent, 2, 256, 128);
        }
        assertThat(volumeIds()).isEqualTo(volumes);
        assertThat(host.suppressed()).isTrue();
    }

    @Test
    void shouldUseTheRoomThatScalingDownFrees() {
        var agent = start();
        deploy(DB, "{'instances':4}");

        deploy(DB, "{'instances':1,'cpus':4}");
        host.settle(10);

        assertThat(host.live()).hasSize(1);
        assertThat(host.reserved(agent).flattened()).isEqualTo(Resources.of(4, 128, 4 * 64));
    }

    @Test
    void shouldGrowWithinAReservationOfTheRole() {
        var reserved = Resources.of(4, 1024, 1000)
                .reserve(new Reservation(
                        Reservation.Type.STATIC, new Role("stateful"), Optional.empty(), new TreeMap<>()));
        host.addAgent("a", reserved.with(Resources.PORTS, Value.Ranges.of(31_000, 31_999)), Map.of());
        deploy(DB, app(1, 128, 64));

        deploy(DB, app(2, 128, 128));

        assertThat(host.live().getFirst().info().resources().flattened().scalars())
                .isEqualTo(Resources.of(2, 128, 128));
    }

    @Test
    void shouldChangeDiskAndWholeGpus() {
        var total = Resources.of(4, 1024, 200).with(Resources.GPUS, Value.Scalar.of(2));
        var agent = host.addAgent("a", total.with(Resources.PORTS, Value.Ranges.of(31_000, 31_999)), Map.of());
        deploy(DB, app(1, 128, 64));

        deploy(DB, app(1, 128, 100).replace("'cmd'", "'disk':100,'gpus':2,'cmd'"));

        assertThat(host.reserved(agent).flattened())
                .isEqualTo(Resources.of(1, 128, 200).with(Resources.GPUS, Value.Scalar.of(2)));
    }

    @Test
    void shouldResizeAPod() {
        var agent = host.addAgent("a", 4);
        var pod = """
                {'id':'/p','executorResources':{'cpus':0.5,'mem':32,'disk':0},
                 'volumes':[{'name':'data','persistent':{'size':%d}}],'containers':[
                 {'name':'a','exec':{'command':{'shell':'x'}},'resources':{'cpus':%d,'mem':32},
                  'volumeMounts':[{'name':'data','mountPath':'/srv/db'}]}]}""";
        host.request("POST", "/v2/pods", pod.formatted(64, 1));
        host.settle(5);
        var volumes = volumeIds();

        deploy("/v2/pods/p", pod.formatted(128, 3));

        assertThat(host.reserved(agent).flattened()).isEqualTo(Resources.of(3.5, 64, 128));
        assertThat(volumeIds()).hasSize(1).isEqualTo(volumes);
    }

    private AgentId start() {
        var agent = host.addAgent("a", 4);
        deploy(DB, app(1, 128, 64));
        return agent;
    }

    private static String app(double cpus, int mem, int sizeMib) {
        return "{'cmd':'serve','cpus':%s,'mem':%d,'container':{'volumes':[{'containerPath':'data','persistent':{'size':%d}}]}}"
                .formatted(cpus, mem, sizeMib);
    }

    private void deploy(String path, String body) {
        var response = host.request("PUT", path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isLessThan(300);
        host.settle(8);
    }

    private void rollBack() {
        var id = host.get("/v2/deployments").at("/0/id").asText();
        assertThat(host.request("DELETE", "/v2/deployments/" + id, "").status()).isEqualTo(200);
    }

    private void assertRuns(AgentId agent, double cpus, int mem, int sizeMib) {
        var size = Resources.of(cpus, mem, sizeMib);
        assertThat(host.tasksOn(agent))
                .extracting(task -> task.info().resources().flattened().scalars())
                .containsExactly(size);
        assertThat(host.reserved(agent).flattened()).isEqualTo(size);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    private TaskId task() {
        return host.live().stream()
                .map(SimTask::info)
                .filter(task -> task.name().equals("db"))
                .findFirst()
                .orElseThrow()
                .taskId();
    }

    private List<String> volumeIds() {
        return host.agentIds().stream()
                .flatMap(agent -> host.reserved(agent).persistentVolumes().stream())
                .flatMap(volume -> volume.kind().disk().flatMap(Disk::persistence).stream())
                .map(Disk.Persistence::id)
                .toList();
    }
}
