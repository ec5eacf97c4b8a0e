package io.moorage.plugin.gce;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** One zone of Compute Engine on loopback. An operation is running at first, and done when it is read. */
final class FakeGce implements AutoCloseable {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final String ZONE = "/compute/v1/projects/trial/zones/europe-west1-b/";
    private static final KeyPair KEY = newKey();
    private static final Pattern LABEL = Pattern.compile("\\(labels\\.([a-z-]+) = \"([^\"]*)\"\\)");

    final Map<String, ObjectNode> instances = new ConcurrentSkipListMap<>();
    final List<Exchange> exchanges = new CopyOnWriteArrayList<>();
    volatile Function<Request, Response> handler = this::respond;
    volatile Predicate<String> visible = name -> true;
    volatile int pageSize = 500;
    volatile boolean tokenRequested;

    /** The error with which the next operations end. */
    volatile Optional<Failure> operationFailure = Optional.empty();

    private final Map<String, ObjectNode> operations = new HashMap<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    record Request(String method, String path, Map<String, String> query, JsonNode body) {
        boolean is(String otherMethod, String start) {
            return method.equals(otherMethod) && path.startsWith(ZONE + start);
        }
    }

    record Response(int status, JsonNode body) {
        /** Closes the connection without a response. */
        static final Response LOST = new Response(0, JSON.missingNode());

        static Response error(int status, String reason, String message) {
            var body = JSON.createObjectNode();
            body.putObject("error")
                    .put("code", status)
                    .put("message", message)
                    .putArray("errors")
                    .addObject()
                    .put("domain", "global")
                    .put("reason", reason)
                    .put("message", message);
            return new Response(status, body);
        }
    }

    record Exchange(Request request, Response response) {}

    record Failure(int status, String code) {}

    FakeGce() throws IOException {
        server.createContext("/", this::serve);
        server.createContext("/token", exchange -> {
            tokenRequested = true;
            exchange.close();
        });
        server.start();
    }

    Map<String, String> settings() {
        var endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        var key = JSON.createObjectNode()
                .put("type", "service_account")
                .put("client_id", "1")
                .put("client_email", "pools@trial.invalid")
                .put("token_uri", endpoint + "/token")
                .put("private_key_id", "1")
                .put(
                        "private_key",
                        "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                                .formatted(Base64.getEncoder()
                                        .encodeToString(KEY.getPrivate().getEncoded())));
        return Map.of(
                "project", "trial",
                "zone", "europe-west1-b",
                "endpoint", endpoint,
                "image", "global/images/moorage",
                "serviceAccountKey", key + "\n");
    }

    void heal() {
        handler = this::respond;
        visible = name -> true;
        pageSize = 500;
        operationFailure = Optional.empty();
    }

    void on(Predicate<Request> which, Response response) {
        handler = request -> which.test(request) ? response : respond(request);
    }

    Response respond(Request request) {
        var name = request.path().substring(request.path().lastIndexOf('/') + 1);
        var missing = Response.error(404, "notFound", "No such resource.");
        if (request.is("GET", "operations/")) {
            return operations.containsKey(name) ? new Response(200, operations.get(name)) : missing;
        }
        if (request.is("POST", "instances")) {
            return insert(request);
        }
        if (request.is("GET", "instances/")) {
            return instances.containsKey(name) && visible.test(name) ? new Response(200, instances.get(name)) : missing;
        }
        if (request.is("DELETE", "instances/") && instances.containsKey(name)) {
            return operate("delete-" + operations.size(), () -> instances.remove(name));
        }
        return request.is("GET", "instances") ? list(request.query()) : missing;
    }

    private Response insert(Request request) {
        var operation = "insert-" + request.query().getOrDefault("requestId", String.valueOf(operations.size()));
        var name = request.body().path("name").asText();
        if (operations.containsKey(operation)) {
            return new Response(200, operations.get(operation));
        }
        if (instances.containsKey(name)) {
            return Response.error(409, "alreadyExists", "The name is taken.");
        }
        ObjectNode instance = request.body().deepCopy();
        return operate(operation, () -> instances.put(name, instance.put("status", "RUNNING")));
    }

    private Response operate(String name, Runnable effect) {
        var running = JSON.createObjectNode().put("name", name).put("status", "RUNNING");
        var done = running.deepCopy().put("status", "DONE");
        operationFailure.ifPresentOrElse(
                failure -> done.put("httpErrorStatusCode", failure.status())
                        .putObject("error")
                        .putArray("errors")
                        .addObject()
                        .put("code", failure.code())
                        .put("message", "Injected."),
                effect);
        operations.put(name, done);
        return new Response(200, running);
    }

    /** Filters each page after cutting it, so that a page may be empty. */
    private Response list(Map<String, String> query) {
        int from = Integer.parseInt(query.getOrDefault("pageToken", "0"));
        var wanted = LABEL.matcher(query.getOrDefault("filter", "")).results().toList();
        var page = JSON.createObjectNode();
        instances.values().stream()
                .skip(from)
                .limit(pageSize)
                .filter(instance -> visible.test(instance.path("name").asText()))
                .filter(instance -> wanted.stream()
                        .allMatch(label -> instance.path("labels")
                                .path(label.group(1))
                                .asText()
                                .equals(label.group(2))))
                .forEach(instance -> page.withArrayProperty("items").add(instance));
        if (from + pageSize < instances.size()) {
            page.put("nextPageToken", String.valueOf(from + pageSize));
        }
        return new Response(200, page);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request = read(exchange);
            var response = isSigned(exchange.getRequestHeaders().getFirst("Authorization"))
                    ? handler.apply(request)
                    : Response.error(401, "authError", "Invalid credentials.");
            exchanges.add(new Exchange(
                    request, new Response(response.status(), response.body().deepCopy())));
            if (response.status() != Response.LOST.status()) {
                var body = response.body().toString().getBytes(UTF_8);
                exchange.getResponseHeaders().add("Content-Type", "application/json; charset=UTF-8");
                // Otherwise each response would wait for a delayed acknowledgement.
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(response.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private static Request read(HttpExchange exchange) throws IOException {
        var query = new TreeMap<String, String>();
        for (var pair :
                Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&", -1)) {
            if (!pair.isEmpty()) {
                var parts = pair.split("=", 2);
                query.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
            }
        }
        var body = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"))
                ? new GZIPInputStream(exchange.getRequestBody())
                : exchange.getRequestBody();
        return new Request(exchange.getRequestMethod(), exchange.getRequestURI().getPath(), query, JSON.readTree(body));
    }

    private static boolean isSigned(String authorization) {
        try {
            var parts =
                    String.valueOf(authorization).replaceFirst("^Bearer ", "").split("\\.", -1);
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initVerify(KEY.getPublic());
            signature.update((parts[0] + "." + parts[1]).getBytes(UTF_8));
            return signature.verify(Base64.getUrlDecoder().decode(parts[2]))
                    && new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8).contains("auth/compute");
        } catch (GeneralSecurityException | RuntimeException malformed) {
            return false;
        }
    }

    private static KeyPair newKey() {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(1024); // Quick to create and to sign with.
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
