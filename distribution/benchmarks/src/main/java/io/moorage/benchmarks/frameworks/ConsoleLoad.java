package io.moorage.benchmarks.frameworks;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.Value;
import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.Jobs;
import io.moorage.benchmarks.cluster.LinkedAgent;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import java.net.http.HttpClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** The cluster that the console benchmark shows: many apps and one batch of short tasks, on simulated agents. */
public final class ConsoleLoad implements AutoCloseable, LinkedAgent.Watcher {
    public static final String BATCH = "sweep";

    private static final int APPS_PER_STEP = 100;
    private static final int TASKS_PER_AGENT = 100;
    private static final long BATCH_TASK_MILLIS = 500;
    private static final long LAUNCH_TIMEOUT_SECONDS = 120;

    private final BenchMaster master;
    private final HttpClient client;
    private final List<LinkedAgent> agents = new ArrayList<>();
    private final Semaphore launches = new Semaphore(0);
    private final AtomicLong finished = new AtomicLong();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    public ConsoleLoad(BenchMaster master, HttpClient client) {
        this.master = master;
        this.client = client;
    }

    public void startApps(int apps, int instances, Report report) throws InterruptedException {
        for (int first = 0; first < apps; first += APPS_PER_STEP) {
            int end = Math.min(apps, first + APPS_PER_STEP);
            while (agents.size() * TASKS_PER_AGENT < end * instances) {
                addAgent(0);
            }
            IntStream.range(first, end)
                    .parallel()
                    .mapToObj(i -> Apps.withPort(Apps.service("app-" + i, "serve", 1, 64)))
                    .forEach(app -> new Apps(master.client()).create(app.put("instances", instances)));
            awaitLaunches((end - first) * instances);
            report.progress("apps", end, apps);
        }
    }

    /** Runs the batch on the only agent that has a disk. */
    public void startBatch() throws InterruptedException {
        var agent = addAgent(TASKS_PER_AGENT);
        var job = Jobs.of(BATCH, "work")
                .put("array", 200_000)
                .put("concurrency", TASKS_PER_AGENT)
                .put("mem", "64MiB")
                .put("disk", "1MiB");
        master.client().put(Jobs.SUBMIT, job).orFail("Cannot submit the batch.", "Check the master's log.");
        awaitLaunches(1);
        var framework = new FrameworkId(master.client()
                .get("/moorage/v1/lists/frameworks?q=batch")
                .json()
                .at("/items/0/id")
                .asText());
        var unused = timer.scheduleWithFixedDelay(
                () -> agent.endTasks(framework), BATCH_TASK_MILLIS, BATCH_TASK_MILLIS, TimeUnit.MILLISECONDS);
    }

    public long finishedTasks() {
        return finished.get();
    }

    private LinkedAgent addAgent(int disk) {
        var resources = Resources.of(TASKS_PER_AGENT, TASKS_PER_AGENT * 64.0, disk)
                .with(Resources.PORTS, Value.Ranges.of(31_000, 32_000));
        agents.add(LinkedAgent.connect(client, master.endpoint(), "agent-" + agents.size(), resources, this));
        return agents.getLast();
    }

    private void awaitLaunches(int count) throws InterruptedException {
        if (!launches.tryAcquire(count, LAUNCH_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw FailedException.refused(
                    "Cannot start the workloads.",
                    "Only %d of %d tasks were launched.".formatted(launches.availablePermits(), count),
                    "Rerun with --data and check the master's log.");
        }
    }

    @Override
    public void launched(TaskId taskId, Instant at) {
        launches.release();
    }

    @Override
    public void over(TaskId taskId) {
        finished.incrementAndGet();
    }

    @Override
    public boolean goOn() {
        return true;
    }

    @Override
    public void close() {
        timer.close();
        agents.forEach(LinkedAgent::close);
    }
}
