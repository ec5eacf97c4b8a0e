package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.endpoints.ProcessLog;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master that is starting or stopping never reports that something does not exist. */
class StartAndStopTest {
    private final StalledRegistry registry = new StalledRegistry();
    private final TestFramework notes = new TestFramework("notes", "/notes");

    private RunningMaster start(Path data, SchedulerFactory factory) throws IOException {
        var config = RunningMaster.config(data, Map.of("notes", factory));
        return new RunningMaster(Master.start(config, ProcessLog.unwritten(), (dir, port) -> registry));
    }

    @Test
    void shouldRespond503UntilPluginsHaveClaimedTheirPaths(@TempDir Path data) throws IOException {
        // given
        var description = new CompletableFuture<SchedulerDescription>();
        var loading = new SchedulerFactory() {
            @Override
            public SchedulerDescription describe() {
                return description.join();
            }

            @Override
            public Scheduler create(Start start) {
                return notes.create(start);
            }
        };
        try (var master = start(data, loading)) {
            Await.eventually("it leads", () -> master.get("/moorage/v1/state").statusCode() == 200);

            // when
            var early = master.get("/notes");
            description.complete(notes.describe());
            master.awaitReady();

            // then
            assertThat(early.statusCode()).isEqualTo(503);
            assertThat(early.headers().firstValue("retry-after")).isPresent();
            assertThat(master.get("/unknown").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void shouldRespond503WhileShuttingDown(@TempDir Path data) throws IOException {
        // given
        var paths = List.of(
                "/notes", "/moorage/v1/explain/work/notes/a", "/moorage/v1/agents/a", "/moorage/v1/tasks/f/t/files");
        var statuses = new HashMap<String, Integer>();
        var master = start(data, notes);
        master.awaitReady();
        registry.onClose =
                () -> paths.forEach(path -> statuses.put(path, master.get(path).statusCode()));

        // when
        master.close();

        // then
        assertThat(statuses)
                .hasSameSizeAs(paths)
                .allSatisfy((path, status) -> assertThat(status).as(path).isEqualTo(503));
    }
}
