package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SecretUpdateWorldsTest {
    private static final SecretId ID = new SecretId(Role.DEFAULT, "db");
    private static final String FILE = "'files':{'f':'{{secret s}}'}";
    private static final String VARIABLE = "'env':{'PW':{'secret':'s'}}";

    private static String secret(String onChange) {
        return "'secrets':{'s':{'source':'db','onChange':'%s'}},".formatted(onChange);
    }

    private static void set(SharedPool pool, String value) {
        var secret = new StoredSecret(
                ID, "key", Blob.utf8(value), pool.cluster.world().now());
        pool.cluster.master().operate(ticket -> new Command.SetSecret(ticket, secret, Optional.empty()), () -> {});
        pool.cluster.runUntil(
                "the secret is stored",
                Duration.ofMinutes(1),
                () -> Optional.ofNullable(pool.cluster
                                .master()
                                .image()
                                .decided()
                                .secrets()
                                .get(ID))
                        .filter(stored -> stored.ciphertext().equals(secret.ciphertext()))
                        .isPresent());
    }

    private static List<String> values(SharedPool pool) {
        return pool.cluster.agents().stream()
                .flatMap(agent -> agent.host().running().stream().flatMap(task -> agent.followedValues(task).stream()))
                .map(Blob::toUtf8)
                .toList();
    }

    private static List<Integer> signals(SharedPool pool) {
        return pool.cluster.agents().stream()
                .flatMap(agent -> agent.host().mainSignals().stream())
                .toList();
    }

    @Test
    void shouldReachEveryFollowerOnceDespiteAFailoverAndAgentRestarts() {
        // given
        var pool = new SharedPool(false);
        pool.run(5);
        set(pool, "old");
        pool.app("signalled", "'role':'*','cpus':0.1," + secret("SIGUSR1") + FILE);
        pool.app("rewritten", "'role':'*','cpus':0.1," + secret("nothing") + FILE);
        pool.app("restarted", "'role':'*','cpus':0.1,'instances':2," + secret("restart") + VARIABLE);
        pool.app("unchanged", "'role':'*','cpus':0.1,'secrets':{'s':{'source':'db'}}," + VARIABLE);
        pool.await("restarted", 2, 10);
        pool.run(40);
        var restarted = pool.tasks("restarted");
        Supplier<List<String>> others = () -> Stream.of("signalled", "rewritten", "unchanged")
                .flatMap(name -> pool.tasks(name).stream())
                .toList();
        var kept = others.get();

        // when the value stays the same
        set(pool, "old");
        pool.run(30);

        // then
        assertThat(signals(pool)).isEmpty();
        assertThat(pool.tasks("restarted")).isEqualTo(restarted);

        // when it changes while the agents are down, and the leader fails
        pool.cluster.agents().forEach(SimAgent::kill);
        set(pool, "new");
        pool.cluster.master().kill();
        pool.cluster.heal();
        pool.run(120);

        // then
        assertThat(values(pool)).containsExactly("new", "new", "new", "new");
        assertThat(signals(pool)).containsExactly(10);
        assertThat(pool.tasks("restarted")).hasSize(2).doesNotContainAnyElementsOf(restarted);

        // when it is removed
        restarted = pool.tasks("restarted");
        pool.cluster.master().operate(ticket -> new Command.RemoveSecret(ticket, ID), () -> {});
        pool.run(90);

        // then
        assertThat(pool.cluster.master().image().decided().secrets()).isEmpty();
        assertThat(signals(pool)).hasSize(1);
        assertThat(pool.tasks("restarted")).isEqualTo(restarted);
        assertThat(others.get()).hasSize(3).isEqualTo(kept);
    }

    @Test
    void shouldReplaceAPod() {
        var pool = new SharedPool(false);
        pool.run(5);
        set(pool, "old");
        pool.send(SharedPool.SERVICE, "POST", "/v2/pods", """
                {'id':'/p','role':'*',%s'containers':[{'name':'main','exec':{'command':{'shell':'run'}}},
                 {'name':'side','exec':{'command':{'shell':'run'}},'environment':{'PW':{'secret':'s'}}}]}""".formatted(secret("restart")));
        pool.await("side", 1, 10);
        pool.run(1);
        var old = pool.tasks("main");

        set(pool, "new");
        pool.run(60);

        assertThat(pool.tasks("main")).hasSize(1).isNotEqualTo(old);
        assertThat(values(pool)).containsExactly("new");
    }

    @ParameterizedTest
    @EnumSource(names = {"CRON", "BATCH"})
    void shouldAcceptASignalButNoRestartForAJob(WorkloadApi api) {
        assertThat(api.submit(api.start(), 1, secret("SIGHUP") + FILE).status()).isLessThan(300);
        assertThat(api.submit(api.start(), 1, secret("restart") + FILE).body().toUtf8())
                .contains("Only a service can be restarted");
    }
}
