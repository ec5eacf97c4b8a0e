package io.moorage.master.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.link.PluginTraits;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads all rows of a workload kind in small requests, between which its scheduler can do other work. Blocks. */
record KindReader(String kind, PluginTraits traits, Function<Request, Response> plugin) {
    static final int ROWS_PER_REQUEST = 250;

    List<WorkloadRow> read() throws IOException {
        var rows = new ArrayList<WorkloadRow>();
        var parts = new RowParts();
        readAll(row -> rows.add(parts.share(row)));
        return rows;
    }

    /** Some of a kind's rows, and the number of all. */
    record Selection(List<WorkloadRow> rows, int total) {}

    Selection select(Predicate<WorkloadRow> wanted) throws IOException {
        var rows = new ArrayList<WorkloadRow>();
        var total = new AtomicInteger();
        readAll(row -> {
            total.incrementAndGet();
            if (wanted.test(row)) {
                rows.add(row);
            }
        });
        return new Selection(rows, total.get());
    }

    WorkloadCensus count() throws IOException {
        var census = new WorkloadCensus();
        readAll(census::add);
        return census;
    }

    private void readAll(Consumer<WorkloadRow> rows) throws IOException {
        var first = get(Map.of("view", List.of("ids")));
        // A plugin that ignores the parameter sends all its workloads instead of the IDs.
        addRows(first, rows);
        var ids = first.path("ids").valueStream().map(JsonNode::asText).toList();
        for (int from = 0; from < ids.size(); from += ROWS_PER_REQUEST) {
            var some = ids.subList(from, Math.min(ids.size(), from + ROWS_PER_REQUEST));
            addRows(get(Map.of("view", List.of("rows"), "id", some)), rows);
        }
    }

    /** Reads one row. A plugin may add a leading slash to the ID. */
    Optional<WorkloadRow> read(String id) throws IOException {
        var rows = new ArrayList<WorkloadRow>();
        addRows(get(Map.of("view", List.of("rows"), "id", List.of(id))), rows::add);
        return rows.stream()
                .filter(row -> row.id().equals(id) || row.id().equals("/" + id))
                .findFirst();
    }

    /** Reads the report on one workload. */
    Optional<JsonNode> report(String id) throws IOException {
        var response = send("/" + id, Map.of());
        return response.status() == 404 ? Optional.empty() : Optional.of(json(response));
    }

    private void addRows(JsonNode body, Consumer<WorkloadRow> rows) {
        body.path("workloads").forEach(json -> rows.accept(WorkloadRow.read(kind, traits, json)));
    }

    private JsonNode get(Map<String, List<String>> query) throws IOException {
        return json(send("", query));
    }

    private Response send(String rest, Map<String, List<String>> query) {
        return plugin.apply(new Request(
                "GET", SchedulerDescription.WORKLOADS_PATH + "/" + kind + rest, query, Map.of(), Blob.EMPTY));
    }

    private static JsonNode json(Response response) throws IOException {
        if (response.status() == 200
                && JsonText.parseBytes(response.body().toBytes()) instanceof Parsed.Document(var json)) {
            return json;
        }
        throw new IOException("The plugin sent no valid list (status %d).".formatted(response.status()));
    }
}
