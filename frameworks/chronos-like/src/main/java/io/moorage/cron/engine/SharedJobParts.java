package io.moorage.cron.engine;

import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.Trigger;
import io.moorage.cron.schedule.RepeatingInterval;
import io.moorage.cron.schedule.Schedule;
import io.moorage.framework.state.SharedParts;
import io.moorage.workload.spec.TaskSpec;

/** Makes the equal parts of jobs one object. */
final class SharedJobParts {
    private final SharedParts parts = new SharedParts();

    JobDefinition share(JobDefinition job) {
        return new JobDefinition(
                job.name(),
                parts.one(share(job.trigger())),
                parts.one(share(job.spec())),
                parts.one(job.policy()),
                parts.one(job.labels()),
                parts.one(job.behavior()),
                parts.one(job.batchWork()));
    }

    private TaskSpec share(TaskSpec spec) {
        return new TaskSpec(
                parts.one(spec.command()),
                parts.one(spec.env()),
                parts.one(spec.fetch()),
                spec.user(),
                spec.executor(),
                parts.one(spec.container()),
                spec.network(),
                parts.one(spec.sizes()),
                parts.one(spec.claim()),
                parts.one(spec.constraints()),
                parts.one(spec.secrets()),
                spec.files(),
                parts.one(spec.machines()),
                parts.one(spec.options()));
    }

    private Trigger share(Trigger trigger) {
        return trigger instanceof Trigger.Scheduled scheduled
                ? new Trigger.Scheduled(
                        scheduled.text(),
                        parts.one(scheduled.zone()),
                        share(scheduled.schedule()),
                        parts.one(scheduled.epsilon()))
                : trigger;
    }

    private Schedule share(Schedule schedule) {
        return schedule instanceof RepeatingInterval interval
                ? new RepeatingInterval(
                        interval.repetitions(), interval.start(), interval.zone(), parts.one(interval.step()))
                : schedule;
    }
}
