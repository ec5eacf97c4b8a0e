package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ClusterId;
import io.moorage.registry.RegistryConfig.Member;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.MasterTrust;
import io.moorage.trust.PeerRole;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three masters over loopback, of which one has the secret of another cluster. */
@Tag("slow")
class RaftRegistryTlsTest {
    @TempDir
    private Path folder;

    private final ClusterId clusterId = new ClusterId(UUID.randomUUID().toString());
    private final List<Member> members = Stream.of("m1", "m2", "foreign")
            .map(name -> new Member(name, "127.0.0.1", Ports.free()))
            .toList();
    private final List<OneLife> lives = new ArrayList<>();

    private OneLife begin(String name, ClusterSecret secret) throws IOException {
        var trust = new MasterTrust(secret, List.of(), InstantSource.system());
        var life = OneLife.begin(RegistryConfig.among(folder.resolve(name), name, members, clusterId)
                .secured(Optional.of(new RegistryTls(trust.keys(), trust.trusting(PeerRole.MASTER)))));
        lives.add(life);
        return life;
    }

    @AfterEach
    void closeAll() {
        lives.parallelStream().forEach(OneLife::close);
    }

    @Test
    void shouldShareTheLogWithMastersOfTheClusterAlone() throws Exception {
        // given
        var secret = ClusterSecret.create(folder.resolve("secret"));
        var own = List.of(begin("m1", secret), begin("m2", secret));
        var foreign = begin("foreign", ClusterSecret.create(folder.resolve("other-secret")));
        Await.until("a member leads", () -> own.stream().anyMatch(life -> life.listener.leads()));
        var leader =
                own.stream().filter(life -> life.listener.leads()).findFirst().orElseThrow();

        // when
        leader.appendNumbers(0, 10);

        // then
        Await.until("ten commands are applied", () -> own.stream().allMatch(life -> life.image.size() == 10));
        assertThat(foreign.image.size()).isZero();
        assertThat(foreign.listener.leads()).isFalse();
    }
}
