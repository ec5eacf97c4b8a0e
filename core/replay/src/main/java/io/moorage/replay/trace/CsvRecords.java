package io.moorage.replay.trace;

import io.moorage.replay.history.TextLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Splits lines into records, as RFC 4180 does. Like spreadsheets, it takes a quote that does not start a cell for text.
 * Cells are stripped of surrounding spaces.
 */
final class CsvRecords {
    private final char separator;
    private final List<String> cells = new ArrayList<>();
    private final StringBuilder cell = new StringBuilder();
    private boolean quoted;
    private boolean multiline;
    private boolean started;
    private int firstLine;
    private int chars;

    CsvRecords(char separator) {
        this.separator = separator;
    }

    char separator() {
        return separator;
    }

    /** Returns the line in which the latest record began. */
    int firstLine() {
        return firstLine;
    }

    /**
     * Returns the record that this line completes, unless a quoted cell continues.
     *
     * @throws IOException if a stray quote would swallow the following rows
     */
    Optional<List<String>> add(String line, int number) throws IOException {
        if (!quoted) {
            firstLine = number;
            chars = 0;
        }
        chars += line.length() + 1;
        if (chars > TextLines.LINE_CHARS_MAX + 1) {
            throw unclosed();
        }
        for (int at = 0; at < line.length(); ) {
            at = quoted ? readQuoted(line, at) : readPlain(line, at);
        }
        if (quoted) {
            cell.append('\n');
            multiline = true;
            return Optional.empty();
        }
        endCell();
        var record = List.copyOf(cells);
        cells.clear();
        return Optional.of(record);
    }

    /** Fails if the text ends inside a cell. */
    void end() throws IOException {
        if (quoted) {
            throw unclosed();
        }
    }

    private int readQuoted(String line, int at) {
        if (line.charAt(at) != '"') {
            cell.append(line.charAt(at));
        } else if (line.startsWith("\"\"", at)) {
            cell.append('"');
            return at + 2;
        } else {
            quoted = false;
        }
        return at + 1;
    }

    private int readPlain(String line, int at) throws IOException {
        char next = line.charAt(at);
        boolean space = Character.isWhitespace(next) || next == '\u00a0';
        if (next == separator) {
            endCell();
        } else if (multiline && !space) {
            throw unclosed();
        } else if (next == '"' && !started) {
            quoted = true;
            started = true;
        } else {
            cell.append(next);
            started |= !space;
        }
        return at + 1;
    }

    private void endCell() {
        cells.add(cell.toString().replace('\u00a0', ' ').strip());
        cell.setLength(0);
        started = false;
        multiline = false;
    }

    private IOException unclosed() {
        return new IOException("a quote in line %d is not closed at the end of its cell".formatted(firstLine));
    }
}
