package io.moorage.cli.training;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.TextResource;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.MasterTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/**
 * Serves fixed responses on loopback, with and without TLS, for a {@link TrainingRun}. It has its own JVM, so that its
 * classes stay out of the cache. If a response is out of date, the cache lacks some classes, which then load more slowly.
 */
public final class StandInMaster implements AutoCloseable {
    private static final long RUN_SECONDS_MAX = 120;

    private final JsonNode responses = Json.read(TextResource.read("training/responses.json"));
    private final HttpServer plain;
    private final HttpsServer secure;

    /** Creates a CA that only the user with this new home directory trusts. */
    StandInMaster(Path home) throws IOException, GeneralSecurityException {
        var authorities = Files.createDirectories(home.resolve(".moor/authorities"));
        var trust = new MasterTrust(
                ClusterSecret.create(home.resolve("secret")),
                List.of("127.0.0.1", "localhost"),
                InstantSource.system());
        Files.writeString(
                authorities.resolve("training.pem"),
                Certificates.pem(trust.authority().certificate()));
        var tls = SSLContext.getInstance("TLSv1.3");
        tls.init(new KeyManager[] {trust.keys()}, null, null);
        var loopback = new InetSocketAddress(InetAddress.getAllByName("127.0.0.1")[0], 0);
        plain = HttpServer.create(loopback, 0, "/", this::respond);
        secure = HttpsServer.create(loopback, 0, "/", this::respond);
        secure.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                // As a master does. A client would choose another cipher suite, and so load other classes.
                parameters.setCipherSuites(new String[] {"TLS_AES_128_GCM_SHA256"});
                // As a master does, for its agents.
                parameters.setWantClientAuth(true);
            }
        });
        plain.start();
        secure.start();
    }

    /** Takes a new home directory and a command, which it runs with the two URLs as further arguments. */
    public static void main(String[] args) throws IOException, GeneralSecurityException, InterruptedException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try (var master = new StandInMaster(Path.of(args[0]))) {
            var command = new ArrayList<>(List.of(args).subList(1, args.length));
            command.addAll(master.urls());
            var builder = new ProcessBuilder(command).inheritIO();
            // The user's master and token must not take part.
            builder.environment().keySet().removeIf(name -> name.startsWith("MOOR_"));
            builder.environment().put("HOME", args[0]);
            var run = builder.start();
            if (!run.waitFor(RUN_SECONDS_MAX, TimeUnit.SECONDS) || run.exitValue() != 0) {
                run.destroyForcibly();
                throw new IOException("The training run failed or did not finish.");
            }
        }
    }

    List<String> urls() {
        return List.of(
                "http://127.0.0.1:" + plain.getAddress().getPort(),
                "https://127.0.0.1:" + secure.getAddress().getPort());
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            var body = responses.path(exchange.getRequestURI().getPath());
            var bytes = Json.compact(body).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("x-moor-size", Integer.toString(bytes.length));
            exchange.sendResponseHeaders(body.isMissingNode() ? 404 : 200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        plain.stop(0);
        secure.stop(0);
    }
}
