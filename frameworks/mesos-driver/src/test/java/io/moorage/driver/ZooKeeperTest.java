package io.moorage.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.zookeeper.LocalZooKeeper;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.apache.mesos.MesosSchedulerDriver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZooKeeperTest extends DriverFixture {
    @TempDir
    private Path directory;

    private LocalZooKeeper zooKeeper;

    @BeforeEach
    void startZooKeeper() throws Exception {
        zooKeeper = new LocalZooKeeper(directory);
    }

    @AfterEach
    void stopZooKeeper() throws Exception {
        zooKeeper.close();
    }

    @Test
    void shouldLeaveAReplacedLeaderThatKeepsItsStreamOpen() throws Exception {
        var file = Files.writeString(directory.resolve("zk"), zooKeeper.address() + "\n");
        driver = new MesosSchedulerDriver(scheduler, FRAMEWORK, "file://" + file);
        var old = publish(1, false, port(master));
        register();

        try (var next = new FakeMaster();
                var node = publish(2, false, port(next))) {
            old.close();

            next.acceptSubscription();
            assertThat(callbacks.take()).startsWith("disconnected");
            assertThat(callbacks.take()).startsWith("reregistered");
        }
    }

    @Test
    void shouldNeverTurnTlsOffAgain() throws Exception {
        try (var masters = source(false, Map.of())) {
            try (var node = publish(1, true, 1)) {
                awaitEndpoints(masters, "https://127.0.0.1:1");
            }
            try (var node = publish(2, false, 2)) {
                awaitEndpoints(masters, "https://127.0.0.1:2", "https://127.0.0.1:1");
            }
        }
    }

    @Test
    void shouldSendACredentialInClearTextOnlyIfAllowed() throws Exception {
        var log = Logger.getLogger(ZooKeeperMasters.class.getName());
        var warnings = new CopyOnWriteArrayList<String>();
        log.setFilter(entry -> !warnings.add(entry.getMessage()));
        try (var node = publish(1, false, 1);
                var unset = source(true, Map.of());
                var off = source(true, Map.of("LIBPROCESS_SSL_ENABLED", "false"));
                var on = source(true, Map.of("LIBPROCESS_SSL_ENABLED", "true"))) {
            Await.until("a warning", () -> warnings.toString().contains("clear text"));
            assertThat(unset.endpoints()).isEmpty();
            awaitEndpoints(off, "http://127.0.0.1:1");
            awaitEndpoints(on, "https://127.0.0.1:1");
        } finally {
            log.setFilter(null);
        }
    }

    private MasterSource source(boolean hasCredential, Map<String, String> environment) throws Exception {
        var masters = MasterAddresses.source(zooKeeper.address(), hasCredential, environment);
        masters.start(replaced -> {});
        return masters;
    }

    private AutoCloseable publish(long term, boolean tls, int port) throws Exception {
        return zooKeeper.contend(LocalZooKeeper.node("a", term, tls, port));
    }

    private static int port(FakeMaster fake) {
        return Integer.parseInt(fake.address().substring(fake.address().lastIndexOf(':') + 1));
    }

    private static void awaitEndpoints(MasterSource masters, String... urls) {
        var expected = List.of(urls).stream()
                .map(url -> URI.create(url + "/api/v1/scheduler"))
                .toList();
        Await.until("the endpoints " + expected, masters::endpoints, expected::equals);
    }
}
