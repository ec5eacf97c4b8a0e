package io.moorage.framework.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Turn;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.state.StoredJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RecordLoaderTest {
    private static final RecordKey<String> JOB = RecordKey.ofText("job:");
    private static final RecordKey<String> COURSE = RecordKey.ofText("course:");
    private static final String VALID = "{'v':1,'name':'x'}";

    private final StateWriter writer = new StateWriter();
    private final Quarantine quarantine = new Quarantine(writer, 1);
    private final List<String> loaded = new ArrayList<>();

    @Test
    void shouldLoadKindsInTheGivenOrderAndRecordsInTheOrderOfTheirKeys() {
        load(Map.of("course:a", VALID, "job:b", VALID, "job:a", VALID));

        assertThat(loaded).containsExactly("job a x", "job b x", "course a");
        assertThat(quarantine.errors()).isEmpty();
    }

    @Test
    void shouldQuarantineUnreadableAndUnknownRecordsAndLoadTheOthers() {
        load(Map.of("job:a", "{'v':1}", "job:b", VALID, "jobs", VALID));

        assertThat(loaded).containsExactly("job b x");
        assertThat(quarantine.errors()).isEqualTo(Map.of("job:a", "'name' is missing", "jobs", "unknown record key"));
    }

    @Test
    void shouldStopAtAnUnknownRecordWithANewerVersion() {
        assertThatThrownBy(() -> load(Map.of("later:a", "{'v':2}")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Record 'later:a' has version 2");
    }

    @Test
    void shouldDiscardOnlyUnreadableRecords() {
        load(Map.of("job:a", "{", "job:b", VALID));

        quarantine.discard("job:a");
        quarantine.discard("job:b");

        var turn = new Turn(Instant.EPOCH, 0);
        writer.flush(turn);
        assertThat(turn.toBatch().calls()).containsExactly(new SchedulerCall.Delete("job:a"));
        assertThat(quarantine.errors()).isEmpty();
    }

    private void load(Map<String, String> records) {
        var stored = new TreeMap<String, Blob>();
        records.forEach((key, json) -> stored.put(key, Blob.utf8(json.replace('\'', '"'))));
        new RecordLoader(stored, quarantine)
                .json(JOB, (id, json) -> loaded.add("job %s %s".formatted(id, StoredJson.text(json, "name"))))
                .bytes(COURSE, (id, value) -> loaded.add("course " + id))
                .quarantineOthers();
    }
}
