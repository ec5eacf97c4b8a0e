package io.moorage.cli.migration;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.plan.Item;
import io.moorage.cli.migration.plan.Item.Status;
import io.moorage.cli.text.Table;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report of an import, for people and for programs. */
record ImportReport(List<Item> items) {
    String text() {
        if (items.isEmpty()) {
            return "The sources have nothing to import.\n";
        }
        var table = new Table("STATUS", "KIND", "ID", "NOTES");
        items.forEach(item -> table.row(item.status().label(), item.kind(), item.id(), String.join(" ", item.notes())));
        return table + "\n" + summary() + "\n";
    }

    String summary() {
        return Stream.of(Status.values())
                .filter(status -> count(status) > 0)
                .map(status -> "%s: %d".formatted(status.label(), count(status)))
                .collect(Collectors.joining(", "));
    }

    long count(Status status) {
        return items.stream().filter(item -> item.status() == status).count();
    }

    JsonNode json(boolean applied) {
        var json = Json.object().put("applied", applied);
        var list = json.putArray("items");
        for (var item : items) {
            var entry = list.addObject()
                    .put("kind", item.kind())
                    .put("id", item.id())
                    .put("status", item.status().label());
            item.notes().forEach(entry.putArray("notes")::add);
        }
        return json;
    }
}
