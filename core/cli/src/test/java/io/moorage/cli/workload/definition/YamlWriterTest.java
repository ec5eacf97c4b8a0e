package io.moorage.cli.workload.definition;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.importers.FileTemplate;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.variables.Variables;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlWriterTest {
    private static final List<String> PIECES = List.of(
            "a",
            "no",
            "null",
            "1",
            ".10",
            "0",
            " ",
            "\n",
            "\t",
            ": ",
            " #",
            "-",
            "[",
            "{",
            ",",
            "'",
            "\"",
            "\\",
            "é",
            "\u2028",
            "\u201c",
            "\u00a0",
            "\u007f",
            "😀",
            "${var.X}",
            "$",
            "<<",
            "*",
            "---",
            "|");

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldPrintWhatReadsBackTheSame(int seed) {
        var random = new SplittableRandom(seed);
        for (int i = 0; i < 500; i++) {
            var original = Json.object().set("value", value(random, 3));
            var yaml = YamlWriter.of(FileTemplate.escape(original));

            var read = YamlReader.parseAll(yaml, new SourceMap()).getFirst();
            new Variables(Map.of()).substitute(read);

            assertThat(Json.compact(read)).as("seed %d:%n%s", seed, yaml).isEqualTo(Json.compact(original));
        }
    }

    @Test
    void shouldQuoteOnlyWhatAnotherReaderWouldChange() {
        var json = Json.read("""
        {"env": {"A": "083", "B": "1.10", "C": "no", "D": "12:30"}, "mem": "64MiB", "cpus": 2.0, "routes": ["a.org/b"], "command": "a\\nb\\n"}""");

        assertThat(YamlWriter.of(json)).isEqualTo("""
        env:
          A: "083"
          B: "1.10"
          C: "no"
          D: "12:30"
        mem: 64MiB
        cpus: 2
        routes: [a.org/b]
        command: |
          a
          b
        """);
    }

    private static JsonNode value(SplittableRandom random, int depth) {
        int shape = depth == 0 ? 0 : random.nextInt(4);
        if (shape == 2) {
            return Json.object()
                    .arrayNode()
                    .addAll(Stream.generate(() -> value(random, depth - 1))
                            .limit(random.nextInt(3))
                            .toList());
        }
        if (shape == 3) {
            var object = Json.object();
            IntStream.range(0, random.nextInt(3)).forEach(unused -> object.set(text(random), value(random, depth - 1)));
            return object;
        }
        return TextNode.valueOf(text(random));
    }

    private static String text(SplittableRandom random) {
        return random.ints(random.nextInt(5), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }
}
