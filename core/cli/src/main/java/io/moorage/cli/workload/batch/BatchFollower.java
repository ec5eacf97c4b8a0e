package io.moorage.cli.workload.batch;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.Follower;
import java.time.Duration;
import java.util.function.Consumer;

/** Follows a batch job until it is terminal. It polls, because a job may cause thousands of events per second. */
final class BatchFollower extends Follower<BatchJob> {
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** After the first minute, progress is printed at this interval instead of every second. */
    private static final Duration LATE_PRINT_INTERVAL = Duration.ofSeconds(10);

    private final BatchJobs jobs;
    private final ReuseAdvice advice;
    private final long startedAt = System.nanoTime();
    private long printedAt = startedAt;
    private long pauseMillis = 50;
    private int done;

    BatchFollower(BatchJobs jobs, String id, Duration timeout, Consumer<String> output) {
        super(jobs.master(), jobs.name(), id, timeout, output);
        this.jobs = jobs;
        advice = new ReuseAdvice(output);
    }

    @Override
    protected BatchJob read() {
        return jobs.get(id);
    }

    @Override
    protected Step update(BatchJob job, Duration idle) {
        advice.observe(job, Duration.ofNanos(System.nanoTime() - startedAt));
        if (job.terminal()) {
            return Step.DONE;
        }
        long now = System.nanoTime();
        var interval = now - startedAt > Duration.ofMinutes(1).toNanos() ? LATE_PRINT_INTERVAL : SECOND;
        if (now - printedAt >= interval.toNanos() && printProgress(job.progress())) {
            printedAt = now;
        }
        if (job.count("live") > 0 || job.done() != done) {
            done = job.done();
            return Step.PROGRESS;
        }
        if (idle.compareTo(SECOND) > 0) {
            printCauses(false);
        }
        return Step.IDLE;
    }

    @Override
    protected FailedException timedOut(BatchJob job) {
        return FailedException.refused(
                "'%s' is not making progress: %s.".formatted(id, job.progress()),
                "%s No tasks have been active for %s."
                        .formatted(String.join(" ", causes().before(job.why())), Words.duration(timeout))
                        .strip(),
                "The job stays queued and will continue when possible. Check it with 'moor batch status %1$s', or remove it with 'moor batch cancel %1$s'."
                        .formatted(id));
    }

    @Override
    protected void pause() throws InterruptedException {
        Thread.sleep(pauseMillis);
        pauseMillis = Math.min(pauseMillis * 3 / 2, SECOND.toMillis());
    }
}
