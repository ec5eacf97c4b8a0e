package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A team runs sidecars as processes and as containers on a cluster with TLS. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
class SidecarsTest {
    private static MultiHostCluster cluster;
    private static TestHost team;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start("", "");
        team = cluster.team();
        for (var agent : cluster.agents()) {
            agent.output("""
        mkdir -p image/bin; cd image; cp "$(command -v busybox)" bin/; $PWD/bin/busybox --install bin
        tar -c . | docker import - app:test""");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @ParameterizedTest
    @CsvSource({"process, ''", "container, image: app:test"})
    void shouldServeAnInitContainerAndRestartAlone(String id, String image) throws IOException {
        Files.writeString(team.home().resolve("workload.yaml"), """
        moorage: 1
        kind: service
        id: %s
        %s
        mem: 32MiB
        stopTimeout: 1s
        volumes: {data: {shared: data}}
        containers:
          helper:
            kind: sidecar
            start: first
            command: 'cd $MESOS_SANDBOX/data; echo helper >>starts; until rm crash 2>&-; do sleep 0.2; done; sleep 2; exit 1'
          prepare:
            kind: init
            timeout: 1m
            command: 'cd $MESOS_SANDBOX/data; until test -s starts; do sleep 0.2; done; echo prepare >>starts'
          app:
            command: 'cd $MESOS_SANDBOX/data; echo app >>starts; exec sleep 600'
        """.formatted(id, image));
        var inVolume = "moor exec " + id + " -- sh -c 'cd $MESOS_SANDBOX/data; %s'";

        team.output("moor run workload.yaml");
        team.await(inVolume.formatted("xargs <starts"), "helper prepare app");
        team.output(inVolume.formatted("touch crash"));

        team.await(inVolume.formatted("xargs <starts"), "helper prepare app helper");
        assertThat(team.output(inVolume.formatted("cat starts") + " 2>/dev/null")
                        .lines())
                .containsExactly("helper", "prepare", "app", "helper");
    }
}
