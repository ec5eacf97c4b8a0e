package io.moorage.endtoend;

import java.time.Duration;
import java.util.List;

/** A client on every agent requests the service that {@link SoakServices} upgrades, by name and by an address from a template. */
final class SoakNames implements SoakActivity {

    private final ClusterApi api;
    private final RunLog log;
    private final List<TestHost> agents;

    SoakNames(ClusterApi api, RunLog log, List<TestHost> agents) {
        this.api = api;
        this.log = log;
        this.agents = agents;
    }

    @Override
    public void start() {
        var script = "while sleep 2; do curl -fsS -m 5 rolling.moorage:%d $(head -1 addresses) --fail-early && %s; done"
                .formatted(SoakServices.PORT, log.command("served"));
        api.create("/v2/apps", """
                {"id": "client", "everyAgent": true, "cpus": 0.05, "mem": 32, "cmd": "%s",
                 "files": {"addresses": "{{range /rolling}}{{.host}}:{{.port}}\\n{{else}}127.0.0.1:1{{end}}"}}
                """.formatted(script));
    }

    /** The upgrades of the service are the churn. */
    @Override
    public void step() {}

    @Override
    public Duration pace() {
        return Duration.ofSeconds(5);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        int before = log.runs().size();
        for (var agent : agents) {
            FaultCluster.await(
                    "the client on %s reaches the service".formatted(agent.name()),
                    () -> log.runs().stream()
                            .skip(before)
                            .anyMatch(run -> run.address().equals(agent.address())));
        }
    }

    @Override
    public String summary() {
        return "%d requests by name and by template".formatted(log.runs().size());
    }
}
