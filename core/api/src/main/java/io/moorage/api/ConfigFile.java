package io.moorage.api;

import io.moorage.api.format.TypeName;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A file that the agent writes for a task before it starts, and rewrites when its addresses or followed secrets change.
 *
 * @param template whether the text is a template
 * @param secrets the secrets that the template inserts, by alias
 * @param services the services whose addresses the template inserts, so that the master need not parse it
 * @param onChange what happens to the task after a rewrite
 */
@Experimental
public record ConfigFile(
        String text,
        boolean template,
        SortedMap<String, SecretReference> secrets,
        List<String> services,
        Optional<OnChange> onChange) {
    public static final int FILES_MAX = 32;

    /** The characters of all files of one task together. */
    public static final int LENGTH_MAX = 128 * 1024;

    /** The reaction to a rewritten file, or to the new value of a secret. */
    public sealed interface OnChange {
        /** Returns the value of {@code onChange} in a definition. */
        default String word() {
            return switch (this) {
                case Nothing() -> "nothing";
                case Restart() -> "restart";
                case Signal(var number) -> Signals.name(number).replaceFirst("^(?=[A-Z])", "SIG");
            };
        }
    }

    /** The agent only rewrites the files. */
    @TypeName("Nothing")
    public record Nothing() implements OnChange {}

    /** The agent signals the task's main process. */
    @TypeName("Signal")
    public record Signal(int number) implements OnChange {}

    /** The agent lists the file or secret in {@link ContainerStatus#staleFiles}, so that the framework can replace the task. */
    @TypeName("Restart")
    public record Restart() implements OnChange {}

    public ConfigFile {
        secrets = Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
        services = services == null ? List.of() : List.copyOf(services);
        onChange = onChange == null ? Optional.empty() : onChange;
    }

    /** Returns a file whose content is exactly this text. */
    public static ConfigFile literal(String text) {
        return new ConfigFile(text, false, new TreeMap<>(), List.of(), Optional.empty());
    }

    public boolean executable() {
        return text.startsWith("#!");
    }

    /** Returns whether the content can change while the task runs. */
    public boolean updatable() {
        return !services.isEmpty() || secrets.values().stream().anyMatch(SecretReference::rewritesFiles);
    }

    public boolean restarts() {
        return onChange.filter(Restart.class::isInstance).isPresent();
    }
}
