package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Five services in room for three, under random load, updates, crashes and failovers. */
@Tag("simulation")
class RandomRequestsTest extends RequestScenario {
    private static final List<String> IDS = List.of("a", "b", "c", "d", "e");
    private static final String QUICK =
            "'scale':{'min':0,'max':2,'concurrency':2,'idle':'6s','downAfter':'3s'},'update':{'warmup':'0s','healthyFor':'1s','timeout':'never','failures':0},'backoff':{'max':'2s'}";

    static LongStream seeds() {
        return LongStream.range(0, Boolean.getBoolean("moorage.test.full") ? 60 : 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepTheMaximumServeEveryServiceAndEndAsleep(long seed) {
        var random = new Random(seed);
        IDS.forEach(id -> submit(id, id + ":0", QUICK));
        for (int step = 1; step <= 50; step++) {
            var id = IDS.get(random.nextInt(IDS.size()));
            switch (random.nextInt(12)) {
                case 0 -> host.restart();
                case 1 -> send("PUT", KIND + "?force=true", definition(id, model(id + ":" + step, QUICK)), 200);
                case 2 ->
                    host.live().stream()
                            .findFirst()
                            .ifPresent(task -> host.update(task.info().taskId(), TaskState.TASK_FAILED));
                case 3 -> lingering = random.nextBoolean() ? "" : String.join(",", keys(id));
                case 4, 5, 6 -> load(id, random.nextInt(3), random.nextInt(20));
                default -> load(id, 0, 0);
            }
            pass(1);
            if (host.get("/v2/deployments").isEmpty()) {
                IDS.forEach(each -> assertThat(host.live().stream()
                                .filter(task -> task.info().name().equals(each)))
                        .hasSizeLessThanOrEqualTo(2));
            }
        }
        lingering = "";
        IDS.forEach(id -> load(id, 0, 0));

        for (var id : IDS) {
            load(id, 0, 1);
            for (int second = 0; second < 20 && keys(id).isEmpty(); second++) {
                pass(1);
            }
            assertThat(keys(id)).as("%s: %s", id, state(id)).isNotEmpty();
            load(id, 0, 0);
        }
        pass(16);

        assertThat(host.live()).isEmpty();
        assertThat(host.get("/v2/deployments")).isEmpty();
    }
}
