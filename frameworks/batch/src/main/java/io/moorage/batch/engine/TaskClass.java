package io.moorage.batch.engine;

import io.moorage.workload.spec.TaskSpec;
import java.util.Comparator;
import java.util.List;

/** The tasks of a job that use one class of resources. A revocable job has regular tasks after repeated evictions. */
record TaskClass(Job job, boolean revocable) {
    /** The launch order: all regular tasks come first, whatever their priority. */
    static final Comparator<TaskClass> RANK = Comparator.comparing(TaskClass::revocable)
            .thenComparingInt(tasks -> -tasks.job().definition().priority());

    /** The rank, and then the order of submission. */
    static final Comparator<TaskClass> ORDER = RANK.thenComparing(TaskClass::job, Job.SUBMITTED);

    /** Returns the classes that the job's tasks can have. */
    static List<TaskClass> all(Job job) {
        var regular = new TaskClass(job, false);
        return job.definition().claim().revocable() ? List.of(regular, new TaskClass(job, true)) : List.of(regular);
    }

    /** Returns the class by which a job is explained: the revocable one, unless only regular tasks wait. */
    static TaskClass of(Job job) {
        return new TaskClass(
                job, job.definition().claim().revocable() && (job.waiting(true) > 0 || job.waiting(false) == 0));
    }

    TaskSpec spec() {
        return job.definition().spec().withRevocable(revocable);
    }

    boolean gang() {
        return job.definition().gang();
    }

    /** Returns how many of the waiting tasks the job's concurrency limit allows. */
    int launchable() {
        return Math.min(job.waiting(revocable), job.freeSlots());
    }
}
