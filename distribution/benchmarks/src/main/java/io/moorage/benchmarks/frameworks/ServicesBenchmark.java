package io.moorage.benchmarks.frameworks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.Value;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.cluster.LinkedAgent;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.MasterMetrics;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.EventStream;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Many apps on a real master with simulated agents: time to start, lag of events, heap, and the proxy's latency. */
public final class ServicesBenchmark implements LinkedAgent.Watcher {
    private static final int APPS_PER_REQUEST = 100;
    private static final int TASKS_PER_AGENT = 100;

    private static final Resources AGENT = Resources.of(TASKS_PER_AGENT, TASKS_PER_AGENT * 64.0, 1_024)
            .with(Resources.PORTS, Value.Ranges.of(31_000, 32_000));
    private static final int REPLACEMENTS = 300;
    private static final Duration EVENT_TIMEOUT = Duration.ofSeconds(60);

    private final BenchMaster master;
    private final Report report;
    /** When each task's agent reported it as running, until its event arrives. */
    private final Map<String, Long> reportedAt = new ConcurrentHashMap<>();

    private final Deque<String> running = new ArrayDeque<>();

    public ServicesBenchmark(BenchMaster master, Report report) {
        this.master = master;
        this.report = report;
    }

    public void measure(int apps, int instances) throws IOException, InterruptedException {
        int tasks = apps * instances;
        var agents = new ArrayList<LinkedAgent>();
        var client = master.endpoint().newClient();
        try (var events = master.client().events("/v2/events?event_type=status_update_event")) {
            for (int i = 0; i <= tasks / TASKS_PER_AGENT; i++) {
                agents.add(LinkedAgent.connect(client, master.endpoint(), "agent-" + i, AGENT, this));
            }
            var heapBefore = liveHeap();
            start(events, apps, instances);
            liveHeap()
                    .ifPresent(heap -> report.single(
                            "heapBytesPerInstance",
                            "master heap per instance",
                            (heap - heapBefore.orElseThrow()) / tasks,
                            "bytes"));
            replace(events, Math.min(tasks, REPLACEMENTS));
            try (var proxy = new ProxyBenchmark(master, report)) {
                agents.add(
                        LinkedAgent.connect(client, master.endpoint(), ProxyBenchmark.AGENT, proxy.resources(), this));
                submit(List.of(proxy.app(app("proxied", 1))));
                awaitRunning(events, 1);
                proxy.measure(tasks);
            }
        } finally {
            agents.forEach(LinkedAgent::close);
            client.shutdownNow();
        }
    }

    private void start(EventStream events, int apps, int instances) throws InterruptedException {
        double cpuBefore = master.figures().cpuSeconds();
        long from = System.nanoTime();
        var submitted = CompletableFuture.runAsync(() -> {
                    for (int first = 0; first < apps; first += APPS_PER_REQUEST) {
                        submit(IntStream.range(first, Math.min(apps, first + APPS_PER_REQUEST))
                                .mapToObj(i -> app("app-" + i, instances))
                                .toList());
                    }
                })
                .whenComplete((done, error) -> {
                    if (error != null) {
                        events.close();
                    }
                });
        try {
            var lag = awaitRunning(events, apps * instances);
            report.single("allRunningSeconds", "first request to all running", (System.nanoTime() - from) / 1e9, "s");
            report.single(
                    "masterCpuSeconds", "master CPU meanwhile", master.figures().cpuSeconds() - cpuBefore, "s");
            report.latency("burstEventLag", "agent to /v2/events, while all start", lag);
        } finally {
            submitted.join();
        }
    }

    private void replace(EventStream events, int count) throws InterruptedException {
        var lag = new Figures();
        for (int i = 0; i < count; i++) {
            var body = Json.object();
            body.putArray("ids").add(running.remove());
            master.client()
                    .post("/v2/tasks/delete", Optional.of(body))
                    .orFail("Cannot kill a task.", "Check the master's log.");
            lag.addAll(awaitRunning(events, 1));
        }
        report.latency("eventLag", "agent to /v2/events, replacing one at a time", lag);
    }

    private Figures awaitRunning(EventStream events, int count) throws InterruptedException {
        var lag = new Figures();
        while (lag.count() < count) {
            var event = events.next(EVENT_TIMEOUT)
                    .orElseThrow(() -> FailedException.refused(
                            "Only %d of %d instances are running.".formatted(lag.count(), count),
                            "The event stream has ended or is silent.",
                            "Rerun with --data and check the master's log."));
            var json = event.json();
            var task = json.path("taskId").asText();
            var at = json.path("taskStatus").asText().equals("TASK_RUNNING") ? reportedAt.remove(task) : null;
            if (at != null) {
                lag.add(event.atNanos() - at);
                running.add(task);
            }
        }
        return lag;
    }

    private void submit(List<ObjectNode> apps) {
        master.client()
                .put("/v2/apps", Json.object().arrayNode().addAll(apps))
                .orFail("Cannot create the apps.", "Use fewer apps.");
    }

    /** The benchmark measures Marathon's API: its requests for many apps, and its events. */
    private static ObjectNode app(String id, int instances) {
        var app = Json.object()
                .put("id", id)
                .put("cmd", "serve")
                .put("instances", instances)
                .put("cpus", 1)
                .put("mem", 64);
        app.putArray("ports").add(0);
        return app;
    }

    private Optional<Double> liveHeap() throws IOException, InterruptedException {
        if (!master.figures().collectGarbage()) {
            report.say("Cannot measure the live heap without jcmd. Set MOOR_JAVA_HOME to a JDK.");
            return Optional.empty();
        }
        return Optional.of(MasterMetrics.read(master.client(), "moorage_heap_used_bytes"));
    }

    @Override
    public void launched(TaskId taskId, Instant at) {
        reportedAt.put(taskId.value(), System.nanoTime());
    }

    @Override
    public void over(TaskId taskId) {}

    @Override
    public boolean goOn() {
        return true;
    }
}
