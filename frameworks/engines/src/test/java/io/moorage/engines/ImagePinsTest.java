package io.moorage.engines;

import static io.moorage.engines.AdjustingHost.TOY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.ImageResolution;
import io.moorage.api.StartReport;
import io.moorage.testkit.SimTask;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** All tasks of an engine run one image for each tag. */
class ImagePinsTest {
    private static final String FIRST = "sha256:" + "1".repeat(64);
    private static final String SECOND = "sha256:" + "2".repeat(64);
    private static final String FIELDS = TOY + ", 'image': 'toy:1'";

    private final AdjustingHost cluster = new AdjustingHost();
    private final EngineHost engine = cluster.engine;

    @Test
    void shouldGiveLaterAndChangedWorkersTheImageOfTheHead() {
        cluster.run(FIELDS);
        assertThat(engine.settings("head-0").imageResolution()).contains(ImageResolution.NEWEST);
        report(engine.task("head-0"), FIRST);
        cluster.host.restart();

        cluster.run(FIELDS + ", 'instances': 3, 'components': {'worker': {'env': {'A': 'b'}}}");
        engine.converge();

        assertThat(cluster.workers()).map(ImagePinsTest::image).hasSize(3).containsOnly("toy:1@" + FIRST);
    }

    @Test
    void shouldReplaceATaskThatHasResolvedTheTagDifferently() {
        cluster.run(FIELDS);
        report(engine.task("head-0"), FIRST);
        report(engine.task("worker-0"), FIRST);
        report(engine.task("worker-1"), SECOND);

        assertThat(cluster.leaving()).containsExactly(engine.task("worker-1"));
        engine.converge();
        assertThat(engine.settings("worker-1").imageResolution()).contains(ImageResolution.PINNED);
    }

    @Test
    void shouldResolveTheTagAgainWhenAllComponentsRestart() {
        cluster.run(FIELDS);
        report(engine.task("head-0"), FIRST);

        cluster.run(FIELDS + ", 'env': {'ALL': 'restart'}");

        assertThat(cluster.host.live()).map(ImagePinsTest::image).hasSize(3).containsOnly("toy:1");
        assertThat(engine.settings("head-0").imageResolution()).contains(ImageResolution.NEWEST);
    }

    @Test
    void shouldLeaveAnImageThatIsAlwaysPulled() {
        cluster.run(TOY + ", 'image': {'name': 'toy:1', 'pull': 'always'}");

        assertThat(engine.settings("head-0").imageResolution()).isEmpty();
    }

    private void report(SimTask task, String digest) {
        var container = new ContainerStatus(new ContainerId("c"), "", 1)
                .withStart(new StartReport(Optional.of(digest), new TreeMap<>()));
        cluster.host.sendRunning(task.info().taskId(), container);
    }

    private static String image(SimTask task) {
        return task.info().container().orElseThrow().image();
    }
}
