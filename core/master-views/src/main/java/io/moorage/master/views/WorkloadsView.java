package io.moorage.master.views;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The view of {@code moor ps}. */
record WorkloadsView(Verb verb, MasterClient master) {
    private static final int REASONS_MAX = 10;

    void all() {
        var failures = new ArrayList<FailedException>();
        var outputs = new ArrayList<Listing>();
        var reports = new ArrayList<WorkloadReport>();
        for (var served : KindClient.all(master, failures::add)) {
            try {
                ownOutput(served)
                        .ifPresentOrElse(own -> outputs.addAll(listingsIn(own)), () -> reports.addAll(served.list()));
            } catch (FailedException failed) {
                failures.add(failed);
            }
        }
        var listings = new ArrayList<>(outputs);
        listings.addAll(listings(reports));
        if (!failures.isEmpty()
                && listings.stream().allMatch(listing -> listing.rows().isEmpty())) {
            throw failures.getFirst();
        }
        failures.forEach(failed -> verb.warn(failed.what() + " " + failed.why()));
        Listing.print(verb, listings, "Nothing is running. Start a service or batch job with 'moor run FILE'.");
        var reasons = verb.json() ? List.<String>of() : NotReady.lines(master, "", REASONS_MAX);
        if (!reasons.isEmpty()) {
            verb.say("\nNot ready:\n  " + String.join("\n  ", reasons));
        }
    }

    void ofKind(String kind) {
        Listing.print(verb, listings(KindClient.named(master, kind).list()), "No workloads of this kind exist.");
    }

    void withParts(String id) {
        var found = new WorkloadResolver(master).find(id);
        if (!(found instanceof WorkloadReport owner)) {
            throw FailedException.usage(
                    "Cannot list '%s'.".formatted(id),
                    "It is a task, not a workload.",
                    "Use 'moor describe %s'.".formatted(id));
        }
        var rows = owner.client().list().stream()
                .filter(row -> row.id().equals(owner.id()))
                .toList();
        var listings = new ArrayList<>(listings(rows));
        // The common table lists the children itself.
        if (rows.stream().anyMatch(row -> row.json().has("columns"))) {
            var parts = new Table("PART", "STATE", "READY", "MESSAGE");
            owner.json()
                    .path("children")
                    .forEach(child -> parts.row(
                            child.path("kind").asText() + ":" + child.path("id").asText(),
                            WorkloadReport.stateOf(child),
                            WorkloadReport.readyOf(child),
                            child.path("message").asText()));
            listings.add(new Listing("workloads", List.of(), parts));
        }
        Listing.print(verb, listings, "It is not listed. Inspect it with 'moor describe %s'.".formatted(id));
    }

    /** Returns a table for each kind that has columns, and then one for the others. */
    private List<Listing> listings(List<WorkloadReport> workloads) {
        var listings = new ArrayList<Listing>();
        workloads.stream()
                .filter(one -> one.json().has("columns"))
                .collect(Collectors.groupingBy(WorkloadReport::kind, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(ofKind -> listings.add(new Listing(
                        "workloads",
                        ofKind.stream().map(WorkloadReport::json).toList(),
                        WorkloadReport.columns(ofKind, verb.now()))));
        listings.add(listing(
                workloads.stream().filter(one -> !one.json().has("columns")).toList()));
        return listings;
    }

    private static Listing listing(List<WorkloadReport> workloads) {
        var table = new Table("WORKLOAD", "KIND", "STATE", "READY", "ROLE");
        for (var one : workloads) {
            table.row(
                    one.id(),
                    one.kind(),
                    one.shownState(),
                    one.counts(),
                    one.json().path("role").asText());
            for (var child : one.json().path("children")) {
                table.row(
                        "  " + child.path("id").asText(),
                        child.path("kind").asText(),
                        WorkloadReport.stateOf(child),
                        WorkloadReport.readyOf(child),
                        "");
            }
        }
        return new Listing(
                "workloads", workloads.stream().map(WorkloadReport::json).toList(), table);
    }

    private Optional<ObjectNode> ownOutput(KindClient served) {
        return verb.json() ? served.output("ps", "") : Optional.empty();
    }

    private static List<Listing> listingsIn(JsonNode ownOutput) {
        return ownOutput
                .propertyStream()
                .map(field -> new Listing(field.getKey(), Json.elements(field.getValue()), new Table()))
                .toList();
    }
}
