package io.moorage.discovery.dns;

import io.moorage.discovery.catalog.EventLoop;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** A DNS server on one UDP and TCP port. It responds with SERVFAIL until a master has responded once. */
public final class DnsServer implements AutoCloseable {
    private static final Duration POLL_PAUSE = Duration.ofMillis(500);
    private static final int IDLE_SECONDS = 10;
    private static final int CONNECTIONS_MAX = 256;
    private static final int LENGTH_BYTES = 2;

    private final EventLoop loop = new EventLoop();
    private final Poller poller = new Poller("DNS records");
    private final int port;
    private volatile Optional<ZoneSource> source = Optional.empty();
    private int connections;

    /** Opens the sockets; port 0 picks a free port. */
    public DnsServer(String host, int port) throws IOException {
        try {
            this.port = loop.call(() -> listen(host, port));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Starts to serve the cluster of these masters. Call it once. */
    public void follow(MasterApi masters) {
        var polled = new ZoneSource(masters);
        source = Optional.of(polled);
        poller.start(POLL_PAUSE, polled::poll);
    }

    public int port() {
        return port;
    }

    private Future<Integer> listen(String host, int wanted) {
        var udp = loop.vertx().createDatagramSocket(new DatagramSocketOptions().setIpV6(host.contains(":")));
        udp.handler(packet -> respond(packet.data(), false)
                .ifPresent(response -> udp.send(
                        response, packet.sender().port(), packet.sender().hostAddress())));
        return loop.vertx()
                .createNetServer(new NetServerOptions().setIdleTimeout(IDLE_SECONDS))
                .connectHandler(this::accept)
                .listen(wanted, host)
                .compose(tcp -> udp.listen(tcp.actualPort(), host).map(tcp.actualPort()));
    }

    private void accept(NetSocket socket) {
        if (connections == CONNECTIONS_MAX) {
            socket.close();
            return;
        }
        connections++;
        socket.closeHandler(closed -> connections--);
        readQuery(socket, RecordParser.newFixed(LENGTH_BYTES, socket).exceptionHandler(error -> socket.close()));
    }

    /** Reads one message with its length prefix (RFC 1035, section 4.2.2), and then the next. */
    private void readQuery(NetSocket socket, RecordParser parser) {
        parser.fixedSizeMode(LENGTH_BYTES);
        parser.handler(prefix -> {
            if (prefix.length() < LENGTH_BYTES || prefix.getUnsignedShort(0) == 0) {
                socket.close();
                return;
            }
            parser.fixedSizeMode(prefix.getUnsignedShort(0));
            parser.handler(query -> {
                respond(query, true)
                        .filter(response -> !socket.writeQueueFull())
                        .ifPresentOrElse(
                                response -> socket.write(Buffer.buffer()
                                        .appendUnsignedShort(response.length())
                                        .appendBuffer(response)),
                                socket::close);
                readQuery(socket, parser);
            });
        });
    }

    private Optional<Buffer> respond(Buffer query, boolean tcp) {
        return DnsResponder.respond(source.flatMap(ZoneSource::zone), query.getBytes(), tcp);
    }

    @Override
    public void close() {
        poller.close();
        loop.close();
    }
}
