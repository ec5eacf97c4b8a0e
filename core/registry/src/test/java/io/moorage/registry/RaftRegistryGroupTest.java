package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ClusterId;
import io.moorage.engine.registry.AppendResult;
import io.moorage.registry.RegistryConfig.Member;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.grpc.metrics.GrpcServerMetrics;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three masters in one process, over loopback. */
@Tag("slow")
class RaftRegistryGroupTest {
    private static final int SNAPSHOT_ENTRIES = 20;

    @TempDir
    private Path folder;

    private final ClusterId clusterId = new ClusterId(UUID.randomUUID().toString());
    private final List<Member> members = Stream.of("m1", "m2", "m3")
            .map(name -> new Member(name, "127.0.0.1", Ports.free()))
            .toList();
    private final List<OneLife> lives = new ArrayList<>();

    private RegistryConfig config(String name) {
        return RegistryConfig.among(folder.resolve(name), name, members, clusterId)
                .snapshotAfter(SNAPSHOT_ENTRIES, Long.MAX_VALUE);
    }

    private OneLife begin(String name) throws IOException {
        var life = OneLife.begin(config(name));
        lives.add(life);
        return life;
    }

    private OneLife leader(List<OneLife> group) {
        Await.until("a member leads", () -> group.stream().anyMatch(life -> life.listener.leads()));
        return group.stream().filter(life -> life.listener.leads()).findFirst().orElseThrow();
    }

    private List<OneLife> beginAll() throws IOException {
        for (var member : members) {
            begin(member.name());
        }
        return List.copyOf(lives);
    }

    private static List<OneLife> without(List<OneLife> group, OneLife one) {
        return group.stream().filter(life -> life != one).toList();
    }

    @AfterEach
    void closeAll() {
        lives.parallelStream().forEach(OneLife::close);
    }

    @Test
    void shouldHaveTheSameImageOnEveryMaster() throws Exception {
        // given
        var group = beginAll();
        var leader = leader(group);

        // when
        leader.appendNumbers(0, 10);

        // then
        for (var life : group) {
            Await.until("ten commands are applied", () -> life.image.size() == 10);
            assertThat(life.image.history()).isEqualTo(leader.image.history());
            assertThat(life.registry.group().orElseThrow().view().clusterId()).isEqualTo(clusterId);
            assertThat(life.registry.status().leads()).isEqualTo(life == leader);
            assertThat(life.registry.group().orElseThrow().view().leader())
                    .isEqualTo(leader.registry.group().orElseThrow().view().leader());
        }
    }

    @Test
    void shouldAnswerNotLeaderOnAFollower() throws Exception {
        // given
        var group = beginAll();
        var leader = leader(group);
        var follower = without(group, leader).getFirst();

        // when
        var result = follower.append(leader.epoch(), new byte[1]);

        // then
        assertThat(result).isInstanceOf(AppendResult.NotLeader.class);
        assertThat(leader.image.size()).isZero();
    }

    @Test
    void shouldLeadInAHigherTermWithEverythingWhenTheLeaderIsGone() throws Exception {
        // given
        var group = beginAll();
        var old = leader(group);
        var oldEpoch = old.epoch();
        old.appendNumbers(0, 10);

        // when
        old.close();
        var next = leader(without(group, old));

        // then
        assertThat(next.epoch().term()).isGreaterThan(oldEpoch.term());
        assertThat(next.image.history()).isEqualTo(old.image.history()).hasSize(10);
        assertThat(next.append(oldEpoch, "stale".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(AppendResult.NotLeader.class);
        next.append("fresh");
        assertThat(next.texts()).hasSize(11).endsWith("fresh").doesNotContain("stale");
    }

    @Test
    void shouldHoldTheLeaseOnlyWhileAMajorityAnswers() throws Exception {
        // given
        var group = beginAll();
        var leader = leader(group);
        Await.until("the leader holds its lease", leader.registry::holdsLease);

        // when
        without(group, leader).forEach(OneLife::close);

        // then
        Await.until("the lease has expired", () -> !leader.registry.holdsLease());
        assertThat(group).filteredOn(life -> life.registry.holdsLease()).isEmpty();
    }

    @Test
    void shouldCatchUpFromASnapshotWhenTheLogIsPurged() throws Exception {
        // given: a second leader, so that the segment of the first is closed and purged
        var group = beginAll();
        var old = leader(group);
        var name =
                old.registry.group().orElseThrow().view().leader().orElseThrow().name();
        old.appendNumbers(0, 2 * SNAPSHOT_ENTRIES);
        old.close();
        var next = leader(without(group, old));
        next.appendNumbers(2 * SNAPSHOT_ENTRIES, 4 * SNAPSHOT_ENTRIES);

        // when: the first comes back with nothing
        erase(folder.resolve(name));
        var back = begin(name);

        // then
        Await.until("the member has caught up", () -> back.image.size() == next.image.size());
        assertThat(back.image.restored()).isPositive();
        assertThat(back.image.history()).isEqualTo(next.image.history());
        next.append("after");
        Await.until("the last command is applied", () -> back.texts().contains("after"));
        assertThat(back.listener.failure()).isEmpty();
    }

    /** Large commands fill a segment, which is purged, so the follower needs a snapshot. */
    @ParameterizedTest
    @ValueSource(ints = {10, 500_000})
    void shouldRefillAWipedFollowerWithoutANewWrite(int commandBytes) throws Exception {
        // given
        var group = beginAll();
        var leader = leader(group);
        int commands = SNAPSHOT_ENTRIES + 5;
        for (int i = 0; i < commands; i++) {
            leader.append("x".repeat(commandBytes));
        }
        var follower = without(group, leader).getFirst();
        var name = members.get(group.indexOf(follower)).name();
        Await.until("all commands are applied", () -> follower.image.size() == commands);
        follower.close();
        erase(folder.resolve(name));

        // when
        var back = begin(name);
        Await.until("the member has caught up", back.registry::caughtUp);

        // then: it has everything and can form a majority
        assertThat(back.image.size()).isEqualTo(commands);
        leader.close();
        var next = leader(without(without(lives, leader), follower));
        next.append("after");
        assertThat(next.image.size()).isEqualTo(commands + 1);
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldSendASnapshotOnlyOnceAStoppedFollowerIsBackAndLeaveItsMembershipAlone() throws Exception {
        // given
        var group = beginAll();
        var leader = leader(group);
        var follower = without(group, leader).getFirst();
        var name = members.get(group.indexOf(follower)).name();
        leader.append("first");
        Await.until("the command is applied", () -> follower.image.size() == 1);
        follower.close();
        var membership = folder.resolve(name).resolve(clusterId.value()).resolve("current/raft-meta.conf");
        var stored = Files.readAllBytes(membership);
        Await.until(
                "the follower is silent",
                () -> leader.registry.status().silences().get(name).toMillis() > RaftSettings.ELECTION_MILLIS_MIN);

        // when: large commands fill a segment, which is purged
        for (int i = 0; i < SNAPSHOT_ENTRIES + 5; i++) {
            leader.append("x".repeat(500_000));
        }
        long retries = count(GrpcServerMetrics.RATIS_GRPC_METRICS_REQUEST_RETRY_COUNT);
        Await.until(
                "the leader has tried the follower again",
                () -> count(GrpcServerMetrics.RATIS_GRPC_METRICS_REQUEST_RETRY_COUNT) > retries + 8);
        long sentWhileStopped = count(GrpcServerMetrics.RATIS_GRPC_INSTALL_SNAPSHOT_COUNT);
        var back = begin(name);
        Await.until("the member has caught up", () -> back.image.size() == leader.image.size());

        // then
        assertThat(sentWhileStopped).isZero();
        assertThat(count(GrpcServerMetrics.RATIS_GRPC_INSTALL_SNAPSHOT_COUNT)).isPositive();
        // Ratis stores a snapshot's membership without its term.
        assertThat(membership).hasBinaryContent(stored);
    }

    /** Sums one of Ratis' counters over this group. */
    private long count(String counter) {
        var group = RaftGroupId.valueOf(UUID.fromString(clusterId.value())).toString();
        return MetricRegistries.global().getMetricRegistries().stream()
                .filter(metrics -> metrics.getMetricRegistryInfo().getPrefix().contains(group))
                .mapToLong(metrics -> metrics.counter(counter).getCount())
                .sum();
    }

    @Test
    void shouldWaitOutThePreviousLeaseAfterAnEarlyElection() throws Exception {
        var group = beginAll();
        var old = leader(group);
        old.append("before");
        long start = System.nanoTime();

        old.registry.group().orElseThrow().handOver();
        var next = leader(without(group, old));
        Await.until("the leader holds its lease", next.registry::holdsLease);

        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isGreaterThan(Duration.ofMillis(RaftSettings.LEASE_MILLIS));
        assertThat(old.registry.holdsLease()).isFalse();
        assertThat(next.texts()).containsExactly("before");
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldGrowASingleMemberAndRememberTheGroupAfterARestart() throws Exception {
        // given
        var single = RegistryConfig.alone(folder.resolve("m1"), "master", "127.0.0.1", Ports.free())
                .snapshotAfter(SNAPSHOT_ENTRIES, Long.MAX_VALUE);
        var first = OneLife.begin(single);
        lives.add(first);
        leader(lives).appendNumbers(0, 30);
        var id = first.registry.group().orElseThrow().view().clusterId();
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> first.registry.moveTo(new Member("m1", "127.0.0.1", taken.getLocalPort())))
                    .hasMessageContaining("already in use");
        }
        Await.until("the leader holds its lease", first.registry::holdsLease);

        // when
        first.registry.moveTo(members.getFirst());
        Await.until("the leader holds its lease", first.registry::holdsLease);
        for (int i = 1; i < 3; i++) {
            lives.add(OneLife.begin(
                    RegistryConfig.joining(folder.resolve(members.get(i).name()), members.get(i), Optional.of(id))));
            first.registry.group().orElseThrow().setMembers(members.subList(0, i), members.subList(0, i + 1));
        }
        first.close();
        leader(without(lives, first)).append("after");
        var back = OneLife.begin(single);
        lives.add(back);

        // then
        Await.until("all commands are applied", () -> back.image.size() == 31);
        assertThat(back.registry.group().orElseThrow().view().clusterId()).isEqualTo(id);
        assertThat(back.registry.group().orElseThrow().view().members()).hasSameElementsAs(members);
        assertThat(first.listener.failure()).isEmpty();
    }

    private static void erase(Path dir) throws IOException {
        try (var files = Files.walk(dir)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
