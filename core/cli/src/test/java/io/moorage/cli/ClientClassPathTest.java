package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Invocation;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The launcher runs client commands with a few of the jars. A missing one would fail only on the path that uses it. */
class ClientClassPathTest {
    private static final Pattern CLASS_NAME = Pattern.compile("(?:io|com|org|net|ch|tools|picocli)/[\\w/$]+");

    /** Only commands and addresses for which the launcher uses all jars reach these. */
    private static final Set<String> WITH_ALL_JARS = Set.of(
            "io/moorage/cli/VersionVerb",
            "io/moorage/cli/membership/ClusterVerb",
            "io/moorage/cli/migration/ImportVerb",
            "io/moorage/hosting/HostTimeZones",
            "io/moorage/zookeeper/LeaderDetector");

    @Test
    void shouldListEveryCommandOfThisModuleThatNeedsNoOtherJars() throws IOException {
        // given
        var commands = new HashSet<>(Moor.commands(Invocation.ofThisProcess()).keySet());
        commands.removeAll(Set.of("batch run", "cluster", "import", "version", "help", "completion"));

        // then
        assertThat(launcherList("CLIENT_COMMANDS")).containsExactlyInAnyOrderElementsOf(commands);
    }

    @Test
    void shouldListTheJarOfEveryClassThatClientCommandsReferTo() throws IOException {
        // given
        var listed = launcherList("CLIENT_JARS");

        // when
        var needed = jarsReachableFrom("io/moorage/cli/Moor");

        // then
        assertThat(needed).hasSizeGreaterThan(10);
        needed.keySet().removeIf(jar -> listed.stream().anyMatch(name -> jar.matches(name + "([-.]\\d.*)?")));
        assertThat(needed)
                .as("jars missing from CLIENT_JARS, each with a class")
                .isEmpty();
    }

    /** Follows the names in our own class files. A library's dependencies are in the list by hand. */
    private static Map<String, String> jarsReachableFrom(String start) throws IOException {
        var jars = new TreeMap<String, String>();
        var seen = new HashSet<>(WITH_ALL_JARS);
        for (var queue = new ArrayDeque<>(List.of(start)); !queue.isEmpty(); ) {
            var name = queue.remove();
            var url = seen.add(name) ? Moor.class.getResource("/" + name + ".class") : null;
            if (url != null && !url.getProtocol().equals("jrt")) {
                jars.putIfAbsent(jarName(url), name);
                if (name.startsWith("io/moorage/")) {
                    try (var in = url.openStream()) {
                        CLASS_NAME
                                .matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                                .results()
                                .forEach(match -> queue.add(match.group()));
                    }
                }
            }
        }
        return jars;
    }

    private static String jarName(URL url) {
        return url.getProtocol().equals("jar")
                ? url.getPath().replaceFirst(".*/([^/]+)!.*", "$1")
                : url.getPath().replaceFirst(".*/([^/]+)/target/.*", "moorage-$1");
    }

    private static List<String> launcherList(String variable) throws IOException {
        var script = Path.of("../../distribution/launcher/scripts/libexec/client.sh");
        var list = Pattern.compile(variable + "='([^']+)'").matcher(Files.readString(script));
        assertThat(list.find()).isTrue();
        return List.of(list.group(1).split("\\s+"));
    }
}
