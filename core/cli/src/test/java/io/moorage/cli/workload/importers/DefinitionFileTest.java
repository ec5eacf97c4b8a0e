package io.moorage.cli.workload.importers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.codec.text.InvalidTextException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DefinitionFileTest {
    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"no", "on", "true", "0755", "1.10", "1e3", "0x1F", "22:22", "2026-01-01", "1_000", ".inf"})
    void shouldKeepUnquotedYamlTextAsWritten(String value) {
        var json = parse("id: a\nmem: 64\nrequirePorts: no\nargs: [$]\nenv:\n  $: $".replace("$", value))
                .getFirst()
                .json();

        assertThat(json.toString().replace('"', '\''))
                .isEqualTo("{'id':'a','mem':64,'requirePorts':false,'args':['$'],'env':{'$':'$'}}".replace("$", value));
    }

    @Test
    void shouldPreferOwnKeysAndThenEarlierMergedKeys() {
        var json = parse(
                        "x-a: &a {mem: 1, cpus: &n 1.50}\nx-b: &b {cpus: 2, disk: 2}\nid: a\nmem: 3\n<<: [*a, *b]\ncmd: *n")
                .getFirst()
                .json();

        assertThat(json.toString().replace('"', '\''))
                .isEqualTo("{'id':'a','mem':3,'cmd':'1.50','cpus':1.50,'disk':2}");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "---\nid: g/a\n---\nid: g/h/b\n---\n",
                "// note\n[{id: 'g/a'}, /* b */ {id: '/g/h/b',},]",
                "{id: 'g', apps: [{id: 'a'}], groups: [{id: 'empty'}, {id: 'h', apps: [{id: 'b'}]}]}",
                "{app: {id: '/g/a', cmd: 'x', tasks: []}}\n{apps: [{id: '/g/h/b'}]}"
            })
    void shouldFindEveryDefinition(String text) {
        assertThat(parse(text))
                .allMatch(found -> found.notation() == OlderKind.SERVICE)
                .extracting(Definition::id)
                .containsExactly("/g/a", "/g/h/b");
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldSayThatAnEngineStaysOnTheHostsNetwork() {
        parse("""
                kind: engine
                id: a
                networks: [{mode: host}]
                components:
                  worker:
                    networks: [{mode: container/bridge}]
                """);

        assertThat(warnings).singleElement().asString().contains("line 6: 'networks' is ignored", "protected: true");
    }

    @Test
    void shouldExplainThatAServiceCannotBeRevocable() {
        var definitions = parse("id: a\nrevocable: true\n---\nid: b\narray: 1\nrevocable: yes");

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("line 2: 'revocable' is ignored: services always run on regular resources.");
        assertThat(definitions)
                .filteredOn(found -> found.json().path("revocable").booleanValue())
                .extracting(Definition::id)
                .containsExactly("b");
    }

    @Test
    void shouldReadAPodInAGroup() {
        var pod = parse("id: g\npods:\n- id: p\n  containers: [{name: 1, resources: {mem: 8, cpu: 1}}]")
                .getFirst();

        assertThat(pod.kindName() + ":" + pod.id()).isEqualTo("pod:/g/p");
        assertThat(pod.json().toString().replace('"', '\'')).contains("'name':'1'", "'mem':8");
        assertThat(warnings).singleElement().asString().contains("Did you mean 'cpus'?");
    }

    @Test
    void shouldWarnOfUnknownAndDuplicateKeys() {
        parse("id: a\nid: b\nmemory: 1\ncomand: x\nhealthChecks:\n- port_index: 0");

        assertThat(warnings)
                .containsExactly(
                        "f, line 2: Duplicate key 'id' overrides the value on line 1.",
                        "f, line 3: Unknown key 'memory'. Did you mean 'mem'?",
                        "f, line 4: Unknown key 'comand'. Did you mean 'command'?",
                        "f, line 6: Unknown key 'healthChecks.port_index'. Did you mean 'portIndex'?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id: a\ncmd: ! true",
                "id: a\ncmd: *x",
                "id: a\nenv: &x [*x]",
                "id: a\ncmd: {{ x }}",
                "id: a\n<<: 1",
                "id: a\ncmd: \033\n\n",
                "- id: a\n- id: /a",
                "{id: 'a'\ncmd: 'x'}",
                "\n- {name: a, parents: [b]}\n- {name: b, parents: [a]}"
            })
    void shouldNameTheLineOfAnError(String text) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidTextException.class)
                .hasMessageStartingWith("Line 2");
    }

    @Test
    void shouldLimitAliasExpansion() {
        var text = IntStream.range(0, 30)
                .mapToObj(i -> "- &a%d [*a%d, *a%d]\n".formatted(i + 1, i, i))
                .collect(Collectors.joining("", "- &a0 x\n", ""));

        assertThatThrownBy(() -> parse(text)).hasMessageContaining("aliases expand");
    }

    @Test
    void shouldReadKindsAndBooleansInAnyCaseButKeepText() {
        var definitions = parse("""
                ---
                {kind: Pool, id: a, types: [{interruptible: True}], attributes: {interruptible: True}}
                ---
                {kind: ENGINE, id: b, worker: {revocable: Yes, env: {revocable: TRUE}}}
                ---
                {kind: Batch, id: c, files: {a.txt: {template: False, text: False}}}
                ---
                {kind: Service, apiVersion: v1}
                """);

        assertThat(definitions)
                .map(found -> found.json().toString().replace('"', '\''))
                .containsExactly(
                        "{'kind':'pool','id':'a','types':[{'interruptible':true}],'attributes':{'interruptible':'True'}}",
                        "{'kind':'engine','id':'b','worker':{'revocable':true,'env':{'revocable':'TRUE'}}}",
                        "{'kind':'batch','id':'c','files':{'a.txt':{'template':false,'text':'False'}}}",
                        "{'kind':'Service','apiVersion':'v1'}");
    }

    @Test
    void shouldExplainThatADirectoryIsNotAFile(@TempDir Path directory) {
        assertThatThrownBy(() -> UserFile.read(directory.toString(), this::parse))
                .isInstanceOfSatisfying(
                        FailedException.class, e -> assertThat(e.why()).contains("one file is expected"));
    }

    @Test
    void shouldReadBackRandomTextFromBothFormats() {
        var alphabet = "a0 #:'\"\\/*&!{[,\n\té日😀".codePoints().toArray();
        for (int seed = 0; seed < 100; seed++) {
            var value = TextNode.valueOf(new Random(seed)
                    .ints(2000, 0, alphabet.length)
                    .mapToObj(i -> Character.toString(alphabet[i]))
                    .collect(Collectors.joining()));
            for (var text : List.of("id: a\ncmd: " + value, "{id: 'a', cmd: " + value + "}")) {
                assertThat(parse(text).getFirst().json().path("cmd").asText())
                        .as("seed %d", seed)
                        .isEqualTo(value.asText());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apps:\n- &a {id: a, mem: 1.5}\n- <<: *a\n  id: \"b\"\n",
                "{\"apps\": [{\"id\": \"a\", \"mem\": 1.5}]}"
            })
    void shouldReadOrRejectDamagedFilesWithoutCrashing(String valid) {
        var symbols = "{}[]:,-&*!|>%\"'\\#\n e";
        for (int seed = 0; seed < 2000; seed++) {
            var random = new Random(seed);
            var text = new StringBuilder(valid);
            random.ints(2, 0, valid.length())
                    .forEach(i -> text.setCharAt(i, symbols.charAt(random.nextInt(symbols.length()))));
            try {
                assertThat(parse(text.toString())).as("seed %d", seed).isNotEmpty();
            } catch (RuntimeException rejected) {
                assertThat(rejected).as("seed %d: %s", seed, text).isInstanceOf(InvalidTextException.class);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', quoteCharacter = '"', textBlock = """
            {id: a, command: x}                          @ 'command' is ignored, because the definition has no 'kind'. Add 'kind: service', or 'kind: batch'
            {id: a, cmd: x, workdir: .}                  @ 'workdir' is ignored, because the definition has no 'kind'
            {id: a, containers: [], workdir: .}          @ Add 'kind: pod'.
            {id: a, containers: [{name: b, workdir: .}]} @ Add 'kind: pod'.
            {name: a, schedule: s, env: {A: b}}          @ 'env' is ignored, because the definition has no 'kind'. Add 'kind: cron'.
            {kind: service, id: a, command: x, args: [y]} @ 'command' is ignored, because 'args' is set.
            {id: a, cmd: x, notify: {secret: s, events: [Failed]}} @ because 'notify.events' is not valid. Unknown event 'Failed'.
            {id: a, cmd: x, notify: {secret: s, waitingSeconds: 0}} @ because 'notify.waitingSeconds' is not valid.
            {id: a, cmd: x, notify: ops}                 @ 'notify' is ignored, because 'notify' is not valid.
            """)
    void shouldWarnAboutASharedFieldThatIsIgnored(String text, String warning) {
        parse("---\n" + text);

        assertThat(warnings).singleElement().asString().contains(warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cmd: x", "kind: cron\nschedule: s\ncommand: x", "kind: batch\ncommand: x"})
    void shouldNotWarnAboutAValidNotify(String kind) {
        parse(kind + "\nid: a\nnotify: {url: 'http://h/', waitingSeconds: 20, events: [Failure], format: Teams}");

        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind: service", "kind: cron\nschedule: s", "kind: batch", "array: 2"})
    void shouldAcceptTheSharedFieldsInEveryKind(String kind) {
        assertThat(parse(kind + "\nid: a\ncommand: x\nimage: i\nenv: {A: b}\nworkdir: ."))
                .map(Definition::id)
                .singleElement()
                .asString()
                .endsWith("a");
        assertThat(warnings).isEmpty();
    }

    private List<Definition> parse(String text) {
        return DefinitionFile.parse("f", text, warnings::add);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            x-a: 1;;id:_web;cmd: x;;mem: 1 @ Line 3, column 4: found a no-break space (U+00A0)
            id: a;env:;__A: b          @ Line 3, column 1: found a no-break space
            id: a;args:;  -_b          @ Line 3, column 4: found a no-break space
            id: a;cmd: |;  x;_mem: 1   @ Line 4, column 1: found a no-break space
            ```yaml;id: a;```          @ Line 1: found a Markdown fence
            id: a;cmd: x;```           @ Line 3: found a Markdown fence
            ~~~json;{id: 1};~~~        @ Line 1: found a Markdown fence
            {id: 1};```                @ remove the Markdown fence
            id: [a;b: c: d;e:_f        @ invalid YAML
            """)
    void shouldNameWhatPastingLeftBehind(String text, String message) {
        assertThatThrownBy(() -> parse(text.replace(';', '\n').replace('_', '\u00A0')))
                .hasMessageContaining(message);
    }

    @Test
    void shouldKeepFencesAndNoBreakSpacesInValues() {
        var json = parse("id: a\ncmd: |\n  ```\n  a:\u00A0b\nargs:\n- x\u00A0y\n- 'p:\u00A0\n  \u00A0q'")
                .getFirst()
                .json();

        assertThat(json.get("cmd").asText()).isEqualTo("```\na:\u00A0b\n");
        assertThat(json.get("args")).extracting(JsonNode::asText).containsExactly("x\u00A0y", "p:\u00A0 \u00A0q");
    }

    @Test
    void shouldWarnAboutSettingsThatAreIgnored() {
        parse("""
                id: a
                env: {'': x}
                ---
                name: j
                schedule: R//PT1H
                environmentVariables: [{name: '', value: ''}]
                container:
                  volumes: [{containerPath: /d, persistent: {size: 1}}]
                  network: USER
                """);

        assertThat(warnings)
                .map(warning -> warning.substring(0, 23))
                .containsExactly(
                        "f, line 2: A variable w",
                        "f, line 6: A variable w",
                        "f, line 8: 'persistent'",
                        "f, line 9: Network USER");
    }
}
