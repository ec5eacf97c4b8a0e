package io.moorage.discovery.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.FakeMasters;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredPort;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredTask;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

class DnsTest {
    private final FakeMasters masters = new FakeMasters();
    private final ZoneSource source = new ZoneSource(masters);

    @BeforeEach
    void serve() throws IOException {
        masters.serve(new Service("/shop/web", List.of(), List.of(task("web.shop", "marathon", "192.0.2.7")), 0));
        masters.run(
                task("Broker_1", "My Kafka", "2001:db8::1"),
                task("web-shop", "marathon", "192.0.2.66"),
                task("web", "shop.marathon", "192.0.2.66"));
        source.poll();
    }

    @Test
    void shouldOmitAHiddenService() throws IOException {
        var tasks = List.of(task("web.shop", "marathon", "192.0.2.7"));
        masters.serve(new Service("/shop/web", List.of(), tasks, 0, List.of(), Scale.NONE, true));
        source.poll();

        assertThat(resolve("web-shop.marathon.mesos.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);
    }

    @ParameterizedTest
    @CsvSource({
        "web-shop.marathon, A, 192.0.2.7",
        "WEB.shop.Marathon, A, 192.0.2.7",
        "web-shop.marathon.slave, A, 192.0.2.1",
        "_web-shop._tcp.marathon, SRV, 0 1 80 web-shop-",
        "_http._web-shop._tcp.marathon, SRV, 0 1 80 web-shop-",
        "_web-shop._tcp.marathon.slave, SRV, 0 1 31000 web-shop-",
        "broker-1.mykafka, AAAA, 2001:db8:",
        "leader, A, 127.0.0.1",
        "master0, A, 127.0.0.1",
        "_leader._tcp, SRV, 0 1 5050 leader.mesos.",
        "slave, A, 192.0.2.1"
    })
    void shouldResolveTheNamesOfMesosDns(String name, String type, String data) throws IOException {
        var answers = resolve(name + ".mesos.", Type.value(type), false).getSection(Section.ANSWER);

        assertThat(answers).hasSize(1);
        assertThat(answers.getFirst().rdataToString()).startsWith(data);
    }

    @ParameterizedTest
    @CsvSource({
        "nope.marathon.mesos., NXDOMAIN",
        "web-shop.marathon.mesos., NOERROR",
        "_tcp.marathon.mesos., NOERROR",
        "example.com., REFUSED"
    })
    void shouldDistinguishMissingNamesFromMissingTypes(String name, String code) throws IOException {
        var response = resolve(name, Type.AAAA, false);

        assertThat(Rcode.string(response.getRcode())).isEqualTo(code);
        assertThat(response.getSection(Section.ANSWER)).isEmpty();
    }

    @Test
    void shouldLeaveANameWithTheOlderApp() throws IOException {
        // An app can lack its creation time.
        var old = Catalog.read(
                new JsonMapper()
                        .<ObjectNode>valueToTree(service("/shop/api", "api.shop", "192.0.2.7"))
                        .without("createdAt"),
                Service.class);
        masters.serve(old, new Service("/api-shop", List.of(), List.of(task("api-shop", "marathon", "192.0.2.8")), 1));
        source.poll();

        assertThat(addresses("api-shop.marathon", Type.A)).containsExactly("192.0.2.7");
        assertThat(addresses("_api-shop._tcp.marathon", Type.SRV)).containsExactly("192.0.2.7");
    }

    @Test
    void shouldAnswerASharedNameWithOneAppOnly() throws IOException {
        masters.serve(
                service("/shop/api", "api.shop", "192.0.2.7"),
                service("/api-shop", "api-shop", "192.0.2.8"),
                service("/a/b-c", "b-c.a", "192.0.2.9"),
                service("/c-a/b", "b.c-a", "192.0.2.10"));
        source.poll();

        assertThat(addresses("api-shop.marathon", Type.A)).containsExactly("192.0.2.8");
        assertThat(addresses("_api-shop._tcp.marathon", Type.SRV)).containsExactly("192.0.2.8");
        assertThat(addresses("_api.shop._tcp.marathon", Type.SRV)).containsExactly("192.0.2.7");
        assertThat(addresses("b-c-a.marathon", Type.A)).containsExactly("192.0.2.9");
        assertThat(addresses("b.c-a.marathon", Type.A)).containsExactly("192.0.2.10");
    }

    @Test
    void shouldShortenAnSrvNameThatDoesNotFitUnlessAnotherAppHasIt() throws IOException {
        var cut = "a".repeat(62);
        var longest = service("/" + cut + "b", cut + "b", "192.0.2.7");
        masters.serve(longest);
        source.poll();
        assertThat(addresses("_" + cut + "._tcp.marathon", Type.SRV)).containsExactly("192.0.2.7");
        assertThat(addresses("_http._" + cut + "._tcp.marathon", Type.SRV)).containsExactly("192.0.2.7");

        masters.serve(longest, service("/" + cut, cut, "192.0.2.8"));
        source.poll();

        assertThat(addresses("_" + cut + "._tcp.marathon", Type.SRV)).containsExactly("192.0.2.8");
        assertThat(addresses(cut + "b.marathon", Type.A)).containsExactly("192.0.2.7");
    }

    @Test
    void shouldKeepItsRecordsWhileNoMasterResponds() throws IOException {
        masters.stop();

        assertThatThrownBy(source::poll).isInstanceOf(IOException.class);
        var additional =
                resolve("_web-shop._tcp.marathon.mesos.", Type.SRV, false).getSection(Section.ADDITIONAL);
        assertThat(additional.getFirst().rdataToString()).isEqualTo("192.0.2.7");
    }

    @Test
    void shouldTruncateOverUdpAndLimitOverTcp() throws IOException {
        masters.serve(new Service(
                "/big",
                List.of(),
                IntStream.range(0, 600)
                        .mapToObj(i -> task("big", "marathon", "10.0.%d.%d".formatted(i / 256, i % 256)))
                        .toList(),
                0));
        source.poll();

        assertThat(resolve("big.marathon.mesos.", Type.A, false).getHeader().getFlag(Flags.TC))
                .isTrue();
        assertThat(resolve("big.marathon.mesos.", Type.A, true).getSection(Section.ANSWER))
                .hasSize(DnsResponder.RECORDS_MAX);
        assertThat(resolve("web-shop.marathon.mesos.", Type.A, false).getRcode())
                .isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void shouldIgnoreDamagedQueriesOrRespondValidly() throws IOException {
        for (int seed = 0; seed < 3_000; seed++) {
            var random = new SplittableRandom(seed);
            var packet = query("_web-shop._tcp.marathon.mesos.", Type.SRV).toWire();
            random.ints(2, 0, packet.length).forEach(at -> packet[at] = (byte) random.nextInt());

            var response = DnsResponder.respond(source.zone(), packet, false);

            if (response.isPresent()) {
                assertThat(new Message(response.get().getBytes()).getHeader().getFlag(Flags.QR))
                        .as("seed %d", seed)
                        .isTrue();
            }
        }
    }

    @Test
    void shouldFailQueriesOnBothTransportsUntilAMasterResponds() throws IOException {
        try (var server = new DnsServer("127.0.0.1", 0)) {
            var resolver = new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
            for (boolean tcp : List.of(false, true)) {
                resolver.setTCP(tcp);
                assertThat(resolver.send(query("leader.mesos.", Type.A)).getRcode())
                        .isEqualTo(Rcode.SERVFAIL);
            }
        }
    }

    private Message resolve(String name, int type, boolean tcp) throws IOException {
        return new Message(DnsResponder.respond(source.zone(), query(name, type).toWire(), tcp)
                .orElseThrow()
                .getBytes());
    }

    private List<String> addresses(String name, int type) throws IOException {
        return resolve(name + ".mesos.", type, true)
                .getSection(type == Type.SRV ? Section.ADDITIONAL : Section.ANSWER)
                .stream()
                .map(answer -> answer.rdataToString())
                .toList();
    }

    private static Service service(String id, String taskName, String ip) {
        return new Service(id, List.of(), List.of(task(taskName, "marathon", ip)), 0);
    }

    private static Message query(String name, int type) {
        return Message.newQuery(org.xbill.DNS.Record.newRecord(Name.fromConstantString(name), type, DClass.IN));
    }

    private static DiscoveredTask task(String name, String framework, String ip) {
        return new DiscoveredTask(
                name + ip,
                name,
                "c-A1",
                ip,
                List.of(31_000L),
                List.of(new DiscoveredPort("http", "tcp", 80)),
                framework);
    }
}
