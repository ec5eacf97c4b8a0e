package io.moorage.plugin.ec2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.moorage.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Moto's server behind a proxy that injects the faults which moto lacks. It refuses to start where there is a network. */
final class FakeEc2 implements BeforeEachCallback {
    private static final int MOTO_PORT = 5000;
    private static final Map<String, Fault> FAULTS = new ConcurrentHashMap<>();
    private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();
    private static HttpClient http;

    record Response(int status, String body) {
        /** Closes the connection without a response. */
        static final Response LOST = new Response(0, "");

        static Response error(int status, String code) {
            return new Response(
                    status,
                    "<Response><Errors><Error><Code>%s</Code><Message>Injected.</Message></Error></Errors></Response>"
                            .formatted(code));
        }
    }

    /** Handles the form-encoded body of a request. */
    interface Fault {
        Response respond(String request) throws IOException, InterruptedException;
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        assertThat(NetworkInterface.networkInterfaces().map(NetworkInterface::getName))
                .as("The network interfaces. Run these tests through MotoTest")
                .containsExactly("lo");
        if (http == null) {
            start();
        }
        reset();
    }

    static void reset() {
        FAULTS.clear();
        REQUESTS.clear();
    }

    static void on(String action, Fault fault) {
        FAULTS.put(action, fault);
    }

    static List<String> requests(String action) {
        return REQUESTS.stream()
                .filter(request -> action(request).equals(action))
                .toList();
    }

    /** Returns a client for what an operator does beside the provider. */
    static Ec2Client client() {
        return new Account(Pools.SETTINGS).connect(1);
    }

    static Response moto(String request) throws IOException, InterruptedException {
        var response = http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + MOTO_PORT))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        // Moto reads the service and the region from this header.
                        .header("Authorization", "AWS4-HMAC-SHA256 Credential=test/20260101/eu-west-1/ec2/aws4_request")
                        .POST(HttpRequest.BodyPublishers.ofString(request))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        return new Response(response.statusCode(), response.body());
    }

    private static void start() throws IOException {
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        new ProcessBuilder(System.getProperty("moto.server"), "-H", "127.0.0.1", "-p", String.valueOf(MOTO_PORT))
                .redirectErrorStream(true)
                .redirectOutput(
                        Path.of(System.getProperty("user.home"), "moto.log").toFile())
                .start();
        Await.eventually(
                "moto", () -> moto("Action=DescribeRegions&Version=2016-11-15").status() == 200);
        var proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), Pools.ENDPOINT_PORT), 0);
        proxy.createContext("/", FakeEc2::serve);
        proxy.start();
        try (var ec2 = client()) {
            var image = ec2.describeImages().images().getFirst().imageId();
            ec2.createLaunchTemplate(template -> template.launchTemplateName("agents")
                    .launchTemplateData(data -> data.imageId(image).instanceType("t3.small")));
        }
    }

    private static void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            REQUESTS.add(request);
            var response = FAULTS.getOrDefault(action(request), FakeEc2::moto).respond(request);
            if (!response.equals(Response.LOST)) {
                var body = response.body().getBytes(UTF_8);
                exchange.sendResponseHeaders(response.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String action(String request) {
        return request.replaceFirst(".*?Action=(\\w+).*", "$1");
    }
}
