package io.moorage.master.metrics;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.endpoints.Gzip;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ToMaster;
import io.moorage.master.agents.AgentFiles;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.RequestThreads;
import io.moorage.master.server.Routes;
import io.moorage.master.stores.SandboxStream;
import io.moorage.protocol.api.MetricsApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Serves the metrics of the tasks that the caller may see, from the agents that run them. */
final class TaskMetricsRoute implements Feature {
    private static final int SCRAPES_MAX = 8;
    private static final int AGENTS_AT_ONCE = 64;

    /** Less than Prometheus' default timeout, so that silent agents do not fail the scrape. */
    private static final Duration DURATION_MAX = Duration.ofSeconds(8);

    /** How long an agent may take. Callers share its response for as long, so that teams cannot overload it. */
    private static final long AGENT_MILLIS = 4_000;

    private final Vertx vertx;
    private final AgentFiles agents;
    private final RequestThreads threads = new RequestThreads("scrapes of tasks", SCRAPES_MAX);
    private final Map<AgentId, Future<ToMaster.FileContent>> recent = new ConcurrentHashMap<>();

    TaskMetricsRoute(Vertx vertx, AgentFiles agents) {
        this.vertx = vertx;
        this.agents = agents;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(
                MetricsApi.GET_TASK_METRICS,
                call -> threads.run(vertx.getOrCreateContext(), call.caller(), () -> collect(call))
                        .onSuccess(body -> MetricsRoutes.send(call.context(), body))
                        .onFailure(call.context()::fail));
    }

    private byte[] collect(Call<?, ?> call) throws IOException {
        var state = call.published().state();
        var sight = call.sight();
        var role = call.query("role").filter(name -> !name.isEmpty()).map(Role::new);
        var workload = call.query("workload").orElse("");
        var owners = new HashSet<List<String>>();
        var hosts = new LinkedHashMap<AgentId, LiveAgent>();
        for (var agent : state.agents()) {
            for (var task : agent.tasks().values()) {
                if (!task.latest().terminal()
                        && role.map(task.role()::within).orElse(true)
                        && sight.tasksInRole(state, task.key().frameworkId(), task.role())) {
                    owners.add(List.of(
                            task.key().frameworkId().value(), task.role().value()));
                    hosts.put(agent.id(), agent);
                }
            }
        }
        var series = new TaskSeries(labels -> owners.contains(
                        List.of(labels.getOrDefault("framework_id", ""), labels.getOrDefault("role", "")))
                && (selects(workload, labels.getOrDefault("workload", "")) || workload.equals(labels.get("task_id"))));
        var status = scrape(List.copyOf(hosts.values()), series);
        var bytes = new ByteArrayOutputStream();
        try (var out = Gzip.wanted(call.context().request()) ? Gzip.into(bytes) : bytes) {
            out.write(status.encode(false));
            series.writeTo(out);
        }
        return bytes.toByteArray();
    }

    private static boolean selects(String wanted, String workload) {
        return wanted.isEmpty()
                || workload.equals(wanted)
                || workload.equals("/" + wanted)
                || workload.startsWith(wanted + "--");
    }

    /** Adds the agents' series, and returns which agents have responded. */
    private Scrape scrape(List<LiveAgent> hosts, TaskSeries series) {
        long lastRequestAt =
                System.nanoTime() + DURATION_MAX.minusMillis(AGENT_MILLIS).toNanos();
        var status = new Scrape();
        var free = new Semaphore(AGENTS_AT_ONCE);
        var responses = new HashMap<AgentId, Future<ToMaster.FileContent>>();
        for (var agent : hosts) {
            if (System.nanoTime() - lastRequestAt < 0) {
                free.acquireUninterruptibly();
                responses.put(
                        agent.id(),
                        recent.computeIfAbsent(agent.id(), this::request).onComplete(done -> free.release()));
            }
        }
        for (var agent : hosts) {
            var text = Optional.ofNullable(responses.remove(agent.id())).flatMap(TaskMetricsRoute::text);
            text.ifPresent(scrape -> series.add(agent.id().value(), scrape));
            status.flag(
                    "moorage_task_metrics_up",
                    "Whether this agent's tasks are included.",
                    text.isPresent(),
                    "agent_id",
                    agent.id().value(),
                    "hostname",
                    agent.info().hostname());
        }
        return status;
    }

    private Future<ToMaster.FileContent> request(AgentId id) {
        vertx.setTimer(AGENT_MILLIS, timer -> recent.remove(id));
        return agents.metrics(id).timeout(AGENT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static Optional<String> text(Future<ToMaster.FileContent> response) {
        try {
            var content = SandboxStream.await(response);
            return content.error().isEmpty()
                    ? Optional.of(new String(AgentMetricsRoutes.inflate(content.data()), StandardCharsets.UTF_8))
                    : Optional.empty();
        } catch (IOException unavailable) {
            return Optional.empty();
        }
    }
}
