package io.moorage.agent.daemon.metrics;

import io.moorage.agent.daemon.http.HostView;
import io.moorage.agent.daemon.http.ThisAgent;
import io.moorage.agent.engine.HeldTask;
import io.moorage.api.Blob;
import io.moorage.endpoints.Gzip;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.endpoints.metrics.ServerMetrics;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the agent's Prometheus metrics, for its own port and for the master. */
public final class AgentMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(AgentMetrics.class);
    private static final int SCRAPES_MAX = 4;

    private final ThisAgent agent;
    private final HostView host;
    private final DiskMetrics disk;
    private final Semaphore free = new Semaphore(SCRAPES_MAX);

    public AgentMetrics(ThisAgent agent, HostView host, DiskMetrics disk) {
        this.disk = disk;
        this.agent = agent;
        this.host = host;
    }

    /** Adds {@code GET /metrics} to the agent's routes, which authorize it. */
    public Router mount(Router router) {
        router.get("/metrics").handler(context -> {
            boolean gzip = Gzip.wanted(context.request());
            context.vertx()
                    .executeBlocking(() -> Buffer.buffer(collect().encode(gzip)))
                    .onSuccess(body -> {
                        if (gzip) {
                            context.response().putHeader("content-encoding", "gzip");
                        }
                        context.response()
                                .putHeader("content-type", Scrape.CONTENT_TYPE)
                                .end(body);
                    })
                    .onFailure(context::fail);
        });
        return router;
    }

    /** Responds to the master from another thread, because reading cgroups blocks. */
    public void respond(ToAgent.ReadMetrics request, Consumer<ToMaster> master) {
        if (!free.tryAcquire()) {
            master.accept(failure(request, "Too many concurrent scrapes (limit %d).".formatted(SCRAPES_MAX)));
            return;
        }
        Thread.ofPlatform().daemon().name("metrics").start(() -> {
            try {
                var data = Blob.of(collect().encode(true));
                master.accept(new ToMaster.FileContent(request.requestId(), 0, data.length(), data, ""));
            } catch (RuntimeException e) {
                LOG.error("Cannot collect metrics.", e);
                master.accept(failure(request, "Cannot collect metrics. See the agent log for details."));
            } finally {
                free.release();
            }
        });
    }

    private static ToMaster failure(ToAgent.ReadMetrics request, String message) {
        return new ToMaster.FileContent(request.requestId(), 0, -1, Blob.EMPTY, message);
    }

    private static void collectCache(Scrape scrape, Map<String, Double> counted) {
        var prefix = "containerizer/fetcher/cache_";
        scrape.gauge(
                "moorage_agent_fetch_cache_used_bytes",
                "Size of the files in the fetcher cache.",
                counted.getOrDefault(prefix + "size_used_bytes", 0.0));
        Map.of("hit", "hits", "miss", "misses", "bypass", "bypasses")
                .forEach((result, name) -> scrape.counter(
                        "moorage_agent_fetch_cache_requests_total",
                        "URIs that asked for the fetcher cache.",
                        counted.getOrDefault(prefix + name, 0.0),
                        "result",
                        result));
    }

    private Scrape collect() {
        var scrape = new Scrape();
        var image = agent.image().get();
        ServerMetrics.collect(scrape, agent.info().version(), agent.workDirectory());
        scrape.resources(
                "moorage_agent_capacity",
                "Resources of this agent.",
                agent.info().resources());
        // Revocable resources are a part of the capacity only if they are configured.
        scrape.resources(
                "moorage_agent_allocated",
                "Resources of this agent's tasks and executors.",
                image.resources().anyRevocable() ? image.used() : image.used().nonRevocable());
        var counted = agent.counted().get();
        scrape.counter(
                "moorage_agent_launch_errors_total",
                "Containers that failed to start.",
                counted.getOrDefault("slave/container_launch_errors", 0.0));
        scrape.counter(
                "moorage_agent_fetch_errors_total",
                "Tasks whose URIs could not be fetched.",
                counted.getOrDefault("containerizer/fetcher/task_fetches_failed", 0.0));
        collectCache(scrape, counted);
        disk.collect(scrape);
        image.heldTasks()
                .filter(HeldTask::live)
                .forEach(task -> scrape.gauge(
                        "moorage_agent_tasks",
                        "Active tasks by framework.",
                        1,
                        "framework",
                        TaskMetrics.frameworkName(task.terms()),
                        "framework_id",
                        task.frameworkId().value()));
        TaskMetrics.collect(
                scrape, TaskMetrics.containers(image), disk.addTo(host.usage().get(), image), Instant.now());
        return scrape;
    }
}
