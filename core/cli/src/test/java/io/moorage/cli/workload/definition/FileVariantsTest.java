package io.moorage.cli.workload.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.UserFile;
import io.moorage.cli.workload.importers.DefinitionFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stack and a pool with variables, saved with other line ends, encodings and letter case. */
class FileVariantsTest {
    private static final String FILE = """
            id: /shop
            apps:
              - id: web
                cmd: |
                  echo café
                  echo ${var.TAG:-0}
                everyAgent: true
                env: {Mem: x}
                executorResources: {cpus: 1}
                secrets: {Source: {source: pw}}
                files:
                  Text: {text: x, onChange: HUP}
            ---
            kind: pool
            id: burst
            types:
              - {name: small, resources: {disk: 1, FPGAs: 1}}
            """;

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void shouldGiveTheSameDefinitionsInEveryEncodingAndLineEnd(String charset) throws IOException {
        var expected = read(FILE, "UTF-8", "1.4");
        assertThat(expected.getFirst()).contains("echo café\\necho 1.4\\n", "\"everyAgent\":true");

        for (var end : List.of("\n", "\r\n", "\r")) {
            assertThat(read("\uFEFF" + FILE.replace("true", "TRUE").replace("\n", end), charset, "1.4"))
                    .isEqualTo(expected);
        }
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            apps:      | Apps:      | line 2: Unknown key 'Apps'. Did you mean 'apps'?
            everyAgent | everyagent | line 7: Unknown key 'everyagent'. Did you mean 'everyAgent'?
            cpus:      | CPUs:      | line 9: Key 'executorResources.CPUs' is case-sensitive. Did you mean 'cpus'?
            source:    | Source:    | line 10: Key 'secrets.Source.Source' is case-sensitive. Did you mean 'source'?
            onChange   | onchange   | line 12: Key 'files.Text.onchange' is case-sensitive. Did you mean 'onChange'?
            id: burst  | ID: burst  | line 15: Key 'ID' is case-sensitive. Did you mean 'id'?
            disk:      | GPUs:      | line 17: Key 'types.resources.GPUs' is case-sensitive. Did you mean 'gpus'?
            var.TAG    | VAR.TAG    | '${VAR.TAG}' is sent as text""")
    void shouldNameAKeyOrReferenceInAnotherCase(String right, String wrong, String warning) throws IOException {
        read(FILE.replace(right, wrong), "UTF-8", "1.4");

        assertThat(warnings).anySatisfy(given -> assertThat(given).contains(warning));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.4\r", "\uFEFF1.4"})
    void shouldWarnOfAValueFromAWindowsFile(String value) throws IOException {
        read(FILE, "UTF-8", value);

        assertThat(warnings).singleElement().asString().contains("'TAG' keeps its carriage return or byte order mark");
    }

    private List<String> read(String text, String charset, String tag) throws IOException {
        var file = Files.writeString(directory.resolve("f.yaml"), text, Charset.forName(charset));
        var variables = Optional.of(Map.of("TAG", tag));
        return UserFile.read(file.toString(), read -> DefinitionFile.parse("f.yaml", read, variables, warnings::add))
                .stream()
                .map(definition -> definition.json().toString())
                .toList();
    }
}
