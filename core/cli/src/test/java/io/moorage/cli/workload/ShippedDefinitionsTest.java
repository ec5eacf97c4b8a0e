package io.moorage.cli.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.importers.OlderKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The examples, the templates and the manual's snippets are in the format {@code moorage: 1}. */
class ShippedDefinitionsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern SNIPPET = Pattern.compile("(?s)```(?:json|yaml|sh)\n(.*?)```");
    private static final Pattern MARKER = Pattern.compile("moorage\"?: ?1");
    private static final Pattern DEFINITION =
            Pattern.compile("(?m)^(id|kind|cmd):|(^ ? ?|[{,] ?)\"(id|kind|cmd)\": ?\"");

    @Test
    void shouldHaveExamplesAndTemplatesOnlyInTheFormat() throws IOException {
        var files = files("examples", ".*\\.(json|ya?ml)", ".*/(compose|monitoring)/.*");
        files.addAll(files("core/cli/src/main/resources/io/moorage/cli/init", ".*\\.yaml", ""));
        files.addAll(
                files("core/server/src/main/resources/io/moorage/server/plugins", ".*\\.(json|yaml)\\.template", ""));
        assertThat(files).hasSizeGreaterThan(30);

        for (var file : files) {
            var text = Files.readString(file).replaceAll("\\{\\{(id|name|NAME)}}", "sample");
            assertThat(DefinitionFile.parse(file.toString(), text, Optional.of(Map.of()), warning -> {}))
                    .as("%s", file)
                    .isNotEmpty()
                    .allMatch(definition -> OlderKind.of(definition).isEmpty());
        }
    }

    @Test
    void shouldShowOtherFormatsOnlyOnThePagesAboutThem() throws IOException {
        var pages = files("docs", ".*\\.md", ".*/(generated/.*|from-mesos.md|mesos-frameworks.md|compose.md)");
        pages.add(ROOT.resolve("README.md"));
        int definitions = 0;

        for (var page : pages) {
            for (var snippet = SNIPPET.matcher(Files.readString(page)); snippet.find(); ) {
                for (var document : snippet.group(1).split("(?m)^---$", -1)) {
                    if (DEFINITION.matcher(document).find()) {
                        assertThat(document).as("%s", page).containsPattern(MARKER);
                        definitions++;
                    }
                }
            }
        }

        assertThat(definitions).isGreaterThan(20);
    }

    private static List<Path> files(String directory, String included, String excluded) throws IOException {
        try (var paths = Files.walk(ROOT.resolve(directory))) {
            return new ArrayList<>(paths.filter(path -> path.toString().matches(included))
                    .filter(path -> !path.toString().matches(excluded))
                    .toList());
        }
    }
}
