package io.moorage.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.PassedVariables;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.prepare.Preparations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A file of definitions that an example, a code block or an {@code echo} command of the manual contains. */
record DocumentedFile(String name, String text) {
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^```(?:yaml|json)\\n(.*?)^```|echo '(\\{[^'\\n]*})' \\|[^\\n]*moor run");
    private static final Pattern WHOLE = Pattern.compile("(?m)^(id|name): |^\\{.*\"id\": ");

    /** Definitions of other things than bundled workloads, and pages on plugins' kinds. */
    private static final Pattern OTHER_FILE = Pattern.compile(
            "examples/(compose|monitoring)/.*|docs/(contributing/|reference/generated/|extend/(?!engine-templates)).*");

    private static final Pattern OTHER_TEXT = Pattern.compile("(?m)^(kind: pool|provider:|scrape_configs:)");

    /** Finds the definitions in files, by their path in the repository. {@code frame} returns the lines that complete a page's fragments. */
    static List<DocumentedFile> find(Map<String, byte[]> files, UnaryOperator<String> frame) {
        var found = new ArrayList<DocumentedFile>();
        files.forEach((path, bytes) -> {
            var text = new String(bytes, UTF_8);
            if (path.matches("examples/.*\\.(json|yaml)")) {
                found.add(new DocumentedFile(path, text));
            } else if (path.endsWith(".md")) {
                BLOCK.matcher(text).results().forEach(match -> {
                    var name = "%s:%d"
                            .formatted(
                                    path,
                                    text.substring(0, match.start()).lines().count() + 1);
                    var block = Objects.requireNonNullElse(match.group(1), match.group(2));
                    if (WHOLE.matcher(block).find()) {
                        found.add(new DocumentedFile(name, block));
                    } else if (match.group().startsWith("```yaml")) {
                        found.add(new DocumentedFile(name, complete(block, frame.apply(path))));
                    }
                });
            }
        });
        return found.stream()
                .filter(file -> !OTHER_FILE.matcher(file.name).matches()
                        && !OTHER_TEXT.matcher(file.text).find())
                .toList();
    }

    /** Adds the frame's lines whose keys the fragment lacks. A list has entries of an older app's volumes. */
    private static String complete(String fragment, String frame) {
        var fields = fragment.startsWith("- ")
                ? "container:\n  docker: {image: a}\n  volumes:\n" + fragment.indent(2)
                : fragment;
        return frame.lines()
                        .filter(line -> fields.lines()
                                .noneMatch(own -> own.startsWith(line.substring(0, line.indexOf(':') + 1))))
                        .collect(Collectors.joining("\n", "", "\n"))
                + fields;
    }

    /** Reads the file as {@code moor run} does, but with a bundle's ID for each directory. */
    List<Definition> definitions(Consumer<String> warnings) {
        var variables = Optional.of(Map.of("TAG", "1.4")).filter(any -> text.contains("${var.TAG"));
        var definitions = DefinitionFile.parse(name, text, variables, warnings);
        for (var definition : definitions) {
            PassedVariables.expand(definition.json(), Map.of(), warnings);
            Definition.localWorkdirs(definition.json())
                    .forEach(holder -> holder.put("workdir", BundleManifest.idOf("0".repeat(64))));
            Preparations.stub(definition.json());
        }
        return definitions;
    }

    @Override
    public String toString() {
        return name;
    }
}
