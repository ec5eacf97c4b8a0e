package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.OfferConstraints;
import io.moorage.api.demand.AgentChoice;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any of an engine's tasks can make up the minimum that it keeps through a turn. */
@Tag("slow")
class TurnMinimumTest {
    private final Pool pool = new Pool(2, EngineConfig.DEFAULT);

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldKeepTheMinimumOnAnAgentThatTheJobCannotUse(int agent) {
        pool.weight("ray", 10);
        var ray = pool.team("ray");
        ray.submit("workers", 1, 8).elasticAbove(4);
        pool.run(2);

        var only = List.of(pool.agents().get(agent).id());
        var job = pool.batch("batch")
                .submit("large", 4, 1)
                .on(new AgentChoice(OfferConstraints.NONE, only, List.of(), 1, List.of()))
                .running(60);
        pool.run(140);

        assertThat(job.starts()).hasSize(1);
        assertThat(ray.cpus()).isEqualTo(4);
    }
}
