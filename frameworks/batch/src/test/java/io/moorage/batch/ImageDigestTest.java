package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.StartReport;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskState;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All tasks of a job run one image, even if its tag moves meanwhile. */
class ImageDigestTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);

    private final BatchHost host = new BatchHost(1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'app:1'                          | true
            {'name':'app:1','pull':'always'} | false
            """)
    void shouldRunLaterTasksOnTheDigestOfTheFirst(String image, boolean pinned) {
        // given
        host.addAgent("a", 4);
        var definition = "{'moorage':1,'kind':'job','id':'j','array':2,'concurrency':1,'image':%s}".formatted(image);
        assertThat(host.world()
                        .request("PUT", "/moorage/v1/workloads/batch", definition)
                        .status())
                .isEqualTo(201);
        var first = launch();

        // when
        reportDigest(first);
        host.world().restart();
        host.world().update(first.taskId(), TaskState.TASK_FINISHED);

        // then
        assertThat(TaskSettings.of(first).imageResolution().isPresent()).isEqualTo(pinned);
        assertThat(launch().container().orElseThrow().image()).isEqualTo(pinned ? "app:1@" + DIGEST : "app:1");
    }

    @ParameterizedTest
    @CsvSource({"app:1, true", "app:2, false"})
    void shouldKeepTheDigestOfACorrectedStepOnlyForTheSameImage(String image, boolean pinned) {
        // given
        host.addAgent("a", 4);
        submitWorkflow("app:1", "broken");
        var first = launch();
        reportDigest(first);
        host.world().update(first.taskId(), TaskState.TASK_FINISHED);
        host.world().update(launch().taskId(), TaskState.TASK_FAILED);

        // when
        assertThat(submitWorkflow(image, "fixed")).contains("Earlier steps keep their results");
        host.world().restart();

        // then
        assertThat(launch().container().orElseThrow().image()).isEqualTo(pinned ? image + "@" + DIGEST : image);
    }

    private String submitWorkflow(String image, String command) {
        var step = "{'array':2,'concurrency':1,'retries':0,'image':'%s','command':'%s'}".formatted(image, command);
        var response = host.world()
                .request(
                        "PUT",
                        "/moorage/v1/workloads/batch",
                        "{'moorage':1,'kind':'workflow','id':'w','steps':{'s':%s}}".formatted(step));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        return response.body().toUtf8();
    }

    private void reportDigest(TaskInfo task) {
        var container = new ContainerStatus(new ContainerId("c"), "", 1)
                .withStart(new StartReport(Optional.of(DIGEST), new TreeMap<>()));
        host.world().sendRunning(task.taskId(), container);
    }

    private TaskInfo launch() {
        host.offer();
        return host.live().getFirst().info();
    }
}
