package io.moorage.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Publishers and detectors with a real ZooKeeper server, and without Netty on the class path. */
class PublicationTest {
    private static final String FIRST = LocalZooKeeper.node("a", 1, false, 1001);
    private static final String SECOND = LocalZooKeeper.node("a", 2, false, 1002);

    private final List<AutoCloseable> clients = new ArrayList<>();
    private final List<String> detected = new CopyOnWriteArrayList<>();
    private Duration sessionTimeout = Duration.ofMinutes(1);
    private LocalZooKeeper zooKeeper;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        zooKeeper = new LocalZooKeeper(directory);
    }

    @AfterEach
    void stop() throws Exception {
        for (var client : clients) {
            client.close();
        }
        zooKeeper.close();
    }

    @Test
    void shouldReplaceALeaderThatStillBelievesItLeads() {
        detector();
        var old = publish(zooKeeper.address(), FIRST);
        awaitNodes(FIRST);
        assertThat(zooKeeper.names()).containsExactly("json.info_0000000000");
        Await.until("the first leader", () -> !detected.isEmpty());

        var next = publish(zooKeeper.address(), SECOND);
        awaitNodes(SECOND);
        Await.until("both leaders", () -> detected.equals(List.of("127.0.0.1:1001", "127.0.0.1:1002")));
        old.close();
        assertThat(zooKeeper.names()).containsExactly("json.info_0000000001");

        next.withdraw();
        awaitNodes();
    }

    @Test
    void shouldWaitForMesosAndWarnIfItReturns() throws Exception {
        var mesos = zooKeeper.contend(LocalZooKeeper.MESOS_NODE);
        var publisher = publish(zooKeeper.address(), FIRST);
        awaitProblem(publisher, "a Mesos master (node 'json.info_0000000000') holds the path");
        var detector = detector();
        assertThatThrownBy(() -> detector.await(Await.TIMEOUT)).hasMessageContaining("a Mesos master");
        assertThat(zooKeeper.contents()).containsExactly(LocalZooKeeper.MESOS_NODE);

        mesos.close();
        awaitNodes(FIRST);
        Await.until("no problem", () -> publisher.problem().isEmpty());

        clients.add(zooKeeper.contend(LocalZooKeeper.MESOS_NODE));
        awaitProblem(publisher, "at the next failover");
        assertThat(zooKeeper.contents()).containsExactly(FIRST, LocalZooKeeper.MESOS_NODE);
    }

    @Test
    void shouldLetEveryoneReadButOnlyTheOwnerWrite() throws Exception {
        publish(zooKeeper.address("ann:hidden"), FIRST);

        assertThat(detector().await(Await.TIMEOUT).authority()).isEqualTo("127.0.0.1:1001");
        for (var suffix : List.of("", "/json.info_0000000000")) {
            assertThat(zooKeeper.acl(suffix))
                    .map(acl -> acl.getId().getScheme() + " " + acl.getPerms())
                    .containsExactly("world " + ZooDefs.Perms.READ, "digest " + ZooDefs.Perms.ALL);
        }
        var stranger = publish(zooKeeper.address("ann:other-secret"), SECOND);
        assertThat(awaitProblem(stranger, "denies access")).doesNotContain("other-secret");
        assertThat(zooKeeper.contents()).containsExactly(FIRST);
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldRecoverFromExpiryRestartsAndLostData() throws Exception {
        sessionTimeout = Duration.ofSeconds(4);
        zooKeeper.stop();
        var publisher = publish(zooKeeper.address(), FIRST);
        var detector = detector();
        awaitProblem(publisher, "no ZooKeeper server responds");
        zooKeeper.start();
        awaitNodes(FIRST);

        var before = zooKeeper.names();
        zooKeeper.expireSessions();
        Await.until("a new node", zooKeeper::names, names -> names.size() == 1 && !names.equals(before));
        var leader = detector.await(Await.TIMEOUT).authority();

        zooKeeper.stop();
        awaitProblem(publisher, "no ZooKeeper server responds");
        assertThat(detector.await(Duration.ZERO).authority()).isEqualTo(leader);
        zooKeeper.start();
        Await.until("no problem", () -> publisher.problem().isEmpty());
        awaitNodes(FIRST);

        zooKeeper.stop();
        zooKeeper.deleteData();
        zooKeeper.start();
        awaitNodes(FIRST);
        publisher.publish(() -> SECOND);
        Await.until("the second leader", () -> detected.contains("127.0.0.1:1002"));
    }

    private LeaderPublisher publish(String address, String node) {
        var publisher = new LeaderPublisher(ZooKeeperAddress.parse(address), sessionTimeout).start();
        clients.add(publisher);
        publisher.publish(() -> node);
        return publisher;
    }

    private LeaderDetector detector() {
        var detector = new LeaderDetector(
                ZooKeeperAddress.parse(zooKeeper.address()),
                sessionTimeout,
                leader -> detected.add(leader.authority()),
                problem -> {});
        clients.add(detector);
        return detector.start();
    }

    private void awaitNodes(String... contents) {
        Await.until("the nodes " + List.of(contents), zooKeeper::contents, List.of(contents)::equals);
    }

    private static String awaitProblem(LeaderPublisher publisher, String text) {
        return Await.until(text, () -> publisher.problem().orElse(""), problem -> problem.contains(text));
    }
}
