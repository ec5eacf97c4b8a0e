package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/operate/upgrades.md from 0.4, on a {@link MultiHostCluster} with TLS, Docker tasks and two agents. */
@Tag("full")
@Tag("upgrade")
@Tag("root")
@Tag("docker")
@Tag("hosts")
class SecureUpgradeTest {
    private static final String REQUEST =
            "curl -sS -m 30 -H 'Host: web.localhost' " + MultiHostCluster.GATEWAY + ":8000";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private MultiHostCluster cluster;

    @AfterEach
    void stop() throws Exception {
        cluster.stop();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldRestartNoTaskAndFailNoRequest() throws Exception {
        // given
        cluster = new MultiHostCluster(directory);
        Release04.install(directory);
        cluster.start();
        assertThat(versions()).hasSize(5).allMatch(version -> version.startsWith("0.4"));
        deploy("web");
        var before = processes();
        assertThat(before).hasSize(4);
        var tasks = tasks();
        cluster.team().await(REQUEST, "Served by busybox");
        var load = cluster.team().start("load", "sh -c \"while sleep 0.2; do %s; done\"".formatted(REQUEST));

        // when
        cluster.operator().output("ln -sfn current ../moorage");
        var leader = get(cluster.masters().getFirst(), "/state").path("leader").asText();
        for (var master : cluster.masters().stream()
                .sorted(Comparator.comparing(host -> leader.contains(host.address())))
                .toList()) {
            restart(master);
            Outages.AWAIT_LONG.untilAsserted("the master is ready", () -> get(master, "/moorage/v1/ready"));
        }
        for (var agent : cluster.agents()) {
            restart(agent);
        }

        // then
        Outages.AWAIT_LONG.untilAsserted(
                "all servers are upgraded",
                () -> assertThat(versions()).hasSize(5).noneMatch(version -> version.startsWith("0.4")));
        deploy("later");
        assertThat(processes()).hasSize(8).containsAll(before);
        assertThat(tasks()).hasSize(8).containsAll(tasks);
        assertThat(load.output().lines()).hasSizeGreaterThan(20).allMatch(line -> line.contains("Served by busybox"));
        assertThat(cluster.team().output("moor logs shop/web-worker")).contains("password hunter2");
        cluster.team().output("moor rm shop/web; moor rm shop/web-worker");
        Outages.AWAIT_LONG.untilAsserted(
                "the new agents stop the old tasks",
                () -> assertThat(processes()).hasSize(4).doesNotContainAnyElementsOf(before));
        cluster.assertCleanLogs();
    }

    /** Starts a container, and a process with a secret and a volume, on each agent. */
    private void deploy(String name) {
        cluster.team().with("NAME", name).output("""
        printf hunter2 | moor secret set $NAME --role shop
        cat >web.json <<END
        {"id": "/shop/$NAME", "instances": 2, "cpus": 0.1, "mem": 32, "constraints": [["hostname", "UNIQUE"]],
         "networks": [{"mode": "container/bridge"}], "labels": {"HAPROXY_0_VHOST": "$NAME.localhost"},
         "container": {"type": "DOCKER", "docker": {"image": "%s"}, "portMappings": [{"containerPort": 8080}]},
         "healthChecks": [{"protocol": "MESOS_HTTP", "path": "/", "intervalSeconds": 2, "delaySeconds": 0}]}
        END
        cat >worker.json <<END
        {"id": "/shop/$NAME-worker", "instances": 2, "cpus": 0.1, "mem": 32, "constraints": [["hostname", "UNIQUE"]],
         "cmd": "echo password \\$PASSWORD; exec sleep 7200",
         "env": {"PASSWORD": {"secret": "own"}}, "secrets": {"own": {"source": "$NAME"}},
         "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}
        END
        moor run --timeout 200 web.json; moor run --timeout 200 worker.json
        """.formatted(MultiHostCluster.IMAGE));
    }

    private void restart(TestHost host) throws IOException {
        cluster.server(host).stop();
        cluster.server(host).startAgain();
    }

    /** Returns the process ID of every task, from Docker and the kernel. */
    private List<String> processes() {
        return cluster.agents().stream()
                .flatMap(agent -> agent.output("""
        docker ps -q | xargs -r docker inspect -f '{{.State.Pid}}'
        pgrep --ns $$ --nslist net -xf 'sleep 7200'""").lines())
                .toList();
    }

    /** Includes the tasks that have terminated. */
    private List<String> tasks() {
        return get(cluster.masters().getFirst(), "/tasks")
                .path("tasks")
                .valueStream()
                .map(task -> task.path("id") + " " + task.path("state"))
                .toList();
    }

    /** Returns the version of the code that each server has loaded. */
    private List<String> versions() {
        return Stream.concat(cluster.masters().stream(), cluster.agents().stream())
                .map(host -> host.output("ls -l /proc/%d/fd | grep -oP 'moorage-server-\\K.*'"
                        .formatted(cluster.server(host).pid())))
                .toList();
    }

    private JsonNode get(TestHost master, String path) {
        return Json.read(cluster.team()
                .output("curl -fsS --location-trusted -H \"Authorization: Bearer $MOOR_TOKEN\" https://"
                        + MultiHostCluster.endpoint(master) + path));
    }
}
