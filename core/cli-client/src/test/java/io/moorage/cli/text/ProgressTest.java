package io.moorage.cli.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressTest {
    @Test
    void shouldPrintALineEveryTenSecondsIntoALog() {
        assertThat(transfer(25, false).lines())
                .containsExactly(
                        "Uploading: 10 of 25 MiB (40%), 1.0 MiB/s", "Uploading: 20 of 25 MiB (80%), 1.0 MiB/s");
        assertThat(transfer(9, false)).isEmpty();
    }

    @Test
    void shouldRedrawOneLineOnATerminalAndEraseIt() {
        var line = "Uploading: 1 of 2 MiB (50%), 1.0 MiB/s";

        assertThat(transfer(2, true)).isEqualTo(line + "\r" + " ".repeat(line.length()) + "\r");
    }

    private static String transfer(long mebibytes, boolean terminal) {
        var err = new ByteArrayOutputStream();
        var nanos = new AtomicLong();
        try (var progress = new Progress(
                new PrintStream(err, true, UTF_8), "Uploading", mebibytes << 20, nanos::get, () -> terminal)) {
            for (int second = 0; second < mebibytes; second++) {
                nanos.addAndGet(1_000_000_000);
                progress.add(1 << 20);
            }
        }
        return err.toString(UTF_8);
    }
}
