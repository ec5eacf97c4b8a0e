package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team's container wakes the team's service by its name, on one host with TLS and the firewall. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
class WakeByNameTest {
    private static final String FLAGS = "--cluster-secret .moor/cluster.secret --launch-policy policy.json";
    private static final String NAME = "echo.shop.moorage";
    private static final String INSTANCES = "echo $(docker ps --no-trunc | grep -c 'nc -ll') instances";
    private static final String CLIENT = "$(docker ps --no-trunc | awk '/sleep 3600/ {print $1}')";

    /** More than the seconds for which any kill waits for the agents. */
    private static final int TICKS = 15;

    private static BuildHost site;
    private static TestHost host;
    private static TestHost team;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        site = new BuildHost(home);
        host = site.host;
        host.output(AuthorShell.ROOT.resolve("examples/build-web-image.sh").toString());
        host.output("moor cluster init; echo '{\"protect_services\": {}}' >policy.json");
        site.up(FLAGS);
        host.output("moor token create operator --admin --save && moor plugin install firewall --data data");
        var token = host.output("moor team add shop 2>&1 | sed -n 's/.*--token //p'");
        team = host.with("MOOR_TOKEN", token.strip());
    }

    @AfterAll
    static void stop() throws Exception {
        site.stop();
    }

    @Test
    void shouldWakeAServiceAndKeepItsConnectionsThroughAScaleDownAndARestart() throws IOException {
        // given
        run("""
        id: shop/echo
        command: [sh, -c, 'httpd -p 1025 -h /www; nc -ll -p 7000 -e /bin/busybox cat']
        port: 7000
        stopTimeout: 1s
        scale: {min: 0, max: 2, concurrency: 2, idle: 3s, downAfter: 3s}
        """);
        run("""
        id: shop/client
        command: [sleep, '3600']
        files: {/peers: {onChange: restart, text: '{{range /shop/echo}}{{.host}}:{{.port}}{{end}}'}}
        """);
        var client = host.output("echo " + CLIENT);
        host.await(INSTANCES, "0 instances");
        assertThat(inClient("cat /peers")).isEqualTo(NAME + ":7000");

        // when a request for an undeclared port arrives, then the service wakes
        assertThat(inClient("wget -q -O- http://%s:1025/".formatted(NAME))).contains("Served by busybox");
        host.await(INSTANCES, "0 instances");

        // when each of two instances has one connection, then one of them is withdrawn
        List.of("first", "extra1", "extra2").forEach(WakeByNameTest::connect);
        awaitPublished(2);
        connect("second");
        inClient("touch /dev/shm/extra1.stop /dev/shm/extra2.stop");
        awaitPublished(1);

        // then both connections last, also under a new master and agent
        awaitTicks();
        host.output("kill -9 $(sed -n 's/^pid=//p' data/up.properties)");
        site.up(FLAGS);
        awaitTicks();
        assertThat(host.output(INSTANCES)).contains("2 instances");

        // when they close, then the service sleeps and wakes again
        inClient("touch /dev/shm/first.stop /dev/shm/second.stop");
        host.await(INSTANCES, "0 instances");
        connect("last");
        assertThat(host.output("echo " + CLIENT))
                .as("the reader of the template")
                .isEqualTo(client);
    }

    /** Opens one connection that carries a line each second, and returns after the first echo. */
    private static void connect(String id) {
        var ticks = "while [ ! -e %s.stop ]; do echo tick; sleep 1; done".formatted(id);
        inClient("cd /dev/shm; (%s | nc %s 7000) >%s 2>&1 &".formatted(ticks, NAME, id));
        host.await(clientCommand("cat /dev/shm/" + id), "tick");
    }

    private static void awaitTicks() {
        inClient("cd /dev/shm; grep -c tick first >first.before; grep -c tick second >second.before");
        for (var id : List.of("first", "second")) {
            var more = "cd /dev/shm; test $(($(grep -c tick %s) - $(cat %s.before))) -ge %d && echo enough"
                    .formatted(id, id, TICKS);
            host.await(clientCommand(more), "enough");
        }
    }

    private static void awaitPublished(int instances) {
        host.await(
                "awk '/^route .*:7000/ {print NF - 2, \"routed\"}' $(find data -path '*/names/table')",
                instances + " routed");
    }

    private static String inClient(String script) {
        return host.output(clientCommand(script));
    }

    private static String clientCommand(String script) {
        return "docker exec %s busybox sh -c '%s'".formatted(CLIENT, script);
    }

    private static void run(String fields) throws IOException {
        var common = "moorage: 1\nkind: service\ncpus: 0.1\nmem: 32MiB\nimage: %s\n".formatted(MultiHostCluster.IMAGE);
        team.output("moor run " + Files.writeString(host.home().resolve("service.yaml"), common + fields));
    }
}
