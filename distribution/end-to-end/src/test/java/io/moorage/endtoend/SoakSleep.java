package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Wakes a sleeping service with each request, through a route whose certificate the masters keep renewing. It serves a model's file. */
final class SoakSleep implements SoakActivity {
    static final int HTTPS_PORT = 8443;

    private static final String SERVICE = """
            moorage: 1
            kind: service
            id: shop/sleeper
            command: exec busybox httpd -f -p $MOORAGE_HOST_IP:$PORT -h weights
            cpus: 0.1
            mem: 32MiB
            models: {weights: "hf://shop/m1"}
            port: 8080
            routes: [sleeper.test]
            scale: {min: 0, max: 1, concurrency: 4, idle: 5s}
            """;

    private final MultiHostCluster cluster;
    private final ClusterApi api;
    private final String request;
    private final List<String> failures = new ArrayList<>();
    private final Set<String> certificates = new HashSet<>();
    private final Progress wakes = new Progress();

    SoakSleep(MultiHostCluster cluster, ClusterApi api, Pebble pebble) {
        this.cluster = cluster;
        this.api = api;
        request = """
                curl -fsS -m 150 -o model.bin -w '%%{certs}' --cacert %s --connect-to ::%s:%d https://sleeper.test/model.bin | grep Serial | sed -n 1p
                head -c 4 model.bin""".formatted(pebble.roots(), MultiHostCluster.GATEWAY, HTTPS_PORT);
    }

    @Override
    public void start() throws IOException {
        cluster.operator()
                .start(
                        "hub",
                        "%s/bin/java -Xmx128m -XX:TieredStopAtLevel=1 -cp %s %s %s"
                                .formatted(
                                        System.getProperty("java.home"),
                                        System.getProperty("java.class.path"),
                                        ModelHubProcess.class.getName(),
                                        MultiHostCluster.GATEWAY));
        var hub = cluster.operator()
                .await("sed -n 's/^serving //p' hub.log", "http")
                .strip();
        cluster.team().with("HF_ENDPOINT", hub).with("FILE", SERVICE).output("moor run --detach - <<<$FILE");
        cluster.team().await(request, "m1m1");
    }

    @Override
    public synchronized void step() {
        boolean asleep = api.read("/v2/apps/shop/sleeper").at("/app/tasks").isEmpty();
        var response = cluster.team().run(request).output();
        if (!response.endsWith("\nm1m1")) {
            failures.add(Instant.now() + ": " + response);
        } else if (asleep) {
            certificates.add(response);
            wakes.advance();
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(23);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        wakes.awaitMore("a request wakes the service");
        synchronized (this) {
            if (damage.requests()) {
                cluster.team().await(request, "m1m1");
                failures.clear();
            }
            assertThat(failures).as("failed requests to the sleeping service").isEmpty();
        }
    }

    @Override
    public synchronized String summary() {
        return "%d wakes of a model's service, with %d certificates".formatted(wakes.count(), certificates.size());
    }
}
