package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.FieldDiff;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        description = "Compare two versions of a workload.",
        footer = {"", "To compare a file with the running workload, use 'moor run FILE --dry-run'."})
public final class DiffVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "ID or KIND:ID of a workload")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FROM",
            description = "number or version from 'moor history' (default: 1, the previous version)")
    private String from = "1";

    @Parameters(index = "2", arity = "0..1", paramLabel = "TO", description = "default: 0, the current version")
    private String to = "0";

    public DiffVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var workload = new WorkloadResolver(master()).find(id);
        var both = new Versions(master(), workload).diff(from, to);
        var after = both.path("after");
        print(both.path("from"), both.path("to"), FieldDiff.ofComplete(both.path("before"), after), after);
        return ExitCode.OK;
    }

    private void print(JsonNode before, JsonNode after, List<FieldDiff.Entry> diff, JsonNode definition) {
        var json = Json.object().put("from", before.asText()).put("to", after.asText());
        var heading = json.get("from").asText() + " -> " + json.get("to").asText();
        say(heading + (diff.isEmpty() ? ": no changes." : ""));
        var changes = json.putArray("changes");
        for (var entry : diff) {
            var files = ChangedFiles.of(master(), entry, definition);
            say(files.map(ChangedFiles::lines).orElseGet(entry::line));
            var change = (ObjectNode) entry.json();
            changes.add(change);
            files.ifPresent(known -> known.addTo(change));
        }
        answer(json);
    }
}
