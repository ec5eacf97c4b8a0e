package io.moorage.spark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriverLeaseTest {
    @TempDir
    private Path sandbox;

    @ParameterizedTest
    @CsvSource({
        "'', 120, must be a name",
        "../db, 120, must be a name",
        "true, 120, must be a name",
        "a, 9, between 10s",
        "a, 86401, between 10s"
    })
    void shouldRejectAnUnusableNameOrTimeout(String name, long seconds, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new DriverLease(name, seconds))
                .withMessageContaining(message);
    }

    @Test
    void shouldHoldASecondDriverOnTheSameAgentBackUntilTheFirstIsKilled() throws Exception {
        // given
        Files.createDirectory(sandbox.resolve(".lease"));
        var first = startDriver();
        assertThat(first.inputReader(UTF_8).readLine()).isEqualTo("started");

        // when
        var second = startDriver();

        // then
        try {
            assertThat(second.inputReader(UTF_8).readLine()).startsWith("Waiting for another driver");
            first.destroyForcibly();
            assertThat(second.inputReader(UTF_8).readLine()).isEqualTo("started");
        } finally {
            first.destroyForcibly();
            second.destroyForcibly();
        }
    }

    @Test
    void shouldNotStartADriverWithoutItsVolume() throws Exception {
        var driver = startDriver();
        driver.getOutputStream().close();

        assertThat(driver.getInputStream()).asString(UTF_8).doesNotContain("started");
        assertThat(driver.waitFor()).isNotZero();
    }

    private Process startDriver() throws IOException {
        return new ProcessBuilder("sh", "-c", DriverLease.LOCK + "echo started; exec cat")
                .directory(sandbox.toFile())
                .redirectErrorStream(true)
                .start();
    }
}
