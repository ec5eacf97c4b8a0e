package io.moorage.master.views;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.List;

/** The explanation of one workload: the master's causes, then its scheduler's reasons and the offers. */
record WorkloadExplanation(Verb verb, PlacementPrinter printer, WorkloadReport report) {
    void print() {
        var json = report.json();
        var output = (ObjectNode) (report.isQualified() ? json : report.output(verb, "explain"));
        verb.say(report.name() + ": " + (json.has("summary") ? report.headline() : report.summary()));
        var causes = printer.causes(report.kind(), report.id(), output);
        report.rollout()
                .ifPresentOrElse(known -> printReasons(known.reasonsBeside(causes), output), this::printWaitingWork);
        verb.answer(output);
    }

    /** The reasons include those of the waiting work. */
    private void printReasons(List<String> reasons, ObjectNode output) {
        var master = report.client().master();
        printer.sentences(reasons);
        for (var work : waitingWork()) {
            printer.secrets(new SecretWaits(master).of(work), output);
            if (work.waiting() > 0) {
                var task = report.json().<ObjectNode>deepCopy().withObjectProperty("definition");
                new Cluster(master)
                        .neverFits(task.set("role", report.json().get("role")))
                        .ifPresent(never -> {
                            output.put("neverFits", never);
                            printer.sentences(List.of("Cannot be placed in the current cluster: " + never));
                        });
                output.set("work", work.json());
                printer.offers(work, output);
            }
        }
    }

    private void printWaitingWork() {
        var message = report.message();
        boolean repeated = report.json()
                .path("waiting")
                .valueStream()
                .anyMatch(work -> message.startsWith(work.at("/sentences/0").asText("\n")));
        printer.sentences(repeated || message.isEmpty() ? List.of() : List.of(message));
        for (var work : waitingWork()) {
            if (work.waiting() == 0 && report.json().has("children")) {
                continue;
            }
            printer.sentences(List.of(
                    "%s: %s waiting".formatted(work.json().path("id").asText(), Words.count(work.waiting(), "task"))));
            printer.placement(work, (ObjectNode) work.json());
        }
    }

    private List<WaitingWork> waitingWork() {
        var client = report.client();
        return Json.elements(report.json().path("waiting")).stream()
                .map(work -> new WaitingWork(
                        client.plugin(),
                        ((ObjectNode) work)
                                .put("frameworkId", work.path("frameworkId").asText(client.frameworkId()))))
                .toList();
    }
}
