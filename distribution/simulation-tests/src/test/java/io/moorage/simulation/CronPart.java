package io.moorage.simulation;

import io.moorage.cron.CronSchedulerFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** A cron job, each of whose scheduled runs must start once or be reported as missed. */
final class CronPart implements MixedPart {
    private static final String JOB = "tick";

    private final MixedWorld mixed;
    private final CronWatch watch;
    private final Duration period;
    private Instant first = Instant.MAX;
    private Instant calmSince = Instant.MAX;

    CronPart(MixedWorld mixed) {
        this.mixed = mixed;
        period = mixed.round.plusSeconds(20);
        watch = new CronWatch(mixed.cluster);
        mixed.cluster.host(CronWatch.CRON, new CronSchedulerFactory());
        mixed.cluster.checkTasks(watch::look);
    }

    @Override
    public void start() {
        first = mixed.world.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2);
        var job =
                "{'name':'%s','cpus':0.1,'mem':16,'schedule':'R/%s/%s','command':'exit 0 3','retries':0,'role':'reports'}"
                        .formatted(JOB, first, period);
        Http.require(mixed.cluster, CronWatch.CRON, "POST", "/v1/scheduler/iso8601", job, 204);
    }

    @Override
    public void calm() {
        calmSince = mixed.world.wallClock();
    }

    /** Removes the job at once, because its runs would make waiting for the other parts expensive. */
    @Override
    public void verify() {
        mixed.await("the job runs again", () -> {
            watch.ask(JOB, period);
            return watch.ran(JOB).stream().anyMatch(calmSince::isBefore);
        });
        Http.require(mixed.cluster, CronWatch.CRON, "GET", "/v1/scheduler/job/" + JOB, "", 200);
        watch.ask(JOB, period);
        watch.checkAll(JOB, first, period, calmSince);
        Http.requireApplied(mixed.cluster, CronWatch.CRON, "DELETE", "/v1/scheduler/job/" + JOB, "", 204, 400);
    }
}
