package io.moorage.master.archive;

import static io.moorage.master.archive.LogCheckpoints.CHECK_INTERVAL;
import static io.moorage.master.archive.LogCheckpoints.INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The calls that one running task causes. */
class LogCheckpointsTest {
    private final Scene scene = new Scene();
    private final List<String> calls = new ArrayList<>();
    private final List<Runnable> jobs = new ArrayList<>();
    private Map<String, Long> sizes = Map.of("stdout", 1L);
    private boolean storeDown;
    private long nanos;
    private final LogCheckpoints checkpoints = new LogCheckpoints(new FakeUploader(), jobs::add, () -> nanos, 1);

    @BeforeEach
    void launch() {
        var agent = scene.agent("host");
        var framework = new FakeFramework(scene, "batch").subscribe();
        var offer = framework.offerOf(agent);
        framework.accept(offer, NewTask.named("t").on(offer).build());
        assertThat(callsAfter(Duration.ZERO)).isEmpty();
    }

    @Test
    void shouldLeaveAShortTaskAloneAndUploadWithinAMinute() {
        assertThat(callsAfter(Duration.ofSeconds(45))).isEmpty();
        assertThat(callsAfter(CHECK_INTERVAL)).containsExactly("sizes", "upload");
        assertThat(callsAfter(CHECK_INTERVAL)).isEmpty();
    }

    @Test
    void shouldUploadOnlyALogThatHasGrown() {
        sizes = Map.of();
        assertThat(callsAfter(INTERVAL)).containsExactly("sizes");
        sizes = Map.of("stderr", 1L);
        assertThat(callsAfter(INTERVAL)).containsExactly("sizes", "upload");
        assertThat(callsAfter(INTERVAL)).containsExactly("sizes");
    }

    @Test
    void shouldReportAFailedUploadAndRepeatIt() {
        storeDown = true;
        assertThat(callsAfter(INTERVAL)).containsExactly("sizes", "failed");
        storeDown = false;
        assertThat(callsAfter(INTERVAL)).containsExactly("sizes", "upload");
    }

    @Test
    void shouldCheckNoMoreOftenInAllWhenThereAreMoreTasks() {
        var framework = new FakeFramework(scene, "other").subscribe();
        var offer = framework.offerOf(scene.agent("second"));
        framework.accept(offer, NewTask.named("u").on(offer).build());

        long checks = Stream.generate(() -> List.copyOf(callsAfter(CHECK_INTERVAL)))
                .limit(105)
                .flatMap(List::stream)
                .filter("sizes"::equals)
                .count();

        assertThat(checks).as("checks of two tasks in ten intervals").isEqualTo(10);
    }

    @Test
    void shouldQueueOneJobForASlowAgent() {
        checkpoints.check(scene.state().agents());
        checkpoints.check(scene.state().agents());

        assertThat(jobs).hasSize(1);
    }

    private List<String> callsAfter(Duration time) {
        nanos += time.toNanos();
        calls.clear();
        checkpoints.check(scene.state().agents());
        jobs.forEach(Runnable::run);
        jobs.clear();
        return calls;
    }

    private final class FakeUploader implements LogCheckpoints.Uploader {
        @Override
        public Map<String, Long> logSizes(AgentId agentId, TaskKey task) {
            calls.add("sizes");
            return sizes;
        }

        @Override
        public void checkpoint(AgentId agentId, TaskKey task) throws IOException {
            if (storeDown) {
                throw new IOException("down");
            }
            calls.add("upload");
        }

        @Override
        public void failed(AgentId agentId, Exception cause) {
            calls.add("failed");
        }
    }
}
