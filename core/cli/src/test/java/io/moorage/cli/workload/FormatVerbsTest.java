package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.workload.format.bundled.BundledFields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that print the format {@code moorage: 1}. */
class FormatVerbsTest {
    @TempDir
    Path home;

    private FormatMaster master;

    @BeforeEach
    void start() throws IOException {
        master = new FormatMaster(home);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldNameWhatAConversionLoses() throws IOException {
        master.answer(
                "PUT service",
                200,
                "{'definition': {'moorage': 1, 'id': 'web'}, 'lost': ['`executor`: There are no custom executors.']}");

        var result = master.moor(
                "convert", master.write("a.yaml", "id: web\ncmd: x\nexecutor: /e\ninstanses: 2\nimage: x\n"));

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).isEqualTo("moorage: 1\nid: web\n");
        assertThat(result.errors())
                .contains("'/web': 'executor'", "line 4: Unknown key 'instanses'", "line 5: 'image' is ignored");
        assertThat(master.fake().requests())
                .filteredOn(request -> !request.startsWith("GET"))
                .allMatch(request -> request.endsWith("?convert=true"));
    }

    @Test
    void shouldGiveEachServiceTheSettingsOfItsGroups() throws IOException {
        master.answer("PUT service", 200, "{'definition': {'moorage': 1}}");

        var result = master.moor("convert", "-o", "json", master.write("a.yaml", """
        id: /shop
        enforceRole: true
        groups:
          - {id: data, apps: [{id: db, cmd: x}]}
          - {id: front, dependencies: [../data], apps: [{id: web, cmd: x}]}
        """));

        assertThat(result.json()).hasToString("""
        [{"moorage":1,"role":"shop"},{"moorage":1,"role":"shop","after":["/shop/data"]}]""");
    }

    @Test
    void shouldKeepAVariableWithoutAValue() throws IOException {
        master.answer(
                "PUT service", 200, "{'definition': {'moorage': 1, 'mem': '109MiB', 'command': 'echo ${var.TEXT}'}}");

        var result =
                master.moor("convert", master.write("a.yaml", "id: web\ncmd: echo $${var.TEXT}\nmem: ${var.MEM}\n"));

        assertThat(master.lastBody().path("mem").intValue()).isEqualTo(109);
        assertThat(result.output()).isEqualTo("moorage: 1\nmem: ${var.MEM}MiB\ncommand: echo $${var.TEXT}\n");
    }

    @Test
    void shouldKeepAVariableOnlyIfItsValueThenGivesTheSameDefinition() throws IOException {
        var file = master.write("a.yaml", "id: web\ncmd: x\nmem: ${var.MEM:-1024}\n");
        // The requests: the file with the value and with the stand-in, and then both results with the value.
        for (var mem : List.of("1GiB", "109MiB", "1GiB", "1GiB", "1GiB", "109MiB", "2GiB", "1GiB")) {
            master.fake().answer("PUT " + FormatMaster.ROOT + "/service", 200, """
        {"definition": {"moorage": 1, "kind": "service", "id": "web", "mem": "%1$s"}, "complete": {"mem": "%1$s"}}""".formatted(mem));
        }

        assertThat(master.moor("convert", file).output()).endsWith("mem: ${var.MEM:-1024}MiB\n");
        var replaced = master.moor("convert", file);

        assertThat(replaced.output()).endsWith("mem: 1GiB\n");
        assertThat(replaced.errors()).contains("'MEM' cannot be kept");
    }

    @Test
    void shouldPrintTheTranslationOfAComposeFile() throws IOException {
        master.answer("GET /v2/apps", 200, "{'apps': []}");
        var file =
                master.write("shop/compose.yaml", "services: {web: {image: w, build: ., command: 'echo $${var.A}'}}");

        var result = master.moor("convert", file);

        assertThat(result.output())
                .as(result.errors())
                .startsWith("moorage: 1\nkind: service\nid: /shop/web\nbuild:\n  context: \".\"\n")
                .contains("$${var.A}")
                .doesNotContain("source");
    }

    @Test
    void shouldRejectALocalImageAndABuildInTheOlderSyntax() throws IOException {
        for (var field : List.of("image: {local: web}", "build: .")) {
            var result = master.moor("run", master.write("a.yaml", "kind: service\nid: web\ncmd: serve\n" + field));

            assertThat(result.exitCode()).isNotZero();
            assertThat(result.errors()).contains("Line 4", "only the format 'moorage: 1'");
        }
    }

    @Test
    void shouldKeepTheLocalRequirementsOfAJob() throws IOException {
        master.answer("PUT batch", 200, "{'definition': {'moorage': 1}}");

        var result = master.moor("convert", master.write("a.yaml", "id: a\ncommand: x\narray: 2\npython: r.txt"));

        assertThat(master.lastBody().has("python")).isFalse();
        assertThat(result.exitCode()).as(result.errors()).isZero();
        assertThat(result.output()).isEqualTo("moorage: 1\npython: r.txt\n");
    }

    @ParameterizedTest
    @CsvSource({"red, belongs to role 'red'", "'', Role 'blue' has no such image", "blue, ''"})
    void shouldSubmitAStoredImageOnlyInItsRole(String owner, String error) throws IOException {
        var image = "stored:sha256:" + "a".repeat(64);
        var listed = owner.isEmpty()
                ? ""
                : "{'id': 'x', 'role': '%s', 'bytes': 1, 'inUse': false, 'image': '%s'}".formatted(owner, image);
        master.acceptCrews("a")
                .answer("POST crew", 200, "{'role': 'blue'}")
                .answer("PUT crew", 200, "{'created': true, 'changed': true, 'role': 'blue', 'after': {}}")
                .answer(
                        "GET /moorage/v1/bundles",
                        200,
                        "{'bundles': [%s], 'roles': [], 'quotaBytes': 1}".formatted(listed));

        var result = master.moor(
                "run", master.write("a.yaml", "{moorage: 1, kind: crew, id: a, image: '%s'}".formatted(image)));

        assertThat(result.errors()).contains(error);
        assertThat(master.writes()).hasSize(error.isEmpty() ? 1 : 0);
    }

    @Test
    void shouldPrintARunningWorkload() {
        master.answer(
                "GET crew/a",
                200,
                "{'id': 'a', 'converted': false, 'definition': {'moorage': 1, 'source': 'x', 'size': 2}}");

        assertThat(master.moor("convert", "crew:a").output()).isEqualTo("moorage: 1\nsize: 2\n");

        master.answer("GET crew/a", 200, "{'id': 'a', 'definition': {'size': 2}}");
        assertThat(master.moor("convert", "crew:a").errors()).contains("does not support the format");
    }

    @Test
    void shouldCompareVersionsInTheFormat() {
        master.answer("GET pod/web", 200, "{'id': '/web'}")
                .answer(
                        "GET pod/web?view=diff&from=1&to=0",
                        200,
                        "{'before': {'mem': '1GiB'}, 'after': {'mem': '2GiB'}}");

        assertThat(master.moor("diff", "pod:/web").output()).contains("~ mem: \"1GiB\" -> \"2GiB\"");
    }

    @Test
    void shouldDescribeTheFieldsOfBothSyntaxesAndOfPlugins() throws IOException {
        master.answer(
                "GET crew",
                200,
                "{'fields': {'crew': [{'path': 'size', 'type': 'integer', 'default': '1', 'description': 'How many.'}]}, 'schema': {'a': 1}}");

        assertThat(master.moor("fields", "job", "mem").output()).startsWith("mem (size; default: 256MiB)\n");
        assertThat(master.moor("fields", "service", "healthChecks").output()).startsWith("healthChecks\n");
        assertThat(master.moor("fields", "service", "--older").output()).contains("\ncmd\n");
        assertThat(master.fake().requests()).isEmpty();
        assertThat(master.moor("fields", "--schema").json().at("/properties/kind/enum"))
                .hasSize(5);
        assertThat(master.moor("fields", "crew").output()).isEqualTo("size (integer; default: 1)\n    How many.\n");
        assertThat(master.moor("fields", "crew", "--schema").json()).hasToString("{\"a\":1}");
        assertThat(master.moor("fields", "servce").exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"service", "job", "batch", "cron", "workflow"})
    void shouldPrintSamplesThatAreValidWithTheirOptionalFields(String kind) {
        var text = master.moor("init", kind).output().replaceAll("(?m)^#(?=[a-z]|  )", "");
        var json =
                DefinitionFile.parse("a.yaml", text, warning -> {}).getFirst().json();

        assertThat(BundledFields.find(json.path("kind").asText())
                        .orElseThrow()
                        .read(json)
                        .text("id"))
                .startsWith("my-");
    }
}
