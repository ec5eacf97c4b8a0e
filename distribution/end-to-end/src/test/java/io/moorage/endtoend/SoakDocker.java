package io.moorage.endtoend;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Runs batch jobs in Docker, with the promises of {@link SoakJobs}. The agents must remove every container that has exited. */
final class SoakDocker implements SoakActivity {
    private static final String IMAGE = "moorage-test/shell:1";

    private final MultiHostCluster cluster;
    private final SoakJobs jobs;
    private final RunLog log;
    private int submitted;

    SoakDocker(MultiHostCluster cluster, ClusterApi api) throws IOException {
        this.cluster = cluster;
        log = new RunLog(cluster.shared().resolve("docker-runs"));
        jobs = new SoakJobs(api, log);
    }

    @Override
    public void start() {
        for (var agent : cluster.agents()) {
            agent.output("""
                    mkdir -p image/bin; cp $(command -v busybox) image/bin/sh; ln -s sh image/bin/sleep
                    tar -C image -c . | docker import - %s""".formatted(IMAGE));
        }
        step();
    }

    @Override
    public void step() {
        var id = "docker" + submitted++;
        jobs.submit(
                id,
                """
                "array": 1, "command": "test -e /.dockerenv && %s && sleep 8",
                "container": {"type": "DOCKER", "docker": {"image": "%s"},
                  "volumes": [{"hostPath": "%s", "containerPath": "%s", "mode": "RW"}]}
                """.formatted(log.command(id + "/0"), IMAGE, cluster.shared(), cluster.shared()),
                List.of(id + "/0"));
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(13);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        jobs.verify(damage);
        for (var agent : cluster.agents()) {
            var stopped = stoppedContainers(agent);
            Outages.AWAIT_LONG.until(
                    "%s removes the containers %s".formatted(agent.name(), stopped),
                    () -> Collections.disjoint(stopped, stoppedContainers(agent)));
        }
    }

    private static List<String> stoppedContainers(TestHost agent) {
        return agent.output("docker ps -aq --filter status=exited --filter status=created --filter status=dead")
                .lines()
                .toList();
    }

    @Override
    public String summary() {
        return jobs.summary("Docker");
    }
}
