package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.service.History;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        description = "Compare two versions of an app or pod.",
        footer = {"", "To compare a file with the running app, use 'moor run FILE --dry-run'."})
public final class DiffVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "ID of an app or pod, or KIND:ID")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FROM",
            description = "number or timestamp from 'moor history' (default: 1, the previous version)")
    private String from = "1";

    @Parameters(index = "2", arity = "0..1", paramLabel = "TO", description = "default: 0, the current version")
    private String to = "0";

    public DiffVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        var history = History.read(new WorkloadResolver(master()).findDeployable(id, "diff"));
        var before = history.find(from);
        var after = history.find(to);
        var diff = history.diff(before, after);
        var json = Json.object()
                .put("from", before.path("version").asText())
                .put("to", after.path("version").asText());
        var heading = json.get("from").asText() + " -> " + json.get("to").asText();
        say(heading + (diff.isEmpty() ? ": no changes." : ""));
        var changes = json.putArray("changes");
        for (var entry : diff) {
            var files = ChangedFiles.of(master(), entry, after.path("definition"));
            say(files.map(ChangedFiles::lines).orElseGet(entry::line));
            var change = (ObjectNode) entry.json();
            changes.add(change);
            files.ifPresent(known -> known.addTo(change));
        }
        answer(json);
        return ExitCode.OK;
    }
}
