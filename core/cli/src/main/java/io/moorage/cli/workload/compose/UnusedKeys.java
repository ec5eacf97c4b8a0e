package io.moorage.cli.workload.compose;

import io.moorage.codec.text.UserText;
import io.moorage.workload.format.Spelling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reports every key that the translation did not read. {@code unused-keys.txt} has those of the specification. */
final class UnusedKeys {
    private static final String IGNORED = "is ignored";
    private static final Map<String, String> MESSAGES = load();

    private UnusedKeys() {}

    static void report(Setting root) {
        root.visit((parent, read) -> parent.json().fieldNames().forEachRemaining(key -> {
            if (!read.contains(key) && !key.startsWith("x-")) {
                report(parent.get(key), key, read);
            } else if (!read.contains(key) && key.equals(Project.EXTENSION)) {
                parent.get(key).warn("is ignored; it applies only to the file, a service and a top-level volume");
            }
        }));
    }

    private static void report(Setting setting, String key, Set<String> known) {
        var message = MESSAGES.get(key);
        if (message == null) {
            throw setting.invalid("is not a key of Compose here; "
                    + Spelling.nearest(key, known)
                            .map("correct it to '%s' or "::formatted)
                            .orElse("") + "check its indentation");
        } else if (!message.startsWith(IGNORED)) {
            throw setting.invalid(message);
        }
        setting.warn(message);
    }

    private static Map<String, String> load() {
        try (var in = Objects.requireNonNull(UnusedKeys.class.getResourceAsStream("unused-keys.txt"))) {
            var messages = new HashMap<String, String>();
            UserText.read(in)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(": ", 2))
                    .forEach(entry -> {
                        for (var key : entry[0].split(" ", -1)) {
                            messages.put(key, entry[1]);
                        }
                    });
            return messages;
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
