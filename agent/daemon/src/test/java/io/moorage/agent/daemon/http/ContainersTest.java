package io.moorage.agent.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ContainersTest {
    @Test
    void shouldCountASharedNetworkOnceAndReportNoCpuLimitIfAMemberHasNone() {
        SortedMap<String, Number> limited = new TreeMap<>(Map.of("net_rx_bytes", 7L, "threads", 2L, "cpus_limit", 0.5));
        SortedMap<String, Number> unlimited = new TreeMap<>(Map.of("net_rx_bytes", 7L, "threads", 3L));

        assertThat(Containers.total(List.of(limited, unlimited))).isEqualTo(Map.of("net_rx_bytes", 7L, "threads", 5L));
        assertThat(Containers.total(List.of(limited, limited))).containsEntry("cpus_limit", 1.0);
    }
}
