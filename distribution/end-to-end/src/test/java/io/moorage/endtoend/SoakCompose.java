package io.moorage.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** Updates a server in a Compose file after each fault. The file's client must reach each version by the server's short name. */
final class SoakCompose implements SoakActivity {
    private final MultiHostCluster cluster;
    private final ClusterApi api;
    private final RunLog log;
    private int version;

    SoakCompose(MultiHostCluster cluster, ClusterApi api) throws IOException {
        this.cluster = cluster;
        this.api = api;
        log = new RunLog(cluster.shared().resolve("compose-requests"));
    }

    @Override
    public void start() throws IOException {
        var command = log.command("v$page").replace("$", "$$");
        var file = """
                name: site
                x-busybox: &busybox
                  image: %s
                  entrypoint: [/bin/busybox, sh, -c]
                  mem_limit: 32m
                  restart: always
                  stop_grace_period: 0s
                services:
                  web:
                    <<: *busybox
                    expose: [7000]
                    command: ['cd $$MESOS_SANDBOX; echo $VERSION >index.html; exec busybox httpd -f -p 7000']
                  reader:
                    <<: *busybox
                    volumes: ['%s:%s']
                    x-moorage: {constraints: []} # All agents share the directory.
                    command: ['while busybox sleep 2; do page=$$(busybox timeout 5 busybox wget -qO- web:7000) && %s; done']
                """.formatted(MultiHostCluster.IMAGE, cluster.shared(), cluster.shared(), command);
        Files.writeString(cluster.team().home().resolve("compose.yaml"), file);
        update();
    }

    private void update() {
        version++;
        cluster.team().output("VERSION=%d moor run --detach compose.yaml".formatted(version));
    }

    /** The client's requests are the churn. */
    @Override
    public void step() {}

    @Override
    public Duration pace() {
        return Duration.ofSeconds(5);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        int before = log.runs().size();
        FaultCluster.await(
                "the Compose client reaches version " + version,
                () -> log.runs().stream().skip(before).anyMatch(run -> run.key().equals("v" + version)));
        api.await(
                "/v2/apps/site/web",
                "no deployment",
                app -> app.at("/app/deployments").isEmpty());
        update();
    }

    @Override
    public String summary() {
        return "%d requests by short name to %d versions of a Compose file"
                .formatted(log.runs().size(), version - 1);
    }
}
