package io.moorage.launcher.manual;

import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.cli.workload.importers.FieldDescriptions;
import io.moorage.postgres.PostgresOperator;
import io.moorage.repositories.RepositoryOperator;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.TaskFields;
import java.util.LinkedHashMap;
import java.util.List;

/** The pages of the fields of definitions. */
final class FieldsPage {
    private FieldsPage() {}

    /** Lists the task fields once, and for each kind only the fields that differ from them. */
    static Page generateFormat() {
        var page = new Page("Fields", "the field tables in core/workload and of the bundled operators");
        page.add("""
      These are the fields of definitions with `moorage: 1`; the [older syntax](fields.md) has others.
      `moor fields KIND` prints the same descriptions, and `moor fields --schema` a JSON Schema for editors.
      A name such as `fetch.url` is a member of an object, or of each object in a list. A part in capitals stands
      for a key that you choose. A single value can stand for a list of one.

      ## Shared fields

      A kind's own section repeats a field if it differs there.
      """);
        var shared = new FieldTable("", TaskFields.ALL)
                .rows().stream().filter(row -> !row.path().equals("kind")).toList();
        table(page, shared);
        var kinds = new LinkedHashMap<String, List<FieldTable.Row>>();
        BundledFields.all().forEach(kind -> kinds.put(kind.kind(), kind.rows()));
        kinds.put("postgres", rows("postgres", new PostgresOperator()));
        kinds.put("repository", rows("repository", new RepositoryOperator()));
        kinds.forEach((kind, rows) -> {
            page.add("## " + kind);
            var common = rows.stream()
                    .filter(shared::contains)
                    .map(row -> "`" + row.path() + "`")
                    .toList();
            if (common.size() < shared.size() / 2) {
                page.add("Of the other shared fields, it takes only %s.".formatted(String.join(", ", common)));
            }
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
                            .formatted(part, kind)));
        });
        return page;
    }

    /** Requests an operator's fields, as {@code moor fields} does. */
    private static List<FieldTable.Row> rows(String kind, SchedulerFactory operator) {
        return new SchedulerHost(operator, 1)
                .get(SchedulerDescription.WORKLOADS_PATH + "/" + kind + "?view=fields")
                .required("fields")
                .required(kind)
                .valueStream()
                .map(row -> new FieldTable.Row(
                        row.path("path").asText(),
                        row.path("type").asText(),
                        row.path("default").asText(),
                        row.path("description").asText()))
                .toList();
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
