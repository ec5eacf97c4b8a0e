package io.moorage.endtoend;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A {@link Tutorial} that runs in one shell, without retries.
 *
 * <p>A {@code text} block is the whole output of the commands before it. {@code ...} stands for the rest of a line or, alone,
 * for any number of lines. Every command must succeed, unless the block starts with {@code moor} and its output shows an
 * error. Then it must fail.
 */
record Guide(List<Tutorial.Step> steps) {
    private static final Pattern VARYING = Pattern.compile(String.join(
            "|",
            "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", // times
            "\\b\\d+(\\.\\d+)? ?(ms|s|min|h)\\b", // durations
            "\\b[0-9a-f]{7,}(-[0-9a-f]{4,})*\\b", // IDs
            "\\b3[12]\\d{3}\\b", // the agents' ports
            "(?<=loss )0\\.\\d+")); // depends on PyTorch's version

    /** Returns a bash script that writes the output of step N to {@code ~/N.out}, and exits at an unexpected result. */
    String script() {
        var script = new StringBuilder("set -eu\n");
        for (int i = 0; i < steps.size(); i++) {
            script.append(
                    switch (steps.get(i)) {
                        case Tutorial.WriteFile file ->
                            "cat > '%s' <<'END_OF_FILE'\n%sEND_OF_FILE\n".formatted(file.path(), file.content());
                        case Tutorial.Type type ->
                            "{\n%s} > ~/%d.out 2>&1%s\n".formatted(type.commands(), i, fails(type) ? " && exit 1" : "");
                    });
        }
        return script.append("exit 0\n").toString();
    }

    private static boolean fails(Tutorial.Type step) {
        return step.commands().matches("(?s)(MOOR_TOKEN=\\S+ )?moor .*")
                && step.seen().stream().anyMatch(line -> line.matches("moor: (?!warning).*"));
    }

    /** Compares the output, apart from IDs, ports, times, empty lines and the width of columns. */
    static boolean matches(List<String> shown, String output) {
        var pattern = mask(shown).stream().map(Guide::pattern).collect(Collectors.joining());
        return String.join("", mask(output.lines().toList())).matches("(?s)" + pattern);
    }

    private static String pattern(String line) {
        if (line.equals("...\n")) {
            return "(?:.*\n)?";
        }
        return line.endsWith(" ...\n") ? Pattern.quote(line.replace("...\n", "")) + "[^\n]*\n" : Pattern.quote(line);
    }

    private static List<String> mask(List<String> lines) {
        return lines.stream()
                .filter(line -> !line.isBlank())
                .map(line -> VARYING.matcher(line.strip().replaceAll("\\s+", " ")))
                .map(varying -> varying.replaceAll("#") + "\n")
                .toList();
    }
}
