package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import io.moorage.testing.TestCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls a real gRPC server through the built-in proxy with {@code grpcurl}. Both come with the tests' Traefik. */
@Tag("full")
@Tag("scenarios")
@Tag("traefik")
class GrpcTest {
    private static final Path TOOLS = AuthorShell.ROOT.resolve(".build/traefik/bin");

    private final LocalCluster cluster = new LocalCluster("marathon-like");
    private final String http = "127.0.0.1:" + Ports.free();
    private final String https = "127.0.0.1:" + Ports.free();
    private final List<Process> clients = new ArrayList<>();
    private MoorProcess proxy;

    private record Client(Process process, Path log) {
        Client send(String text) throws IOException {
            process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            return this;
        }

        String output() throws IOException {
            return Files.readString(log);
        }

        String finish() throws Exception {
            process.getOutputStream().close();
            int exitCode = process.waitFor();
            return output() + "exit " + exitCode;
        }
    }

    GrpcTest() throws IOException {}

    @BeforeEach
    void start() throws Exception {
        for (var name : List.of("api.proto", "server.py", "client.py")) {
            try (var in = getClass().getResourceAsStream("/grpc/" + name)) {
                Files.copy(in, cluster.home().resolve(name));
            }
        }
        cluster.start();
        proxy = new MoorProcess(
                cluster.home(), "proxy", "proxy", "--master", cluster.address(), "--http", http, "--https", https);
        var certificate = TestCertificate.of("api.localhost");
        Files.writeString(cluster.home().resolve("ca.pem"), certificate.certificatePem());
        var secret = "{\"value\": \"%s\"}"
                .formatted(certificate.pem().replace("\r", "").replace("\n", "\\n"));
        cluster.api().put("/moorage/v1/secrets/tls", secret);
    }

    @AfterEach
    void stop() throws IOException {
        try (cluster) {
            clients.forEach(Process::destroyForcibly);
            if (proxy != null) {
                proxy.killHard();
            }
        }
    }

    @Test
    void shouldStreamThroughARollingUpdateWithoutAFailedCall() throws Exception {
        cluster.run(deployment("one", "instances: 2"));
        cluster.await("HTTPS works", () -> grpcurl(true, "Get").finish().endsWith("exit 0"));
        checkEveryKindOfCall();

        var chat = grpcurl(true, "Chat");
        converse(chat, "before");
        var calls = client(TOOLS + "/python", "client.py", http);
        cluster.await("the first calls", () -> calls.output().contains("one got"));
        var update = new MoorProcess(cluster.home(), "update", deployment("two", "instances: 2"));
        try {
            cluster.await("only new instances get calls", () -> {
                assertThat(calls.process().isAlive()).as(calls.output()).isTrue();
                return calls.output().endsWith("two got\n".repeat(200));
            });
            converse(chat, "during");
            assertThat(update.alive()).as(update::output).isTrue();
            assertThat(chat.finish()).endsWith("exit 0");
            assertThat(update.exitCode()).as(update::output).isZero();
        } finally {
            update.killHard();
        }
        assertThat(calls.process().isAlive()).as(calls.output()).isTrue();
    }

    @Test
    void shouldWakeASleepingServiceWithACall() throws Exception {
        cluster.run(deployment("one", "scale: {min: 0, max: 1, idle: 5s}"));
        cluster.await(
                "the service sleeps",
                () -> cluster.api().require("/v2/apps/api").at("/app/tasks").isEmpty());

        assertThat(grpcurl(false, "Chat").send(message("awake")).finish()).contains("one awake", "exit 0");
    }

    private void checkEveryKindOfCall() throws Exception {
        for (boolean tls : List.of(true, false)) {
            assertThat(grpcurl(tls, "Get").finish()).contains("one got", "exit 0");
            assertThat(grpcurl(tls, "List").finish()).contains("one 4999", "exit 0");
            var upload = message("x".repeat(10_000)).repeat(500);
            assertThat(grpcurl(tls, "Count").send(upload).finish()).contains("one 500", "exit 0");
            assertThat(grpcurl(tls, "Fail").finish()).contains("Code: NotFound", "no row");
        }
        assertThat(client(TOOLS + "/grpcurl", "-plaintext", "-proto", "api.proto", http, "Api/Get")
                        .finish())
                .contains("Code: Unimplemented", "No service has this host name. Add it to a service's 'routes'");
    }

    private void converse(Client chat, String text) throws IOException {
        chat.send(message(text));
        cluster.await("the reply to " + text, () -> {
            assertThat(chat.process().isAlive()).as(chat.output()).isTrue();
            return chat.output().contains("one " + text);
        });
    }

    private static String message(String text) {
        return "{\"text\": \"%s\"}\n".formatted(text);
    }

    private String[] deployment(String version, String size) throws IOException {
        var file = Files.writeString(
                cluster.home().resolve("api.yaml"), """
                moorage: 1
                kind: service
                id: api
                command: exec %s/python %s/server.py
                cpus: 0.1
                env: {VERSION: %s}
                port: 50051
                routes: api.localhost
                proxy: {http2: true, certificate: tls, redirect: false}
                %s
                """.formatted(TOOLS, cluster.home(), version, size));
        return new String[] {"run", "--master", cluster.address(), "--timeout", "200", file.toString()};
    }

    private Client grpcurl(boolean tls, String method) throws IOException {
        return client(
                TOOLS + "/grpcurl",
                tls ? "-cacert=ca.pem" : "-plaintext",
                "-authority=api.localhost",
                "-max-time=200",
                "-proto=api.proto",
                "-d=@",
                tls ? https : http,
                "Api/" + method);
    }

    private Client client(String... command) throws IOException {
        var log = cluster.home().resolve("client-" + clients.size() + ".txt");
        var process = new ProcessBuilder(command)
                .directory(cluster.home().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        clients.add(process);
        return new Client(process, log);
    }
}
