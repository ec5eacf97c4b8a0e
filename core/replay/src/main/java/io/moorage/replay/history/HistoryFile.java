package io.moorage.replay.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.protocol.json.RecordReader;
import io.moorage.protocol.json.RecordWriter;
import io.moorage.replay.cluster.ReplayException;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/** An exported history: a line of JSON for the header, and one for each change and each task. It may be gzipped. */
public final class HistoryFile {
    public static final int TASKS_MAX = 2_000_000;

    private static final long CHARS_MAX = 2L << 30;
    private static final int VERSION = 1;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** The counts reveal lost lines. */
    public record FirstLine(int moorageHistory, int changes, int tasks, History.Header header) {}

    private HistoryFile() {}

    /** Compresses the file if its name ends with {@code .gz}. */
    public static void write(History history, Path file) throws IOException {
        try (var raw = Files.newOutputStream(file);
                var out = new BufferedWriter(new OutputStreamWriter(
                        file.toString().endsWith(".gz") ? new GZIPOutputStream(raw) : raw, StandardCharsets.UTF_8))) {
            var first = new FirstLine(
                    VERSION, history.changes().size() + 1, history.tasks().size(), history.header());
            var traits = List.of(history.traits().asChange());
            for (var records : List.of(List.of(first), history.changes(), history.tasks(), traits)) {
                for (Record line : records) {
                    out.append(RecordWriter.write(line).toString()).append('\n');
                }
            }
        }
    }

    /** Returns whether a file begins as an exported history does. */
    public static boolean matches(Path file) {
        try (var in = TextLines.open(file, CHARS_MAX)) {
            var line = in.next();
            while (line.filter(String::isBlank).isPresent()) {
                line = in.next();
            }
            return line.orElse("").strip().startsWith("{");
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * Reads an exported history.
     *
     * @throws ReplayException with the line or the cause, if the file is not a complete history
     */
    public static History read(Path file) {
        var lines = new ArrayList<Record>();
        int number = 0;
        var traits = Optional.<Traits>empty();
        try (var in = TextLines.open(file, CHARS_MAX)) {
            for (var line = in.next(); line.isPresent(); line = in.next()) {
                number = in.number();
                if (!line.get().isBlank()) {
                    var json = JSON.readTree(line.get());
                    lines.add(lines.isEmpty() ? firstLine(json) : entry(json));
                    if (lines.getLast() instanceof History.Change change
                            && change.subject().equals(Traits.SUBJECT)) {
                        traits = Optional.of(Traits.of(change));
                    }
                }
                if (lines.size() > 2 * TASKS_MAX) {
                    throw new IllegalArgumentException(
                            "The limit is %,d tasks and as many changes.".formatted(TASKS_MAX));
                }
            }
        } catch (JsonProcessingException e) {
            throw new ReplayException("Line %d of '%s' is not one complete JSON object.".formatted(number, file), e);
        } catch (IllegalArgumentException e) {
            throw new ReplayException("Line %d of '%s': %s".formatted(number, file, e.getMessage()), e);
        } catch (IOException e) {
            var cause = e instanceof NoSuchFileException
                    ? "it does not exist"
                    : Objects.requireNonNullElse(e.getMessage(), "it is truncated");
            throw new ReplayException("Cannot read '%s': %s.".formatted(file, cause), e);
        }
        return complete(file, lines, traits);
    }

    private static FirstLine firstLine(JsonNode json) {
        if (json.path("moorageHistory").asInt() != VERSION) {
            throw new IllegalArgumentException(
                    json.path("moorageHistory").asInt() > VERSION
                            ? "The format needs a later release."
                            : "It is not the first line of an exported history.");
        }
        if (json.path("header") instanceof ObjectNode header) {
            header.remove("defaults"); // Exports of 0.4 and 0.5 have it.
        }
        return RecordReader.REQUEST.read(json, FirstLine.class);
    }

    private static Record entry(JsonNode json) {
        return json.has("subject")
                ? RecordReader.REQUEST.read(json, History.Change.class)
                : RecordReader.REQUEST.read(json, PastTask.class);
    }

    private static History complete(Path file, List<Record> lines, Optional<Traits> traits) {
        if (lines.isEmpty() || !(lines.getFirst() instanceof FirstLine first)) {
            throw new ReplayException("'%s' is empty.".formatted(file));
        }
        var changes = only(History.Change.class, lines);
        var tasks = only(PastTask.class, lines);
        if (changes.size() != first.changes() || tasks.size() != first.tasks()) {
            throw new ReplayException(
                    "'%s' has %d changes and %d tasks, but its first line counts %d and %d. Export it again, or correct the counts."
                            .formatted(file, changes.size(), tasks.size(), first.changes(), first.tasks()));
        }
        return new History(
                first.header(),
                changes.stream()
                        .filter(change -> !change.subject().equals(Traits.SUBJECT))
                        .toList(),
                tasks,
                traits.orElse(Traits.NONE));
    }

    private static <T> List<T> only(Class<T> type, List<Record> lines) {
        return lines.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
