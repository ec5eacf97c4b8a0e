package io.moorage.cli.workload.batch;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Suggests {@code reuse} once, when the tasks of a large array turn out to be short. */
final class ReuseAdvice {
    private static final int TASKS_MIN = 500;
    private static final int SAMPLE_MIN = 100;
    private static final Duration SHORT = Duration.ofSeconds(1);

    private final Consumer<String> output;
    private Duration lastSeen = Duration.ZERO;
    private Duration taskTime = Duration.ZERO;
    private int doneAtStart = -1;
    private boolean printed;

    ReuseAdvice(Consumer<String> output) {
        this.output = output;
    }

    void observe(BatchJob job, Duration elapsed) {
        doneAtStart = doneAtStart < 0 ? job.count("succeeded") : doneAtStart;
        taskTime = taskTime.plus(elapsed.minus(lastSeen).multipliedBy(job.count("live")));
        lastSeen = elapsed;
        int done = job.count("succeeded") - doneAtStart;
        if (!printed
                && job.count("tasks") >= TASKS_MIN
                && done >= SAMPLE_MIN
                && taskTime.dividedBy(done).compareTo(SHORT) < 0
                && Stream.of("reuse", "steps", "gang", "outputs", "executor")
                        .noneMatch(job.json().path("definition")::has)) {
            printed = true;
            output.accept(
                    "These tasks take less than a second each. If they can share a sandbox, add \"reuse\": true to start them faster.");
        }
    }
}
