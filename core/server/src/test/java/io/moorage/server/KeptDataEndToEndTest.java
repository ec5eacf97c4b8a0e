package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.cli.Terminal;
import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Undeclared volumes, Compose's directories and tags, from the command line to a real engine and registry. */
@Tag("gate")
@Tag("docker")
@Tag("registry")
class KeptDataEndToEndTest {
    private static final String RUN = "trap \"exit 0\" TERM; while :; do sleep 0.2; done";
    private static LocalCluster up;
    private static Process registry;
    private static String repository;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Files.exists(Path.of("/bin/busybox")), "needs busybox");
        up = new LocalCluster("marathon-like", "applications");
        var address = "127.0.0.1:" + Ports.free();
        repository = address + "/" + UUID.randomUUID();
        var config = Files.writeString(
                up.home().resolve("registry.yml"),
                "{version: 0.1, storage: {inmemory: {}}, http: {addr: '%s'}}".formatted(address));
        var log = up.home().resolve("registry.log");
        registry = new ProcessBuilder("docker-registry", "serve", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Await.until("the registry listens", () -> Files.readString(log).contains("listening on"));
        shell("mkdir -p image/bin; cd image; cp /bin/busybox .; ./busybox --install bin");
        Files.copy(
                Path.of("../../plugins/directory-store/target/directory.zip"),
                Files.createDirectories(up.data().resolve("master/stores")).resolve("directory.zip"));
        up.start();
    }

    @AfterAll
    static void stop() throws Exception {
        if (registry != null) {
            registry.destroyForcibly();
            var volumes = Pattern.compile("docker volume rm .*")
                    .matcher(Terminal.at(up)
                            .succeed("down", "--purge", "--data", up.data().toString()));
            shell(volumes.find() ? volumes.group() : "echo 'The volumes were not named.'; false");
            shell("docker images -q %s | sort -u | xargs docker rmi -f".formatted(repository));
            up.close();
        }
    }

    @Test
    void shouldKeepAnImagesVolumeAndDigestThroughUpdatesAndNameTheDataAfterARemoval() throws Exception {
        push("db", "one");
        deploy("1");
        assertThat(Terminal.at(up).succeed("describe", "/db"))
                .contains(repository + ":db@sha256:", "/data: only on each instance's agent");

        push("db", "two");
        Terminal.at(up).succeed("restart", "/db");
        awaitFile("/db", "/data/starts", "one one");
        deploy("2");
        awaitFile("/db", "/data/starts", "one one two");
        up.kill();
        up.startAgain();
        Terminal.at(up).succeed("rollback", "/db");
        awaitFile("/db", "/data/starts", "one one two one");

        var volume =
                Pattern.compile("'(moorage-data-\\w+)'").matcher(Terminal.at(up).succeed("rm", "/db"));
        assertThat(volume.find()).isTrue();
        up.await(
                "the data is reported",
                () -> up.api()
                        .get("/moorage/v1/lists/problems?type=data")
                        .toString()
                        .contains(volume.group(1)));
        deploy("1");
        awaitFile("/db", "/data/starts", "two");
        assertThat(Terminal.at(up).succeed("describe", "/db"))
                .contains("Service '/db' has left data on agent", volume.group(1));
    }

    @Test
    void shouldKeepWhatAComposeServiceWritesToItsDirectory() throws Exception {
        push("site", "one");
        shell("mkdir -p site/www; echo 1 >site/www/page");
        var file = Files.writeString(up.home().resolve("site/compose.yaml"), """
                services:
                  web:
                    image: %s:site
                    command: [sh, -c, 'cat /www/page >>/www/seen; %s']
                    volumes: ['./www:/www']
                """.formatted(repository, RUN));
        assertThat(Terminal.at(up).succeed("run", file.toString())).contains("stay on one agent");
        awaitFile("/site/web", "/www/seen", "1");

        Terminal.at(up).succeed("restart", "/site/web");
        awaitFile("/site/web", "/www/seen", "1 1");
        shell("echo 2 >site/www/page");
        Terminal.at(up).succeed("run", file.toString());

        awaitFile("/site/web", "/www/seen", "1 1 2");
        assertThat(Terminal.at(up).succeed("rm", "/site/")).contains("Anything written to '/www' stays for a day");
    }

    private static void deploy(String version) throws IOException {
        var file = Files.writeString(up.home().resolve("db.yaml"), """
                moorage: 1
                kind: service
                id: db
                image: %s:db
                mem: 32MiB
                env: {VERSION: '%s'}
                command: 'echo $BUILD >>/data/starts; %s'
                """.formatted(repository, version, RUN));
        Terminal.at(up).succeed("run", file.toString());
    }

    private static void awaitFile(String service, String file, String words) throws IOException {
        up.await("one task runs", () -> {
            var app = up.api().get("/v2/apps" + service).path("app");
            return app.path("deployments").isEmpty()
                    && app.path("tasks").size() == 1
                    && app.path("tasksRunning").asInt() == 1;
        });
        assertThat(Terminal.at(up)
                        .succeed("exec", service, "--", "sh", "-c", "echo \"[$(xargs <%s)]\"".formatted(file)))
                .contains("[" + words + "]");
    }

    private static void push(String tag, String build) throws Exception {
        shell("tar -cC image . | docker import -c 'ENV BUILD=%s' -c 'VOLUME /data' - %2$s; docker push %2$s"
                .formatted(build, repository + ":" + tag));
    }

    private static void shell(String script) throws Exception {
        var process = new ProcessBuilder("sh", "-ec", script)
                .directory(up.home().toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
