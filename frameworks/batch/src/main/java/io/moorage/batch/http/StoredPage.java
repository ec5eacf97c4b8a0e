package io.moorage.batch.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.model.StoredDefinition;
import io.moorage.workload.Turn;
import io.moorage.workload.page.Button;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The definitions that are stored once and run by name, in the console. */
record StoredPage(BatchEngine engine, Turn turn) {
    /** Adds their table to the kind's list, if the caller has any. */
    KindPage addTo(KindPage list) {
        var all = engine.state().stored().all(turn.caller()).toList();
        return all.isEmpty()
                ? list
                : list.table(new PageTable<StoredDefinition>("Stored workflows", () -> all, StoredDefinition::id)
                        .column(
                                "Name",
                                stored -> new Content().workload(stored.id(), BatchPage.KIND, stored.id()),
                                StoredDefinition::id)
                        .column("Parameters", stored -> Content.of(parameterNames(stored)))
                        .column("Role", stored -> Content.of(stored.role().value()))
                        .column("Actions", StoredPage::run));
    }

    Page build(StoredDefinition stored) {
        var page = new Page(Content.of("Stored workflow"))
                .buttons(run(stored).edit("Edit", stored.id()))
                .placing("dispatch")
                .removal("Remove", "The definition will be deleted. Its runs are kept.");
        page.tab("runs", "Runs")
                .line(Content.of("Jobs whose ID starts with “%s-”.".formatted(stored.id())))
                .table(new PageTable<String>("Runs", () -> runs(stored), id -> id)
                        .column("Name", id -> new Content().workload(id, BatchPage.KIND, id))
                        .column(
                                "Status",
                                id -> new Content()
                                        .status(summary(id).path("state").asText()))
                        .column("Progress", id -> BatchPage.progress(summary(id)))
                        .column(
                                "Submitted",
                                id -> new Content()
                                        .time(engine.state()
                                                .members(id)
                                                .getFirst()
                                                .createdAt()))
                        .search(id -> id)
                        .whenEmpty("No runs."));
        return page;
    }

    private List<String> runs(StoredDefinition stored) {
        return engine.state()
                .jobs(turn.caller())
                .filter(job -> job.submissionId().startsWith(stored.id() + "-"))
                .sorted(Comparator.comparing(Job::createdAt).reversed())
                .map(Job::submissionId)
                .distinct()
                .toList();
    }

    private JsonNode summary(String id) {
        return JobRoutes.summary(turn, id, engine.state().members(id));
    }

    private static Content run(StoredDefinition stored) {
        var button = new Button("Run", "dispatch")
                .labelled("Run " + stored.id())
                .on(stored.id())
                .asking("The run gets its own ID. Its tasks receive any values as environment variables.", "Start run");
        stored.parameters()
                .forEach(one ->
                        button.input("parameters." + one.name(), one.name(), Button.Input.TEXT, one.defaultValue()));
        return new Content().button(button);
    }

    private static String parameterNames(StoredDefinition stored) {
        return stored.parameters().stream().map(one -> one.name()).collect(Collectors.joining(", "));
    }
}
