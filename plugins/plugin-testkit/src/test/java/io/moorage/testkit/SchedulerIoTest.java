package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.Metric;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SchedulerIoTest {
    private final SchedulerHost host = new SchedulerHost(new Pools(), 1);

    @Test
    void shouldDeliverResponsesAndTimeouts() {
        host.request("GET", "/events", "");
        host.request("POST", Pools.PATH, "{'id':'a'}");
        host.request("POST", Pools.PATH, "{'id':'b'}");

        host.io().respond("a", 200, "pong");
        host.advance(Duration.ofSeconds(29));
        assertThat(host.io().lastStream().text()).endsWith("data: pong\n\n");
        host.advance(Duration.ofSeconds(1));
        assertThat(host.io().lastStream().text()).contains("TIMEOUT");
    }

    @Test
    void shouldPerformNothingOfALostBatch() {
        host.request("GET", "/events", "");
        host.loseNextBatch();
        host.request("POST", Pools.PATH, "{'id':'a'}");

        assertThat(host.io().requests()).isEmpty();
        assertThat(host.io().lastStream().text()).isEmpty();
        assertThat(host.io().lastStream().isOpen()).isFalse();
    }

    @Test
    void shouldDropAStalledClientAtTheLimit() {
        host.request("GET", "/events", "");
        host.io().lastStream().stall();
        for (int i = 0; i < 5; i++) {
            assertThat(host.io().metrics()).extracting(Metric::value).containsExactly(1.0);
            host.request("POST", Pools.PATH, "{'id':'a'}");
            host.io().respond("a", 200, "x".repeat(1_000_000));
        }
        assertThat(host.io().metrics()).extracting(Metric::value).containsExactly(0.0);
    }

    @Test
    void shouldRunThroughTheSimulatedMaster() {
        var cluster = SimulatedCluster.hosting(new Pools(), 1);
        cluster.settle();
        assertThat(cluster.get("/events").status()).isEqualTo(200);
        cluster.post(Pools.PATH, "{\"id\":\"a\"}");
        cluster.post(Pools.PATH, "{\"id\":\"b\"}");

        cluster.io().respond("a", 200, "pong");
        cluster.advance(Duration.ofSeconds(35));
        assertThat(cluster.io().lastStream().text()).containsSubsequence("pong", "TIMEOUT");

        cluster.restartMaster();
        cluster.settle();
        assertThat(cluster.io().lastStream().isOpen()).isFalse();
    }
}
