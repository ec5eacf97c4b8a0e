package io.moorage.endtoend;

import io.moorage.workload.launch.Evictions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Starts a revocable task that fits only into memory that an idle service has requested, and then a regular task that needs its disk.
 * The regular task must run, and the revocable one must be evicted and then finish.
 */
final class SoakReclaim implements SoakActivity {
    private final ClusterApi api;
    private final Path file;
    private final RunLog log;
    private final List<TestHost> agents;
    private final Progress evictions = new Progress();
    private int submitted;

    SoakReclaim(ClusterApi api, Path file, List<TestHost> agents) throws IOException {
        this.api = api;
        this.file = file;
        this.agents = agents;
        log = new RunLog(file);
    }

    @Override
    public void start() {
        api.create("/v2/apps", """
                {"id": "idle", "everyAgent": true, "cpus": 0.1, "mem": 2500, "cmd": "exec sleep infinity"}""");
        api.await("/v2/apps/idle", "running", app -> app.at("/app/tasksRunning").asInt() == agents.size());
    }

    @Override
    public void step() {
        var id = "borrower" + submitted++;
        // Only a second run exits.
        api.submit(id, """
                "array": 1, "revocable": true, "cpus": 0.1, "mem": 2000, "disk": 5000, "retry": {"attempts": 3},
                "command": "grep -qw %s %s && exit; %s; exec sleep infinity"
                """.formatted(id, file, log.command(id)));
        var run = Outages.AWAIT_LONG
                .reporting(() -> api.read(ClusterApi.BATCH + "/" + id).toString())
                .untilPresent(
                        id + " runs on reclaimed memory",
                        () -> log.runs().stream()
                                .filter(next -> next.key().equals(id))
                                .findFirst());
        var host = agents.stream()
                .filter(agent -> agent.address().equals(run.address()))
                .findFirst()
                .orElseThrow();

        var seen = Instant.now();
        Outages.AWAIT_LONG.until("an eviction would count", () -> Evictions.counts(seen, Instant.now()));
        api.submit(id + "-owner", """
                "array": 1, "cpus": 0.1, "mem": 32, "disk": 5000, "retry": {"attempts": 3}, "command": "sleep 3",
                "constraints": [["hostname", "IS", "%s"]]
                """.formatted(host.name()));

        api.awaitSuccess(id + "-owner");
        // A fault may have killed the task first.
        if (api.awaitSuccess(id).path("evictions").asInt() > 0) {
            evictions.advance();
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(10);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        evictions.awaitMore("a revocable task is evicted and finishes");
    }

    @Override
    public String summary() {
        return evictions.count() + " evictions from reclaimed memory";
    }
}
