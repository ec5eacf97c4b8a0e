package io.moorage.server.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.MasterAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostAddressTest {
    private static final String HEADER = "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU";
    private static final Map<String, List<String>> HOST =
            Map.of("docker0", List.of("172.17.0.1"), "eth0", List.of("10.0.0.5"), "wlan0", List.of("192.168.1.9"));

    private static String route(String device, int metric, String mask) {
        return "%s\t00000000\t0100000A\t0003\t0\t0\t%d\t%s\t0".formatted(device, metric, mask);
    }

    @Test
    void shouldPreferTheCheapestDefaultRoute() {
        assertThat(HostAddress.candidates(
                        HOST,
                        List.of(
                                HEADER,
                                route("docker0", 0, "0000FFFF"),
                                route("wlan0", 600, "00000000"),
                                route("eth0", 100, "00000000"))))
                .containsExactly("10.0.0.5");
    }

    @Test
    void shouldListTheRealInterfacesWithoutAUsableDefaultRoute() {
        assertThat(HostAddress.candidates(HOST, List.of(HEADER))).containsExactly("10.0.0.5", "192.168.1.9");
        assertThat(HostAddress.candidates(HOST, List.of(HEADER, route("dummy0", 0, "00000000"))))
                .hasSize(2);
    }

    @Test
    void shouldNeverReturnLoopback() {
        assertThat(HostAddress.towards(List.of(new MasterAddress("127.0.1.1", 5050))))
                .isEmpty();
    }
}
