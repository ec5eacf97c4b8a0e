package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.ImageResolution;
import io.moorage.api.KeptDataRequest;
import io.moorage.api.StartReport;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a service tells agents about its images and about the data of earlier tasks. */
class ImageTasksTest extends FormatScenario {
    private static final String SHOP = "'image':'shop:latest'";
    private static final String A = "sha256:" + "a".repeat(64);
    private static final String B = "sha256:" + "b".repeat(64);

    @BeforeEach
    @Override
    void addAgent() {
        host.addAgent("only", 8);
    }

    @Test
    void shouldRunOneDigestInFurtherInstancesAndAfterARestartAndAFailover() {
        run(SHOP, 201);
        assertThat(resolve(A)).contains(ImageResolution.NEWEST);
        assertThat(host.get("/v2/status/web").at("/imageDigests/shop:latest").asText())
                .isEqualTo(A);

        host.restart();
        assertThat(host.get("/v2/status/web").at("/keptDirectories/0").toString())
                .contains("volume-1", "/data", "only");
        run(SHOP + ",'instances':2", 200);
        pass(20);
        assertThat(images()).containsExactlyInAnyOrder("shop:latest", "shop:latest@" + A);

        send("POST", "/v2/apps/web/restart", "", 200);
        pass(20);
        assertThat(images()).containsExactly("shop:latest@" + A, "shop:latest@" + A);
    }

    @Test
    void shouldResolveTheTagForANewVersionAndRollBackToTheOldDigest() {
        run(SHOP, 201);
        resolve(A);
        var first = host.get("/v2/apps/web").at("/app/version").asText();
        run(SHOP + ",'env':{'V':'2'}", 200);
        assertThat(resolve(B)).contains(ImageResolution.NEWEST);

        send("POST", "/v2/rollback/web", "", 200);
        pass(20);
        assertThat(images()).containsExactly("shop:latest@" + A);

        run(SHOP + ",'env':{'V':'3'}", 200);
        resolve(B);
        run(SHOP, 200);
        resolve(B);
        send("POST", "/v2/rollback/web?version=" + first, "", 200);
        pass(20);
        assertThat(images()).as("although the definitions are equal").containsExactly("shop:latest@" + A);
    }

    @Test
    void shouldReplaceAnInstanceThatResolvedTheTagDifferently() {
        run(SHOP + ",'instances':2", 201);
        host.offer();
        started(tasks().getFirst(), A);
        started(tasks().getLast(), B);

        pass(60);

        assertThat(images()).containsExactlyInAnyOrder("shop:latest", "shop:latest@" + A);
    }

    @Test
    void shouldResolveAgainAtTheRestartOfAnImageThatNeverWorked() {
        run(SHOP, 201);
        host.offer();
        started(tasks().getFirst(), A);
        report(tasks().getFirst().taskId(), TaskState.TASK_FAILED, "", List.of());

        send("POST", "/v2/apps/web/restart?force=true", "", 200);

        assertThat(resolve(B)).contains(ImageResolution.NEWEST);
    }

    @Test
    void shouldLeaveAForcedPullAndTheOlderSyntaxAlone() {
        start("'image':{'name':'shop:latest','pull':'always'}");
        assertThat(TaskSettings.of(tasks().getFirst()).imageResolution()).isEmpty();

        send(
                "PUT",
                "/v2/apps/old",
                "{\"cpus\":0.1,\"container\":{\"type\":\"DOCKER\",\"docker\":{\"image\":\"old\"}}}",
                201);
        pass(3);
        assertThat(tasks())
                .filteredOn(task -> task.name().equals("old"))
                .singleElement()
                .satisfies(task -> assertThat(task.settings()).isEmpty());
    }

    @Test
    void shouldNameThePredecessorInAnUpdateButNotToAFurtherInstance() {
        start(SHOP);
        var first = tasks().getFirst();

        run(SHOP + ",'env':{'V':'2'}", 200);
        var second = launched();
        assertThat(request(second).replaces(first.taskId())).isTrue();
        assertThat(request(second).surge()).isTrue();
        assertThat(request(second).key()).isEqualTo(request(first).key());
        pass(20);

        run(SHOP + ",'env':{'V':'2'},'instances':2", 200);
        var further = request(launched());
        assertThat(further.replaces(second.taskId()) || further.surge()).isFalse();
    }

    @Test
    void shouldWarnThatADeclaredVolumeLacksTheUndeclaredData() {
        run(SHOP, 201);
        resolve(A);

        assertThat(run(SHOP + ",'volumes':{'/data':'16MiB'}", 200)
                        .path("warnings")
                        .toString())
                .contains("The volume at '/data' does not get what '/web' has written there");
    }

    private static KeptDataRequest request(TaskInfo task) {
        return TaskSettings.of(task).keptData().orElseThrow();
    }

    private TaskInfo launched() {
        host.offer();
        return host.live().stream()
                .filter(task -> task.state() == TaskState.TASK_STAGING)
                .findAny()
                .orElseThrow()
                .info();
    }

    /** Starts the next task with a digest, and returns what it asked for. */
    private Optional<ImageResolution> resolve(String digest) {
        var task = launched();
        started(task, digest);
        pass(20);
        return TaskSettings.of(task).imageResolution();
    }

    private void started(TaskInfo task, String digest) {
        var start = new StartReport(Optional.of(digest), new TreeMap<>(Map.of("volume-1", "/data")));
        host.sendRunning(task.taskId(), new ContainerStatus(new ContainerId("c"), "", 1).withStart(start));
    }

    private List<TaskInfo> tasks() {
        return host.live().stream()
                .filter(task -> !task.killWanted())
                .map(task -> task.info())
                .toList();
    }

    private List<String> images() {
        return tasks().stream()
                .map(task -> task.container().orElseThrow().image())
                .toList();
    }
}
