package io.moorage.master.views;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.LogSelection;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.ViewApi;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One run of a view. The code of the views prints to it as a command would. */
final class Composition extends Verb {
    static final List<Operation<Empty, ViewApi.View>> VIEWS =
            List.of(ViewApi.VIEW_WORKLOADS, ViewApi.VIEW_DESCRIPTION, ViewApi.VIEW_EXPLANATION, ViewApi.VIEW_LOGS);

    private final Operation<?, ?> view;
    private final Function<String, Optional<String>> query;
    private final MasterClient master;
    private final boolean json;
    private final List<String> warnings = new ArrayList<>();
    private Optional<ViewApi.LogSources> logs = Optional.empty();

    private Composition(
            Operation<?, ?> view, Function<String, Optional<String>> query, MasterClient master, Invocation output) {
        super(output);
        this.view = view;
        this.query = query;
        this.master = master;
        json = query.apply("format").equals(Optional.of("json"));
    }

    /** Composes one of {@link #VIEWS}. Blocks. */
    static ViewApi.View of(
            Operation<?, ?> view, Function<String, Optional<String>> query, MasterClient master, InstantSource clock) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, false, StandardCharsets.UTF_8);
        // A view has no variables and no files.
        var composition = new Composition(
                view, query, master, new Invocation(out, out, Map.of(), Path.of("/dev/null"), clock, List.of()));

        Optional<ViewApi.ViewFailure> failure = Optional.empty();
        try {
            composition.run();
        } catch (FailedException failed) {
            failure = Optional.of(
                    new ViewApi.ViewFailure(failed.exitCode().code(), failed.what(), failed.why(), failed.remedy()));
        }
        out.flush();
        return new ViewApi.View(
                bytes.toString(StandardCharsets.UTF_8), composition.warnings, failure, composition.logs);
    }

    @Override
    protected ExitCode run() {
        if (!query.apply("format").orElse("text").matches("text|json")) {
            throw FailedException.usage("Invalid value for 'format'.", "Expected 'text' or 'json'.", "Correct it.");
        }
        if (view.equals(ViewApi.VIEW_DESCRIPTION)) {
            new DescriptionView(this, master).print(id());
        } else if (view.equals(ViewApi.VIEW_EXPLANATION)) {
            var agent = query.apply("agent").map(text -> ExplanationView.agentId(master, text));
            new ExplanationView(this, id(), query.apply("of"), agent)
                    .print(master, query.apply("details").equals(Optional.of("true")));
        } else if (view.equals(ViewApi.VIEW_LOGS)) {
            logs = Optional.of(selectLogs());
        } else {
            list(new WorkloadsView(this, master));
        }
        return ExitCode.OK;
    }

    private ViewApi.LogSources selectLogs() {
        var selection = new LogSelection(master, new WorkloadResolver(master).findOrPast(id()), this::warn);
        var tasks = selection.current(now()).stream()
                .map(log -> new ViewApi.LogSource(log.frameworkId(), log.taskId(), log.agentId(), log.logPrefix()))
                .toList();
        return new ViewApi.LogSources(tasks, selection.hasParts());
    }

    private void list(WorkloadsView workloads) {
        var kind = query.apply("kind");
        if (query.apply("id").isEmpty()) {
            kind.ifPresentOrElse(workloads::ofKind, workloads::all);
        } else if (kind.isEmpty()) {
            workloads.withParts(id());
        } else {
            throw FailedException.usage(
                    "Cannot combine 'id' and 'kind'.", "The ID selects one workload with its parts.", "Use KIND:ID.");
        }
    }

    private String id() {
        return query.apply("id")
                .orElseThrow(() ->
                        FailedException.usage("Cannot compose the view.", "The parameter 'id' is missing.", "Add it."));
    }

    @Override
    public boolean json() {
        return json;
    }

    @Override
    public void warn(String message) {
        warnings.add(message);
    }
}
