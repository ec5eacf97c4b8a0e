package io.moorage.discovery.traefik;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.discovery.catalog.FakeMasters;
import io.moorage.discovery.catalog.Poller;
import io.moorage.discovery.catalog.Registration;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.discovery.proxy.QueueRelay;
import io.moorage.testing.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test's own process stands for Traefik. */
class RelayedRoutesTest {
    private static final Scale SCALE = new Scale(1, 5, 60, true, 0, List.of());
    private static final InetSocketAddress ANY = new InetSocketAddress(0);
    private static final IngressSettings SETTINGS =
            new IngressSettings("traefik", Map.of(), ANY, ANY, Set.of(7000), Set.of(), Duration.ofSeconds(30), 80, 443);

    private final FakeMasters masters = new FakeMasters();
    private final Poller routes = new Poller("routes");
    private volatile long traefik = ProcessHandle.current().pid();
    private final QueueRelay relay = new QueueRelay(SETTINGS.drain(), () -> new OpenConnections(traefik)::owns);

    RelayedRoutesTest() {
        relay.start(new Registration(masters), masters, routes);
    }

    @AfterEach
    void close() {
        relay.close();
        routes.close();
    }

    private RouteTable publish(Scale scale, Service.Backend... backends) throws IOException {
        var route = new Service.HostRoute("a.test", "", "", "", false);
        var port = new Service.Port(
                7000,
                false,
                List.of(),
                List.of(),
                List.of(backends),
                List.of(route),
                List.of(),
                0,
                "",
                true,
                false,
                false,
                Service.Canary.NONE);
        var services = List.of(new Service("/a", List.of(port), List.of(), 0, List.of(), scale, false));
        return RelayedRoutes.of(RouteTable.of(services, SETTINGS), services, relay);
    }

    private static Socket connect(RouteTable.Target target) throws IOException {
        var backend = target.port().backends().getFirst();
        var socket = new Socket(backend.host(), backend.port());
        socket.setSoTimeout(20_000);
        return socket;
    }

    @Test
    void shouldWakeWithoutChangingTraefiksRoutesOrItsHeaders() throws IOException {
        var asleep = publish(SCALE);
        assertThat(asleep.targets()).extracting(RouteTable.Target::servesTcp).containsExactly(false, true);

        try (var instance = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var client = connect(asleep.targets().getFirst())) {
            instance.setSoTimeout(20_000);
            client.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: a.test\r\nX-Forwarded-For: 192.0.2.9\r\n\r\n".getBytes(ISO_8859_1));
            Await.until(
                    "the request waits", () -> masters.load().path("waiting").asInt() == 1);

            assertThat(publish(SCALE, new Service.Backend("one", "127.0.0.1", instance.getLocalPort())))
                    .isEqualTo(asleep);

            try (var accepted = instance.accept()) {
                var lines = new BufferedReader(new InputStreamReader(accepted.getInputStream(), ISO_8859_1)).lines();
                assertThat(lines.takeWhile(line -> !line.isEmpty()))
                        .containsExactly("GET / HTTP/1.1", "Host: a.test", "X-Forwarded-For: 192.0.2.9");
                publish(SCALE);
                assertThat(relay.lingering()).containsExactly("one");

                accepted.getOutputStream().write("HTTP/1.1 204 OK\r\n\r\n".getBytes(ISO_8859_1));
                var response = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1)).lines();
                assertThat(response.takeWhile(line -> !line.isEmpty()))
                        .as("only the relay knows the instance for a sticky cookie")
                        .anyMatch(line -> line.contains("=one."));
                assertThat(asleep.targets()).noneMatch(target -> target.port().sticky());
            }
        }
    }

    @Test
    void shouldCloseConnectionsOfOtherProcesses() throws IOException {
        traefik = ProcessHandle.current().parent().orElseThrow().pid();

        for (var target : publish(SCALE).targets()) {
            try (var client = connect(target)) {
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void shouldLeaveOrdinaryServicesToTraefik() throws IOException {
        var backend = new Service.Backend("one", "192.0.2.1", 80);

        assertThat(publish(Scale.NONE, backend).targets())
                .singleElement()
                .satisfies(target -> assertThat(target.port().backends()).containsExactly(backend));
    }

    @Test
    void shouldRelayTcpToAnInstanceOnLoopback() throws IOException {
        try (var instance = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            // given
            instance.setSoTimeout(20_000);
            var backend = new Service.Backend("one", "localhost", instance.getLocalPort());

            // when
            var targets = publish(Scale.NONE, backend).targets();

            // then
            assertThat(targets).extracting(RouteTable.Target::servesTcp).containsExactly(false, true);
            assertThat(targets.getFirst().port().backends()).containsExactly(backend);
            try (var client = connect(targets.getLast());
                    var accepted = instance.accept()) {
                assertThat(client.getPort()).isNotEqualTo(instance.getLocalPort());
                accepted.getOutputStream().write(7);
                assertThat(client.getInputStream().read()).isEqualTo(7);
            }
        }
    }
}
