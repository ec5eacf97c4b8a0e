package io.moorage.cli.workload.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReuseAdviceTest {
    /** Fifty tasks finish each second. */
    @ParameterizedTest
    @CsvSource({"8,command,1", "100,command,0", "8,reuse,0", "8,outputs,0"})
    void shouldSuggestReuseOnceForShortTasksThatCanHaveIt(int active, String field, int suggestions) {
        var printed = new ArrayList<String>();
        var advice = new ReuseAdvice(printed::add);

        for (int second = 0; second < 10; second++) {
            var json = Json.object().put("tasks", 1_000).put("live", active).put("succeeded", 50 * second);
            json.putObject("definition").put(field, true);
            advice.observe(new BatchJob(null, json), Duration.ofSeconds(second));
        }

        assertThat(printed).hasSize(suggestions);
    }
}
