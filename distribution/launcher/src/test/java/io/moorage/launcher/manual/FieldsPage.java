package io.moorage.launcher.manual;

import io.moorage.cli.workload.definition.FieldDescriptions;
import java.util.List;

/** The page of the fields of definitions. */
final class FieldsPage {
    private FieldsPage() {}

    static Page generate() {
        var page = new Page("Fields", "fields.json and fields/*.yaml in core/cli");
        page.add("""
                `moor fields KIND` prints the same descriptions. A name such as `fetch.uri` is a member of an object, or of each
                object in a list. `PATH` and `ALIAS` stand for keys that you choose.

                A workflow is a [batch](#batch) job with `steps`. An [engine](#engine) also takes most of the shared [task](#task) fields.
                """);
        for (var kind : FieldDescriptions.values()) {
            page.add("## " + kind);
            page.table(
                    List.of("Field", "Meaning"),
                    kind.read().entrySet().stream()
                            .map(field -> List.of("`" + field.getKey() + "`", field.getValue()))
                            .toList());
        }
        return page;
    }
}
