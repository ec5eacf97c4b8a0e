package io.moorage.benchmarks.frameworks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.cli.client.Authorities;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** A tab of headless Chromium, driven through the DevTools protocol, because Playwright would add Node.js to this jar. */
public final class BrowserTab implements AutoCloseable, WebSocket.Listener {
    private static final long TIMEOUT_SECONDS = 60;
    private static final String LISTENING = "DevTools listening on ";
    private static final List<String> FLAGS = List.of(
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            "--window-size=1280,900",
            "--remote-debugging-port=0",
            "about:blank");

    /** Resolves to the time since the navigation began, once a frame with the element has been painted, or else to the page's text. */
    private static final String SHOWN = """
        new Promise(done => (function check() {
          if (performance.now() > 30000) return done(document.body.innerText);
          requestAnimationFrame(document.querySelector('SELECTOR') ? () => setTimeout(() => done(performance.now())) : check);
        })())""";

    private final Process process;
    private final WebSocket socket;
    private final StringBuilder partial = new StringBuilder();
    private final Map<Integer, CompletableFuture<JsonNode>> replies = new ConcurrentHashMap<>();
    private final Map<String, Long> wireBytesByRequest = new ConcurrentHashMap<>();
    private final AtomicLong decodedBytes = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private String session = "";
    private int lastId;

    /** The bytes received, as sent with headers and after decompression, and the number of error responses. */
    public record Traffic(long wireBytes, long decodedBytes, long errors) {}

    public BrowserTab(HttpClient client, String executable, BenchMaster master) {
        var command = new ArrayList<>(
                List.of(executable, "--user-data-dir=" + master.folder().resolve("browser")));
        if (master.endpoint().tls().isPresent()) {
            // Chromium then accepts certificates of the cluster's CA.
            command.add("--ignore-certificate-errors-spki-list="
                    + new Authorities(master.invocation())
                            .known().stream()
                                    .map(hex -> Base64.getEncoder()
                                            .encodeToString(HexFormat.of().parseHex(hex)))
                                    .collect(Collectors.joining(",")));
        }
        command.addAll(FLAGS);
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException absent) {
            throw FailedException.refused(
                    "Cannot start the browser.", absent.toString(), "Install Chromium, or set --browser.");
        }
        try {
            socket = await(client.newWebSocketBuilder().buildAsync(address(process), this), "connect");
            var target = call("Target.createTarget", Json.object().put("url", "about:blank"));
            session = call(
                            "Target.attachToTarget",
                            Json.object().put("flatten", true).set("targetId", target.path("targetId")))
                    .path("sessionId")
                    .asText();
            call("Network.enable", Json.object());
            master.endpoint().token().ifPresent(this::signIn);
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    private void signIn(String token) {
        var script =
                "if (location.protocol === 'https:') sessionStorage.setItem('moorage.token', '%s')".formatted(token);
        call("Page.enable", Json.object());
        call("Page.addScriptToEvaluateOnNewDocument", Json.object().put("source", script));
    }

    private static URI address(Process process) {
        var address = new CompletableFuture<URI>();
        Thread.ofPlatform().daemon().start(() -> {
            try (var output = new Scanner(process.getInputStream(), StandardCharsets.UTF_8)) {
                output.findAll(LISTENING + "(\\S+)").forEach(match -> address.complete(URI.create(match.group(1))));
            }
            address.completeExceptionally(new IOException("It exited without opening a DevTools port."));
        });
        return await(address, "start");
    }

    /** Loads a page with an empty cache, and returns the time until an element is on the screen. */
    public Duration open(String url, String selector) {
        blank();
        call("Network.clearBrowserCache", Json.object());
        call("Page.navigate", Json.object().put("url", url));
        var shown = call(
                "Runtime.evaluate",
                Json.object().put("awaitPromise", true).put("expression", SHOWN.replace("SELECTOR", selector)));
        if (!shown.at("/result/value").isNumber()) {
            throw FailedException.refused(
                    "%s shows no rows.".formatted(url),
                    "The page reads: %.1000s".formatted(shown.at("/result/value")),
                    "Rerun with --data and check the master's log.");
        }
        return Duration.ofMillis(shown.requiredAt("/result/value").asLong());
    }

    public void blank() {
        call("Page.navigate", Json.object().put("url", "about:blank"));
    }

    /** Returns what the open page receives during a period. */
    public Traffic watch(Duration period) throws InterruptedException {
        wireBytesByRequest.clear();
        decodedBytes.set(0);
        errors.set(0);
        Thread.sleep(period);
        return new Traffic(
                wireBytesByRequest.values().stream().mapToLong(Long::longValue).sum(),
                decodedBytes.get(),
                errors.get());
    }

    private JsonNode call(String method, ObjectNode parameters) {
        var reply = new CompletableFuture<JsonNode>();
        replies.put(++lastId, reply);
        ObjectNode request =
                Json.object().put("id", lastId).put("method", method).set("params", parameters);
        if (!session.isEmpty()) {
            request.put("sessionId", session);
        }
        return await(socket.sendText(Json.compact(request), true).thenCompose(sent -> reply), "complete " + method);
    }

    private static <T> T await(CompletableFuture<T> result, String action) {
        try {
            return result.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException failed) {
            throw FailedException.refused(
                    "The browser did not %s.".formatted(action),
                    String.valueOf(failed.getCause()),
                    "Rerun with --data and check the master's log.");
        }
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
        partial.append(text);
        if (last) {
            receive(Json.read(partial.toString()));
            partial.setLength(0);
        }
        from.request(1);
        return CompletableFuture.completedStage(from);
    }

    private void receive(JsonNode message) {
        var reply = replies.remove(message.path("id").asInt());
        if (reply == null) {
            count(message.path("method").asText(), message.path("params"));
        } else if (message.has("error")) {
            reply.completeExceptionally(new IOException(message.path("error").toString()));
        } else {
            reply.complete(message.path("result"));
        }
    }

    /** A finished response reports its total. A stream never finishes, so chunks are counted too. */
    private void count(String event, JsonNode fields) {
        var request = fields.path("requestId").asText();
        long encoded = fields.path("encodedDataLength").asLong();
        switch (event) {
            case "Network.dataReceived" -> {
                wireBytesByRequest.merge(request, encoded, Long::sum);
                decodedBytes.addAndGet(fields.path("dataLength").asLong());
            }
            case "Network.loadingFinished" -> wireBytesByRequest.put(request, encoded);
            case "Network.responseReceived" ->
                errors.addAndGet(fields.at("/response/status").asInt() >= 400 ? 1 : 0);
            default -> {}
        }
    }

    @Override
    public void close() {
        var children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }
}
