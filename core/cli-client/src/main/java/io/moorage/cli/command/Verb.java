package io.moorage.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.Words;
import java.time.Instant;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** What every verb has: a way to answer a person and a way to answer a program. */
public abstract class Verb implements Callable<Integer> {
    public enum Output {
        text,
        json
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            preprocessor = OutputPath.class,
            description = "output format: text (default) or json")
    private Output output = Output.text;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "show this help")
    private boolean help;

    private final Invocation invocation;

    protected Verb(Invocation invocation) {
        this.invocation = invocation;
    }

    /** Lets a command take values of {@code --output} that are not formats. */
    static final class OutputPath implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli passes a Stack.
        public boolean preprocess(
                Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (!arguments.isEmpty()
                    && !arguments.peek().matches("(?i)text|json|-.*")
                    && command.userObject() instanceof Verb verb
                    && verb.takeOutputPath(arguments.peek())) {
                arguments.pop();
                return true;
            }
            return false;
        }
    }

    /** Returns whether the command has accepted this value of {@code --output}, which is not a format. */
    protected boolean takeOutputPath(String path) {
        return false;
    }

    protected abstract ExitCode run() throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            return processExitCode(run());
        } catch (FailedException failed) {
            return Failures.print(failed, json(), invocation).code();
        }
    }

    /** Lets a command exit with the code of a remote process. */
    protected int processExitCode(ExitCode result) {
        return result.code();
    }

    /** Has the effect of {@code -o json}. */
    public void useJson() {
        output = Output.json;
    }

    public Invocation invocation() {
        return invocation;
    }

    public Instant now() {
        return invocation.clock().instant();
    }

    public boolean json() {
        return output == Output.json;
    }

    /** A line for a person; a program does not see it. */
    public void say(String line) {
        if (!json()) {
            invocation.out().println(printable(line));
        }
    }

    public void say(Object text) {
        if (!json()) {
            invocation.out().print(printable(text.toString()));
            invocation.out().flush();
        }
    }

    /** Prepares text output for the terminal. */
    protected String printable(String text) {
        return ControlCharacters.escape(text);
    }

    /** Prints a line on standard error, for a command whose standard output belongs to a task. */
    public void note(String line) {
        invocation.err().println(ControlCharacters.escape(line));
    }

    public void warn(String message) {
        Failures.warn(message, invocation);
    }

    /** The one answer for a program; a person does not see it. */
    public void answer(JsonNode node) {
        if (json()) {
            invocation.out().println(ControlCharacters.escape(Json.pretty(node)));
        }
    }

    /** One of many answers for a program, on a line of its own. */
    public void answerLine(JsonNode node) {
        if (json()) {
            invocation.out().println(ControlCharacters.escape(Json.compact(node)));
        }
    }

    public String ago(JsonNode timestamp) {
        return Words.relative(timestamp.asText(""), now());
    }
}
