package io.moorage.master.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.endpoints.LogMarks;
import io.moorage.link.ToMaster;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.moorage.protocol.api.LogApi;
import io.moorage.protocol.api.LogApi.LogMatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogSearchTest {
    private static final List<String> PIECES = List.of("a", "é", "€", "😀", "\n", "\r", "\r\n", " ");

    private final Map<String, String> files = new HashMap<>();
    private final List<TaskRun> runs = new ArrayList<>();
    private int chunkBytes = 16 << 10;
    private int trimmed;
    private Optional<Instant> since = Optional.empty();
    private Optional<String> executor = Optional.empty();

    @Test
    void shouldFindEachLineOnceWhereverReadsAndPagesEnd() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            runs.clear();
            chunkBytes = 1 + random.nextInt(5);
            var expected = new ArrayList<String>();
            for (var id : List.of("old", "new")) {
                var text =
                        random.ints(30, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
                task(id, text);
                expected.addAll(
                        0,
                        text.lines()
                                .filter(line -> line.isEmpty() || line.contains("€"))
                                .toList());
            }
            var found = new ArrayList<String>();
            for (var cursor = Optional.of(LogCursor.START); cursor.isPresent(); ) {
                var page = search("€|^$", 1 + random.nextInt(3), 1 + random.nextInt(20), seed % 2 == 0, cursor.get());
                page.matches().forEach(match -> found.add(match.line()));
                cursor = page.stopped().map(stop -> LogCursor.parse(stop.cursor()));
                task("later" + runs.size(), "€");
            }
            assertThat(found).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 99, false, matches, 2", "9, 3, false, bytes, 4", "9, 99, true, time, 0"})
    void shouldReportWhereItStopped(int matches, int bytes, boolean late, String limit, long offset) {
        task("old", "");
        task("new", "a\na\na\n");

        var stop = search("a", matches, bytes, late, LogCursor.START).stopped().orElseThrow();

        assertThat(stop).isEqualTo(new LogApi.LogSearchStop(limit, "new", "stdout", offset, 1, stop.cursor()));
    }

    @Test
    void shouldReportWhatItCouldNotSearch() {
        task("web", "");
        task("web", "hit 1\nhit 2\n");
        task("away", "hit");
        trimmed = 6;

        var page = search("hit");

        assertThat(page.matches()).extracting(LogMatch::line).containsExactly("hit 2");
        assertThat(String.join("\n", page.warnings()))
                .contains("'away': No agent.", "stdout: 6 bytes were trimmed", "latest launch of task 'web'");
        IntStream.range(0, LogSearch.WARNINGS_MAX).forEach(index -> task("away" + index, ""));
        assertThat(search("hit").stopped().orElseThrow().limit()).isEqualTo("warnings");
    }

    @Test
    void shouldMatchAcrossColorsAndReturnNoControlCharacter() {
        task("web", "\0\0\n\033[1;31msaid\033[0m \033]0;title\007\"no way\"\033[2J\0\233<b>");

        assertThat(search("said \"no way\"").matches())
                .extracting(LogMatch::line)
                .containsExactly("said \"no way\"\uFFFD\uFFFD<b>");
    }

    @Test
    void shouldShowTheMatchInALongLineAndSplitNoCharacter() {
        task("web", "€".repeat(LogLines.LINE_BYTES_MAX / 2) + "hit" + "€".repeat(9_000));

        var page = search("hit|\uFFFD");

        assertThat(page.matches()).hasSize(1);
        assertThat(page.matches().getFirst().line()).contains("€hit€").hasSize(LinePattern.EXCERPT_CHARS_MAX + 6);
        assertThat(page.warnings()).singleElement().asString().contains("searched in parts");
    }

    @Test
    void shouldApplySinceWithinASecond() {
        task("web", "a1\na2\n");
        files.put("web/" + LogMarks.FILE, "1 0 0\n+9\n1300 3 0\n+9\n1500 6 0\n");
        since = Optional.of(Instant.ofEpochMilli(1_400));

        assertThat(search("a").matches())
                .extracting(
                        match -> match.line() + " " + match.time().orElseThrow().toEpochMilli())
                .containsExactly("a2 1500");
    }

    @Test
    void shouldShowTheSharedLogOfAnExecutorOnce() {
        executor = Optional.of("shared");
        task("one", "hit\n");
        task("two", "hit\nhit\n");

        assertThat(search("hit").matches()).extracting(LogMatch::offset).containsExactly(0L, 4L);
    }

    @Test
    void shouldNotBacktrack() {
        assertThat(new LinePattern("(.*a){20}$", true).find("a".repeat(5_000) + "!"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "(",
                "(a)\\1",
                "((a{999}){999}){999}",
                "((a{999,}){0,999}){1,999}",
                "a{999}\\Q\\E{999}\\Q\\E{999}",
                "a{999}b{999}"
            })
    void shouldRejectAPattern(String regex) {
        assertThatThrownBy(() -> new LinePattern(regex, false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Cannot search for");
    }

    @Test
    void shouldAcceptThePatternOfAUuid() {
        assertThat(new LinePattern("\\w{8}-\\w{4}-\\w{4}-\\w{4}-\\w{12}", false).find(new UUID(1, 2).toString()))
                .isPresent();
    }

    private void task(String id, String stdout) {
        files.put(id + "/stdout", stdout);
        var request = new HistoryApi.TaskRequest(
                Map.of(),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                executor,
                Optional.empty(),
                Optional.empty());
        runs.add(new TaskRun(
                id,
                "f",
                new HistoryApi.TaskWorkload("service", "/web", Optional.empty()),
                "red",
                "a",
                "host",
                request,
                Instant.ofEpochSecond(runs.size()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
    }

    private LogApi.LogMatches search(String regex) {
        return search(regex, 100, Long.MAX_VALUE, false, LogCursor.START);
    }

    private LogApi.LogMatches search(String regex, int matches, long bytes, boolean late, LogCursor from) {
        return new LogSearch(
                        new LogSearch.Query(new LinePattern(regex, false), "", since, matches, bytes),
                        Set.of("batch"),
                        new FakeSource(),
                        () -> late)
                .run(runs, from);
    }

    private final class FakeSource implements LogSearch.Source {
        @Override
        public ToMaster.FileContent read(TaskRun run, String path, long offset) throws IOException {
            if (run.id().startsWith("away")) {
                throw new IOException("No agent.");
            }
            var bytes = files.getOrDefault(run.id() + "/" + path, "").getBytes(StandardCharsets.UTF_8);
            int from = Math.min(bytes.length, Math.max(trimmed, (int) offset));
            return new ToMaster.FileContent(
                    0,
                    from,
                    bytes.length,
                    Blob.of(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + chunkBytes))),
                    "");
        }

        @Override
        public ToMaster.FileListing list(TaskRun run, String path) {
            return new ToMaster.FileListing(0, List.of(), "");
        }
    }
}
