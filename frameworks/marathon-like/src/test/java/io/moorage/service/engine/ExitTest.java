package io.moorage.service.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.service.engine.stored.Exit;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExitTest {

    @ParameterizedTest
    @CsvSource({"Command exited with status 1, exited with code 1.", "Output is missing, code 1: Output is missing."})
    void shouldQuoteTheAgentOnlyIfThatAddsACause(String message, String ending) {
        var exit = new Exit(
                new TaskId("t"),
                Instant.EPOCH,
                new AgentId("a"),
                "h",
                TaskState.TASK_FAILED,
                Optional.of(new ExitStatus.Exited(1)),
                message,
                Instant.EPOCH,
                false);

        assertThat(exit.sentence()).endsWith(ending);
    }
}
