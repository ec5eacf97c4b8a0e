package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A table of workloads, with the field that holds its rows in the JSON output. */
public record Listing(String field, List<JsonNode> rows, Table table) {

    /** Prints the listings that have rows, or else the given line. */
    public static void print(Verb verb, List<Listing> listings, String ifEmpty) {
        var json = Json.object();
        var tables = new StringJoiner("\n").setEmptyValue(ifEmpty + "\n");
        for (var listing : listings) {
            json.withArrayProperty(listing.field).addAll(listing.rows);
            if (!listing.table.isEmpty()) {
                tables.add(listing.table.toString());
            }
        }
        verb.answer(json);
        verb.say(tables);
    }

    public static <T> List<T> orEmpty(Supplier<List<T>> request, Consumer<FailedException> failed) {
        try {
            return request.get();
        } catch (FailedException e) {
            failed.accept(e);
            return List.of();
        }
    }

    /** Shows a cell that is a past time as "5 min ago". A planned time stays exact. */
    public static String cell(String text, Instant now) {
        return Words.instant(text)
                .filter(at -> at.isBefore(now.plusSeconds(1)))
                .map(at -> Words.relative(at, now))
                .orElse(text);
    }
}
