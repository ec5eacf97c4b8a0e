package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchRunVerbTest {
    private static final String ROOT = "/moorage/v1/batch";

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"batch run -- true, 300", "batch run --unreachable-timeout 5 -- true, 5"})
    void shouldLimitTheWaitForAnUnreachableAgent(String command, int seconds) throws IOException {
        try (var master = new FakeMaster()) {
            // given a task that the framework has given up
            master.answer("POST " + ROOT, 201, "{\"id\":\"run\",\"definition\":{\"cpus\":0.1,\"mem\":1}}")
                    .answer("GET " + ROOT, 200, "{\"frameworkId\":\"fw-2\"}")
                    .answer("GET " + ROOT + "/run/results", 200, """
                            {"results":[{"index":0,"outcome":"unknown","taskId":"run.0","agentId":"dead"}]}""")
                    .answer("GET " + ROOT + "/run", 200, """
                            {"id":"run","lastFailures":[{"sentence":"Agent 'dead' is unreachable."}]}""")
                    .answer("DELETE " + ROOT + "/run", 200, "{}");

            // when
            var result = Terminal.at(master, home).run(command.split(" ", -1));

            // then
            assertThat(result.exitCode()).as(result.errors()).isEqualTo(125);
            assertThat(result.errors()).contains("Agent 'dead' is unreachable.");
            assertThat(Json.read(master.bodies().getFirst())
                            .path("unreachableTimeoutSeconds")
                            .asInt(-1))
                    .isEqualTo(seconds);
        }
    }
}
