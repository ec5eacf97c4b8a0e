package io.moorage.batch.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.batch.model.JobReader;
import io.moorage.batch.model.JobWriter;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobDefaultsTest {
    @ParameterizedTest
    @CsvSource({"0.2, 0.3", "0.3, 0.3", "0.3+0.4, 0.4", "0.4, 0.4", "0.5, 0.4"})
    void shouldKeepTheBehaviorOfAnEarlierReleasesGangWhenTheDefaultsChange(String first, String expected) {
        var stored = new TreeMap<String, Blob>();
        stored.put("job:j", Blob.utf8("""
                {"v":1,"definition":{"id":"j","command":"x","gang":true},"tag":"00000000","createdAt":0}"""));
        stored.put("stored:_s", Blob.utf8("""
                {"v":1,"definition":{"id":"s","command":"x","gang":true,"parameters":[]}}"""));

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
            assertThat(state.stored()
                            .recordedDefaults("s")
                            .map(ClusterDefaults::text)
                            .orElse("0.4"))
                    .isEqualTo(expected);
            assertThat(stored.keySet())
                    .as("the kinds of record that 0.3 reads")
                    .isSubsetOf("job:j", "course:j", "stored:_s");
        }
    }

    @Test
    void shouldStoreTheGangOfBatchRunWithADefinitionThatRelease04Reads() {
        var gang = JsonText.object().put("id", "j").put("command", "x").put("array", 2);
        gang.put("gang", true).put("outputsFrom", 0).putArray("outputs").add("ckpt");
        var asIn04 = JobWriter.write(JobReader.read(gang).orElseThrow());
        var definition = JobReader.read(gang.put("torchVariables", true).put("partialOutputs", true))
                .orElseThrow();

        var record = StateCodec.writeJob(new Job(definition, "00000000", Instant.EPOCH, Optional.empty()));

        assertThat(record.get("definition")).isEqualTo(asIn04);
        assertThat(StateCodec.readJob(record).definition()).isEqualTo(definition);
    }
}
