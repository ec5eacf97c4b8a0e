package io.moorage.launcher.manual;

import io.moorage.cli.workload.importers.FieldDescriptions;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.TaskFields;
import java.util.List;

/** The pages of the fields of definitions. */
final class FieldsPage {
    private FieldsPage() {}

    /** Lists the task fields once, and for each kind only the fields that differ from them. */
    static Page generateFormat() {
        var page = new Page("Fields", "the field tables in core/workload");
        page.add("""
      These are the fields of definitions with `moorage: 1`; the [older syntax](fields.md) has others.
      `moor fields KIND` prints the same descriptions, and `moor fields --schema` a JSON Schema for editors.
      A name such as `fetch.url` is a member of an object, or of each object in a list. A part in capitals stands
      for a key that you choose. A single value can stand for a list of one.

      ## All kinds

      A kind's own section repeats a field if it differs there.
      """);
        var shared = new FieldTable("", TaskFields.ALL)
                .rows().stream().filter(row -> !row.path().equals("kind")).toList();
        table(page, shared);
        for (var kind : BundledFields.all()) {
            page.add("## " + kind.kind());
            var rows = kind.rows();
            table(
                    page,
                    rows.stream()
                            .filter(row -> !shared.contains(row) && !repeats(row, rows))
                            .toList());
            rows.stream()
                    .filter(row -> repeats(row, rows))
                    .map(row -> row.path().substring(0, row.path().indexOf('.')))
                    .distinct()
                    .forEach(part -> page.add("`%s` also takes top-level fields; `moor fields %s %1$s` lists them."
                            .formatted(part, kind.kind())));
        }
        return page;
    }

    /** Returns whether a member of a part, such as a container, has the same meaning as a top-level field. */
    private static boolean repeats(FieldTable.Row row, List<FieldTable.Row> rows) {
        return rows.stream()
                .anyMatch(top -> row.path().endsWith("." + top.path())
                        && row.description().equals(top.description()));
    }

    private static void table(Page page, List<FieldTable.Row> rows) {
        page.table(
                List.of("Field", "Type", "Default", "Meaning"),
                rows.stream()
                        .map(row -> List.of("`" + row.path() + "`", row.type(), row.byDefault(), row.description()))
                        .toList());
    }

    static Page generate() {
        var page = new Page("Fields of the older syntax", "fields.json and fields/*.yaml in core/cli");
        page.add("""
                These are for definitions without `moorage: 1`; the others have [their own fields](format.md).
                `moor fields KIND --older` prints the same descriptions. A name such as `fetch.uri` is a member of an object, or of each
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
