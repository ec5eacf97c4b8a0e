package io.moorage.cli.workload.local;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a Dockerfile's last stage declares, with the earlier stages that it extends. Base images are unknown here.
 *
 * @param ports the TCP ports of {@code EXPOSE}, or else the one that {@code ENV PORT} or the command names
 * @param volumes the paths of {@code VOLUME}
 */
record Dockerfile(List<Integer> ports, List<String> volumes) {
    private static final int VALUE_LENGTH_MAX = 4096;
    private static final Pattern ESCAPE_DIRECTIVE = Pattern.compile("(?im)\\A(?:#.*=.*\\n){0,2}#\\s*escape\\s*=\\s*`");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?<![<(\\w])<<-?[\"']?([A-Za-z_]\\w*)");
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)(?::?-([^}]*))?})");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*+\"|'[^']*+'|[^\\s,\\[\\]])++");
    private static final Pattern EXPOSED = Pattern.compile("(?i)(\\d{1,5})(?:-\\d+)?(?:/tcp)?");
    private static final Pattern LISTENING = Pattern.compile("(?:port[= ]|0\\.0\\.0\\.0:|[= ]:)(\\d{1,5})\\b");

    private static final class Stage {
        final Map<String, String> arguments = new HashMap<>();
        final Map<String, String> environment = new HashMap<>();
        final Set<Integer> ports = new LinkedHashSet<>();
        final Set<String> volumes = new LinkedHashSet<>();
        final Map<String, String> commands = new HashMap<>();

        Stage child() {
            var child = new Stage();
            child.environment.putAll(environment);
            child.ports.addAll(ports);
            child.volumes.addAll(volumes);
            child.commands.putAll(commands);
            return child;
        }

        String expand(String text) {
            return VARIABLE.matcher(text).replaceAll(match -> {
                var name = match.group(match.group(1) == null ? 2 : 1);
                var value = environment.getOrDefault(name, arguments.getOrDefault(name, ""));
                return Matcher.quoteReplacement(value.isEmpty() && match.group(3) != null ? match.group(3) : value);
            });
        }

        List<String> words(String text) {
            return WORD.matcher(text)
                    .results()
                    .map(word -> expand(word.group().replaceAll("[\"']", "")))
                    .filter(word -> word.length() <= VALUE_LENGTH_MAX)
                    .toList();
        }
    }

    /** Returns empty if the text has no {@code FROM}. Instructions that it does not understand are skipped. */
    static Optional<Dockerfile> parse(String text) {
        var global = new Stage();
        var named = new HashMap<String, Stage>();
        var stage = global;
        for (var instruction : instructions(text)) {
            var parts = instruction.split("\\s+", 2);
            var keyword = parts[0].toUpperCase(Locale.ROOT);
            var rest = parts.length > 1 ? parts[1] : "";
            if (keyword.equals("FROM")) {
                stage = from(global.words(rest), named);
            } else {
                apply(stage, keyword, stage.words(rest), global);
            }
        }
        return stage.equals(global)
                ? Optional.empty()
                : Optional.of(new Dockerfile(ports(stage), List.copyOf(stage.volumes)));
    }

    private static Stage from(List<String> words, Map<String, Stage> named) {
        var names = words.stream()
                .filter(word -> !word.startsWith("--"))
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
        var stage = names.stream().findFirst().map(named::get).map(Stage::child).orElseGet(Stage::new);
        if (names.size() == 3) {
            named.put(names.getLast(), stage);
        }
        return stage;
    }

    private static void apply(Stage stage, String keyword, List<String> words, Stage global) {
        switch (keyword) {
            case "ARG" ->
                words.stream()
                        .map(word -> word.split("=", 2))
                        .forEach(pair -> stage.arguments.put(
                                pair[0], pair.length > 1 ? pair[1] : global.arguments.getOrDefault(pair[0], "")));
            case "ENV" -> {
                if (words.size() > 1 && !words.getFirst().contains("=")) {
                    stage.environment.put(words.getFirst(), words.get(1));
                } else {
                    words.stream()
                            .map(word -> word.split("=", 2))
                            .forEach(pair -> stage.environment.put(pair[0], pair.length > 1 ? pair[1] : ""));
                }
            }
            case "EXPOSE" -> words.forEach(word -> port(word).ifPresent(stage.ports::add));
            case "VOLUME" -> words.stream().filter(word -> word.startsWith("/")).forEach(stage.volumes::add);
            case "CMD", "ENTRYPOINT" -> stage.commands.put(keyword, String.join(" ", words));
            default -> {}
        }
    }

    private static List<Integer> ports(Stage stage) {
        if (!stage.ports.isEmpty()) {
            return List.copyOf(stage.ports);
        }
        var commands = stage.commands.getOrDefault("ENTRYPOINT", "") + " " + stage.commands.getOrDefault("CMD", "");
        return Stream.concat(
                        LISTENING.matcher(commands).results().map(match -> match.group(1)),
                        Stream.ofNullable(stage.environment.get("PORT")))
                .flatMap(text -> port(text).stream())
                .limit(1)
                .toList();
    }

    private static Optional<Integer> port(String text) {
        var match = EXPOSED.matcher(text);
        return Optional.of(match)
                .filter(Matcher::matches)
                .map(found -> Integer.parseInt(found.group(1)))
                .filter(port -> port > 0 && port < 65_536);
    }

    /** Joins continued lines, and drops comments and here-documents. */
    private static List<String> instructions(String text) {
        var escape = ESCAPE_DIRECTIVE.matcher(text).find() ? "`" : "\\";
        var instructions = new ArrayList<String>();
        var current = new StringBuilder();
        var documentEnds = new ArrayList<String>();
        for (var line : text.lines().toList()) {
            var stripped = line.strip();
            if (!documentEnds.isEmpty()) {
                if (stripped.equals(documentEnds.getFirst())) {
                    documentEnds.removeFirst();
                }
            } else if (stripped.endsWith(escape) && !stripped.startsWith("#")) {
                current.append(line, 0, line.lastIndexOf(escape));
            } else if (!stripped.isEmpty() && !stripped.startsWith("#")) {
                instructions.add(current.append(line).toString().strip());
                current.setLength(0);
                HERE_DOCUMENT.matcher(instructions.getLast()).results().forEach(end -> documentEnds.add(end.group(1)));
            }
        }
        instructions.add(current.toString().strip());
        return instructions;
    }
}
