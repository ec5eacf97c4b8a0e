package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.engine.TestTier;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
class SecretWorldsTest {
    private static final List<String> FRAMEWORKS = List.of("secret-plain", "secret-hosted", "secret-grouped");

    static IntStream seeds() {
        return IntStream.rangeClosed(1, TestTier.seeds(1, 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldStartTasksOnlyOnceTheirRoleHasTheSecret(int seed) {
        // given
        var cluster = new SimCluster(seed, 3)
                .keepRunning("secret-plain", "run")
                .keepRunning("secret-hosted", KeepRunning.IN_EXECUTOR)
                .keepRunning("secret-grouped", KeepRunning.IN_GROUP)
                .withFollower()
                .boot();
        cluster.run(Duration.ofSeconds(10));
        setSecret(cluster, new Role("other"));
        cluster.master().operate(ticket -> new Command.RotateSecretKey(ticket, "new"), () -> {});
        cluster.runUntil(
                "the key is rotated",
                Duration.ofMinutes(1),
                () -> cluster.master().image().decided().secretKey().isPresent());
        runWithFaults(cluster);
        assertThat(cluster.agents()).allMatch(agent -> agent.host().running().isEmpty());

        // when
        setSecret(cluster, Role.DEFAULT);
        runWithFaults(cluster);
        FRAMEWORKS.forEach(name -> cluster.want(name, 3));
        // A stall of the registry that was set before the faults ended can delay the requests.
        cluster.runUntil(
                "the requests are confirmed",
                Duration.ofMinutes(1),
                () -> FRAMEWORKS.stream().allMatch(name -> cluster.confirmed(name) == 3));
        cluster.converge(Duration.ofMinutes(30));

        // then
        assertThat(cluster.master()
                        .image()
                        .decided()
                        .secrets()
                        .get(new SecretId(Role.DEFAULT, KeepRunning.SECRET))
                        .keyId())
                .isEqualTo("new");
        assertThat(FRAMEWORKS).allMatch(name -> cluster.running(name) == 3);
    }

    private static void runWithFaults(SimCluster cluster) {
        var weather = new Weather(cluster);
        weather.blow(Duration.ofMillis(100), Duration.ofSeconds(30));
        for (int round = 0; round < 10; round++) {
            FRAMEWORKS.forEach(name -> cluster.want(name, 1 + cluster.world().below(4)));
            cluster.run(Duration.ofSeconds(10));
        }
        weather.calm();
        cluster.run(Duration.ofSeconds(400));
    }

    private static void setSecret(SimCluster cluster, Role role) {
        var secret = new StoredSecret(
                new SecretId(role, KeepRunning.SECRET),
                cluster.master()
                        .image()
                        .decided()
                        .secretKey()
                        .map(RotatedKey::id)
                        .orElse("key"),
                Blob.utf8("value"),
                cluster.world().now());
        cluster.master().operate(ticket -> new Command.SetSecret(ticket, secret, Optional.empty()), () -> {});
        cluster.runUntil(
                "the secret is stored",
                Duration.ofMinutes(1),
                () -> cluster.master().image().decided().secrets().containsKey(secret.id()));
    }
}
