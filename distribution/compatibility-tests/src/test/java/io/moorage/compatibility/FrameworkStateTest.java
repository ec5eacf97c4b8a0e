package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored records of the service, cron and batch frameworks. */
class FrameworkStateTest {
    private static final int SEEDS = 200;

    /** The second column matches what the record's key holds, or what is not stored. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            service-instance   ; .*lastFailureCause
            service-deployment ; ''
            service-group      ; ''
            service-history    ; ''
            cron-progress      ; ''
            cron-run           ; ''
            cron-wave          ; ''
            cron-instance      ; taskId|run.(job|due|mark|attempt)
            cron-history       ; ''
            batch-task         ; taskId|jobId|condition
            """)
    void shouldReadEveryValueAsItWasWritten(String name, String notStored) {
        var format = format(name);
        for (int seed = 0; seed < SEEDS; seed++) {
            var value = value(format, seed);

            assertThat((Object) format.decode(format.encode(value)))
                    .as("seed %d", seed)
                    .usingRecursiveComparison()
                    .ignoringFieldsMatchingRegexes(notStored.isEmpty() ? new String[0] : new String[] {notStored})
                    .isEqualTo(value);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "service-instance, taskId",
        "service-instance, host",
        "service-instance, ports",
        "service-instance, stopping",
        "service-deployment, steps",
        "service-group, enforceRole",
        "cron-progress, decidedUntil",
        "cron-run, due",
        "cron-instance, notBefore",
        "batch-task, ordinal"
    })
    void shouldRejectARecordWithoutARequiredField(String name, String field) {
        var format = format(name);
        var json = ((ObjectNode) format.tree(format.encode(value(format, 0)))).without(field);

        assertThatThrownBy(() -> format.decoder().decode(json.toString().getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'%s'", field);
    }

    private static Object value(Format<?> format, int seed) {
        return new RandomValues(seed, List.of(0, 0, 1, 9, 200), "", "/a/b").next(format.type());
    }

    private static Format<?> format(String name) {
        return Formats.all().stream()
                .filter(format -> format.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
