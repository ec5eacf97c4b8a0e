package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Another tenant's client on every agent requests the instances of two protected services of {@link SoakServices}, and must never
 * get a response. {@link SoakNames} and {@link SoakTraffic} show that the own tenant and the proxy do.
 */
final class SoakProtection implements SoakActivity {
    /** The keys in the log are curl's exit codes. */
    private static final String SERVED = "0";

    private static final String TIMED_OUT = "28";

    private final MultiHostCluster cluster;
    private final ClusterApi api;
    private final RunLog log;
    private final Path addresses;

    SoakProtection(MultiHostCluster cluster, ClusterApi api, RunLog log) {
        this.cluster = cluster;
        this.api = api;
        this.log = log;
        addresses = cluster.shared().resolve("protected-addresses");
    }

    @Override
    public void start() throws IOException {
        step();
        var app = """
                {"id": "outsider", "everyAgent": true, "cpus": 0.05, "mem": 32,
                 "cmd": "while sleep 1; do for address in $(cat %s); do curl -s -m 1 $address; %s; done; done"}
                """.formatted(addresses, log.command("$?"));
        cluster.tenant("blue").with("APP", app).output("moor run --detach - <<<\"$APP\"");
    }

    @Override
    public void step() {
        var current = Stream.of("rolling", "container")
                .flatMap(app -> api.read("/v2/apps/" + app).at("/app/tasks").valueStream())
                .flatMap(task -> cluster.agents().stream()
                        .filter(agent -> agent.name().equals(task.path("host").asText()))
                        .map(agent -> agent.address() + ":" + task.at("/ports/0")))
                .collect(Collectors.joining(" "));
        cluster.operator()
                .output("echo %s >addresses; chmod 644 addresses; mv addresses %s".formatted(current, addresses));
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(5);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        int before = log.runs().size();
        for (var agent : cluster.agents()) {
            FaultCluster.await("a request of the other tenant on %s times out".formatted(agent.name()), () -> {
                var runs = log.runs();
                assertThat(runs.stream().filter(run -> run.key().equals(SERVED)))
                        .as("responses to another tenant")
                        .isEmpty();
                return runs.stream()
                        .skip(before)
                        .anyMatch(run ->
                                run.key().equals(TIMED_OUT) && run.address().equals(agent.address()));
            });
        }
    }

    @Override
    public String summary() {
        return log.runs().size() + " requests of another tenant to protected services";
    }
}
