package io.moorage.cli.tasks;

import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.endpoints.LogMarks;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Prints the lines of {@code moor logs}, so that no line has the output of two tasks. */
final class LogPrinter implements LogTail.Output {
    /** A time that is less precise is printed with its precision. */
    private static final Duration PRECISE = Duration.ofSeconds(3);

    private final Verb verb;
    private final boolean terminal;
    private final boolean keepsFormat;
    private final boolean timestamps;
    private boolean named;
    /** The log whose last line is printed in part. */
    private Optional<LogTail> open = Optional.empty();

    /**
     * @param named whether each line starts with its task's name
     * @param service whether the tasks are instances of a service. A pipe then keeps its format during a rolling update.
     */
    LogPrinter(Verb verb, boolean terminal, boolean named, boolean service, boolean timestamps) {
        this.timestamps = timestamps;
        this.verb = verb;
        this.terminal = terminal;
        this.named = named;
        keepsFormat = service && !terminal;
    }

    /** Starts to name the tasks once several are followed at a time. */
    void following(int tasks) {
        named |= tasks > 1 && !keepsFormat;
    }

    boolean named() {
        return named;
    }

    boolean showsPartialLines() {
        return !named && !timestamps && !verb.json();
    }

    @Override
    public void print(LogTail from, String text, boolean complete) {
        boolean continues = open.equals(Optional.of(from));
        if (!continues) {
            endLine();
        }
        open = Optional.of(from).filter(any -> !complete);
        if (!complete) {
            verb.say((Object) text);
        } else if (continues) {
            verb.say(text);
        } else {
            printLine(from.sandbox(), from.log(), text, from.time());
        }
    }

    void printLine(Sandbox sandbox, String log, String line, Optional<LogMarks.Time> time) {
        endLine();
        var stamp = timestamps ? time.map(LogPrinter::format).orElse("-") + " " : "";
        verb.say(stamp + (named ? sandbox.name() + " | " : "") + line);
        var json =
                Json.object().put("taskId", sandbox.taskId()).put("file", log).put("line", line);
        time.ifPresent(known -> json.put("time", known.at().toString())
                .put("precisionSeconds", known.precision().toMillis() / 1000.0));
        verb.answerLine(json);
    }

    static String format(LogMarks.Time time) {
        var at = time.at().truncatedTo(ChronoUnit.SECONDS).toString();
        if (time.precision().compareTo(PRECISE) <= 0) {
            return at;
        }
        long seconds = Math.ceilDiv(time.precision().toMillis(), 1_000);
        long minutes = Math.ceilDiv(seconds, 60);
        return at + "~"
                + (seconds < 100 ? seconds + "s" : minutes < 100 ? minutes + "m" : Math.ceilDiv(minutes, 60) + "h");
    }

    /** In a terminal, standard error shares the line with the output. */
    void beforeNote() {
        if (terminal) {
            endLine();
        }
    }

    void endLine() {
        open.ifPresent(any -> verb.say(""));
        open = Optional.empty();
    }
}
