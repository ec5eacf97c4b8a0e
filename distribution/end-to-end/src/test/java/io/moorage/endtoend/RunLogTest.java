package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunLogTest {
    @Test
    void shouldReportARepeatUnlessThePreviousRunWasInterrupted(@TempDir Path directory) throws IOException {
        var log = new RunLog(directory.resolve("runs"));
        Files.writeString(directory.resolve("runs"), "a t1 east\nb t2 west\na t3 west\na t4 west\nb t5");

        assertThat(log.repeats(run -> false)).hasSize(2);
        assertThat(log.repeats(run -> run.address().equals("east")))
                .singleElement()
                .asString()
                .containsSubsequence("t4", "repeats", "t3");
    }
}
