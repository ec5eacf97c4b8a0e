package io.moorage.plugin.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GpuTest {
    private static final String INFORMATION =
            "Model: \t\t Test\nGPU UUID: \t GPU-0a-1b\nBus Location: \t 0000:04:00.0\nDevice Minor: \t 3\nGPU Excluded:\t No\n";

    @TempDir
    Path directory;

    @BeforeEach
    void createDevice() throws IOException {
        Files.createFile(directory.resolve("nvidia3"));
    }

    @Test
    void shouldReadFieldsInAnyOrder() {
        for (int seed = 0; seed < 50; seed++) {
            var lines = new ArrayList<>(INFORMATION.lines().toList());
            Collections.shuffle(lines, new Random(seed));

            assertThat(Gpu.parse("pci", String.join("\n", lines), directory))
                    .as("seed %d", seed)
                    .isEqualTo(new Gpu("pci", "GPU-0a-1b", directory.resolve("nvidia3"), Optional.empty()));
        }
    }

    @ParameterizedTest
    @CsvSource({"No, Yes, excluded", "0a-1b, ??-??, not initialized", "3, 4, nvidia4", "Minor, Other, no device number"
    })
    void shouldReportUnusableGpu(String good, String bad, String problem) {
        assertThat(Gpu.parse("pci", INFORMATION.replace(good, bad), directory)
                        .problem()
                        .orElseThrow())
                .contains(problem);
    }

    @Test
    void shouldFindNoGpuWithoutDriver() {
        assertThat(Gpu.scan(directory, directory)).isEmpty();
    }
}
