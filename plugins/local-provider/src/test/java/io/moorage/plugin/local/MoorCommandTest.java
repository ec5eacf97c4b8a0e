package io.moorage.plugin.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MoorCommandTest {
    @Test
    void shouldUseTheMastersCacheWithoutMachineCodeButNotItsHeapSize() {
        // given
        var cacheFlags = List.of(
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTAdapterCaching",
                "-XX:AOTCache=/a b/start-25-1",
                "-Xlog:aot*=off");
        var masterFlags = new ArrayList<>(cacheFlags);
        masterFlags.add("-Xmx8g");

        // when
        var command = MoorCommand.withFlagsOf(masterFlags);

        // then
        assertThat(command.words()).containsSequence(cacheFlags).doesNotContain("-Xmx8g");
    }
}
