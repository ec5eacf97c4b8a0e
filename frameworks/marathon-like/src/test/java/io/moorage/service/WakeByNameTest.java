package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.HealthCheck;
import io.moorage.api.discovery.ConnectionQueue;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceAddresses.Port;
import io.moorage.api.discovery.ServiceConnections;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the framework does with the connections that agents count. */
class WakeByNameTest extends RequestScenario {
    private static final AgentId CLIENTS = new AgentId("clients");

    private Port port() {
        return Objects.requireNonNull(host.addresses().get("/web")).ports().getFirst();
    }

    private void count(int open, int waiting, List<Address> inUse) {
        host.countConnections(CLIENTS, new ServiceConnections("/web", open, waiting, open + waiting, 0, inUse));
    }

    private void keepOpen(int seconds, int open, List<Address> inUse) {
        for (int i = 0; i < seconds; i++) {
            count(open, 0, inUse);
            pass(1);
        }
    }

    /** Returns the addresses of two instances with one connection each, of which one has been withdrawn. */
    private List<Address> scaleDownUnderConnections() {
        deploy("web");
        keepOpen(3, 8, port().addresses());
        var both = port().addresses();
        keepOpen(15, 2, both);
        assertThat(both).hasSize(2);
        assertThat(port().addresses()).hasSize(1);
        return both;
    }

    @Test
    void shouldPublishASleepingServiceWithItsQueueAndWakeItForAConnection() {
        submit("web", "web", SCALE.replace("'min':0", "'min':0,'wait':'45s','queue':7"));
        pass(60);
        assertThat(host.live()).isEmpty();
        assertThat(port().stablePorts()).contains(8080);
        assertThat(port().queue()).contains(new ConnectionQueue(45, 7));

        count(0, 1, List.of());
        host.offer();

        assertThat(host.live().getFirst().info().healthChecks())
                .extracting(HealthCheck::startInterval)
                .containsExactly(Optional.of(Duration.ofMillis(10)));
    }

    @Test
    void shouldLeaveOtherServicesAsTheyWere() {
        submit("web", "web", "'instances':1");
        pass(3);

        assertThat(port().queue()).isEmpty();
        assertThat(host.live().getFirst().info().healthChecks())
                .extracting(HealthCheck::startInterval)
                .containsExactly(Optional.empty());
    }

    @Test
    void shouldStayAwakeForConnectionsThatEndBetweenTwoCounts() {
        deploy("web");
        for (int i = 0; i < 5; i++) {
            host.countConnections(CLIENTS, new ServiceConnections("/web", 0, 0, 1, 1, List.of()));
            pass(20);
        }

        assertThat(asleep("web")).isFalse();
        pass(25);
        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldKillAScaledDownInstanceOnlyAfterItsLastConnection() {
        var both = scaleDownUnderConnections();

        keepOpen(400, 2, both);
        assertThat(running("web")).hasSize(2);

        keepOpen(3, 1, port().addresses());
        assertThat(running("web")).hasSize(1);
    }

    @Test
    void shouldKeepAConnectionThroughAFailoverAndAWhileOfSilence() {
        var both = scaleDownUnderConnections();

        host.restart();
        register();
        keepOpen(20, 2, both);
        pass(100);
        assertThat(running("web")).hasSize(2);

        pass(25);
        assertThat(host.live()).isEmpty();
    }
}
