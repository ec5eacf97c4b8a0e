package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerTest {
    @ParameterizedTest
    @CsvSource({"unreachable, REFUSED", "disconnected, UNREACHABLE"})
    void shouldNotBlameTheMasterForAMissingAgent(String state, ExitCode code) {
        var body = "{\"message\": \"The host is unreachable.\", \"agentState\": \"%s\"}".formatted(state);
        var answer = new Answer("GET /", 503, Json.read(body), body);

        assertThatExceptionOfType(FailedException.class)
                .isThrownBy(() -> answer.orFail("Cannot read stdout.", ""))
                .satisfies(failed -> {
                    assertThat(failed.why()).isEqualTo("The host is unreachable.");
                    assertThat(failed.exitCode()).isEqualTo(code);
                });
    }
}
