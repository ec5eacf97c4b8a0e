package io.moorage.replay.rehearsal;

import io.moorage.api.TaskInfo;
import io.moorage.replay.cluster.ReplayCluster;
import io.moorage.replay.cluster.ReplayScheduler;
import io.moorage.replay.cluster.TaskProgram;
import io.moorage.replay.cluster.Workloads;
import io.moorage.replay.history.PastTask;
import io.moorage.service.ServiceSchedulerFactory;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Replays services. An app wants one instance for each recorded task, from that task's submission to its end. */
final class ServiceApps {
    private final Timeline time;
    private final Ledger ledger;
    private final Definitions definitions;
    private final Map<String, App> apps = new LinkedHashMap<>();

    ServiceApps(Timeline time, Ledger ledger, Definitions definitions) {
        this.time = time;
        this.ledger = ledger;
        this.definitions = definitions;
    }

    void schedule(ReplayCluster cluster, List<Job> services) {
        var scheduler = cluster.install(new ServiceSchedulerFactory());
        for (var job : services) {
            var app = new App(String.format(Locale.ROOT, "s%08d", apps.size()), job, scheduler);
            apps.put(app.id, app);
            for (var task : job.tasks) {
                var request = new Request(task, task.submitted());
                time.at(Timeline.arrival(task), () -> app.add(request));
                if (!task.outcome().equals("running")) {
                    time.at(task.end(), () -> app.remove(request));
                }
            }
        }
    }

    Optional<TaskProgram> start(TaskInfo task) {
        return Optional.ofNullable(apps.get(task.name())).map(App::start);
    }

    /** Records what still runs or waits, at the end of the replay. */
    void close() {
        for (var app : apps.values()) {
            app.running.forEach(
                    run -> ledger.held(run.launched, Double.POSITIVE_INFINITY, definitions.resources(app.job)));
            app.waiting.forEach(request -> ledger.waited(request.task.role(), request.since, Double.POSITIVE_INFINITY));
        }
    }

    /** Not a record, because equal tasks are separate requests. */
    private static final class Request {
        final PastTask task;

        final double since;

        Request(PastTask task, double since) {
            this.task = task;
            this.since = since;
        }
    }

    private final class App {
        final String id;
        final Job job;
        final ReplayScheduler scheduler;
        final ArrayDeque<Request> waiting = new ArrayDeque<>();
        final Set<PastProgram> running = new LinkedHashSet<>();
        int wanted;
        boolean changed;

        App(String id, Job job, ReplayScheduler scheduler) {
            this.id = id;
            this.job = job;
            this.scheduler = scheduler;
        }

        void add(Request request) {
            waiting.add(request);
            time.addWaiting(1);
            scale(1);
        }

        void remove(Request request) {
            if (waiting.remove(request)) {
                time.addWaiting(-1);
                // A run of a moment, as in a crash loop, can end before any scheduler could start it.
                ledger.waited(
                        request.task.role(),
                        request.task.submitted(),
                        request.task.seconds() < 1 ? time.now() : Double.POSITIVE_INFINITY);
            }
            scale(-1);
        }

        /** The changes of one moment are one request. */
        private void scale(int by) {
            wanted += by;
            serve();
            if (!changed) {
                changed = true;
                time.at(time.now(), () -> {
                    changed = false;
                    scheduler.submit(
                            "service",
                            definitions.write(Workloads.service(id), job).put("instances", wanted));
                });
            }
        }

        private void serve() {
            while (!waiting.isEmpty() && running.size() + waiting.size() > wanted) {
                var request = waiting.remove();
                time.addWaiting(-1);
                ledger.waited(request.task.role(), request.since, Math.max(request.since, time.now()));
            }
        }

        TaskProgram start() {
            var run =
                    new PastProgram(
                            time,
                            waiting.isEmpty() ? job.first() : waiting.getFirst().task,
                            definitions.resources(job)) {
                        @Override
                        public double seconds() {
                            return Double.POSITIVE_INFINITY;
                        }

                        @Override
                        public void exited(boolean finished) {
                            running.remove(this);
                            ledger.held(launched, time.now(), definitions.resources(job));
                            if (running.size() + waiting.size() < wanted) {
                                ledger.evicted(job.first().role());
                                waiting.add(new Request(job.first(), time.now()));
                                time.addWaiting(1);
                            }
                        }
                    };
            running.add(run);
            serve();
            return run;
        }
    }
}
