package io.moorage.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No code behind a reader asks in which syntax a definition was written, or reads the labels of marathon-lb. */
class OneModelTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*\\*.*?\\*/|(?m:^\\s*//[^\\n]*)");

    private static final Pattern QUESTION = Pattern.compile(
            "Syntax\\.of|FieldTable(\\.|::)selects|(options|source)(\\(\\))?\\s*\\.origin\\(\\)|\\b(isNative|inFormat)\\b");

    /** The classes that read or write a syntax. Chronos' {@code JobJson} and batch's {@code JobRoutes} do that for their APIs. */
    private static final Pattern READER_OR_WRITER =
            Pattern.compile(".*(Reader|Writer|Format)|StoredForm|StateCodec|ImportedEdit|JobJson|JobRoutes");

    /** A method through which a reader or writer would pass the answer on. */
    private static final Pattern PASSED_ON =
            Pattern.compile("(?m)^ +(public )?(static )?(boolean is(Native|Imported)|boolean inFormat|Syntax \\w+)\\(");

    private static final Pattern LABEL = Pattern.compile("\"HAPROXY_|LoadBalancerLabels\\(");

    @ParameterizedTest
    @ValueSource(strings = {"marathon-like", "service-model", "chronos-like", "batch", "engines", "pools"})
    void shouldAskForTheSyntaxOnlyInReadersAndWriters(String framework) throws IOException {
        var module = "frameworks/" + framework;
        assertThat(find(module, QUESTION, READER_OR_WRITER))
                .as("Add a field to the model, and let each reader set it.")
                .isEmpty();
        assertThat(find(module, PASSED_ON, Pattern.compile(""))).isEmpty();
    }

    /** The readers are the importers, the converter, and the class that looks at a file before it is read. */
    @ParameterizedTest
    @ValueSource(strings = {"core/cli", "core/cli-client", "core/cli-cluster", "core/cli-migration"})
    void shouldAskForTheSyntaxOnlyInTheReadersOfTheCli(String module) throws IOException {
        var question = Pattern.compile(
                QUESTION + "|\\b(OlderKind|OlderRejections)\\b|notation\\(\\)\\s*(==|!=|instanceof|\\.equals)");

        assertThat(find(module, question, Pattern.compile("(importers|convert)/.*|SkippedFiles")))
                .as("Add a trait or link to Definition, and let each reader set it.")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "frameworks/marathon-like",
                "frameworks/service-model",
                "core/discovery",
                "core/master",
                "core/master-history",
                "core/master-storage",
                "core/master-certificates",
                "core/master-mesos",
                "core/master-integrations",
                "core/master-monitoring",
                "core/master-views"
            })
    void shouldKnowTheLabelsOfMarathonLbOnlyInTheirReaderAndWriter(String module) throws IOException {
        assertThat(find(module, LABEL, Pattern.compile("ProxyLabel(Reader|Writer)")))
                .as("Add a field to Exposure or Routing, and let ProxyLabelReader set it.")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"core/workload", "core/operator"})
    void shouldNotAskForTheSyntaxInTheSharedLibrary(String module) throws IOException {
        var question = Pattern.compile("options(\\(\\))?\\s*\\.origin\\(\\)\\s*\\.is(Present|Empty)");

        assertThat(find(module, question, READER_OR_WRITER)).isEmpty();
    }

    @Test
    void shouldFindQuestionsInCodeButNotInComments() {
        var source = """
                /** Uses Syntax.of. */
                // isNative
                if (Syntax.of(spec) == FORMAT || spec.options()
                        .origin().isPresent() || run.origin().isRoot() || job.inFormat()) {}
                """;

        assertThat(matches(source, QUESTION)).hasSize(3);
    }

    private static List<String> find(String module, Pattern forbidden, Pattern exemptClasses) throws IOException {
        var found = new ArrayList<String>();
        try (var files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var name = file.getFileName().toString().replace(".java", "");
                var inPackage = file.resolveSibling("").getFileName() + "/" + name;
                if (Stream.of(name, inPackage).noneMatch(exemptClasses.asMatchPredicate())) {
                    matches(Files.readString(file), forbidden).forEach(text -> found.add(name + ": " + text));
                }
            }
        }
        return found;
    }

    private static List<String> matches(String source, Pattern pattern) {
        return pattern.matcher(COMMENT.matcher(source).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
