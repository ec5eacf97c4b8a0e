package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.codec.DiskFiles;
import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A short file with no settings for updates, under constant load: with TLS, two agents, a proxy and a team's token. */
@Tag("full")
@Tag("scenarios")
@Tag("docker")
@EnabledOnOs(OS.LINUX)
class ShortFileTest {
    @SuppressWarnings("InlineFormatString") // The file is the subject of the test.
    private static final String FILE = """
            moorage: 1
            kind: service
            id: shop/web
            image: %s
            port: 8080
            health: /healthz
            routes: [shop.example.org]
            instances: 3
            mem: 256MiB
            """;

    /** The server does not finish its requests when it is stopped. */
    private static final String SERVER = """
            cd /tmp && /bin/busybox mkdir cgi-bin && echo $VERSION > index.html && echo ok > healthz
            echo '#!/bin/sh
            body=$(/bin/busybox head -c $CONTENT_LENGTH)
            printf "Content-Type: text/plain\\\\r\\\\n\\\\r\\\\n"; echo $body$VERSION' > cgi-bin/echo
            /bin/busybox chmod +x cgi-bin/echo
            trap 'exit 0' TERM
            [ $VERSION = v4 ] || /bin/busybox httpd -f -p $PORT &
            [ $VERSION != v3 ] || { /bin/busybox sleep 3; exit 1; }
            /bin/busybox sleep 3600 & wait
            """;

    private final List<MoorProcess> processes = new ArrayList<>();
    private final List<String> images = new ArrayList<>();
    private final String label = UUID.randomUUID().toString();
    private Path home;
    private InProcessMoor operator;
    private InProcessMoor team;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldLoseNoRequestThroughUpdatesThatSucceedCrashOrNeverListenAndADrain() throws Exception {
        int port = startCluster();
        team.output(run("v1"));
        Outages.AWAIT.until(
                "the proxy has the route", () -> processes.getLast().output().contains("Proxy listening"));

        var load = new HttpLoad("shop.example.org", List.of(port));
        try (load) {
            team.output(run("v2"));
            assertThat(load.failures()).as("good update").isEmpty();

            assertRollsBack("v3", "exited with code 1");
            assertThat(load.failures()).as("update that crashes").isEmpty();

            assertRollsBack("v4", "health check");
            assertThat(load.failures()).as("update that never listens").isEmpty();

            operator.output("drain left");
            assertThat(team.output("describe shop/web")).contains("right");
        }

        System.out.println("Requests through the proxy: " + load.successes());
        assertThat(load.failures()).as("drain").isEmpty();
        assertThat(load.successes()).containsOnlyKeys("GET v1", "POST v1", "GET v2", "POST v2");
    }

    private void assertRollsBack(String version, String cause) throws IOException {
        try (var run = new BackgroundCommand(team, run(version))) {
            Await.atMost(Duration.ofMinutes(8))
                    .reporting(run::toString)
                    .until("the command exits", () -> !run.running());
            System.out.println(run);
            assertThat(run.exitCode()).as(run::toString).isNotZero();
            assertThat(run.toString()).contains(cause);
        }
        Outages.AWAIT_LONG.until(
                "the rollback ends",
                () -> Json.read(team.output("deployments -o json"))
                        .findValues("steps")
                        .isEmpty());
        assertThat(team.output("convert shop/web")).contains(label + "-v2");
    }

    /** Builds an image, and returns the command that runs it. */
    private String run(String version) throws IOException {
        var context = Files.createDirectory(home.resolve(version));
        Files.copy(Path.of("/bin/busybox"), context.resolve("busybox"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(context.resolve("serve"), SERVER);
        Files.writeString(context.resolve("Dockerfile"), """
                FROM scratch
                LABEL test=%s
                ENV VERSION=%s
                COPY busybox serve /bin/
                COPY busybox /bin/sh
                RUN /bin/busybox mkdir -m 1777 /tmp
                CMD ["/bin/sh", "/bin/serve"]
                """.formatted(label, version));
        var image = "moorage-test/shop:%s-%s".formatted(label, version);
        TestEngine.client()
                .buildImageCmd(context.toFile())
                .withTags(Set.of(image))
                .start()
                .awaitImageId();
        images.add(image);
        return "run " + Files.writeString(home.resolve("web.yaml"), FILE.formatted(image));
    }

    /** Returns the proxy's port. */
    private int startCluster() throws IOException {
        TestEngine.require();
        var master = Ports.masterAddress();
        var proxy = Ports.masterAddress();
        var address = Map.of("MOOR_MASTER", "https://" + master);
        operator = new InProcessMoor(home, address);
        operator.output("cluster init");
        start(
                "master",
                "master --http %s --cluster-secret %s/.moor/cluster.secret --data %2$s/master --protect-services=false"
                        .formatted(master, home));
        operator.outputOnceReady("token create admin --admin --ttl 1h --save");
        operator.output("rules apply --launch-policy "
                + Files.writeString(
                        home.resolve("policy.json"),
                        "{\"roles\":{\"shop\":{\"proxy_hosts\":[\"shop.example.org\"]}}}"));
        for (var name : List.of("left", "right")) {
            int ports = 30_850 + 20 * processes.size();
            start(
                    name,
                    "agent join %s --http 127.0.0.1:0 --ip 127.0.0.1 --hostname %s --resources cpus:2;mem:2048;ports:[%d-%d] --data %s"
                            .formatted(
                                    find("moor-join-\\S+", operator.output("cluster token --master " + master)),
                                    name,
                                    ports,
                                    ports + 19,
                                    home.resolve(name)));
        }
        Outages.AWAIT_LONG.until(
                "both agents have joined", () -> operator.output("agents").matches("(?s)(?=.*left)(?=.*right).*"));
        start("proxy", "proxy --master https://%s --http %s".formatted(master, proxy));
        var token = find("moor1\\S+", operator.output("token create ann --role shop --ttl 1h"));
        team = new InProcessMoor(home, Map.of("MOOR_MASTER", "https://" + master, "MOOR_TOKEN", token));
        return MasterAddress.parse(proxy, "the test").port();
    }

    private void start(String name, String line) throws IOException {
        processes.add(new MoorProcess(home, name, line.split(" ", -1)));
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    @BeforeEach
    void createHome() throws IOException {
        home = Files.createTempDirectory("moor"); // JUnit's directories are too long for a socket's path.
    }

    @AfterEach
    void stop() throws IOException {
        processes.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
        for (var image : images.reversed()) {
            var docker = TestEngine.client();
            docker.listContainersCmd()
                    .withShowAll(true)
                    .withLabelFilter(Map.of("test", label))
                    .exec()
                    .forEach(container -> docker.removeContainerCmd(container.getId())
                            .withForce(true)
                            .exec());
            docker.removeImageCmd(image).withForce(true).exec();
        }
        DiskFiles.deleteTree(home);
    }
}
