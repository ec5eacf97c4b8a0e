package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.List;

/** What {@code moor jobs} and {@code moor batch} share. They use the routes of every kind, and print the kind's own status as JSON. */
record KindCommands(Verb verb, KindClient kind) {
    /** Returns the ID in {@code KIND:ID}, or the whole text if it lacks this kind's prefix. */
    String withoutPrefix(String text) {
        var prefix = kind.reference("");
        return (text.startsWith(prefix) && !text.equals(prefix)) ? text.substring(prefix.length()) : text;
    }

    void list(String ifEmpty) {
        var workloads = kind.list();
        var statuses = workloads.stream().map(one -> one.json().path("status")).toList();
        Listing.print(verb, List.of(new Listing("jobs", statuses, WorkloadReport.columns(workloads, verb.now()))), ifEmpty);
    }

    /** Prints a heading, the causes and the notes of a workload, with the given JSON. */
    void printStatus(WorkloadReport workload, String heading, List<String> sentences, JsonNode json) {
        var causes = Causes.of(kind.master(), kind.name(), workload.id());
        verb.answer(causes.addTo(json));
        verb.say(heading);
        var lines = workload.json().has("endedAt") ? causes.notificationAfter(sentences) : causes.before(sentences);
        lines.forEach(line -> verb.say("  " + line));
        Json.texts(workload.json().path("notes")).stream()
                .filter(note -> !sentences.contains(note))
                .forEach(note -> verb.say("  " + note));
    }
}
