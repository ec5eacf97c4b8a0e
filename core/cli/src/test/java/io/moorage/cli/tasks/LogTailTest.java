package io.moorage.cli.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.Sandbox;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LogTailTest {
    private static final List<String> PIECES = List.of("a", "é", "€", "😀", "\n", "\r", "\r\n", " ");

    private final StringBuilder printed = new StringBuilder();

    @Test
    void shouldPrintTheSameLinesWhereverTheReadsEnd() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var text = random.ints(20, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
            var bytes = text.getBytes(StandardCharsets.UTF_8);
            var tail = tail();

            for (int from = 0; from < bytes.length; ) {
                int to = Math.min(bytes.length, from + random.nextInt(5));
                tail.accept(Arrays.copyOfRange(bytes, from, to));
                if (random.nextBoolean()) {
                    tail.flush();
                }
                from = to;
            }
            tail.finish();

            assertThat(printed.toString())
                    .as("seed %d", seed)
                    .isEqualTo(text.lines().map(line -> line + "\n").collect(Collectors.joining()));
        }
    }

    @Test
    void shouldSplitALineThatNeverEnds() {
        tail().accept("x".repeat(LogTail.LINE_CHARS_MAX + 1).getBytes(StandardCharsets.UTF_8));

        assertThat(printed.indexOf("\n")).isEqualTo(LogTail.LINE_CHARS_MAX);
    }

    private LogTail tail() {
        printed.setLength(0);
        var master = new MasterClient(MasterAddress.parse("127.0.0.1:1", "the test"), "the test");
        return new LogTail(
                new Sandbox(master, "framework", "task", "agent"),
                "stdout",
                new MergedLogs.Rest("", 0),
                (from, text, complete) -> printed.append(text).append(complete ? "\n" : ""));
    }
}
