package io.moorage.discovery.traefik;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Traefik as a child process, with its log and its API on loopback. Its static settings are environment variables. */
final class TraefikProcess implements AutoCloseable {
    static final String HTTP = "web";
    static final String HTTPS = "websecure";
    static final String API = "moorage";

    private static final JsonMapper JSON = new JsonMapper();
    private static final String ACME_FAILURE = "Unable to obtain ACME certificate";
    private static final int API_TIMEOUT_MILLIS = 3_000;
    private static final int EXIT_SECONDS = 15;

    private final IngressSettings settings;
    private final String key;
    private final int apiPort;
    private final Process process;
    private final CompletableFuture<String> ended = new CompletableFuture<>();

    /** @param acmeFailures receives the host name and the cause of each failed order */
    TraefikProcess(
            IngressSettings settings,
            String endpoint,
            String key,
            PrintStream log,
            BiConsumer<String, String> acmeFailures)
            throws IOException {
        this.settings = settings;
        this.key = key;
        try (var socket = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            apiPort = socket.getLocalPort();
        }
        var builder = new ProcessBuilder(settings.program()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment(endpoint));
        process = builder.start();
        Thread.ofPlatform().daemon().name("traefik-log").start(() -> copyLog(log, acmeFailures));
    }

    static String entryPoint(int servicePort) {
        return "port" + servicePort;
    }

    long pid() {
        return process.pid();
    }

    /** Completes with a message once Traefik has exited and its log is copied. */
    CompletableFuture<String> ended() {
        return ended;
    }

    /** Returns the number of the configuration that Traefik runs, or 0 if it runs none or does not respond. */
    long version() {
        try {
            var connection = get("/api/version");
            connection.getInputStream().close();
            return connection.getHeaderFieldLong(DynamicConfig.VERSION_HEADER, 0);
        } catch (IOException notReady) {
            return 0;
        }
    }

    /** Returns the names in Traefik's unexpired certificates. */
    Set<String> certifiedNames() throws IOException {
        var names = new HashSet<String>();
        try (var in = get("/api/certificates?per_page=1000000").getInputStream()) {
            JSON.readTree(in)
                    .valueStream()
                    .filter(certificate -> !certificate.path("status").asText().equals("expired"))
                    .forEach(certificate -> certificate.path("sans").forEach(name -> names.add(name.asText())));
        }
        return names;
    }

    private HttpURLConnection get(String path) throws IOException {
        var connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + apiPort + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(API_TIMEOUT_MILLIS);
        connection.setReadTimeout(API_TIMEOUT_MILLIS);
        connection.setRequestProperty("Authorization", key);
        return connection;
    }

    private Map<String, String> environment(String endpoint) {
        var defaults = new HashMap<String, String>();
        defaults.put("GLOBAL_CHECKNEWVERSION", "false");
        defaults.put("GLOBAL_SENDANONYMOUSUSAGE", "false");
        defaults.put("API_DASHBOARD", "false");
        var fixed = new HashMap<String, String>();
        fixed.put("LOG_FORMAT", "json");
        fixed.put("PROVIDERS_PROVIDERSTHROTTLEDURATION", "100ms");
        fixed.put("PROVIDERS_HTTP_ENDPOINT", endpoint);
        fixed.put("PROVIDERS_HTTP_HEADERS_AUTHORIZATION", key);
        fixed.put("PROVIDERS_HTTP_POLLINTERVAL", "50ms");
        fixed.put("PROVIDERS_HTTP_POLLTIMEOUT", 4 * ConfigEndpoint.HOLD_MILLIS + "ms");
        fixed.put(setting(HTTP, "ASDEFAULT"), "true");
        if (settings.takesChallenges()) {
            // Otherwise no router could come before Traefik's own. DynamicConfig gives it the remaining challenges.
            fixed.put(setting(HTTP, "ALLOWACMEBYPASS"), "true");
        }
        defaults.put("SERVERSTRANSPORT_FORWARDINGTIMEOUTS_DIALTIMEOUT", "2s");
        // So that an open connection shows that an instance is in use.
        fixed.put("SERVERSTRANSPORT_FORWARDINGTIMEOUTS_IDLECONNTIMEOUT", "1s");
        var addresses = new HashMap<String, String>();
        var host = settings.http().getHostString();
        addresses.put(HTTP, IngressSettings.authority(host, settings.http().getPort()));
        addresses.put(
                HTTPS,
                IngressSettings.authority(
                        settings.https().getHostString(), settings.https().getPort()));
        settings.servicePorts().forEach(port -> addresses.put(entryPoint(port), IngressSettings.authority(host, port)));
        addresses.forEach((name, address) -> {
            fixed.put(setting(name, "ADDRESS"), address);
            defaults.put(
                    setting(name, "TRANSPORT_LIFECYCLE_GRACETIMEOUT"),
                    settings.drain().toSeconds() + "s");
        });
        fixed.put(setting(API, "ADDRESS"), "127.0.0.1:" + apiPort);
        fixed.put(setting(API, "OBSERVABILITY_ACCESSLOGS"), "false");

        var environment = new HashMap<>(settings.environment());
        environment.remove("MOOR_TOKEN");
        defaults.forEach((name, value) -> environment.putIfAbsent("TRAEFIK_" + name, value));
        fixed.forEach((name, value) -> environment.put("TRAEFIK_" + name, value));
        return environment;
    }

    private static String setting(String entryPoint, String name) {
        return "ENTRYPOINTS_" + entryPoint.toUpperCase(Locale.ROOT) + "_" + name;
    }

    private void copyLog(PrintStream log, BiConsumer<String, String> acmeFailures) {
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                log.println(line);
                if (line.contains(ACME_FAILURE)) {
                    readFailure(line, acmeFailures);
                }
            }
        } catch (IOException e) {
            log.println("Cannot read Traefik's log: " + e.getMessage());
            process.destroy();
        }
        ended.complete("Traefik has exited with code %d. Its log is above."
                .formatted(process.onExit().join().exitValue()));
    }

    /** Traefik's API does not show why an order failed. */
    private static void readFailure(String line, BiConsumer<String, String> acmeFailures) {
        try {
            var json = JSON.readTree(line);
            if (json.path("message").asText().startsWith(ACME_FAILURE)) {
                var cause =
                        json.path("error").asText().replaceAll("[^!-~]+", " ").replaceAll("[\"\\\\]", "'");
                json.path("domains").forEach(host -> acmeFailures.accept(host.asText(), cause));
            }
        } catch (JsonProcessingException e) {
            // A client has put the words into a line of the access log.
        }
    }

    /** Lets requests in progress finish, up to the drain timeout. */
    @Override
    public void close() {
        // Process.destroy would also close the pipe of the log, and Traefik would die of its next line.
        process.toHandle().destroy();
        process.onExit()
                .completeOnTimeout(process, settings.drain().toSeconds() + EXIT_SECONDS, TimeUnit.SECONDS)
                .join()
                .toHandle()
                .destroyForcibly();
    }
}
