package io.moorage.cli.workload;

import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Formats the records of the task history. */
public final class RunText {
    private static final int CAUSE_LENGTH_MAX = 80;

    private RunText() {}

    public static Table table(List<TaskRun> runs, Instant now) {
        var table = new Table("TASK", "WORKLOAD", "ROLE", "OUTCOME", "ENDED", "RAN", "HOST", "CAUSE");
        for (var run : runs) {
            var cause = run.outcome().equals("finished")
                    ? ""
                    : run.end().map(HistoryApi.TaskEnd::message).orElse("");
            table.row(
                    Task.name(run.id()),
                    run.workload().id(),
                    run.role(),
                    run.outcome(),
                    run.end().map(end -> Words.relative(end.at(), now)).orElse("-"),
                    run.startedAt()
                            .map(start -> Words.duration(Duration.between(
                                    start, run.end().map(HistoryApi.TaskEnd::at).orElse(now))))
                            .orElse("-"),
                    run.hostname(),
                    cause.length() > CAUSE_LENGTH_MAX ? cause.substring(0, CAUSE_LENGTH_MAX) + "..." : cause);
        }
        return table;
    }
}
