package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.VolumeSettings;
import io.moorage.api.VolumeSupport;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.scheduler.ClusterVolume.State;
import io.moorage.testkit.FakeVolumes;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedVolumesTest extends FormatScenario {
    private static final String DB = "'command':'v1','volumes':{'data':{'name':'orders','size':'1GiB'}}";
    private static final String OWN = DB.replace("'size'", "'perInstance':true,'size'");
    private static final AgentId A1 = new AgentId("a1");
    private static final AgentId A2 = new AgentId("a2");

    private final FakeVolumes volumes = host.volumes();

    @BeforeEach
    void addSecondAgent() {
        host.addAgent("a2", 64);
        host.strictOffers();
    }

    @AfterEach
    void checkLaunches() {
        assertThat(host.tasks())
                .noneMatch(task -> task.state() == TaskState.TASK_DROPPED || task.state() == TaskState.TASK_ERROR);
    }

    /** Returns VOLUME@AGENT for each mount of a live task. */
    private List<String> mounts() {
        return host.live().stream()
                .map(SimTask::info)
                .flatMap(task -> task.volumes().stream()
                        .map(mount -> mount.name() + "@" + task.agentId().value()))
                .sorted()
                .toList();
    }

    private String explanation() {
        return host.get("/moorage/v1/explain/work/service/web").toString();
    }

    private void passWithoutOverlap(int seconds) {
        for (int i = 0; i < seconds; i++) {
            host.offer();
            assertThat(mounts()).doesNotHaveDuplicates();
            host.progress();
            host.advance(Duration.ofSeconds(1));
        }
    }

    @Test
    void shouldPassSettingsAndPlacementToTheMasterAfterARestart() {
        run(
                DB.replace(
                                "'size'",
                                "'snapshots':{'every':'6h','keep':3,'freeze':'off','before':'sync'},'recover':'auto','size'")
                        + ",'constraints':[['hostname','UNIQUE'],['hostname','LIKE','a2.*']]",
                201);
        host.restart();
        pass(2);

        var mount = host.live().getFirst().info().volumes().getFirst();
        assertThat(mount.settings())
                .contains(new VolumeSettings(
                        Duration.ofHours(6), 3, Duration.ZERO, "sync", "", Duration.ofMinutes(2), false));
        assertThat(mount.placement().workload()).isEqualTo("/web");
        assertThat(mount.placement().distinct()).containsExactly("hostname");
        assertThat(mount.placement().constraints().toString()).contains("a2.*", MachineAttributes.INTERRUPTIBLE);
        assertThat(host.reserved(A2).isEmpty()).isTrue();
    }

    @Test
    void shouldPutAllUsersOfANewVolumeOnOneAgent() {
        var shared = DB.replace("'size'", "'writers':'many','size'");
        run(shared + ",'instances':2", 201);
        send("PUT", KIND, definition("other", shared), 201);
        pass(2);

        assertThat(mounts()).containsExactly("orders@a1", "orders@a1", "orders@a1");
    }

    @Test
    void shouldStopBeforeEachUpdateAndRestart() {
        start(DB);
        run(DB.replace("v1", "v2"), 200);
        passWithoutOverlap(30);
        var updated = tasks("v2");
        send("POST", "/v2/apps/web/restart", "", 200);
        passWithoutOverlap(30);

        assertThat(tasks("v2")).hasSize(1).doesNotContainAnyElementsOf(updated);
    }

    @Test
    void shouldKeepThePlaceOnTheHolderDuringAnUpdate() {
        start(DB);
        var old = running();
        run(DB.replace("v1", "v2"), 200);
        host.progress();

        var demand = host.sharing().demands().getFirst();
        assertThat(demand.replaces()).isEqualTo(old);
        assertThat(demand.shapes().getFirst().agents().only()).containsExactly(A1);
    }

    @Test
    void shouldAddAndDropAVolume() {
        start("'command':'v1'");
        run(DB, 200);
        pass(30);
        assertThat(mounts()).hasSize(1);

        assertThat(run("'command':'v1'", 200).toString()).contains("no longer mounts volume 'orders'");
        pass(30);
        assertThat(mounts()).isEmpty();
        assertThat(running()).hasSize(1);
    }

    @Test
    void shouldRestartAtOnceAfterEachMoveEvenDuringAnUpdate() {
        start(DB);
        run(DB.replace("v1", "v2"), 200);
        pass(2);
        for (var target : List.of(A2, A1, A2, A1, A2)) {
            volumes.stopForMove("orders");
            host.offer();
            assertThat(explanation()).contains("Volume 'orders' is moving");
            assertThat(host.sharing().demands()).isEmpty();
            host.advance(Duration.ofMillis(20));

            volumes.set("orders", State.READY, target);
            assertThat(host.sharing()
                            .demands()
                            .getFirst()
                            .shapes()
                            .getFirst()
                            .agents()
                            .only())
                    .containsExactly(target);
            pass(1);
            assertThat(mounts()).containsExactly("orders@" + target.value());
        }
        pass(30);
        assertThat(tasks("v2")).hasSize(1);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldWaitForAnUnreachableHolderUntilTheVolumeIsRecovered() {
        start(DB);
        host.agentDown(A1);
        host.advance(Duration.ofHours(1));
        host.restart();
        pass(3);
        assertThat(host.tasks()).singleElement().matches(task -> !task.killWanted());
        assertThat(explanation()).contains("not connected", "moor volume recover orders");

        volumes.set("orders", State.READY, A2);
        pass(3);
        assertThat(host.tasksOn(A2)).hasSize(1);

        host.agentUp(A1);
        pass(1);
        assertThat(mounts()).containsExactly("orders@a2");
    }

    @Test
    void shouldStartElsewhereOnceTheVolumeOfAnUnreachableHolderIsEmptied() {
        start(DB);
        host.agentDown(A1);
        pass(3);

        volumes.report("orders", "RECOVERED", "Volume 'orders' starts again empty.");
        volumes.set("orders", State.UNPLACED, A1);
        pass(10);
        assertThat(host.tasksOn(A2)).as(this::explanation).hasSize(1);

        host.agentUp(A1);
        pass(1);
        assertThat(mounts()).containsExactly("orders@a2");
    }

    @Test
    void shouldNotStartBesideATaskThatWasKilledWhileUnreachable() {
        start(DB);
        host.agentDown(A1);
        run(DB.replace("v1", "v2"), 200);
        pass(10);
        host.advance(Duration.ofSeconds(1));
        host.agentUp(A1);
        passWithoutOverlap(20);

        assertThat(tasks("v2")).hasSize(1);
    }

    @Test
    void shouldNotStartBesideATaskOfARemovedService() {
        start(DB);
        host.agentDown(A1);
        send("DELETE", "/v2/apps/web", "", 200);
        pass(10);
        host.restart();
        send("PUT", KIND + "?force=true", definition("web", DB.replace("v1", "v2")), 201);
        pass(1);
        host.agentUp(A1);
        passWithoutOverlap(20);

        assertThat(tasks("v2")).hasSize(1);
    }

    @Test
    void shouldLeaveTheMoveForMaintenanceToTheMaster() {
        start(DB);
        var before = running();
        host.maintainAgent(A1, Duration.ofMinutes(1));
        pass(20);

        assertThat(running()).isEqualTo(before);
    }

    @Test
    void shouldKeepEachInstanceOnItsOwnVolume() {
        start(OWN + ",'instances':3");
        var all = mounts();
        host.update(running().getFirst(), TaskState.TASK_FAILED);
        pass(5);
        run(OWN.replace("v1", "v2") + ",'instances':3", 200);
        host.restart();
        passWithoutOverlap(80);
        assertThat(tasks("v2")).hasSize(3);
        assertThat(mounts()).isEqualTo(all).containsExactly("orders-0@a1", "orders-1@a2", "orders-2@a1");

        volumes.stopForMove("orders-0");
        volumes.set("orders-0", State.READY, A1);
        pass(2);
        run(OWN.replace("v1", "v2"), 200);
        pass(20);
        assertThat(mounts()).containsExactly("orders-0@a1");
    }

    @Test
    void shouldSpreadNewVolumesButNotLockOutTheOwnersOfExistingOnes() {
        start(OWN + ",'instances':3,'constraints':[['hostname','UNIQUE']]");
        assertThat(volumes.holders()).isEqualTo(Map.of("orders-0", A1, "orders-1", A2));

        volumes.stopForMove("orders-1");
        volumes.set("orders-1", State.READY, A1);
        pass(2);
        assertThat(mounts()).contains("orders-0@a1", "orders-1@a1");
    }

    @Test
    void shouldStartTheOtherInstancesWhileOneVolumeIsLost() {
        volumes.create(Role.DEFAULT, "orders-0", 1, A1);
        volumes.set("orders-0", State.LOST, A1);
        start(OWN + ",'instances':2");

        assertThat(mounts()).containsExactly("orders-1@a1");
        assertThat(host.get(KIND + "/web").toString()).contains("Volume 'orders-0' is lost");
    }

    @Test
    void shouldStartOnceMissingVolumesExistOnOneAgent() {
        start("'command':'v1','volumes':{'a':{'name':'one'},'b':{'name':'two'}}");
        assertThat(explanation()).contains("Volume 'one' does not exist in role '*'");

        volumes.create(Role.DEFAULT, "one", 1, A2);
        volumes.create(Role.DEFAULT, "two", 1, A1);
        pass(1);
        assertThat(explanation()).contains("moor volume move two --to a2");

        volumes.set("two", State.READY, A2);
        pass(1);
        assertThat(mounts()).containsExactly("one@a2", "two@a2");
    }

    @Test
    void shouldNameTheConstraintThatTheHolderFails() {
        volumes.create(Role.DEFAULT, "orders", 1, A1);
        start(DB + ",'constraints':[['hostname','IS','a2.host']]");

        assertThat(host.get("/moorage/v1/explain/work/service/web")
                        .at("/nearestMiss/sentence")
                        .asText())
                .contains("'a1.host' (a1) does not meet constraint");
    }

    @Test
    void shouldNeedACapableAgentWithRoomForTheStagingCopy() {
        volumes.support(A1, VolumeSupport.NONE);
        start(OWN.replace("1GiB", "6000MiB") + ",'instances':2");
        assertThat(explanation()).contains("cannot hold named volumes", "need 12000 with the staging copy");
        assertThat(host.sharing()
                        .demands()
                        .getFirst()
                        .shapes()
                        .getFirst()
                        .resources()
                        .units(Resources.DISK))
                .isEqualTo(12_000);

        volumes.support(A2, VolumeSupport.CLONES);
        pass(6);
        assertThat(mounts()).containsExactly("orders-0@a2");
    }

    @Test
    void shouldGiveEachContainerItsOwnMounts() {
        start(
                "'instances':2,'containers':{'a':{'command':'read','volumes':{'in':{'name':'orders','perInstance':true,'readOnly':true}}},'b':{"
                        + OWN + "},'c':{'command':'none'}}");
        assertThat(mounts()).containsExactly("orders-0@a1", "orders-0@a1", "orders-1@a2", "orders-1@a2");

        host.agentDown(A1);
        volumes.set("orders-0", State.READY, A2);
        pass(4);
        assertThat(host.tasksOn(A2)).hasSize(6);
    }

    @Test
    void shouldStayInTheRoleOfItsVolumes() {
        start(DB + ",'role':'shop'");

        run(DB, 200);
        assertThat(stored().path("role").asText()).isEqualTo("shop");
        assertThat(run(DB + ",'role':'other'", 422).toString()).contains("without its data");
    }

    @Test
    void shouldReportEachProblemOfItsVolumeOnce() {
        volumes.create(Role.DEFAULT, "orders-0", 1, A1);
        volumes.create(Role.DEFAULT, "other", 1, A1);
        volumes.report("orders-0", "SNAPSHOT_FAILED", "Before the service.");
        pass(1);
        host.grantNotifications("https://hooks.example");
        start(OWN + ",'notify':'https://hooks.example/a'");

        volumes.report("other", "LOST", "Not ours.");
        volumes.report("orders-0", "MOVED", "Routine.");
        volumes.report("orders-0", "RECOVERED", "The snapshot is 3 hours old.");
        host.restart();
        pass(3);
        assertThat(host.io().receiveNotifications(200))
                .singleElement()
                .asString()
                .contains("failure", "recovered copy of volume 'orders-0'", "3 hours old");

        host.restart();
        pass(3);
        assertThat(host.io().receiveNotifications(200)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    'data':{'name':'v'}},'update':{'surge':'50%'        | its successor
    'data':{'name':'v'}},'update':{'canaries':1         | its successor
    'data':{'name':'v'}},'lostAfter':'1m','env':{       | 'recover' instead
    'data':{'name':'v'}},'everyAgent':true,'env':{      | on one agent
    'data':'1GiB','/x':{'host':'data/x'}                | only a part
    'data':{'size':'1GiB','host':'/srv'}                | cannot be combined
    'data':{'size':'1GiB','shared':'x'}                 | Only the containers
    'data':{'name':'../v'}                              | letters
    '../data':{'name':'v'}                              | directory name
    'data':{'name':'v','host':'/srv'}                   | Cannot be combined
    'data':{'name':'v','snapshots':'off'}               | Needs 'size'
    'data':{'host':'/srv','snapshots':'1h'}             | Needs 'name'
    'data':{'name':'v','size':'1GiB','snapshots':'1s'}  | from 10s
    'a':{'name':'v','size':'1GiB'},'b':{'name':'v','size':'2GiB'} | differ
    """)
    void shouldRejectWhatCannotBeSafe(String entries, String message) {
        assertThat(run("'command':'v1','volumes':{" + entries + "}", 422).toString())
                .contains(message);
    }

    @Test
    void shouldSurviveNotificationsForMoreVolumesThanCanExist() {
        host.grantNotifications("https://hooks.example");
        run(manyVolumes("v".repeat(90)) + ",'instances':1000,'notify':'https://hooks.example/a'", 201);

        send("PUT", KIND, definition("other", DB), 201);
        pass(1);
        assertThat(mounts()).containsExactly("orders@a1");
    }

    @Test
    void shouldLimitTheVolumesOfAllContainersTogether() {
        assertThat(run("'containers':{'a':{%s},'b':{%s}}".formatted(manyVolumes("a"), manyVolumes("b")), 422)
                        .toString())
                .contains("at most 32");
    }

    private static String manyVolumes(String prefix) {
        return IntStream.range(0, 17)
                .mapToObj(i -> "'d%d':{'name':'%s%d','perInstance':true}".formatted(i, prefix, i))
                .collect(Collectors.joining(",", "'command':'v1','volumes':{", "}"));
    }
}
