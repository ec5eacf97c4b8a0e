package io.moorage.cli.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.cli.client.FilePart;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.endpoints.LogMarks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    @Test
    void shouldGiveEachLineItsOwnTimeWhileTheAgentRewritesTheMarks() {
        var files = new HashMap<>(Map.of("stdout", "é\r" + "x".repeat(20_000), LogMarks.FILE, "1 0 0\n+9\n1000 3 0\n"));
        var logs = new TimedLogs(
                name -> (offset, length) -> {
                    var bytes = files.get(name).getBytes(StandardCharsets.UTF_8);
                    return new FilePart(
                            offset,
                            bytes.length,
                            Blob.of(Arrays.copyOfRange(
                                    bytes, (int) offset, Math.min(bytes.length, (int) offset + 16_384))));
                },
                true);
        var lines = new ArrayList<String>();
        var tail = new LogTail(
                tail().sandbox(),
                logs,
                "stdout",
                new MergedLogs.Rest("", 0),
                (from, text, complete) ->
                        lines.add(from.time().map(LogPrinter::format).orElse("-") + " " + text.length()));

        tail.read();
        files.merge("stdout", "\nlast", String::concat);
        files.put(LogMarks.FILE, "1 0 0\n+299000\n300000 20004 0\n");
        tail.read();
        tail.finish();

        assertThat(lines).containsExactly("1970-01-01T00:00:01Z 1", "1970-01-01T00:05:00Z~5m 20000", "- 4");
    }

    private LogTail tail() {
        printed.setLength(0);
        var master = new MasterClient(MasterAddress.parse("127.0.0.1:1", "the test"), "the test");
        var sandbox = new Sandbox(master, "framework", "task", "agent");
        return new LogTail(
                sandbox,
                new TimedLogs(sandbox::file, false),
                "stdout",
                new MergedLogs.Rest("", 0),
                (from, text, complete) -> printed.append(text).append(complete ? "\n" : ""));
    }
}
