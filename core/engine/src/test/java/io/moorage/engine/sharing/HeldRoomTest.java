package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import io.moorage.link.ToAgent;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Work that may stop tasks goes before a hold, so what the hold keeps idle saves victims. */
class HeldRoomTest {
    private final Pool pool = new Pool(1, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(3)));

    @ParameterizedTest
    @CsvSource({"1, 0", "1.5, 1"})
    void shouldUseWhatIsHeldBeforePreempting(double cpus, int victims) {
        pool.priority("jobs", 0, true);
        pool.priority("large", -1, false);
        pool.batch("jobs").submit("small", 1, 3).limitedTo(100);
        pool.run(1);
        pool.batch("large").submit("large", 4, 1);
        pool.run(10);

        var web = pool.team("web");
        web.submit("web", cpus, 1);
        pool.run(10);

        assertThat(web.cpus()).isEqualTo(cpus);
        assertThat(pool.agents().getFirst().heard(ToAgent.Kill.class)).hasSize(victims);
    }
}
