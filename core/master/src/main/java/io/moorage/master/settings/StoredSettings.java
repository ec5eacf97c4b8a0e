package io.moorage.master.settings;

import io.moorage.api.Blob;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.RuleFile;
import io.moorage.master.rules.FlagFiles;
import io.moorage.trust.Keyring;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes settings as entries of the stored rules. The newest change wins: a flag of this master counts if the
 * setting was never stored, or if the flag was edited after that. An empty entry stands for the default. Thread-safe.
 */
public final class StoredSettings {
    private static final String PREFIX = "setting:";

    private final Map<String, String> flags;
    private final FlagFiles edits;
    private final Keyring keys;
    private volatile @Nullable Parsed last;

    private record Parsed(long version, int keyCount, Settings settings) {}

    /**
     * Reads nothing yet.
     *
     * @param flags the valid values of this master's flags, by name
     * @param keys those of the store, which every master and backup has, and which outlive a cluster secret
     */
    public StoredSettings(Map<String, String> flags, FlagFiles edits, Keyring keys) {
        this.flags = Map.copyOf(flags);
        this.edits = edits;
        this.keys = keys;
    }

    /** Returns the settings in force under these rules. */
    public Settings in(ClusterRules rules) {
        var known = last;
        int keyCount = keys.ids().size();
        if (known == null || known.version() != rules.version() || known.keyCount() != keyCount) {
            var texts = new HashMap<String, String>();
            var unreadable = new HashSet<String>();
            for (var setting : Setting.ALL) {
                if (isUnreadable(setting, rules) && flag(setting).isEmpty()) {
                    unreadable.add(setting.name());
                }
                (flagIsNewer(setting, rules) || isUnreadable(setting, rules) ? flag(setting) : stored(setting, rules))
                        .ifPresent(text -> texts.put(setting.name(), text));
            }
            known = new Parsed(rules.version(), keyCount, new Settings(texts, unreadable));
            last = known;
        }
        return known.settings();
    }

    /** Returns the entries for the flags that are in force but not stored yet. */
    Map<String, RuleFile> unstoredFlags(ClusterRules rules, String master, Instant now) {
        var entries = new HashMap<String, RuleFile>();
        for (var setting : Setting.ALL) {
            if (flagIsNewer(setting, rules) && !flag(setting).equals(stored(setting, rules))) {
                var at = entry(setting, rules).isEmpty() ? now : edits.editedAt(setting.name());
                entries.put(key(setting), encode(setting, flag(setting), "flag on " + master, "restart", at));
            }
        }
        return entries;
    }

    /** Returns what an administrator must know about a setting on this master. */
    Optional<String> warning(Setting<?> setting, ClusterRules rules) {
        if (isUnreadable(setting, rules) && !flagIsNewer(setting, rules)) {
            return Optional.of(
                    "The leader cannot decrypt or read the stored '%s'. Set it again.".formatted(setting.name()));
        }
        if (setting.equals(Setting.HISTORY_DAYS)
                && in(rules).archivesLogs()
                && in(rules).get(Setting.HISTORY_DAYS) == 0) {
            return Optional.of("The history lasts one day despite 'history-days', because the archive needs it.");
        }
        return flag(setting)
                .filter(flag -> !in(rules).text(setting).equals(Optional.of(flag)))
                .map(flag ->
                        "The leader's flag --%s has no effect, because the setting has another value. Remove the flag."
                                .formatted(setting.name()));
    }

    RuleFile encode(Setting<?> setting, Optional<String> value, String source, String author, Instant at) {
        var content = value.map(text -> setting.isSecret() ? encrypt(setting, text) : text);
        return new RuleFile(Blob.utf8(content.orElse("")), source, author, at);
    }

    static String key(Setting<?> setting) {
        return PREFIX + setting.name();
    }

    static Optional<RuleFile> entry(Setting<?> setting, ClusterRules rules) {
        return Optional.ofNullable(rules.files().get(key(setting)));
    }

    private Optional<String> flag(Setting<?> setting) {
        return Optional.ofNullable(flags.get(setting.name()));
    }

    private boolean flagIsNewer(Setting<?> setting, ClusterRules rules) {
        return flag(setting).isPresent()
                && entry(setting, rules).stream()
                        .allMatch(entry -> edits.editedAt(setting.name()).isAfter(entry.writtenAt()));
    }

    private boolean isUnreadable(Setting<?> setting, ClusterRules rules) {
        return content(setting, rules).isPresent() && stored(setting, rules).isEmpty();
    }

    private Optional<String> stored(Setting<?> setting, ClusterRules rules) {
        return content(setting, rules)
                .flatMap(text -> setting.isSecret() ? decrypt(setting, text) : Optional.of(text))
                .filter(text -> setting.type().parse(text).isPresent());
    }

    private static Optional<String> content(Setting<?> setting, ClusterRules rules) {
        return entry(setting, rules).map(entry -> entry.content().toUtf8()).filter(text -> !text.isEmpty());
    }

    private String encrypt(Setting<?> setting, String text) {
        var ciphertext = keys.encrypt(keys.currentId(), text.getBytes(StandardCharsets.UTF_8), key(setting));
        return keys.currentId() + " " + Base64.getEncoder().encodeToString(ciphertext);
    }

    private Optional<String> decrypt(Setting<?> setting, String content) {
        var parts = content.split(" ", 2);
        return keys.decrypt(parts[0], Base64.getDecoder().decode(parts[1]), key(setting))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }
}
