package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.codec.text.InvalidTextException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The editor reads and writes definitions so that they mean the same as with {@code moor run}. */
@Tag("full")
@Tag("console")
class YamlEditorTest extends DetailPageTest {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private static final Comparator<JsonNode> BY_VALUE =
            (a, b) -> a.isNumber() && b.isNumber() ? a.decimalValue().compareTo(b.decimalValue()) : a.equals(b) ? 0 : 1;

    private static final List<String> SCALARS =
            List.of(("no NO No on off yes y n true True false 010 0o10 0x1F 0b1 1e3 1E+3 "
                            + "1_000 1.10 5. .5 -.5 +1 -0 0 1:30 .inf .NaN 2026-03-01 2026-03-01T10:00:00Z 9007199254740993 "
                            + "123456789012345678901234567890 0.12345678901234567890 1e400 ~ null NULL = <<")
                    .split(" ", -1));

    private static final List<String> PIECES = List.of(
            "a", "b c", " ", "  ", "\n", "\n", "\n\n", "\t", "\r", "\r\n", "#", " #", ": ", ":", "- ", "? ", "---",
            "...", "'", "\"", "\\", "|", ">", "&", "*", "!", "%", "@", "`", "[", "]", "{", "}", ",", "é", "😀",
            "\u001b", "\u007f", "\u0085", "\u00a0", "\u2028", "\ufeff", "\uffff", "1", "no");

    @BeforeAll
    static void startUp() throws IOException {
        start(List.of());
    }

    @Test
    void shouldTypeEachScalarByItsFieldAsTheCliDoes() throws IOException {
        var list = SCALARS.stream().map("\n  - %s"::formatted).collect(Collectors.joining());
        var quoted = SCALARS.stream().map("'%s'"::formatted).toList();
        // A type applies to every value below its key, so a list stands for one definition for each scalar.
        var fields =
                "args:%1$s\ncpus:%1$s\ntty:%1$s\nresidency:%1$s\nunknown:%1$s\nmem: %2$s\n".formatted(list, quoted);
        assertReadAlike("service", "id: 010\ncmd: no\n" + fields);
        assertReadAlike(
                "pod", "id: p\ncontainers:\n- {name: 1, tty: on, resources: {cpus: 1e-1}, environment: {A: 1.0}}");
        assertReadAlike(
                "cron", "name: 1.10\nschedule: 0 3 * * *\ncommand: true\nshell: Off\nretries: 1e1\narguments:" + list);
        assertReadAlike(
                "workflow", "id: w\nsteps:\n- {name: 1, array: 0-9, gang: no, cpus: .5, matrix: {V: [1.10, 010, no]}}");
    }

    @Test
    void shouldReadYamlSyntaxAndJsonAsTheCliDoes() throws IOException {
        assertReadAlike("service", """
                ---
                $schema: none
                x-size: &size {cpus: 0.5, mem: 64}
                x-more: &more {mem: 1, disk: &ten 010}
                <<: [*size, *more]
                id: web # a comment
                cpus: 2
                tasksRunning: 3
                revocable: true
                cmd: first
                cmd: >-
                  folded
                  text

                    indented
                env: {"<<": *ten, ~: a, 010: b, __proto__: c, constructor: 1, EMPTY: , BARE}
                labels:
                  plain: two
                    lines
                  single: 'it''s'
                  double: "\\t\\x41\\u00e9"
                gpus: !!str 1
                instances: !!int "2"
                files:
                  keep: |+
                    a

                  strip: |-
                    b
                  indent: |2
                      c
                  rules: {template: false, text: "{{ x }}"}
                ...
                """);
        for (var ending : List.of("", "\n", "\n\n", "\n  ", "  ", "\n# end")) {
            assertReadAlike("service", "id: a\ncmd: |\n  last line" + ending);
        }
        assertReadAlike("service", "%YAML 1.1\n---\nid: a\ncmd: 010\nenv: {A: yes, B: 2026-03-01}\n");
        assertReadAlike("service", "# note\n{\"id\": \"a\", /* c */ \"cmd\": 1.10, \"mem\": 9007199254740993,}");
        assertReadAlike("cron", json("{'name': 'a', 'schedule': '* * * * *', 'command': 1.10, 'cpus': 1.10}"));
        assertReadAlike("batch", json("{'id': 'a', 'command': 1.10, 'matrix': {'V': [1.10, 3]}}"));
    }

    @Test
    void shouldRejectWhatTheCliRejectsAtTheSameLine() {
        visit("/create");
        for (var line : List.of(
                "cmd: a: b",
                "cmd: *none",
                "cmd: !env x",
                "cmd: {{X}}",
                "<<: 1",
                "cmd: &a [*a]",
                "\tcmd: a",
                "cmd:\u00a0a\n\nmem: 1",
                "\u00a0cmd: a",
                "```")) {
            var text = "id: a\n" + line + "\n";
            assertThatThrownBy(() -> DefinitionFile.parse("-", text, warning -> {}), line)
                    .isInstanceOf(InvalidTextException.class)
                    .hasMessageStartingWith("Line 2");
            type("");
            assertThat(region("Validation")).containsText("Expected one definition");
            type(text);
            assertThat(page.locator(".editor-problem code")).hasText("Line 2");
        }
        for (var text : List.of("id: a\ncmd: 'a\nmem: 1\ncpus: 1\n", "id: a\n  cmd: a\nmem: 1\n")) {
            type("");
            assertThat(region("Validation")).containsText("Expected one definition");
            type(text);
            assertThat(page.locator(".editor-problem code")).hasText("Line 2");
        }
        type("id: a\ncmd: a\n---\nid: b\ncmd: b\n");
        assertThat(region("Validation")).containsText("Line 4 The editor takes one definition.");
    }

    @Test
    void shouldGiveTheLineOfAnErrorFromTheMaster() {
        visit("/create");
        type("id: a\ncmd: a\nhealthChecks:\n  - protocol: TCP\n    intervalSeconds: 010\n");
        assertThat(page.locator(".editor-problem code")).hasText(Pattern.compile("^Line 5, "));

        type("""
                id: /shop/web
                instances: 3
                cpus: 0.5
                mem: 256
                cmd: |
                  ./migrate
                  exec ./server --config etc/server.conf
                portDefinitions: [{name: http}]
                env: {LEVEL: info}
                files:
                  etc/motd: Welcome
                  etc/server.conf: |
                    listen {{PORT_HTTP}}
                    log {{LEVLE}}
                """);
        assertThat(page.locator(".editor-problem")).hasText(Pattern.compile("^Line 14, .*LEVLE"));
        assertThat(page.locator(".cm-lintRange-error")).hasText("log {{LEVLE}}");
        screenshot("editor");

        visit("/create?kind=workflow");
        assertThat(editor()).containsText("pipeline");
        type("id: a\ncommand: a\nsteps:\n  - name: one\n  - name: two\n    cpus: many\n");
        assertThat(page.locator(".editor-problem code")).hasText(Pattern.compile("^Line 6, "));

        visit("/create?kind=cron");
        assertThat(editor()).containsText("nightly");
        type("name: a\ncommand: a\nschedule: 0 3 * * *\nfiles:\n  b.conf: |\n    first\n    {{NOWHERE}}\n");
        assertThat(page.locator(".editor-problem")).hasText(Pattern.compile("^Line 7, .*NOWHERE"));
    }

    @Test
    void shouldWriteAnyTextSoThatBothReadersGetItBack() throws IOException {
        for (int seed = 0; seed < 8; seed++) {
            // given
            var random = new Random(seed);
            var app = JSON.createObjectNode().put("id", "/text" + seed).put("instances", 0);
            app.put("cmd", "set -e\necho 'a: b' # c\n");
            SCALARS.forEach(scalar -> app.withObjectProperty("labels").put(scalar, scalar));
            for (int i = 0; i < 200; i++) {
                app.withObjectProperty("labels").put(text(random) + PIECES.get(i % PIECES.size()), text(random));
            }
            for (int i = 0; i < 20; i++) {
                var text = random.nextBoolean() ? text(random) : SCALARS.get(random.nextInt(SCALARS.size()));
                app.withObjectProperty("files").put("f" + i, text.replace("{", "{ "));
            }
            up.services().create(app.toString());
            var stored = up.api().get("/v2/definition/text" + seed).get("definition");

            // when
            var sent =
                    dryRun(() -> visit("/services/%2F" + app.get("id").asText().substring(1) + "/edit"));

            // then
            var yaml = editorText();
            assertThat(yaml).as("seed %d", seed).contains("cmd: |\n  set -e\n  echo 'a: b' # c\n");
            assertSame(sent, stored, yaml);
            assertSame(byCli(yaml), stored, yaml);
            assertThat(region("Validation")).containsText("No changes to apply.");
        }
    }

    @Test
    void shouldChangeNothingElseInAnEditOfEachKind() throws IOException {
        up.api().post("/v1/scheduler/iso8601", json("""
                {'name':'big','schedule':'0 3 1 1 *','command':'010','successCount':9007199254740993,
                 'environmentVariables':[{'name':'A','value':'no'}],'files':{'a':'1e3'}}"""));
        up.api().post("/v2/pods", json("""
                {'id':'/pod','everyAgent':true,'scheduling':{'placement':{'constraints':[{'fieldName':'a','operator':'IS','value':'1'}]}},
                 'containers':[{'name':'a','exec':{'command':{'argv':['sleep','1e3']}},'resources':{'cpus':0.1,'mem':32}}]}"""));
        up.services().create(json("""
                {'id':'/big','cmd':'true','instances':0,'container':{'type':'MESOS','volumes':[
                 {'containerPath':'data','mode':'RW','persistent':{'size':1}}]},'resourceLimits':{'cpus':'unlimited'}}"""));
        up.api().put("/moorage/v1/batch/_stored/kept", json("""
                {'id':'kept','parameters':[{'name':'N','default':'010'}],'steps':[{'name':'a','command':'true','array':'1-9:2'},
                 {'name':'b','command':'true','matrix':{'V':['1.10','no']},'constraints':[['rack','GROUP_BY','2']]}]}"""));
        var definitions = Map.of(
                "/jobs/big", "/v1/scheduler/definition/big",
                "/pods/%2Fpod", "/v2/definition/pod",
                "/services/%2Fbig", "/v2/definition/big",
                "/batches/kept", "/moorage/v1/batch/_stored/kept");
        for (var entry : definitions.entrySet()) {
            var stored = up.api().get(entry.getValue()).get("definition");

            var sent = dryRun(() -> visit(entry.getKey() + "/edit"));

            var yaml = editorText();
            assertThat(yaml).doesNotStartWith("{");
            assertSame(sent, stored, yaml);
            assertSame(byCli(yaml), stored, yaml);
            assertThat(region("Validation")).containsText("No changes to apply.");
            assertThat(button("Review")).isDisabled();
        }
    }

    private static String text(Random random) {
        return IntStream.range(0, random.nextInt(8))
                .mapToObj(i -> PIECES.get(random.nextInt(PIECES.size())))
                .collect(Collectors.joining());
    }

    private void assertReadAlike(String kind, String text) throws IOException {
        visit("/create?kind=" + kind);
        assertThat(region("Validation").locator(".badge")).hasText(Pattern.compile("valid"));
        assertSame(dryRun(() -> type(text)), byCli(text), text);
    }

    private static void assertSame(JsonNode actual, JsonNode expected, String text) {
        if (actual.isContainerNode() && actual.getNodeType() == expected.getNodeType()) {
            assertThat(actual.properties().stream().map(Map.Entry::getKey))
                    .containsExactlyInAnyOrderElementsOf(expected::fieldNames);
            actual.forEachEntry((key, value) -> assertSame(value, expected.get(key), key + " in " + text));
        }
        assertThat(actual.equals(BY_VALUE, expected))
                .as("%s is %s: %.2000s", actual, expected, text)
                .isTrue();
    }

    private static JsonNode byCli(String text) throws IOException {
        return JSON.readTree(
                DefinitionFile.parse("-", text, warning -> {}).getFirst().json().toString());
    }

    /** Returns the definition that the editor sends for validation after the action, without the fields that it adds. */
    private JsonNode dryRun(Runnable action) throws IOException {
        var sent = page.waitForRequest(request -> request.url().contains("dryRun=true"), action);
        return JSON.readValue(sent.postData(), ObjectNode.class).without("kind");
    }

    /** The editor renders only the visible lines, so this copies the text. */
    private String editorText() {
        editor().press("ControlOrMeta+a");
        return (String) editor().evaluate("""
                editor => {
                  const clipboardData = new DataTransfer();
                  editor.dispatchEvent(new ClipboardEvent('copy', {clipboardData, bubbles: true}));
                  return clipboardData.getData('text/plain');
                }""");
    }
}
