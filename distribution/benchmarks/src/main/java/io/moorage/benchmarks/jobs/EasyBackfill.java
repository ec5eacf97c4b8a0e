package io.moorage.benchmarks.jobs;

import io.moorage.replay.trace.JobList;
import io.moorage.replay.trace.JobList.Job;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * The reference policy, with no overhead. Jobs start in the order of submission, and a later job may start early unless, by the
 * time limits, that delays the first waiting job. See Mu'alem and Feitelson, IEEE TPDS 12(6), 2001, section 2.2.
 */
final class EasyBackfill {
    private final JobList list;
    private final double[] starts;
    private final ArrayDeque<Integer> queue = new ArrayDeque<>();
    private final PriorityQueue<Exit> exits = new PriorityQueue<>(Comparator.comparingLong(Exit::at));
    /** The processors of running jobs, by the end of their time limits. */
    private final TreeMap<Long, Integer> freedAt = new TreeMap<>();

    private int free;
    private long now;

    private record Exit(long at, long deadline, int processors) {}

    private EasyBackfill(JobList list) {
        this.list = list;
        starts = new double[list.jobs().size()];
        free = list.processors();
    }

    /** Returns when each job starts, in seconds. */
    static double[] starts(JobList list) {
        return new EasyBackfill(list).run();
    }

    private double[] run() {
        for (int next = 0; next < starts.length || !queue.isEmpty(); ) {
            now = Math.min(
                    next < starts.length ? job(next).submit() : Long.MAX_VALUE,
                    exits.isEmpty() ? Long.MAX_VALUE : exits.element().at());
            while (!exits.isEmpty() && exits.element().at() == now) {
                var exit = exits.remove();
                free += exit.processors();
                freedAt.merge(exit.deadline(), exit.processors(), (all, gone) -> all.equals(gone) ? null : all - gone);
            }
            while (next < starts.length && job(next).submit() == now) {
                queue.add(next++);
            }
            while (!queue.isEmpty() && job(queue.element()).processors() <= free) {
                start(queue.remove());
            }
            if (!queue.isEmpty() && free > 0) {
                backfill();
            }
        }
        return starts;
    }

    private void backfill() {
        long firstStart = now;
        int spare = free - job(queue.element()).processors();
        for (var each = freedAt.entrySet().iterator(); spare < 0; ) {
            var freed = each.next();
            firstStart = freed.getKey();
            spare += freed.getValue();
        }
        for (var each = queue.iterator(); each.hasNext() && free > 0; ) {
            int index = each.next();
            var job = job(index);
            int stillUsed = now + job.limit() <= firstStart ? 0 : job.processors();
            if (job.processors() <= free && stillUsed <= spare) {
                spare -= stillUsed;
                each.remove();
                start(index);
            }
        }
    }

    private void start(int index) {
        var job = job(index);
        starts[index] = (double) now;
        free -= job.processors();
        exits.add(new Exit(now + job.seconds(), now + job.limit(), job.processors()));
        freedAt.merge(now + job.limit(), job.processors(), Integer::sum);
    }

    private Job job(int index) {
        return list.jobs().get(index);
    }
}
