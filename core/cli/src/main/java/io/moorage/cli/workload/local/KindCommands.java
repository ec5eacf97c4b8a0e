package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.List;

/** What {@code moor jobs} and {@code moor batch} share. They use the routes of every kind. */
record KindCommands(Verb verb, KindClient kind) {
    /** Returns the ID in {@code KIND:ID}, or the whole text if it lacks this kind's prefix. */
    String withoutPrefix(String text) {
        var prefix = kind.reference("");
        return (text.startsWith(prefix) && !text.equals(prefix)) ? text.substring(prefix.length()) : text;
    }

    /** {@code field} has the rows in the kind's own output of {@code moor ps}. */
    void list(String field, String ifEmpty) {
        var listing = verb.json()
                ? new Listing("jobs", rows(field), new Table())
                : new Listing("jobs", List.of(), WorkloadReport.columns(kind.list(), verb.now()));
        Listing.print(verb, List.of(listing), ifEmpty);
    }

    private List<JsonNode> rows(String field) {
        return Json.elements(kind.view("", "output&command=ps")
                .orFail(
                        "Cannot list the workloads of kind '%s'.".formatted(kind.name()),
                        "Check the plugins with 'moor plugin list'.")
                .json()
                .at("/output/" + field));
    }

    /** Prints a heading, the causes and the notes of a workload. */
    void printStatus(WorkloadReport workload, String heading, List<String> sentences) {
        var causes = Causes.of(kind.master(), kind.name(), workload.id());
        verb.answer(causes.addTo(workload.output(verb, "describe")));
        verb.say(heading);
        var lines = workload.json().has("endedAt") ? causes.notificationAfter(sentences) : causes.before(sentences);
        lines.forEach(line -> verb.say("  " + line));
        Json.texts(workload.json().path("notes")).stream()
                .filter(note -> !sentences.contains(note))
                .forEach(note -> verb.say("  " + note));
    }
}
