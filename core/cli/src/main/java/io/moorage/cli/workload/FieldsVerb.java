package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.importers.FieldDescriptions;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.JsonSchema;
import io.moorage.workload.format.bundled.BundledFields;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "fields",
        description =
                "Describe the fields of a kind in the format 'moorage: 1'. Those of a plugin's kind come from the master. In a field's name, a part in capitals stands for a key that you choose.",
        footer = {
            "",
            "The kinds pod, group, cron, batch and task, and fields that only the older syntax has, are described without --older too.",
            "Example: moor fields service health",
            "For an editor: moor fields --schema > moorage.schema.json"
        })
public final class FieldsVerb extends AskingVerb {
    /** The kinds that need no master. */
    static final class Kinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.concat(
                            BundledFields.all().stream().map(FieldTable::kind),
                            Stream.of(FieldDescriptions.values()).map(Enum::name))
                    .distinct()
                    .iterator();
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "KIND",
            completionCandidates = Kinds.class,
            description = "one of ${COMPLETION-CANDIDATES}, or a plugin's kind")
    private Optional<String> kind = Optional.empty();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FIELD",
            description = "only this field and its members, such as image")
    private Optional<String> field = Optional.empty();

    @Option(
            names = "--schema",
            description = "print the JSON Schema of the kind, or of all kinds; installed ones need a master")
    private boolean schema;

    @Option(names = "--older", description = "describe the older syntax, which has no line 'moorage: 1'")
    private boolean older;

    public FieldsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        kind = kind.map(name -> name.toLowerCase(Locale.ROOT));
        if (schema) {
            if (older
                    || field.isPresent()
                    || kind.filter(name -> BundledFields.find(name).isEmpty()
                                    && olderKind(name).isPresent())
                            .isPresent()) {
                throw FailedException.usage(
                        "Cannot print the schema.",
                        "Only whole kinds of the format 'moorage: 1' have one.",
                        "Run 'moor fields --schema'.");
            }
            var json = kind.isEmpty()
                    ? schemaOfAll()
                    : BundledFields.find(kind.get())
                            .<JsonNode>map(table -> JsonSchema.of(List.of(table)))
                            .orElseGet(() -> fromMaster(kind.get()).path("schema"));
            answer(json);
            say(Json.pretty(json));
            return ExitCode.OK;
        }
        var name = kind.orElseThrow(() -> FailedException.usage(
                "Cannot describe the fields.",
                "KIND is missing.",
                "Name one of %s.".formatted(String.join(", ", new Kinds()))));
        var rows = older ? List.<FieldTable.Row>of() : selected(rows(name));
        boolean current = !rows.isEmpty();
        rows = current ? rows : selected(olderRows(name));
        if (rows.isEmpty()) {
            throw field.isEmpty()
                    ? FailedException.usage(
                            "Cannot describe the kind '%s'.".formatted(name),
                            "The older syntax has no such kind.",
                            "Leave out --older.")
                    : FailedException.usage(
                            "Cannot describe the field '%s'.".formatted(field.get()),
                            "It is not among the fields listed for '%s'.".formatted(name),
                            "Run 'moor fields %s' for that list, or 'moor fields task' for shared fields."
                                    .formatted(name));
        }
        if (!current && !older) {
            note("These are fields of the older syntax, for definitions without 'moorage: 1'.");
        }
        print(name, rows);
        return ExitCode.OK;
    }

    private JsonNode schemaOfAll() {
        var schemas = new ArrayList<JsonNode>(List.of(JsonSchema.of(BundledFields.all())));
        try {
            var served = master().get(SchedulerDescription.WORKLOADS_PATH).orFail("Cannot list the kinds.", "");
            for (var name : served.json().path("kinds").findValuesAsText("name")) {
                var path = MasterClient.path(SchedulerDescription.WORKLOADS_PATH, name) + "?view=fields";
                master().get(path).json().optional("schema").ifPresent(schemas::add);
            }
        } catch (FailedException failed) {
            note("This schema has only the bundled kinds, because no master has listed the installed ones.");
        }
        return JsonSchema.join(schemas);
    }

    private void print(String name, List<FieldTable.Row> rows) {
        var json = Json.object().put("kind", name);
        for (var row : rows) {
            json.withObjectProperty("fields").put(row.path(), row.description());
            var facts = new StringJoiner("; ", " (", ")").setEmptyValue("");
            if (!row.type().isEmpty()) {
                json.withObjectProperty("types").put(row.path(), row.type());
                facts.add(row.type());
            }
            if (!row.byDefault().isEmpty()) {
                json.withObjectProperty("defaults").put(row.path(), row.byDefault());
                facts.add(row.byDefault().equals("required") ? "required" : "default: " + row.byDefault());
            }
            say(row.path() + facts);
            say("    " + row.description());
        }
        answer(json);
    }

    private List<FieldTable.Row> selected(List<FieldTable.Row> rows) {
        return rows.stream()
                .filter(row -> field.map(
                                name -> row.path().equals(name) || row.path().startsWith(name + "."))
                        .orElse(true))
                .toList();
    }

    private List<FieldTable.Row> rows(String name) {
        // The table does not know the settings of the bundled providers.
        var settings = olderRows(name).stream().filter(row -> row.path().matches("(settings|secrets)\\..*"));
        return BundledFields.find(name)
                .map(table -> table.rows().stream().anyMatch(row -> row.path().equals("provider"))
                        ? Stream.concat(table.rows().stream(), settings).toList()
                        : table.rows())
                .orElseGet(() -> olderKind(name).isPresent()
                        ? List.of()
                        : fromMaster(name)
                                .path("fields")
                                .path(name)
                                .valueStream()
                                .map(row -> new FieldTable.Row(
                                        row.path("path").asText(),
                                        row.path("type").asText(),
                                        row.path("default").asText(),
                                        row.path("description").asText()))
                                .toList());
    }

    private static List<FieldTable.Row> olderRows(String name) {
        return olderKind(name).stream()
                .flatMap(known -> known.read().entrySet().stream())
                .map(entry -> new FieldTable.Row(entry.getKey(), "", "", entry.getValue()))
                .toList();
    }

    private static Optional<FieldDescriptions> olderKind(String name) {
        return Stream.of(FieldDescriptions.values())
                .filter(known -> known.name().equals(name))
                .findFirst();
    }

    private JsonNode fromMaster(String name) {
        var answer = master().get(MasterClient.path(SchedulerDescription.WORKLOADS_PATH, name) + "?view=fields");
        if (!answer.json().has("fields") && (answer.ok() || answer.notFound() || answer.status() == 400)) {
            throw FailedException.usage(
                    "Cannot describe the kind '%s'.".formatted(name),
                    "It is not bundled, and the master has no fields for it.",
                    "Name one of %s.".formatted(String.join(", ", new Kinds())));
        }
        return answer.orFail("Cannot describe the kind '%s'.".formatted(name), "See the plugin's documentation.")
                .json();
    }
}
