package io.moorage.benchmarks.jobs;

import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.batch.model.JobLimits;
import io.moorage.benchmarks.report.Report;
import io.moorage.replay.trace.SwfReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The comparison of Moorage with EASY backfill on job lists in the Standard Workload Format. */
public final class JobsBenchmark {
    private JobsBenchmark() {}

    /** Reads all files before the first replay, so that an invalid one is reported at once. */
    public static void measure(Report report, List<Path> files, Optional<SnapshotAllocator> allocator) {
        var lists = files.stream().map(SwfReader::read).toList();
        for (int i = 0; i < files.size(); i++) {
            var name = files.get(i).getFileName().toString();
            var list = lists.get(i);
            int jobs = list.jobs().size();
            report.say("%s: %d jobs on %d processors; %d records skipped"
                    .formatted(name, jobs, list.processors(), list.skipped()));
            report.put(name + ":jobs", jobs);
            report.put(name + ":skipped", list.skipped());
            report.put(name + ":processors", list.processors());
            var replay = new JobReplay(list, allocator, done -> report.progress(name, done, jobs));
            var starts = replay.starts();
            report.say("%s: %d jobs waited at the client, because batch stores at most %d"
                    .formatted(name, replay.waitedAtClient(), JobLimits.JOBS_MAX));
            report.put(name + ":waitedAtClient", replay.waitedAtClient());
            add(report, name + ":moorage", name + ", Moorage", Schedule.of(list, starts));
            add(report, name + ":easy", name + ", EASY backfill", Schedule.of(list, EasyBackfill.starts(list)));
        }
    }

    private static void add(Report report, String field, String title, Schedule schedule) {
        report.single(field + "UtilizationPercent", title + ": utilization", schedule.utilizationPercent(), "%");
        report.single(field + "MeanWaitSeconds", title + ": mean wait", schedule.meanWaitSeconds(), "s");
        report.single(field + "LongestWaitSeconds", title + ": longest wait", schedule.longestWaitSeconds(), "s");
    }
}
