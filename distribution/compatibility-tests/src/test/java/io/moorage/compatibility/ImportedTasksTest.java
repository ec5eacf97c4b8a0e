package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskInfo;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.codec.RecordCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Compares the tasks that Marathon's and Chronos' files give with recorded ones. The files are those of the sites that the migration is
 * tested with, and the definitions of a manual that used their syntax.
 */
class ImportedTasksTest {
    private static final Path RECORDED = Path.of("src/test/resources/imported-tasks.txt");
    private static final Path SITES = Path.of("../../core/cli/src/fixtures/resources/recorded");

    /** Definitions that are rejected, or that wait for others. */
    private static final Set<String> SKIPPED = Set.of("/private", "too-fast", "after-too-fast", "load", "retired");

    @Test
    void shouldGiveTheRecordedTasks() throws IOException {
        var lines = new ArrayList<String>();
        for (var file : files()) {
            var schedulers = new BundledSchedulers();
            var definitions = file.definitions(warning -> {});
            if (definitions.stream().noneMatch(ImportedTasksTest::isEngine)) {
                definitions.forEach(schedulers::start);
                schedulers.run();
                schedulers
                        .launched()
                        .map(task -> file + " " + text(task))
                        .sorted()
                        .distinct()
                        .limit(4)
                        .forEach(lines::add);
            }
        }

        var actual = Files.write(Path.of("target/imported-tasks.txt"), lines);
        assertThat(lines).hasSizeGreaterThan(60);
        assertThat(actual)
                .as("If the change is intended, copy %s to %s", actual, RECORDED)
                .hasSameTextualContentAs(RECORDED);
    }

    private static boolean isEngine(Definition definition) {
        return definition.kindName().equals("engine");
    }

    private static List<DocumentedFile> files() throws IOException {
        var files = new ArrayList<>(DocumentedDefinitionsTest.releasedFiles());
        for (var name : List.of("site/apps", "site/pods", "site/jobs", "site-2016/apps", "site-2016/jobs")) {
            var json = Trees.JSON.readTree(SITES.resolve(name + ".json").toFile());
            for (var given : json.has("apps") ? json.get("apps") : json) {
                var id = given.path(given.has("id") ? "id" : "name").asText();
                if (!SKIPPED.contains(id)) {
                    var alone = ((ObjectNode) given).<ObjectNode>without("dependencies");
                    files.add(new DocumentedFile(name + "#" + id, alone.toString()));
                }
            }
        }
        return files;
    }

    /** Leaves out what is random, and empty fields, so that a new optional field changes nothing. */
    private static String text(TaskInfo task) {
        try {
            var json = Trees.JSON.readTree(RecordCodec.json(TaskInfo.class).encode(task));
            removeEmpty(json);
            ((ObjectNode) json).remove("agentId");
            return json.toString()
                    .replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "UUID")
                    .replaceAll("(?<=[.:_-])\\p{XDigit}{8}\\b", "TAG")
                    .replaceAll("\\b31\\d{3}\\b", "31000")
                    .replaceAll("node\\d", "node");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void removeEmpty(JsonNode json) {
        json.forEach(ImportedTasksTest::removeEmpty);
        if (json instanceof ObjectNode object) {
            object.removeIf(value -> value.isNull()
                    || (value.isContainerNode() && value.isEmpty())
                    || value.toString().equals("false"));
        }
    }
}
