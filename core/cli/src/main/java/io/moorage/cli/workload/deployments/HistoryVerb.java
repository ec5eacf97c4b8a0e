package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.Changes;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "history", description = "List a workload's versions, who made each and what it changed.")
public final class HistoryVerb extends AskingVerb {
    private static final int COMMIT_COLUMN = 4;

    @Parameters(index = "0", paramLabel = "ID", description = "ID or KIND:ID of a workload")
    private String id = "";

    public HistoryVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var workload = new WorkloadResolver(master()).find(id);
        var history = new Versions(master(), workload).list();
        if (json()) {
            var own = workload instanceof WorkloadReport report
                    ? report.client().output("history", report.id())
                    : Optional.<ObjectNode>empty();
            answer(own.isPresent() ? own.get() : history);
            return ExitCode.OK;
        }
        var versions = Json.elements(history.path("versions"));
        boolean commits = versions.stream().anyMatch(version -> !commit(version).isEmpty());
        var table = new Table(cells(commits, "#", "VERSION", "CREATED", "AUTHOR", "COMMIT", "OUTCOME", "CHANGED"));
        for (int i = 0; i < versions.size(); i++) {
            var version = versions.get(i);
            table.row(cells(
                    commits,
                    Integer.toString(i),
                    version.path("version").asText(),
                    version.has("at") ? ago(version.path("at")) : "",
                    version.path("author").asText(),
                    commit(version),
                    version.path("outcome").asText(),
                    i + 1 < versions.size() ? changes(versions.get(i + 1), version) : ""));
        }
        say(table);
        versions.stream()
                .filter(version -> version.has("failure"))
                .findFirst()
                .ifPresent(version ->
                        say("Latest failure: " + version.get("failure").asText()));
        return ExitCode.OK;
    }

    private static String commit(JsonNode version) {
        return version.path("commit").asText("");
    }

    private static String[] cells(boolean withCommit, String... all) {
        return IntStream.range(0, all.length)
                .filter(column -> withCommit || column != COMMIT_COLUMN)
                .mapToObj(column -> all[column])
                .toArray(String[]::new);
    }

    /** A plugin cannot read the store, so naming the changed files takes another request. */
    private String changes(JsonNode before, JsonNode after) {
        return after.path("replacesUpload").asBoolean()
                ? Changes.between(master(), before.path("definition"), after.path("definition"), after.path("changed"))
                        .summary()
                : after.path("summary").asText();
    }
}
