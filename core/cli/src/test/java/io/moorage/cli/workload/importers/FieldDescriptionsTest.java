package io.moorage.cli.workload.importers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code DefinitionFieldsTest} checks engines and pools, whose readers this module lacks. */
class FieldDescriptionsTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @EnumSource(names = {"service", "pod", "cron", "batch"})
    void shouldDescribeEveryFieldAndNoOther(FieldDescriptions kind) {
        var catalog = kind.catalog();
        var descriptions = kind.read();

        assertThat(descriptions.values()).allMatch(text -> text.endsWith("."));
        assertThat(paths(catalog, "").filter(path -> !descriptions.containsKey(path)))
                .as("Fields of fields.json that need a description in fields/%s.yaml", kind)
                .isEmpty();
        // A workflow's step also has the fields of a job.
        assertThat(descriptions.keySet())
                .filteredOn(path -> !FieldDescriptions.allows(catalog, path)
                        && !FieldDescriptions.allows(catalog, path.replaceFirst("^steps\\.", "")))
                .as("Descriptions in fields/%s.yaml without a field in fields.json", kind)
                .isEmpty();
    }

    @Test
    void shouldShareOnlyFieldsThatAKindHas() {
        assertThat(FieldDescriptions.task.read().keySet())
                .isSubsetOf(Stream.of(FieldDescriptions.service, FieldDescriptions.cron, FieldDescriptions.batch)
                        .flatMap(kind -> kind.read().keySet().stream())
                        .toList());
    }

    @Test
    void shouldDescribeTheKeysOfAGroup() {
        var keys = new HashSet<>(DefinitionFile.GROUP_KEYS);
        keys.remove("*"); // Only responses of the API have it.
        keys.add("scaleBy"); // Only the API reads it.

        assertThat(FieldDescriptions.group.read()).containsOnlyKeys(keys);
    }

    @Test
    void shouldPrintAFieldWithItsMembers() throws IOException {
        var terminal = new Terminal(home, Map.of());
        var json = terminal.run("fields", "cron", "secrets", "-o", "json").json();

        assertThat(json.path("fields").propertyStream().map(Map.Entry::getKey))
                .containsExactly("secrets", "secrets.ALIAS.onChange", "secrets.ALIAS.source");
        assertThat(terminal.run("fields", "cron").output())
                .contains("\nkind\n    The kind of workload: cron.\n", "\nfetch.uri\n");
    }

    @Test
    void shouldRejectAnUnknownField() {
        var result = new Terminal(home, Map.of()).run("fields", "service", "helth");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors()).contains("'helth'", "moor fields service");
    }

    private static Stream<String> paths(JsonNode fields, String prefix) {
        return fields.propertyStream()
                .filter(field -> !field.getValue().asText().equals("output"))
                .flatMap(field -> Stream.concat(
                        Stream.of(prefix + field.getKey()), paths(field.getValue(), prefix + field.getKey() + ".")));
    }
}
