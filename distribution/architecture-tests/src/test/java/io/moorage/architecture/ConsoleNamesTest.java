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

/** The console draws every kind from its declaration, so that a bundled kind has no page that an installed one cannot have. */
class ConsoleNamesTest {
    private static final Path CONSOLE = Path.of("../../core/ui/src/main/web");
    private static final Path IMPORTERS = CONSOLE.resolve("importers");
    private static final String NAME = "(marathon|chronos|services?|pods?|cron|jobs|batch(es)?|engines?|pools?)";

    /** A name as a whole string, as a key of the master's counts or in an address; a route; and a question about the syntax. */
    private static final Pattern BUNDLED = Pattern.compile("['\"`]" + NAME + "['\"`]|workloads\\." + NAME + "\\b|#/"
            + NAME + "\\b|/v2\\b|(?<!/api)/v1/scheduler|/v1/" + NAME + "\\b|(?<!manual)/workloads/" + NAME
            + "\\b|\\.marathon\\.|HAPROXY_|isNative");

    private static final Pattern COMMENT = Pattern.compile("\\s*(/\\*|\\*|//).*");

    @Test
    void shouldNameNoBundledFrameworkKindOrRouteOutsideTheImporters() throws IOException {
        var found = new ArrayList<String>();
        try (var all = Files.walk(CONSOLE)) {
            var files = all.filter(file -> file.toString().matches(".*(?<!\\.d)\\.tsx?") && !file.startsWith(IMPORTERS))
                    .toList();
            assertThat(files).contains(CONSOLE.resolve("workloads/page.tsx"));
            for (var file : files) {
                names(Files.readString(file)).forEach(name -> found.add(CONSOLE.relativize(file) + ": " + name));
            }
        }

        assertThat(found)
                .as("Let the kind declare it with KindPage or Page, so that every plugin can have it.")
                .isEmpty();
    }

    @Test
    void shouldFindNamesInCodeButNotInCommentsOrLinksToTheManual() {
        var source = """
                // The plugin 'cron' serves /v1/scheduler.
                if (kind === 'pod' || isNative(definition)) navigate('#/services');
                call('GET', `/v2/status/${id}`, workloads.batch);
                const guide = '#/manual/workloads/cron';
                """;

        assertThat(names(source)).containsExactly("'pod'", "isNative", "#/services", "/v2", "workloads.batch");
    }

    private static List<String> names(String source) {
        return source.lines()
                .filter(COMMENT.asMatchPredicate().negate())
                .flatMap(line -> BUNDLED.matcher(line).results())
                .map(MatchResult::group)
                .toList();
    }
}
