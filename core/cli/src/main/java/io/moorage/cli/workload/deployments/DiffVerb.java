package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.WorkloadLookup;
import io.moorage.cli.workload.service.FieldDiff;
import io.moorage.cli.workload.service.History;
import io.moorage.cli.workload.service.Services;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        description = "Compare two versions of an app.",
        footer = {"", "To compare a file with the running app, use 'moor run FILE --dry-run'."})
public final class DiffVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "app ID")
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
        var services = new Services(master());
        var history = History.read(
                services,
                new WorkloadLookup(this, services.master())
                        .find(id)
                        .app("compare versions of")
                        .id());
        var before = history.find(from);
        var after = history.find(to);
        var diff = History.diff(before, after);
        var json = Json.object()
                .put("from", before.path("version").asText())
                .put("to", after.path("version").asText());
        json.putArray("changes").addAll(diff.stream().map(FieldDiff.Entry::json).toList());
        answer(json);
        say("%s -> %s%s"
                .formatted(json.get("from").asText(), json.get("to").asText(), diff.isEmpty() ? ": no changes." : ""));
        diff.forEach(entry -> say(entry.line()));
        return ExitCode.OK;
    }
}
