package io.moorage.api.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceAddresses.Port;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTemplateTest {
    private static final Port HTTP = new Port("http", List.of(), List.of(new Address("a", 1), new Address("b", 2)));
    private static final Port UNNAMED = new Port("", List.of(), List.of(new Address("a", 3)));
    private static final Map<String, List<Port>> PORTS = Map.of(
            "/shop/web", List.of(HTTP, UNNAMED),
            "/db", List.of(UNNAMED),
            "/idle", List.of(new Port("", List.of(), List.of())),
            "/huge", List.of(new Port("", List.of(), Collections.nCopies(20_000, new Address("10.0.0.1", 1)))));

    private static Optional<ServiceAddresses> find(String name) {
        return Optional.ofNullable(PORTS.get(name))
                .map(ports -> new ServiceAddresses(name, Role.DEFAULT, List.of(), ports));
    }

    private static String render(String text) {
        return FileTemplate.parse(text)
                .render(
                        Map.of("A", "1", "B", "{{A}}"),
                        Map.of("pw", Blob.utf8("{{secret pw}}$1\\")),
                        FileTemplateTest::find)
                .toUtf8();
    }

    @Test
    void shouldInsertValuesWithoutEvaluatingThem() {
        assertThat(render("{{A}} {{ B }} {{secret pw}}")).isEqualTo("1 {{A}} {{secret pw}}$1\\");
    }

    @Test
    void shouldUseADefaultOnlyForAMissingVariable() {
        assertThat(render("{{A:-x}},{{C:-a b}},{{C:-}}")).isEqualTo("1,a b,");
    }

    @Test
    void shouldRepeatForEachAddressOfThePort() {
        assertThat(render("{{range /shop/web http}}{{.index}}={{.host}}:{{.port}}{{between}},{{end}}"))
                .isEqualTo("0=a:1,1=b:2");
        assertThat(render("{{range /shop/web 1}}{{.port}}{{end}} {{range /db}}{{.port}}{{A}}{{else}}none{{end}}"))
                .isEqualTo("3 31");
    }

    @Test
    void shouldTreatAMissingServiceLikeOneWithoutInstances() {
        assertThat(render("{{range /idle}}x{{else}}none{{end}} {{range /missing p}}x{{else}}none{{end}}"))
                .isEqualTo("none none");
    }

    @Test
    void shouldDropTheLineOfABlockTagAndStillCountIt() {
        var text = "u {\n  {{range /shop/web http}}\n  s {{.port}};\n  {{else}} \r\n  s {{B}};\n  {{end}}\n}\n";

        assertThat(render(text)).isEqualTo("u {\n  s 1;\n  s 2;\n}\n");
        assertThat(FileTemplate.parse(text).variables())
                .containsExactly(new FileTemplate.Variable(5, "B", Optional.empty()));
    }

    @Test
    void shouldListThePortsIfTheTemplateNamesNoneOfThem() {
        for (var port : List.of("", "admin", "2")) {
            assertThatThrownBy(() -> render("\n{{range /shop/web %s}}{{end}}".formatted(port)))
                    .hasMessage("line 2 must name a TCP port of '/shop/web', which has http, 1");
        }
    }

    @Test
    void shouldLimitTheSizeAndTheWorkOfLoops() {
        assertThatThrownBy(() -> render("{{range /huge}}" + "x".repeat(53) + "{{end}}"))
                .hasMessage("it would exceed 1048576 bytes");
        assertThatThrownBy(() -> render("{{range /huge}}" + "{{C:-}}".repeat(53) + "{{end}}"))
                .hasMessage("it would insert over 1048576 values");
    }

    @Test
    void shouldJoinAnyAddressesLikeAPlainLoop() {
        var pieces = List.of("10.0.0.1", "h", "web-1.example");
        var template = FileTemplate.parse("[{{range /s}}{{.host}}:{{.port}}{{between}}, {{else}}-{{end}}]");
        var random = new Random(2);
        for (int round = 0; round < 1_000; round++) {
            var addresses = IntStream.range(0, random.nextInt(4))
                    .mapToObj(i -> new Address(pieces.get(random.nextInt(pieces.size())), random.nextInt(1, 65_536)))
                    .toList();
            var service =
                    new ServiceAddresses("/s", Role.DEFAULT, List.of(), List.of(new Port("", List.of(), addresses)));

            assertThat(template.render(Map.of(), Map.of(), name -> Optional.of(service))
                            .toUtf8())
                    .isEqualTo(
                            addresses.isEmpty()
                                    ? "[-]"
                                    : addresses.stream()
                                            .map(one -> one.host() + ":" + one.port())
                                            .collect(Collectors.joining(", ", "[", "]")));
        }
    }

    @Test
    void shouldKeepOtherBraces() {
        assertThat(render("\\{{A}} {{{A}}} ${A} {\"a\":{\"b\":1}}\r\n"))
                .isEqualTo("{{A}} {1} ${A} {\"a\":{\"b\":1}}\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{A",
                "{{A\n}}",
                "{{}}",
                "{{ $labels.job }}",
                "{{secret a b}}",
                "{{end}}",
                "{{else}}",
                "{{.host}}",
                "{{range}}{{end}}",
                "{{range web}}{{end}}",
                "{{range /a/../b}}{{end}}",
                "{{range /a/}}{{end}}",
                "{{range /a b c}}{{end}}",
                "{{range /a}}\n\n",
                "{{range /a}}{{.name}}{{end}}",
                "{{range /a}}{{range /b}}{{end}}{{end}}",
                "{{range /a}}{{else}}{{.host}}{{end}}",
                "{{range /a}}{{else}}{{else}}{{end}}"
            })
    void shouldNameTheLineOfAnError(String text) {
        assertThatThrownBy(() -> FileTemplate.parse("{{A}}\r\n\\{{\n" + text))
                .hasMessageStartingWith("Line 3 of the template: ");
    }

    @Test
    void shouldRejectAMissingVariableAndAHugeResult() {
        assertThatThrownBy(() -> render("\n{{C}}")).hasMessage("line 2 uses the variable 'C', which is not set");
        assertThatThrownBy(() -> FileTemplate.parse("{{A}}".repeat(33))
                        .render(Map.of("A", "x".repeat(32 * 1024)), Map.of(), FileTemplateTest::find))
                .hasMessage("it would exceed 1048576 bytes");
    }

    @Test
    void shouldParseOrRejectAnyTextAndRestoreItsEscapedForm() {
        var pieces = List.of(
                "{",
                "{{",
                "}}",
                "\\",
                "\n",
                "A",
                " ",
                "secret ",
                ":-",
                "é",
                "{{range /db}}",
                "{{else}}",
                "{{between}}",
                "{{end}}",
                "{{.host}}");
        var random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            var text = random.ints(random.nextInt(10), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());

            assertThat(render(text.replace("{{", "\\{{"))).isEqualTo(text);
            try {
                render(text);
            } catch (IllegalArgumentException rejected) {
                assertThat(rejected).hasMessageMatching("(?s)[Ll]ine \\d+ .*");
                assertThat(Integer.parseInt(rejected.getMessage().split(" ", 3)[1]))
                        .isBetween(1, text.split("\n", -1).length);
            }
        }
    }
}
