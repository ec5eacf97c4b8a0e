package io.moorage.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests wait with {@code io.moorage.testing.Await}, and have no polling loops of their own. */
class WaitingRulesTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
    private static final Pattern TEST_SOURCE = Pattern.compile("/src/(test|fixtures)/java/.*\\.java$");
    private static final Pattern PAUSE = Pattern.compile("(Thread\\.sleep|SECONDS\\.sleep|parkNanos|onSpinWait)\\(");

    private static final Set<String> MAY_PAUSE = Set.of(
            "Poller",
            // They pace a load or hold a fault.
            "FollowerProcessTest",
            "HttpLoad",
            "RedisOperatorEndToEndTest",
            "Soak",
            "SoakFault",
            "StarvationTest",
            // It must act within microseconds of another thread.
            "FolderRemovalTest",
            // It leaves time for a response that must not come.
            "HazelcastGridTest",
            // It is a plugin that spins on purpose, until the master ends its process.
            "BurningPlugin",
            // It breaks the purity rules on purpose.
            "TouchesOutsideWorld");

    @Test
    void shouldPauseOnlyInTheListedClasses() throws IOException {
        var pausing = new TreeSet<String>();
        for (var module : MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .toList()) {
            var sources = ROOT.resolve(module.group(1)).resolve("src");
            if (!Files.isDirectory(sources)) {
                continue;
            }
            try (var files = Files.walk(sources)) {
                for (var file : files.filter(
                                path -> TEST_SOURCE.matcher(path.toString()).find())
                        .toList()) {
                    if (PAUSE.matcher(Files.readString(file)).find()) {
                        pausing.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }

        assertThat(pausing)
                .as("Test classes that sleep or spin. Wait for a condition with Await instead.")
                .containsExactlyInAnyOrderElementsOf(MAY_PAUSE);
    }
}
