package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.master.loop.FirstReads;
import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents that connect while a new leader's readers have their head start. {@link SecuredMasterTest} adds TLS. */
class HeadStartTest {
    private static RunningMaster master;
    private static FirstReads reads;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        master = RunningMaster.start(data, Map.of());
        reads = master.master.firstReads();
        reads.begin(Duration.ofHours(1), Duration.ofDays(1));
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    @Test
    void shouldRegisterAnAgentOnceTheReadsBeforeItHaveEnded() {
        // given
        var endRead = reads.add();
        var agent = CompletableFuture.supplyAsync(() -> register("host-1"), Thread::startVirtualThread);
        Await.eventually("the agent waits", () -> isAwaited(reads));
        var endLaterRead = reads.add();
        assertThat(agent).isNotDone();

        // when
        endRead.run();

        // then
        try {
            assertThat(agent).succeedsWithin(Await.TIMEOUT);
            agent.join().close();
        } finally {
            endLaterRead.run();
        }
    }

    @Test
    void shouldCountAReadOfTasksUntilItIsAnswered() {
        var before = reads.answered();

        assertThat(master.get("/state").statusCode()).isEqualTo(200);

        assertThat(reads.answered()).isNotSameAs(before).succeedsWithin(Await.TIMEOUT);
    }

    @Test
    void shouldNotHoldAgentsForAnOperatorStream() {
        try (var operator = MesosOperator.subscribe(master, Encoding.JSON)) {
            operator.through("SUBSCRIBED");

            register("host-2").close();
        }
    }

    private static FakeAgent register(String hostname) {
        return FakeAgent.registered(master.port(), hostname, Resources.of(1, 128, 10));
    }

    /** Returns whether a connection waits for the reads that have begun so far. */
    static boolean isAwaited(FirstReads reads) {
        return reads.answered().toCompletableFuture().getNumberOfDependents() > 0;
    }
}
