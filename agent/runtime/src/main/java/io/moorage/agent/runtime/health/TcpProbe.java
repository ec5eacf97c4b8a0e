package io.moorage.agent.runtime.health;

import io.moorage.agent.runtime.MarkedSockets;
import io.moorage.api.CheckStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Healthy when a connection opens. */
final class TcpProbe {
    private TcpProbe() {}

    /** Tries the hosts in turn. If none accepts a connection, the result is that of the first host. */
    static ProbeResult run(Stream<String> hosts, int port, Duration timeout, boolean ownPort) {
        var deadline = Deadline.in(timeout);
        var failure = Optional.<ProbeResult>empty();
        for (var each = hosts.iterator(); each.hasNext(); ) {
            var result = connect(each.next(), port, deadline, ownPort);
            if (result.works()) {
                return result;
            }
            failure = failure.or(() -> Optional.of(result));
        }
        return failure.orElseThrow();
    }

    private static ProbeResult connect(String host, int port, Deadline deadline, boolean ownPort) {
        try (var socket = new Socket()) {
            MarkedSockets.connect(socket, new InetSocketAddress(host, port), deadline.millisLeft(), ownPort);
            return result(Optional.of(true), Optional.empty());
        } catch (SocketTimeoutException e) {
            return result(Optional.empty(), problem(host, port, e));
        } catch (IOException e) {
            return result(Optional.of(false), problem(host, port, e));
        }
    }

    private static ProbeResult result(Optional<Boolean> succeeded, Optional<String> problem) {
        return new ProbeResult(new CheckStatus.Tcp(succeeded), problem);
    }

    private static Optional<String> problem(String host, int port, IOException e) {
        return Optional.of("Connection to %s failed: %s".formatted(ProbeHosts.authority(host, port), e.getMessage()));
    }
}
