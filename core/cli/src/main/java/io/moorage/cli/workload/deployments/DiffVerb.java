package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.Changes;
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
        var changes = Changes.between(master(), both.path("before"), both.path("after"), both.path("changed"));
        var json = Json.object()
                .put("from", both.path("from").asText())
                .put("to", both.path("to").asText());
        var heading = json.get("from").asText() + " -> " + json.get("to").asText();
        answer(changes.print(this, heading + (changes.isEmpty() ? ": no changes." : ""), json));
        return ExitCode.OK;
    }
}
