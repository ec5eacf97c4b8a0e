package io.moorage.discovery.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.discovery.catalog.Service;
import io.moorage.testing.Ports;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class UdpTest {
    private final List<DatagramSocket> sockets = new ArrayList<>();
    private ProxyFixture fixture;
    private InetSocketAddress published;
    private DatagramSocket instance;
    private DatagramSocket client;

    @BeforeEach
    void start() throws IOException {
        fixture = new ProxyFixture(TrustedClients.parse(List.of()), ProxyFixture.PATIENT);
        published = new InetSocketAddress(InetAddress.getLoopbackAddress(), fixture.tcpPort);
        instance = socket("127.0.0.1");
        client = socket("127.0.0.1");
        serve(List.of(), instance);
    }

    @AfterEach
    void stop() throws IOException {
        sockets.forEach(DatagramSocket::close);
        fixture.close();
    }

    @Test
    void shouldReturnWholeRepliesToTheirClientsFromThePublishedPort() throws IOException {
        var other = socket("127.0.0.1");
        var large = "x".repeat(60_000);
        send(client, large, published);
        var first = expect(instance, large);
        send(other, "b", published);
        var second = expect(instance, "b");

        send(instance, "to b", second);
        send(instance, large, first);
        send(instance, "again", first);

        assertThat(expect(other, "to b")).isEqualTo(published);
        expect(client, large);
        expect(client, "again");
    }

    @Test
    void shouldKeepAClientOnItsInstanceUntilThatIsWithdrawn() throws IOException {
        var next = socket("127.0.0.1");
        send(client, "1", published);
        var session = expect(instance, "1");

        serve(List.of(), next, instance);
        send(client, "2", published);
        assertThat(expect(instance, "2")).isEqualTo(session);

        serve(List.of(), next);
        send(client, "3", published);
        expect(next, "3");
    }

    @Test
    void shouldApplyTheAddressListAlsoToOpenSessions() throws IOException {
        send(client, "before", published);
        expect(instance, "before");

        serve(List.of("127.0.0.2"), instance);
        send(client, "excluded", published);
        send(socket("127.0.0.2"), "listed", published);

        expect(instance, "listed");
    }

    @Test
    void shouldReplaceTheSessionThatHasBeenSilentLongest() throws IOException {
        send(client, "silent", published);
        var silent = expect(instance, "silent");
        var active = socket("127.0.0.1");
        send(active, "active", published);
        var kept = expect(instance, "active");
        flood(UdpSessions.SESSIONS_MAX - 1);

        send(instance, "lost", silent);
        send(instance, "kept", kept);
        expect(active, "kept");
        send(client, "back", published);
        send(instance, "reply", expect(instance, "back"));
        expect(client, "reply");
    }

    @Test
    void shouldKeepTheSessionsOfAQuietServiceThroughAFloodAtAnother() throws IOException {
        var quiet = socket("127.0.0.1");
        var quietPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
        fixture.masters.serve(
                service("/dns", published.getPort(), List.of(), instance),
                service("/vpn", quietPort.getPort(), List.of(), quiet));
        fixture.proxy.poll();
        send(client, "hello", quietPort);
        var session = expect(quiet, "hello");

        flood(UdpSessions.SESSIONS_MAX + 1);

        send(quiet, "still there", session);
        expect(client, "still there");
    }

    @Test
    void shouldReplyFromEachAddressOfTheHostAndFollowTheirChanges() throws Exception {
        int port = Ports.free();
        var first = new InetSocketAddress(socket("127.0.0.2").getLocalAddress(), port);
        var added = new InetSocketAddress(socket("127.0.0.3").getLocalAddress(), port);
        var addresses = new CopyOnWriteArrayList<>(List.of(first.getAddress()));
        var config = ProxyFixture.config(Set.of(), TrustedClients.parse(List.of()), ProxyFixture.PATIENT);
        var routes = Routes.of(List.of(service("/dns", port, List.of(), instance)), config)
                .byUdpPort();
        var group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            var loop = group.next();
            var ports = new UdpPorts(loop, () -> Optional.of(addresses));
            for (var address : List.of(first, added)) {
                addresses.addIfAbsent(address.getAddress());
                loop.submit(() -> ports.match(routes)).get().forEach(CompletableFuture::join);

                send(client, "query", address);
                send(instance, "reply", expect(instance, "query"));
                assertThat(expect(client, "reply")).isEqualTo(address);
            }
        } finally {
            group.shutdownGracefully(0, 20, TimeUnit.SECONDS).get();
        }
    }

    @Test
    void shouldOpenAPortOnceItIsFree() throws IOException {
        var blocker = socket("127.0.0.1");
        published = (InetSocketAddress) blocker.getLocalSocketAddress();
        serve(List.of(), instance);
        blocker.close();

        fixture.proxy.poll();
        send(client, "now", published);

        expect(instance, "now");
    }

    private void flood(int clients) throws IOException {
        for (int i = 0; i < clients; i++) {
            try (var other =
                    new DatagramSocket(new InetSocketAddress("127.1.%d.%d".formatted(i / 200, i % 200 + 1), 0))) {
                send(other, "new", published);
                expect(instance, "new");
            }
        }
    }

    private void serve(List<String> allowed, DatagramSocket... instances) throws IOException {
        fixture.masters.serve(service("/dns", published.getPort(), allowed, instances));
        fixture.proxy.poll();
    }

    private static Service service(String id, int number, List<String> allowed, DatagramSocket... instances) {
        var backends = Stream.of(instances)
                .map(one -> new Service.Backend("key" + one.getLocalPort(), "127.0.0.1", one.getLocalPort()))
                .toList();
        var port = new Service.Port(number, false, List.of(), List.of(), backends, List.of(), allowed);
        return new Service(id, List.of(), List.of(), 0, List.of(port));
    }

    private DatagramSocket socket(String host) throws IOException {
        var socket = new DatagramSocket(new InetSocketAddress(host, 0));
        sockets.add(socket);
        socket.setSoTimeout(20_000);
        return socket;
    }

    private static void send(DatagramSocket from, String text, SocketAddress to) throws IOException {
        from.send(new DatagramPacket(text.getBytes(UTF_8), text.length(), to));
    }

    /** Returns the sender. */
    private static SocketAddress expect(DatagramSocket at, String text) throws IOException {
        var packet = new DatagramPacket(new byte[65_536], 65_536);
        at.receive(packet);
        assertThat(new String(packet.getData(), 0, packet.getLength(), UTF_8)).isEqualTo(text);
        return packet.getSocketAddress();
    }
}
