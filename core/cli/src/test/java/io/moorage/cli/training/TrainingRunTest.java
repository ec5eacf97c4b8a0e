package io.moorage.cli.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Invocation;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrainingRunTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldCompleteEveryCommandAgainstTheStandInWithAndWithoutTls(boolean shortPath, @TempDir Path home)
            throws Exception {
        // given
        var errors = new ByteArrayOutputStream();
        var invocation = new Invocation(
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                new PrintStream(errors, true, StandardCharsets.UTF_8),
                Map.of(),
                home,
                InstantSource.system(),
                List.of());

        try (var master = new StandInMaster(home)) {
            // when
            var failed = TrainingRun.run(invocation, shortPath, master.urls());

            // then
            assertThat(failed).as(errors.toString(StandardCharsets.UTF_8)).isEmpty();
            assertThat(home.resolve(".moor/clusters"))
                    .as("a verified TLS cluster")
                    .exists();
        }
    }
}
