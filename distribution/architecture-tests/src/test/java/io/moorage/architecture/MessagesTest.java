package io.moorage.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The commands that messages recommend exist, and Marathon's words stay in the code for its syntax and its API. */
class MessagesTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern TEXT = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern COMMAND = Pattern.compile("'moor ([a-z][a-z-]*)([^'\"]*)");
    private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--(?:no-)?([a-z][a-z-]*)");
    private static final Set<String> COMMON_FLAGS = Set.of("help", "master", "output");

    private static final Pattern MARATHON_WORD = Pattern.compile(
            "(?<![\\w/{.-]|\\\\\")([Aa]pps?|cmd|healthChecks|upgradeStrategy|maxInstances|HAPROXY_\\w+|[MG]B)(?![\\w/=:\\\\-])");

    /** They read, write or import the older syntax, serve its routes, or mean another kind of app. */
    private static final Pattern OLDER_SYNTAX =
            Pattern.compile(".*/(cli-migration|importers|service-model|master-mesos|mesos-driver|simulation|testing)/.*"
                    + "|.*/service/.*/(Commands|GroupCommands|DefinitionRules|SingleInstanceRules|AppRoutes|HistoryRoutes|TaskRoutes"
                    + "|MarathonCall|ServiceMetrics|Discovery|Autoscaler|JointChange)\\.java"
                    + "|.*/(UserClaims|Credentials)\\.java");

    private record Message(Path file, String text) {}

    @Test
    void shouldRecommendOnlyCommandsAndFlagsThatExist() throws IOException {
        var reference = reference();
        var unknown = new ArrayList<String>();
        int checked = 0;

        for (var message : messages()) {
            for (var advice : COMMAND.matcher(message.text()).results().toList()) {
                var help = reference.get(advice.group(1));
                checked++;
                if (help == null
                        || FLAG.matcher(advice.group(2))
                                .results()
                                .map(flag -> flag.group(1))
                                .anyMatch(flag -> !COMMON_FLAGS.contains(flag) && !hasFlag(help, flag))) {
                    unknown.add(message.file().getFileName() + ": " + advice.group());
                }
            }
        }

        assertThat(checked).isGreaterThan(100);
        assertThat(unknown).isEmpty();
    }

    @Test
    void shouldUseMarathonsWordsOnlyForItsSyntax() throws IOException {
        assertThat(messages())
                .filteredOn(message ->
                        !OLDER_SYNTAX.matcher(message.file().toString()).matches())
                .filteredOn(message -> MARATHON_WORD.matcher(message.text()).find())
                .isEmpty();
    }

    private static boolean hasFlag(String help, String flag) {
        return Pattern.compile("--(no-|\\[no-])?" + flag + "(?![a-z-])")
                .matcher(help)
                .find();
    }

    /** Returns the help of each command, with that of its subcommands. */
    private static Map<String, String> reference() throws IOException {
        var help = new HashMap<String, String>();
        var text = Files.readString(ROOT.resolve("docs/reference/generated/commands.md"));
        for (var section : text.split("(?m)^#+ moor ", -1)) {
            help.merge(section.split("\\s", 2)[0], section, String::concat);
        }
        return help;
    }

    /** Returns the string literals of the product that have several words. */
    private static List<Message> messages() throws IOException {
        var messages = new ArrayList<Message>();
        for (var area : List.of("agent", "core", "frameworks", "plugins")) {
            try (var modules = Files.newDirectoryStream(ROOT.resolve(area))) {
                for (var module : modules) {
                    addMessages(module.resolve("src/main/java"), messages);
                }
            }
        }
        return messages;
    }

    private static void addMessages(Path sources, List<Message> messages) throws IOException {
        if (!Files.isDirectory(sources)) {
            return;
        }
        try (var files = Files.walk(sources)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                Files.readAllLines(file).stream()
                        .filter(line ->
                                line.contains("\"") && !line.stripLeading().matches("(/?\\*|//).*"))
                        .flatMap(line -> TEXT.matcher(line).results())
                        .filter(text -> text.group().contains(" "))
                        .forEach(text -> messages.add(new Message(file, text.group())));
            }
        }
    }
}
