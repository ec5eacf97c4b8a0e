package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names lead to the undeclared ports of containers on a plain {@code moor up}, which has no firewall. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
class UndeclaredPortsTest {
    private static final String SERVER =
            "image: %s, command: [sh, -c, 'httpd -p 80; httpd -p 127.0.0.1:1026 -h /www; httpd -f -p 1025 -h /www']"
                    .formatted(MultiHostCluster.IMAGE);

    private static BuildHost site;
    private static TestHost host;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        site = new BuildHost(home);
        host = site.host;
        host.output(AuthorShell.ROOT.resolve("examples/build-web-image.sh").toString());
        site.up("--agents 2");
        // One client is on the server's agent, and the other is not.
        run(
                "client",
                "everyAgent: true, env: {MOORAGE_SERVICE_ALIASES: mail=/bare}, image: %s, command: [sleep, '3600']"
                        .formatted(MultiHostCluster.IMAGE));
    }

    @AfterAll
    static void stop() throws Exception {
        site.stop();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bare | mail | %s",
                "ported | ported.moorage | port: 80, %s",
                "pod | pod.moorage | containers: {mail: {%s}}"
            })
    void shouldReachAnyPortByNameButNotTheContainersLoopback(String id, String name, String fields) {
        run(id, fields.formatted(SERVER));

        host.await(fromClients(name + ":1025"), "2 reached");
        assertThat(host.output(fromClients(name + ":1026"))).contains("0 reached");
        assertThat(host.output("moor describe " + id)).contains(id + ".moorage", "TCP is open by name");
    }

    @Test
    void shouldLeaveTheOlderSyntaxWithItsDeclaredPorts() {
        host.with("FILE", """
                {"id": "old", "cpus": 0.1, "mem": 32, "networks": [{"mode": "container/bridge"}],
                 "args": ["sh", "-c", "httpd -p 1025 -h /www; httpd -f -p 80 -h /www"],
                 "container": {"docker": {"image": "%s"}, "portMappings": [{"containerPort": 80}]}}
                """.formatted(MultiHostCluster.IMAGE)).output("echo \"$FILE\" >old.json; moor run old.json");

        host.await(fromClients("old.moorage:80"), "2 reached");
        assertThat(host.output(fromClients("old.moorage:1025"))).contains("0 reached");
    }

    private static String fromClients(String address) {
        return """
                count=0
                for id in $(docker ps --no-trunc | awk '/sleep 3600/ {print $1}'); do
                  if docker exec $id busybox wget -q -O /dev/null http://%s/; then count=$((count + 1)); fi
                done
                echo $count reached""".formatted(address);
    }

    private static void run(String id, String fields) {
        host.with("FILE", "{moorage: 1, kind: service, id: %s, cpus: 0.1, mem: 32MiB, %s}".formatted(id, fields))
                .output("echo \"$FILE\" >file.yaml; moor run file.yaml");
    }
}
