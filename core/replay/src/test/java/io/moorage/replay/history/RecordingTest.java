package io.moorage.replay.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.json.RecordReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordingTest {
    @Test
    void shouldSubmitARetryAtItsLaunchButNotARunAfterAnEviction() {
        var recording = new Recording(Instant.EPOCH, Instant.ofEpochSecond(59), List.of());

        recording.add(run("job.a.0.2", 20, "finished"));
        recording.add(run("job.a.0.1", 10, "failed"));
        recording.add(run("job.a.1.1", 10, "evicted"));
        recording.add(run("job.a.1.2", 30, "finished"));

        assertThat(recording.tasks()).extracting(PastTask::submitted).containsExactly(20.0, 1.0, 1.0, 1.0);
    }

    @ParameterizedTest
    @CsvSource({"5, , 10", "5, 7, 10", "5, 20, 20", "30, 20, 30"})
    void shouldStartWhereNoRoleLacksTasks(long since, Long completeSince, long start) {
        var agent = new HistoryApi.CapacityChange(Instant.ofEpochSecond(10), "agent", "a", Map.of(), Map.of());

        assertThat(Recording.start(
                        Instant.ofEpochSecond(since),
                        List.of(agent),
                        Optional.ofNullable(completeSince).map(Instant::ofEpochSecond)))
                .isEqualTo(Instant.ofEpochSecond(start));
    }

    private static HistoryApi.TaskRun run(String id, int launched, String outcome) {
        return RecordReader.REQUEST.read(
                Json.read("""
                {"id": "%s", "frameworkId": "f", "workload": {"kind": "batch", "id": "job"}, "role": "etl", "agentId": "a",
                 "hostname": "h", "launchedAt": "%s", "end": {"at": "%s", "outcome": "%s", "state": "", "message": ""},
                 "request": {"resources": {"cpus": 1}, "revocable": false, "submittedAt": "1970-01-01T00:00:01Z",
                             "constraints": [], "after": [], "outputs": []}}""".formatted(
                                id, Instant.ofEpochSecond(launched), Instant.ofEpochSecond(launched + 5), outcome)),
                HistoryApi.TaskRun.class);
    }
}
