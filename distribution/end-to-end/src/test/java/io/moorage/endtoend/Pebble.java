package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Pebble, a test server for ACME, with a DNS server that resolves every name to one ingress. Give the masters
 * {@link #masterFlags}, and use host names such as {@code shop.test}. Tests need the tag {@code pebble}.
 */
final class Pebble implements AutoCloseable {
    private final List<String> inside;
    private final Path directory;
    private final String address;
    private final int ingressPort;
    private final int port = Ports.free();
    private final int managementPort = Ports.free();
    private final int dnsPort = Ports.free();
    private final int dnsManagementPort = Ports.free();
    private final MoorProcess dns;
    private String dnsServer = "127.0.0.1:" + dnsPort;
    private MoorProcess server;

    /**
     * Starts both servers.
     *
     * @param address the IPv4 address on which Pebble listens
     * @param ingress the IPv4 address and HTTP port to which it sends challenges
     * @param lifetime that of the certificates that it issues
     */
    Pebble(Path directory, String address, InetSocketAddress ingress, Duration lifetime) throws IOException {
        this(List.of(), directory, address, ingress, lifetime);
    }

    /** Starts both servers through a command such as {@code nsenter}. */
    Pebble(List<String> inside, Path directory, String address, InetSocketAddress ingress, Duration lifetime)
            throws IOException {
        this.inside = inside;
        this.directory = Files.createDirectories(directory);
        this.address = address;
        ingressPort = ingress.getPort();
        run(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=pebble -addext subjectAltName=IP:%s -keyout pebble.key -out pebble.pem"
                        .formatted(address));
        dns = launch(
                "dns",
                "pebble-challtestsrv -defaultIPv4 %s -defaultIPv6 '' -dns01 127.0.0.1:%d -management 127.0.0.1:%d -http01 '' -https01 '' -tlsalpn01 ''"
                        .formatted(ingress.getHostString(), dnsPort, dnsManagementPort));
        try {
            restart(lifetime);
        } catch (IOException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Starts Pebble again at the same address. It then has no accounts and a new root, which {@link #roots} gains. */
    void restart(Duration lifetime) throws IOException {
        stop();
        Files.writeString(directory.resolve("pebble.json"), """
                {"pebble": {"listenAddress": "%s:%d", "managementListenAddress": "%s:%d", "certificate": "pebble.pem",
                  "privateKey": "pebble.key", "httpPort": %d, "certificateValidityPeriod": %d}}
                """.formatted(
                        address, port, address, managementPort, ingressPort, lifetime.toSeconds()));
        server = launch(
                "pebble",
                "env PEBBLE_VA_NOSLEEP=1 PEBBLE_AUTHZREUSE=0 pebble -config pebble.json -dnsserver " + dnsServer);
        curl("--cacert pebble.pem https://%s:%d/roots/0 >>roots.pem".formatted(address, managementPort));
    }

    /** Sends Pebble's DNS queries to another server, as {@code ADDRESS:PORT}, after the next {@link #restart}. */
    void useDnsServer(String other) {
        dnsServer = other;
    }

    /** Begins an outage, which {@link #restart} ends. */
    void stop() {
        if (server != null) {
            server.killHard();
        }
    }

    String directoryUrl() {
        return "https://%s:%d/dir".formatted(address, port);
    }

    /** Returns the certificate of Pebble's own port. */
    Path authority() {
        return directory.resolve("pebble.pem");
    }

    /** Returns the PEM file that clients of the routes must trust. */
    Path roots() {
        return directory.resolve("roots.pem");
    }

    List<String> masterFlags() {
        return List.of(
                "--acme-directory", directoryUrl(), "--acme-ca", authority().toString());
    }

    /** Sends the challenges of one host name to another address, on the same port. */
    void resolve(String host, String ingressAddress) throws IOException {
        curl("-d '{\"host\": \"%s\", \"addresses\": [\"%s\"]}' 127.0.0.1:%d/add-a"
                .formatted(host, ingressAddress, dnsManagementPort));
    }

    String log() {
        return server.output();
    }

    private void curl(String arguments) throws IOException {
        run("curl -fsS --noproxy '*' --retry 50 --retry-delay 1 --retry-connrefused " + arguments);
    }

    private void run(String command) throws IOException {
        var process = launch("commands", command);
        assertThat(process.exitCode()).as(process::output).isZero();
    }

    private MoorProcess launch(String name, String command) throws IOException {
        return new MoorProcess(
                directory,
                directory,
                name,
                Stream.concat(inside.stream(), Stream.of("sh", "-c", "cd && exec " + command))
                        .toList());
    }

    @Override
    public void close() {
        stop();
        dns.killHard();
    }
}
