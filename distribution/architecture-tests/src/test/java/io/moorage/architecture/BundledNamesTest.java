package io.moorage.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bundled frameworks have no path that an installed plugin lacks. The rules on imports cannot see strings, so this reads the source. */
class BundledNamesTest {
    private static final Path ROOT = Path.of("../..");
    private static final String NAME = "(marathon|chronos|service|pod|cron|batch|engines?|pools?)";

    /** A name as a whole string, unless it is a JSON key that is written; a name in SQL; and a route. */
    private static final Pattern BUNDLED = Pattern.compile("(?<!\\.(set|put)\\()\"" + NAME + "\"|= '" + NAME + "'"
            + "|/v2\\b|(?<!/api)/v1/scheduler|/v1/" + NAME + "\\b|/workloads/" + NAME + "\\b");

    private static final Pattern COMMENT = Pattern.compile("\\s*(/\\*|\\*|//).*");

    /** The CLI's importers of other formats, and its one package for documented commands that use local files or a terminal. */
    private static final Pattern EXEMPT =
            Pattern.compile("/io/moorage/cli/(migration|workload/(compose|convert|importers|local))/");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "core/master",
                "core/master-history",
                "core/master-storage",
                "core/master-certificates",
                "core/master-mesos",
                "core/master-integrations",
                "core/master-monitoring",
                "core/master-views",
                "core/engine",
                "core/cli",
                "core/cli-client",
                "core/cli-cluster"
            })
    void shouldNameNoBundledFrameworkKindOrRoute(String module) throws IOException {
        var found = new ArrayList<String>();
        try (var files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
            for (var file : files.filter(Files::isRegularFile)
                    .filter(path -> !EXEMPT.matcher(path.toString()).find())
                    .toList()) {
                names(Files.readString(file)).forEach(name -> found.add(file.getFileName() + ": " + name));
            }
        }

        assertThat(found)
                .as(
                        "Let the plugin declare what the master or the CLI must know, as with PluginLabels or its report, so that every plugin can have it.")
                .isEmpty();
    }

    @Test
    void shouldFindNamesInCodeButNotInComments() {
        var source = """
                // The plugin "cron" serves /v1/scheduler.
                kind.equals("batch");
                get("/v2/discovery", "/api/v1/scheduler", "/moorage/v1/engines/records");
                where("kind = 'cron'");
                json.set("pool", size);
                """;

        assertThat(names(source)).containsExactly("\"batch\"", "/v2", "/v1/engines", "= 'cron'");
    }

    private static List<String> names(String source) {
        return source.lines()
                .filter(COMMENT.asMatchPredicate().negate())
                .flatMap(line -> BUNDLED.matcher(line).results())
                .map(MatchResult::group)
                .toList();
    }
}
