package io.moorage.cli.tasks;

import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import java.util.Optional;

/** Prints the lines of {@code moor logs}, so that no line has the output of two tasks. */
final class LogPrinter implements LogTail.Output {
    private final Verb verb;
    private final boolean terminal;
    private final boolean keepsFormat;
    private boolean named;
    /** The log whose last line is printed in part. */
    private Optional<LogTail> open = Optional.empty();

    /**
     * @param named whether each line starts with its task's name
     * @param service whether the tasks are instances of a service. A pipe then keeps its format during a rolling update.
     */
    LogPrinter(Verb verb, boolean terminal, boolean named, boolean service) {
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
        return !named && !verb.json();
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
            printLine(from.sandbox(), from.log(), text);
        }
    }

    void printLine(Sandbox sandbox, String log, String line) {
        endLine();
        verb.say(named ? sandbox.name() + " | " + line : line);
        verb.answerLine(
                Json.object().put("taskId", sandbox.taskId()).put("file", log).put("line", line));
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
