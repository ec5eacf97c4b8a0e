package io.moorage.batch.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobDefaultsTest {
    @ParameterizedTest
    @CsvSource({"0.2, 0.3", "0.3, 0.3", "0.3+0.4, 0.4", "0.4, 0.4", "0.5, 0.4"})
    void shouldKeepTheBehaviorOfAnEarlierReleasesGangWhenTheDefaultsChange(String first, String expected) {
        var stored = new TreeMap<String, Blob>();
        stored.put("job:j", Blob.utf8("""
                {"v":1,"definition":{"id":"j","command":"x","gang":true},"tag":"00000000","createdAt":0}"""));

        for (var defaults : new String[] {first, "0.5"}) {
            var state = StateLoader.load(stored);
            state.use(ClusterDefaults.parse(defaults).orElseThrow());
            var turn = new Turn(Instant.EPOCH, 0);
            state.flush(turn);
            for (var call : turn.toBatch().calls()) {
                if (call instanceof SchedulerCall.Put put) {
                    stored.put(put.key(), put.value());
                }
            }

            assertThat(state.quarantine().errors()).isEmpty();
            assertThat(state.defaults().of(state.job("j").orElseThrow()).text()).isEqualTo(expected);
        }
    }
}
