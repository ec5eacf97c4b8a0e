package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of {@code moor batch run --nodes}. */
class GangRunTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({"422, /torchVariables is unknown, 2", "409, exists already, 2", "422, /cpus is invalid, 1"})
    void shouldOmitTheNewerFieldsOnlyForAnOlderMasterOrJob(int status, String message, int requests)
            throws IOException {
        try (var master = new FakeMaster()) {
            master.answer("POST /moorage/v1/batch", status, "{\"message\":\"%s\"}".formatted(message));

            Terminal.at(master, home).run("batch", "run", "--nodes", "2", "--output", "absent", "--", "true");

            assertThat(master.bodies())
                    .hasSize(requests)
                    .first()
                    .asString()
                    .contains("torchVariables", "partialOutputs");
            assertThat(master.bodies().subList(1, requests))
                    .allSatisfy(body -> assertThat(body)
                            .contains("outputsFrom")
                            .doesNotContain("torchVariables", "partialOutputs"));
        }
    }
}
