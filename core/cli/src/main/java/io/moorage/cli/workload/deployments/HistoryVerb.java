package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.service.Deployable;
import io.moorage.cli.workload.service.History;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "history", description = "List a workload's versions, who made each and what it changed.")
public final class HistoryVerb extends AskingVerb {
    private static final int FIELDS_MAX = 5;

    @Parameters(index = "0", paramLabel = "ID", description = "ID or KIND:ID of a workload")
    private String id = "";

    public HistoryVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        var workload = new WorkloadResolver(master()).find(id);
        if (!(workload instanceof Deployable deployable)) {
            print(new Versions(master(), workload).list());
            return ExitCode.OK;
        }
        var history = History.read(deployable);
        answer(history.json());
        var table = new Table("#", "VERSION", "OUTCOME", "INSTANCES", "CHANGED");
        var versions = history.versions();
        for (int i = 0; i < versions.size(); i++) {
            var version = versions.get(i);
            table.row(
                    Integer.toString(i),
                    version.path("version").asText(),
                    version.path("outcome").asText(),
                    version.at("/definition/instances")
                            .asText(version.at("/definition/scaling/instances").asText()),
                    i + 1 < versions.size() ? changes(history, versions.get(i + 1), version) : "");
        }
        say(table);
        versions.stream()
                .filter(version -> version.has("failure"))
                .findFirst()
                .ifPresent(version ->
                        say("Latest failure: " + version.get("failure").asText()));
        return ExitCode.OK;
    }

    private void print(JsonNode history) {
        answer(history);
        var table = new Table("#", "VERSION", "CREATED", "AUTHOR", "CHANGED");
        int number = 0;
        for (var version : history.path("versions")) {
            var changed = Json.texts(version.path("changed"));
            table.row(
                    Integer.toString(number++),
                    version.path("version").asText(),
                    version.has("at") ? ago(version.path("at")) : "",
                    version.path("author").asText(),
                    changed.stream()
                            .limit(FIELDS_MAX)
                            .collect(Collectors.joining(", ", "", changed.size() > FIELDS_MAX ? ", ..." : "")));
        }
        say(table);
    }

    private String changes(History history, JsonNode before, JsonNode after) {
        var diff = history.diff(before, after);
        return diff.isEmpty()
                ? "(restart)"
                : diff.stream()
                        .limit(FIELDS_MAX)
                        .map(entry -> ChangedFiles.of(master(), entry, after.path("definition"))
                                .map(ChangedFiles::summary)
                                .orElse(entry.path()))
                        .collect(Collectors.joining(", ", "", diff.size() > FIELDS_MAX ? ", ..." : ""));
    }
}
