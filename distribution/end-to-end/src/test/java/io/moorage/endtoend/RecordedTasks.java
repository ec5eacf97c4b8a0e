package io.moorage.endtoend;

import io.moorage.cli.client.Json;
import io.moorage.endtoend.HistoryEvent.Run;
import io.moorage.endtoend.HistoryEvent.TaskExit;
import io.moorage.endtoend.HistoryEvent.TaskStart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Apps and jobs whose processes log their own starts, so that the history does not rely on what masters report. */
final class RecordedTasks {
    private static final int BATCH_SIZE = 4;

    private final FaultClient client;
    private final History history;
    private final Path startLog;
    private final Path runLog;
    private final List<TaskStart> starts = new ArrayList<>();
    private final List<String> expectedRuns = new ArrayList<>();

    RecordedTasks(Path home, FaultClient client, History history) throws IOException {
        this.client = client;
        this.history = history;
        startLog = Files.createFile(home.resolve("starts"));
        runLog = Files.createFile(home.resolve("runs"));
    }

    void scheduleCron(int master) {
        client.create(
                master,
                "/v1/scheduler/iso8601",
                Json.object()
                        .put("name", "tick")
                        .put("schedule", "R//PT2S")
                        .put("retries", 0)
                        .put("concurrent", true)
                        .put("command", "echo cron $CHRONOS_JOB_RUN_TIME >>'%s'".formatted(runLog)));
    }

    void submitBatch(int master) {
        var id = "batch" + expectedRuns.size() / BATCH_SIZE;
        client.create(
                master,
                "/moorage/v1/batch",
                Json.object()
                        .put("id", id)
                        .put("array", BATCH_SIZE)
                        .put("concurrency", 2)
                        .put("command", "echo $MOORAGE_JOB $MOORAGE_INDEX >>'%s'".formatted(runLog)));
        IntStream.range(0, BATCH_SIZE).forEach(index -> expectedRuns.add(id + " " + index));
    }

    /** Creates an app and waits for its process. */
    void runApp(int master) {
        var id = "app" + starts.size();
        client.create(
                master,
                "/v2/apps",
                Json.object()
                        .put("id", id)
                        .put("cpus", 0.1)
                        .put("mem", 32)
                        .put("cmd", "echo %s $MESOS_TASK_ID $$ >>'%s'; exec sleep 86400".formatted(id, startLog)));
        FaultCluster.await(id + " starts", () -> {
            recordStarts();
            return starts.stream().anyMatch(start -> start.app().equals(id));
        });
    }

    /** Waits for every batch index, and for a cron slot after the given time. */
    void awaitRuns(Instant after) {
        FaultCluster.await("every batch index runs", () -> lines(runLog).containsAll(expectedRuns));
        FaultCluster.await(
                "a cron slot runs",
                () -> lines(runLog).stream()
                        .map(line -> line.split(" ", -1))
                        .anyMatch(words -> words[0].equals("cron") && Long.parseLong(words[1]) > after.toEpochMilli()));
    }

    /** Adds the remaining observations to the history. */
    void finish() {
        recordStarts();
        lines(runLog).forEach(line -> history.add(new Run(line)));
        starts.stream()
                .filter(start -> ProcessHandle.of(start.pid()).isEmpty())
                .forEach(start -> history.add(new TaskExit(start.app())));
    }

    private void recordStarts() {
        var lines = lines(startLog);
        for (var line : lines.subList(starts.size(), lines.size())) {
            var words = line.split(" ", -1);
            starts.add(new TaskStart(history.now(), words[0], words[1], Long.parseLong(words[2])));
            history.add(starts.getLast());
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
