package io.moorage.cli.workdir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rules of a {@code .dockerignore} file. Unlike git's, every pattern starts at the top of the context, and an exception can
 * include a file of an excluded directory.
 *
 * @param base the directory that this filter is for, with a final slash unless it is the context itself
 */
record DockerIgnore(List<IgnoreRule> rules, String base) implements EntryFilter {
    private static final String ANY_DIRECTORIES = "**";
    private static final Pattern CLOSED = Pattern.compile("(?:\\\\.|\\[(?:\\\\.|[^]\\\\])++]|[^\\[\\\\])*+");

    /** Throws an {@link IllegalArgumentException} for a malformed pattern, which could let private files through. */
    static DockerIgnore parse(String text) {
        var rules = new ArrayList<IgnoreRule>();
        var lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i).strip();
            if (line.isEmpty() || lines.get(i).startsWith("#")) {
                continue;
            }
            boolean negated = line.startsWith("!");
            var pattern = line.substring(negated ? 1 : 0).strip();
            if (pattern.isEmpty() || !CLOSED.matcher(pattern).matches()) {
                throw new IllegalArgumentException("Line %d is not a valid pattern".formatted(i + 1));
            }
            rules.add(new IgnoreRule("", segments(pattern), negated, false));
        }
        rules.removeIf(rule -> rule.segments().isEmpty());
        return new DockerIgnore(List.copyOf(rules), "");
    }

    /** Returns these rules behind others, which they can overrule. */
    DockerIgnore after(DockerIgnore defaults) {
        return new DockerIgnore(
                Stream.concat(defaults.rules.stream(), rules.stream()).toList(), base);
    }

    private static List<String> segments(String pattern) {
        var segments = new ArrayList<String>();
        // Only '^' inverts a set here.
        for (var name : pattern.replace("[!", "[\\!").split("/", -1)) {
            if (name.equals("..") && !segments.isEmpty() && !segments.getLast().equals("..")) {
                segments.removeLast();
            } else if (name.startsWith(ANY_DIRECTORIES) && !name.equals(ANY_DIRECTORIES)) {
                segments.addAll(List.of(ANY_DIRECTORIES, name.substring(1)));
            } else if (!name.isEmpty() && !name.equals(".")) {
                segments.add(name);
            }
        }
        return List.copyOf(segments);
    }

    /** Returns whether the last rule that matches the path, or a directory above it, excludes it. */
    boolean ignores(String path) {
        var withParents = IntStream.rangeClosed(1, path.length())
                .filter(end -> end == path.length() || path.charAt(end) == '/')
                .mapToObj(end -> path.substring(0, end))
                .toList();
        return rules.reversed().stream()
                .filter(rule -> withParents.stream().anyMatch(one -> matches(rule, one)))
                .findFirst()
                .filter(rule -> !rule.negated())
                .isPresent();
    }

    private static boolean matches(IgnoreRule rule, String path) {
        return IgnoreRule.lastMatch(List.of(rule), path, true).isPresent();
    }

    /** An ignored directory is still visited if an exception can match inside it. */
    @Override
    public boolean excludes(String name, boolean directory) {
        var path = base + name;
        return ignores(path) && !(directory && rules.stream().anyMatch(rule -> includesBelow(rule, path)));
    }

    @Override
    public boolean requests(String name) {
        return rules.stream().anyMatch(rule -> rule.negated() && matches(rule, base + name));
    }

    private static boolean includesBelow(IgnoreRule rule, String directory) {
        return rule.negated()
                && IntStream.range(1, rule.segments().size() + 1)
                        .filter(count -> count < rule.segments().size()
                                || rule.segments().getLast().equals(ANY_DIRECTORIES))
                        .anyMatch(count ->
                                matches(new IgnoreRule("", rule.segments().subList(0, count), true, false), directory));
    }

    @Override
    public String fileName() {
        return ".dockerignore";
    }

    @Override
    public DockerIgnore inside(Path directory) {
        return new DockerIgnore(rules, base + directory.getFileName() + "/");
    }
}
