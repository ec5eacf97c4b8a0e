package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.time.Duration;

/**
 * Counts on a persistent volume while the app is upgraded, resized, and removed by mistake. An instance that starts on an empty
 * or stale volume repeats a number.
 */
final class SoakVolume implements SoakActivity {
    private static final String APP = "/v2/apps/counter";

    private final ClusterApi api;
    private final RunLog log;
    private int upgrades;
    private int removals;

    SoakVolume(ClusterApi api, RunLog log) {
        this.api = api;
        this.log = log;
    }

    @Override
    public void start() {
        // It ignores SIGTERM, so that a removal lasts long enough to be undone.
        api.create("/v2/apps", """
                {"id": "counter", "cpus": 0.1, "mem": 32, "taskKillGracePeriodSeconds": 8,
                 "cmd": "trap '' TERM; while sleep 0.5; do echo >>data/count; %s; done",
                 "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}
                """.formatted(log.command("$(wc -l <data/count)")));
        log.awaitProgress();
    }

    @Override
    public synchronized void step() {
        upgrades++;
        api.write(
                "PUT",
                APP + "?force=true",
                "{\"mem\": %d, \"env\": {\"VERSION\": \"%d\"}}".formatted(32 + upgrades % 3 * 8, upgrades));
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(47);
    }

    @Override
    public synchronized void verify(SoakFault.Damage damage) {
        awaitCounting();

        var removal = api.change("DELETE", APP, "");
        api.change(
                "DELETE",
                "/v2/deployments/"
                        + Json.read(removal.body()).path("deploymentId").asText(),
                "");
        removals++;
    }

    private void awaitCounting() {
        api.await(
                APP,
                "running",
                app -> app.at("/app/tasksRunning").asInt() == 1
                        && app.at("/app/deployments").isEmpty());
        log.awaitProgress();
        assertThat(log.repeats(run -> false))
                .as("numbers that were counted twice")
                .isEmpty();
    }

    @Override
    public synchronized String summary() {
        return "%d writes to a volume across %d undone removals"
                .formatted(log.runs().size(), removals);
    }
}
