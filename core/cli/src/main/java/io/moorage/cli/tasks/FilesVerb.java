package io.moorage.cli.tasks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.protocol.api.TaskApi;
import io.moorage.protocol.json.RecordWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "files",
        description = "List a directory of a task's sandbox, print a file, or copy either to this host.",
        footer = {
            "",
            "A copy continues after a broken connection or a failover, and fails if it finds the file shorter or replaced.",
            "",
            "Example: moor files web reports --to ."
        })
public final class FilesVerb extends AskingVerb {
    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "ID or KIND:ID of a workload (its first task; a cron job's latest run), or a task ID")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PATH",
            description = "relative to the sandbox (default: the whole sandbox)")
    private String given = "";

    @Option(
            names = "--to",
            paramLabel = "TARGET",
            description = "copy to this new path, or into this existing directory; nothing is overwritten")
    private Optional<Path> target = Optional.empty();

    public FilesVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var path = path();
        var sandbox = sandbox();
        var size = sandbox.sizeOfFile(path);
        var json = Json.object().put("taskId", sandbox.taskId()).put("path", path);
        if (target.isPresent()) {
            return copy(sandbox, path, size.isEmpty(), json);
        }
        if (size.isEmpty()) {
            list(sandbox.list(path), json);
        } else if (json()) {
            answer(json.put("size", size.get()));
        } else {
            sandbox.copy(path, this);
        }
        return ExitCode.OK;
    }

    /** Returns the path as the agent spells it in listings. */
    private String path() {
        var names = Stream.of(given.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        if (names.contains("..")) {
            throw FailedException.usage(
                    "Invalid path '%s'.".formatted(given),
                    "A path is relative to the sandbox and cannot contain '..'.",
                    "List the sandbox with 'moor files %s'.".formatted(id));
        }
        return String.join("/", names);
    }

    private Sandbox sandbox() {
        var all = new WorkloadResolver(master()).findOrPast(id).sandboxesToBrowse();
        if (all.isEmpty()) {
            throw FailedException.refused(
                    "Cannot read the files of '%s'.".formatted(id),
                    "No task has started yet.",
                    "Run 'moor explain %s' to see why it is waiting.".formatted(id));
        }
        if (all.size() > 1) {
            warn("'%s' has %d tasks; using '%s'."
                    .formatted(id, all.size(), all.getFirst().taskId()));
        }
        return all.getFirst();
    }

    /** Does not use a table, which would collapse the spaces in a name. */
    private void list(TaskApi.FileList listing, ObjectNode json) {
        var row = "%12s   %-20s   %s";
        say(row.formatted("BYTES", "MODIFIED", "PATH"));
        for (var entry : listing.files()) {
            say(row.formatted(
                    entry.unreadable().orElse(entry.directory() ? "-" : Long.toString(entry.size())),
                    Instant.ofEpochMilli(entry.modifiedMillis()).truncatedTo(ChronoUnit.SECONDS),
                    ControlCharacters.escapeLine(entry.path()) + (entry.directory() ? "/" : "")));
        }
        answer(json.set("files", RecordWriter.write(listing).get("files")));
    }

    private ExitCode copy(Sandbox sandbox, String path, boolean directory, ObjectNode json) {
        var copy = new SandboxCopy(sandbox, this, message -> warn(ControlCharacters.escapeLine(message)));
        var created = copy.run(path, directory, target.orElseThrow());
        say("Copied %d %s (%d bytes) to %s."
                .formatted(copy.files(), copy.files() == 1 ? "file" : "files", copy.bytes(), created));
        answer(json.put("target", created.toString())
                .put("copied", copy.files())
                .put("bytes", copy.bytes())
                .put("failed", copy.failures()));
        return copy.failures() == 0 ? ExitCode.OK : ExitCode.REFUSED;
    }
}
