package io.moorage.replay.rehearsal;

import io.moorage.api.TaskInfo;
import io.moorage.batch.model.JobLimits;
import io.moorage.replay.cluster.BatchClient;
import io.moorage.replay.cluster.ReplayCluster;
import io.moorage.replay.cluster.TaskProgram;
import io.moorage.replay.cluster.Workloads;
import io.moorage.replay.history.PastTask;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Replays all work but services. Each kind of work has a batch framework of its own, so that they share a role as they did. */
final class BatchJobs {
    private final Scenario scenario;
    private final Timeline time;
    private final Ledger ledger;
    private final Definitions definitions;
    private final Map<Job, Run> runs = new LinkedHashMap<>();
    private final Map<String, Run> byId = new HashMap<>();
    private int unfinished;
    private int running;
    private int submitted;

    BatchJobs(Scenario scenario, Timeline time, Ledger ledger, Definitions definitions) {
        this.scenario = scenario;
        this.time = time;
        this.ledger = ledger;
        this.definitions = definitions;
    }

    void schedule(ReplayCluster cluster, List<Job> jobs) {
        var clients = new HashMap<String, BatchClient>();
        jobs.forEach(job -> runs.put(
                job, new Run(job, clients.computeIfAbsent(job.first().kind(), kind -> new BatchClient(cluster)))));
        unfinished = jobs.size();
        for (var run : runs.values()) {
            run.job.after.forEach(
                    earlier -> Objects.requireNonNull(runs.get(earlier)).next.add(run));
            time.at(Timeline.arrival(run.job.first()), run::unblock);
        }
    }

    Optional<TaskProgram> start(TaskInfo task) {
        return Optional.ofNullable(byId.get(task.name()))
                .map(run ->
                        run.start(Integer.parseInt(task.command().environment().getOrDefault("MOORAGE_INDEX", "0"))));
    }

    boolean areFinished() {
        return unfinished == 0;
    }

    boolean isAnyRunning() {
        return running > 0;
    }

    /** Records the waits, at the end of the replay. */
    void close() {
        for (var run : runs.values()) {
            for (double launched : run.launches) {
                ledger.waited(
                        run.job.first().role(),
                        Double.isNaN(run.ready) ? run.job.first().submitted() : run.ready,
                        launched);
            }
        }
    }

    private final class Run {
        final Job job;
        final BatchClient client;
        final List<Run> next = new ArrayList<>(0);
        final double[] launches;
        final boolean[] done;
        final Optional<Long> limitSeconds;
        double ready = Double.NaN;
        int blockers;
        int left;
        String id = "";

        Run(Job job, BatchClient client) {
            this.job = job;
            this.client = client;
            left = job.tasks.size();
            launches = new double[left];
            Arrays.fill(launches, Double.POSITIVE_INFINITY);
            done = new boolean[left];
            blockers = job.after.size() + 1;
            // A task that reached its limit ran slightly longer than that.
            double longest =
                    job.tasks.stream().mapToDouble(PastTask::seconds).max().orElse(0)
                            - Math.min(0, Timeline.arrival(job.first()));
            limitSeconds = job.first().allTerms().timeLimit().map(limit ->
                    (long) Math.max(Math.ceil(limit), Math.ceil(longest) + 1));
        }

        /** IDs rise, because batch starts jobs of one priority in the order of their IDs. */
        void unblock() {
            if (--blockers > 0) {
                return;
            }
            ready = time.now();
            time.addWaiting(left);
            id = String.format(Locale.ROOT, "j%08d", submitted++);
            byId.put(id, this);
            var terms = job.first().allTerms();
            var json =
                    definitions.write(Workloads.job(id), job).put("array", left).put("forgetAfter", "1s");
            json.put("concurrency", terms.concurrency().orElse(Math.min(left, JobLimits.CONCURRENCY_MAX)));
            json.put("gang", terms.gang().isPresent())
                    .put("revocable", job.tasks.stream().anyMatch(scenario::isRevocable));
            terms.priority().ifPresent(priority -> json.put("priority", priority));
            limitSeconds.ifPresent(limit -> json.put("timeout", limit + "s"));
            client.submit(json);
        }

        TaskProgram start(int index) {
            if (done[index]) {
                done[index] = false; // Its gang starts again.
                left++;
            } else {
                time.addWaiting(-1);
            }
            launches[index] = time.now();
            running++;
            var task = job.tasks.get(index);
            return new PastProgram(time, task, definitions.resources(job)) {
                @Override
                public double seconds() {
                    return task.seconds() - Math.min(0, launched);
                }

                @Override
                public void exited(boolean finished) {
                    running--;
                    ledger.held(launched, time.now(), definitions.resources(job));
                    if (finished
                            || limitSeconds
                                    .filter(limit -> time.now() - launched > limit - 1)
                                    .isPresent()) {
                        finish(index);
                    } else {
                        ledger.evicted(task.role());
                        launches[index] = Double.POSITIVE_INFINITY;
                        time.addWaiting(1);
                    }
                }
            };
        }

        private void finish(int index) {
            done[index] = true;
            ledger.finished(job.first().role(), job.first().submitted(), time.now());
            if (--left == 0) {
                unfinished--;
                byId.remove(id);
                client.finished();
                next.forEach(Run::unblock);
            }
        }
    }
}
