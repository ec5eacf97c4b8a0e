package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.ExecSession;
import io.moorage.cli.text.TerminalText;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

/** {@code moor KIND ACTION ID}, for any first word that is no command. */
@Command(
        description =
                "Run an action that a kind of workload declares. Without ACTION, list them with their parameters.")
public final class ActionVerb extends AskingVerb {
    private static final int LISTED_MAX = 10;

    private final String kindName;
    private final Supplier<Optional<FailedException>> unknownCommand;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION")
    private Optional<String> action = Optional.empty();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "followed by any --PARAMETER VALUE, and after '--' by a session's arguments")
    private Optional<String> id = Optional.empty();

    @Option(names = "--yes", description = "accept the action's consequence")
    private boolean yes;

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    @Unmatched
    private List<String> parameters = new ArrayList<>();

    private Optional<Integer> sessionExitCode = Optional.empty();

    /** @param unknownCommand the error if no master knows the kind, or empty if a command has its name */
    public ActionVerb(Invocation invocation, String kindName, Supplier<Optional<FailedException>> unknownCommand) {
        super(invocation);
        this.kindName = kindName;
        this.unknownCommand = unknownCommand;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var kind = kind();
        var actions = new Actions(kind, id.map(text -> fullId(kind, text)).orElse(""));
        var declared = actions.declared();
        if (action.isEmpty()) {
            answer(declared);
            say("Usage: moor %s ACTION ID [--PARAMETER VALUE]...".formatted(kindName));
            declared.path("actions").forEach(this::describe);
            return ExitCode.OK;
        }
        if (id.isEmpty()) {
            throw usage("ID is missing.");
        }
        var chosen = Json.elements(declared.path("actions")).stream()
                .filter(one -> one.path("name").asText().equals(action.get()))
                .findFirst()
                .orElseThrow(() -> usage("'%s' has no action '%s'. It has: %s."
                        .formatted(
                                actions.kind().reference(id.get()),
                                action.get(),
                                declared.path("actions")
                                        .valueStream()
                                        .map(one -> one.path("name").asText())
                                        .collect(Collectors.joining(", ")))));
        var all = invocation().arguments();
        var passed = all.contains("--") ? all.subList(all.indexOf("--") + 1, all.size()) : List.<String>of();
        var words = parameters.subList(0, Math.max(0, parameters.size() - passed.size()));
        var run = actions.perform(this, action.get(), arguments(words, chosen.at("/schema/properties")), options, yes);
        var task = run.path("output").optional(Actions.SESSION_TASK);
        if (task.isPresent()) {
            sessionExitCode = Optional.of(openSession(actions, task.get().asText(), passed));
        } else {
            if (!passed.isEmpty()) {
                warn("The action ignores the arguments after '--'.");
            }
            answer(run);
        }
        return ExitCode.OK;
    }

    /** The task's own file says what runs, so that a plugin cannot have a user run its command in another's task. */
    private int openSession(Actions actions, String task, List<String> passed) throws InterruptedException {
        var sandbox = actions.kind().find(actions.id()).stream()
                .flatMap(report -> report.running().stream())
                .filter(running -> running.taskId().equals(task))
                .findFirst()
                .orElseThrow(() -> FailedException.refused(
                        "Cannot enter task '%s'.".formatted(task), "It has just stopped.", "Run the command again."));
        var command = new ArrayList<>(
                List.of("sh", "-c", "cd \"$MESOS_SANDBOX\" && exec sh \"actions/$0\" \"$@\"", action.orElseThrow()));
        command.addAll(passed);
        boolean terminal = TerminalText.readsKeyboard() && TerminalText.showsOutput();
        return new ExecSession(command, Map.of(), true, terminal)
                .run(
                        invocation(),
                        master(),
                        () -> new TaskKey(new FrameworkId(sandbox.frameworkId()), new TaskId(task)));
    }

    @Override
    protected int processExitCode(ExitCode result) {
        return sessionExitCode.orElseGet(() -> super.processExitCode(result));
    }

    /** Returns the ID that the text abbreviates, or else the text. */
    private static String fullId(KindClient kind, String text) {
        if (text.startsWith("/") || kind.find(text).isPresent()) {
            return text;
        }
        var matches = kind.list().stream()
                .map(WorkloadReport::id)
                .filter(full -> full.endsWith("/" + text))
                .toList();
        if (matches.size() > 1) {
            throw FailedException.refused(
                    "'%s' is ambiguous: %d matches.".formatted(text, matches.size()),
                    matches.stream().limit(LISTED_MAX).collect(Collectors.joining("\n")),
                    "Use a longer, unique ID.");
        }
        return matches.isEmpty() ? text : matches.getFirst();
    }

    /** A mistyped command must get its own error, also without a master. */
    private KindClient kind() {
        try {
            return KindClient.named(master(), kindName);
        } catch (FailedException failed) {
            var unknown = unknownCommand.get().orElseThrow(() -> failed);
            throw id.isEmpty()
                    ? unknown
                    : FailedException.usage(
                            unknown.what(),
                            "%s\nAs a kind of workload: %s %s".formatted(unknown.why(), failed.what(), failed.why()),
                            unknown.remedy());
        }
    }

    private void describe(JsonNode declared) {
        say("  %-18s %s"
                .formatted(
                        declared.path("name").asText(),
                        declared.path("description").asText()));
        declared.path("parameters")
                .forEach(parameter -> say("    --%-14s %s"
                        .formatted(
                                parameter.path("path").asText(),
                                parameter.path("description").asText())));
    }

    /** A parameter without a value is true. The master checks names and values. */
    private ObjectNode arguments(List<String> given, JsonNode schemas) {
        var arguments = Json.object();
        var words = new ArrayDeque<>(given);
        while (!words.isEmpty()) {
            var word = words.remove();
            if (!word.startsWith("--")) {
                throw usage("Expected --PARAMETER, but found '%s'.".formatted(word));
            }
            var parts = word.substring(2).split("=", 2);
            boolean hasValue = !words.isEmpty() && !words.element().startsWith("--");
            var text = parts.length == 2 ? parts[1] : hasValue ? words.remove() : "true";
            arguments.set(parts[0], value(text, schemas.path(parts[0])));
        }
        return arguments;
    }

    /** A value is text if the parameter accepts that, and otherwise JSON. */
    private static JsonNode value(String text, JsonNode schema) {
        boolean takesText = schema.path("type").asText().equals("string")
                || (schema.findValuesAsText("type").contains("string")
                        && !text.startsWith("[")
                        && !text.startsWith("{"));
        return !takesText && JsonText.parse(text) instanceof Parsed.Document(var json) ? json : TextNode.valueOf(text);
    }

    private FailedException usage(String why) {
        return FailedException.usage(
                "Invalid arguments for 'moor %s'.".formatted(kindName),
                why,
                "List the actions and their parameters with 'moor %s'.".formatted(kindName));
    }
}
