package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ConfigFile;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.codec.RecordCodec;
import io.moorage.link.LinkProtocol;
import java.time.Duration;
import java.util.HashSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ConfigFileWorldsTest {
    private static String files(String onChange) {
        return "'files':{'f':{'text':'{{range /db}}{{.host}}{{end}}','onChange':'%s'}}".formatted(onChange);
    }

    private static void rewriteFiles(SharedPool pool) {
        pool.cluster.agents().forEach(agent -> agent.host().running().forEach(agent::rewriteFiles));
    }

    @Test
    void shouldRestartOnceAfterABurstDespiteAFailoverAndAnAgentRestart() {
        // given
        var pool = new SharedPool(false);
        pool.app("w", "'instances':8,'cpus':0.5," + files("restart"));
        pool.await("w", 8, 10);
        var old = pool.tasks("w");
        for (int change = 0; change < 10; change++) {
            pool.run(5);
            rewriteFiles(pool);
        }
        assertThat(pool.tasks("w")).isEqualTo(old);

        // when the agents report while there is no master, and one of them restarts
        pool.cluster.master().kill();
        pool.run(15);
        pool.cluster.agents().getFirst().kill();
        pool.cluster.heal();

        // then
        var seen = new HashSet<String>();
        for (int step = 0; step < 600; step++) {
            pool.cluster.run(Duration.ofMillis(100));
            assertThat(pool.tasks("w")).hasSizeBetween(8, 10);
            seen.addAll(pool.tasks("w"));
        }
        assertThat(pool.tasks("w")).hasSize(8).doesNotContainAnyElementsOf(old);
        assertThat(seen).hasSize(16);
    }

    @Test
    void shouldReplaceAWholePodForOneContainer() {
        var pool = new SharedPool(false);
        pool.send(SharedPool.SERVICE, "POST", "/v2/pods", """
                {'id':'/p','containers':[{'name':'main','exec':{'command':{'shell':'run'}}},
                 {'name':'side','kind':'sidecar','exec':{'command':{'shell':'run'}},%s}]}""".formatted(files("restart")));
        pool.await("main", 1, 10);
        pool.run(1);
        var old = pool.tasks("main");

        rewriteFiles(pool);
        pool.run(45);

        assertThat(pool.tasks("main")).hasSize(1).isNotEqualTo(old);
        assertThat(pool.tasks("side")).hasSize(1);
    }

    @Test
    void shouldSignalAndKeepTheTask() {
        var pool = new SharedPool(false);
        pool.app("w", files("SIGUSR1"));
        pool.run(5);
        var old = pool.tasks("w");

        rewriteFiles(pool);
        pool.run(45);

        assertThat(pool.cluster.agents())
                .flatMap(agent -> agent.host().mainSignals())
                .containsExactly(10);
        assertThat(pool.tasks("w")).hasSize(1).isEqualTo(old);
    }

    @ParameterizedTest
    @EnumSource(names = {"CRON", "BATCH"})
    void shouldAcceptASignalButNoRestartForAJob(WorkloadApi api) {
        assertThat(api.submit(api.start(), 1, files("SIGHUP")).status()).isLessThan(300);
        assertThat(api.submit(api.start(), 1, files("restart")).body().toUtf8())
                .contains("Only a service can be restarted");
    }

    @Tag("full")
    @Tag("simulation")
    @ParameterizedTest
    @EnumSource(names = {"SERVICE", "BATCH"})
    void shouldLaunchAThousandTasksWithTheLargestFilesInSmallBatches(WorkloadApi api) {
        var host = api.start();
        host.addAgent("a", 1_000);
        var files = "'files':{'f':'%s'}".formatted("x".repeat(ConfigFile.LENGTH_MAX));
        assertThat(api.submit(host, 1_000, api == WorkloadApi.SERVICE ? "'ports':[]," + files : files)
                        .status())
                .isLessThan(300);
        long stored = host.putBytes();

        for (int round = 0; round < 50 && host.live().size() < 1_000; round++) {
            host.offer();
            long bytes = host.takeCalls().stream()
                    .filter(SchedulerCall.Accept.class::isInstance)
                    .mapToLong(RecordCodec::cborSize)
                    .sum();
            assertThat(bytes).isLessThan(LinkProtocol.FRAME_BYTES_MAX / 2);
        }

        assertThat(host.live()).hasSize(1_000);
        assertThat(host.putBytes() - stored)
                .as("the files are not stored again for each task")
                .isLessThan(2_000_000);
    }
}
