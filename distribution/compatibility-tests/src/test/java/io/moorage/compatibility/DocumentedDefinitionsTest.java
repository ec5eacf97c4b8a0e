package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.YamlWriter;
import io.moorage.cli.workload.importers.OlderKind;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the definitions of the examples and the manual, of this version and of release 0.4. */
class DocumentedDefinitionsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Map<String, String> OPERATORS =
            Map.of("repository", "repositories.RepositoryOperator", "postgres", "postgres.PostgresOperator");

    private final BundledSchedulers schedulers = new BundledSchedulers();

    static List<DocumentedFile> current() throws IOException {
        var files = new TreeMap<String, byte[]>(Map.of("README.md", Files.readAllBytes(ROOT.resolve("README.md"))));
        for (var directory : List.of("docs", "examples")) {
            Archives.read(ROOT.resolve(directory))
                    .forEach((name, content) -> files.put(directory + "/" + name, content));
        }
        var found = DocumentedFile.find(
                files,
                page -> "moorage: 1\nid: a\n"
                        + (page.endsWith("engines.md")
                                ? "kind: engine\ntemplate: hadoop\nversion: 3.4.2"
                                : "kind: service\nimage: a\nport: 80"));
        assertThat(found).hasSizeGreaterThan(60);
        return found;
    }

    static List<DocumentedFile> releasedFiles() throws IOException {
        var files = DocumentedFile.find(
                Archives.read(Release.FOURTH.fixture("definitions.zip")),
                page -> page.endsWith("engines.md")
                        ? "kind: engine\nid: a\ntemplate: hadoop\nversion: 3.4.2"
                        : "id: /a\ncmd: serve\ncontainer: {docker: {image: a}}\nportDefinitions: [{name: http}]");
        assertThat(files).hasSizeGreaterThan(60);
        return files;
    }

    static Stream<Arguments> released() throws IOException {
        return releasedFiles().stream().flatMap(file -> Stream.of(Arguments.of(file, false), Arguments.of(file, true)));
    }

    @ParameterizedTest
    @MethodSource("current")
    void shouldRunACurrentDefinitionInTheFormat(DocumentedFile file) throws ReflectiveOperationException {
        var definitions = file.definitions(Assertions::fail);
        var kind = definitions.getFirst().json().path("kind").asText();
        if (OPERATORS.containsKey(kind)) {
            submitToOperator(kind, definitions.getFirst());
            return;
        }

        assertThat(definitions)
                .as("%s", file)
                .allMatch(one -> OlderKind.of(one).isEmpty() != file.name().startsWith("docs/start/from-mesos.md"));
        start(file, definitions);
    }

    @ParameterizedTest
    @MethodSource("released")
    void shouldConvertAReleasedDefinitionAndApplyItWithoutARestart(DocumentedFile file, boolean running) {
        var definitions = file.definitions(Assertions::fail);
        start(file, definitions);
        var before = schedulers.tasks();
        var ports = schedulers.servicePorts();

        for (var definition : definitions) {
            var stored = schedulers.describe(definition);
            var converted = running ? stored : schedulers.put(definition, "convert=true");
            if (file.text().contains("provider: dvdi")) {
                assertThat(converted.required("lost"))
                        .singleElement()
                        .asString()
                        .contains("'external'");
                return;
            }
            assertThat(converted.required("lost")).as("%s", file).isEmpty();
            var printed = new DocumentedFile(file.name(), YamlWriter.of(converted.required("definition")));
            var read = printed.definitions(Assertions::fail).getFirst();
            // The first deployment of a service that fits nowhere is still in progress.
            schedulers.put(read, before.isEmpty() ? "force=true" : "");

            var applied = schedulers.describe(definition);
            assertThat(applied.required("converted").asBoolean()).as("%s", file).isFalse();
            assertThat(withoutAssignedPorts(applied)).as("%s", file).isEqualTo(withoutAssignedPorts(stored));
            assertThat(schedulers.put(read, "").required("changed").asBoolean())
                    .as("%s", file)
                    .isFalse();
        }
        schedulers.run();
        schedulers.restart();
        schedulers.run();

        assertThat(schedulers.tasks()).as("%s", file).isEqualTo(before);
        assertThat(schedulers.servicePorts()).as("%s", file).isEqualTo(ports);
    }

    /** Their tasks run programs that the simulation lacks, so only the definition and its first children are checked. */
    private static void submitToOperator(String kind, Definition definition) throws ReflectiveOperationException {
        var operator = PluginFormats.load(OPERATORS.get(kind)).getConstructor().newInstance();
        var cluster = SimulatedCluster.hosting((SchedulerFactory) operator, List.of(new ServiceSchedulerFactory()), 1);
        cluster.trustOperators();
        cluster.settle();

        var response =
                cluster.put("/moorage/v1/workloads/" + kind, definition.json().toString());

        assertThat(response.status()).as(response.body()).isEqualTo(201);
    }

    private void start(DocumentedFile file, List<Definition> definitions) {
        definitions.forEach(schedulers::start);
        schedulers.run();
        var first = definitions.getFirst();
        if (first.json().has("parameters") || first.id().matches("/too-big|big")) {
            assertThat(schedulers.tasks()).as("%s", file).isEmpty();
        } else {
            assertThat(schedulers.tasks().values())
                    .as("%s", file)
                    .hasSizeGreaterThanOrEqualTo(definitions.size())
                    .containsOnly(TaskState.TASK_RUNNING);
        }
    }

    /** A running app's definition has the assigned number where its file has "auto". */
    private static String withoutAssignedPorts(JsonNode described) {
        return described.required("complete").toString().replaceAll("\"publish\":1000\\d", "\"publish\":\"auto\"");
    }
}
