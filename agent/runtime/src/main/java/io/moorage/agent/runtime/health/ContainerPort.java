package io.moorage.agent.runtime.health;

import io.moorage.agent.runtime.MarkedSockets;
import io.moorage.api.ContainerInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A TCP port in a container's own network. Docker's proxy accepts connections to a published port while nothing listens in
 * the container, so a connection to the host port proves nothing.
 *
 * @param pid of a process in the container; 0 if unknown
 */
record ContainerPort(String ip, int port, long pid) {
    private static final Duration DIRECT_TIMEOUT = Duration.ofMillis(200);

    /** How long a proxy may take to close a connection that the container has refused. */
    private static final Duration PROXY_CLOSE_MAX = Duration.ofSeconds(1);

    private static final Duration SECOND_ATTEMPT = Duration.ofMillis(5);

    private static final String LISTEN = "0A";

    /** 127.0.0.0/8, also mapped to IPv6, and ::1, as a little-endian kernel prints them. */
    private static final Pattern LOOPBACK = Pattern.compile("(0{16}FFFF0000)?\\p{XDigit}{6}7F|0{24}01000000");

    /** Returns the port that a probe of {@code checked} reaches; empty in the host's network. */
    static Optional<ContainerPort> of(ContainerConfig container, String ip, int checked, long pid) {
        int port = container.portMappings().stream()
                .filter(mapping ->
                        mapping.hostPort() == checked && !mapping.protocol().equalsIgnoreCase("udp"))
                .map(ContainerInfo.PortMapping::containerPort)
                .findFirst()
                .orElse(checked);
        return ip.isEmpty() ? Optional.empty() : Optional.of(new ContainerPort(ip, port, pid));
    }

    /**
     * Returns whether the container accepts connections. Its address may be unreachable, as with rootless Docker; then
     * a connection through the published port must stay open.
     */
    boolean listens(String publishedHost, int publishedPort) {
        if (acceptsDirectly()) {
            return true;
        }
        try (var socket = new Socket()) {
            int millis = (int) PROXY_CLOSE_MAX.toMillis();
            MarkedSockets.connect(socket, new InetSocketAddress(publishedHost, publishedPort), millis, true);
            // The program may have opened its port between the two connections.
            return sendsWithin(socket, SECOND_ATTEMPT)
                    .or(() -> Optional.of(true).filter(any -> acceptsDirectly()))
                    .or(() -> sendsWithin(socket, PROXY_CLOSE_MAX))
                    .orElse(true);
        } catch (IOException e) {
            return false;
        }
    }

    private boolean acceptsDirectly() {
        return TcpProbe.run(Stream.of(ip), port, DIRECT_TIMEOUT, true).works();
    }

    /** Returns true if the peer sends a byte, false if it closes, and nothing if it stays silent. */
    private static Optional<Boolean> sendsWithin(Socket socket, Duration timeout) {
        try {
            socket.setSoTimeout((int) timeout.toMillis());
            return Optional.of(socket.getInputStream().read() >= 0);
        } catch (SocketTimeoutException stillOpen) {
            return Optional.empty();
        } catch (IOException closed) {
            return Optional.of(false);
        }
    }

    /** Replaces the cause of a failed probe if the program listens only on the container's loopback interface. */
    ProbeResult explain(ProbeResult result) {
        if (result.works() || pid == 0) {
            return result;
        }
        var suffix = ":%04X".formatted(port);
        var addresses = Stream.of("tcp", "tcp6")
                .flatMap(this::sockets)
                .map(line -> line.strip().split("\\s+", 5))
                .filter(fields -> fields.length > 3 && fields[3].equals(LISTEN) && fields[1].endsWith(suffix))
                .map(fields -> fields[1].substring(0, fields[1].length() - suffix.length()))
                .toList();
        return addresses.isEmpty() || !addresses.stream().allMatch(LOOPBACK.asMatchPredicate())
                ? result
                : new ProbeResult(
                        result.found(),
                        Optional.of(
                                "The program listens on port %d only at localhost, which no client outside its container can reach. Listen on 0.0.0.0 instead."
                                        .formatted(port)));
    }

    private Stream<String> sockets(String table) {
        try (var lines = Files.lines(Path.of("/proc", Long.toString(pid), "net", table))) {
            return lines.filter(line -> line.contains(" " + LISTEN + " ")).toList().stream();
        } catch (IOException | UncheckedIOException e) {
            return Stream.empty();
        }
    }
}
