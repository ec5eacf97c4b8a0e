package io.moorage.hosting;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * An operator's changes to the stored settings of a plugin. Settings that are not named keep their values.
 *
 * @param set the values to store
 * @param unset the keys to delete
 */
public record SettingChanges(Map<String, String> set, Set<String> unset) {
    public static final SettingChanges NONE = new SettingChanges(Map.of(), Set.of());

    public SettingChanges {
        set = Map.copyOf(set);
        unset = Set.copyOf(unset);
    }

    /** Returns the settings with these changes. */
    public Map<String, String> applyTo(Map<String, String> stored) {
        var kept = new HashMap<>(stored);
        kept.keySet().removeAll(unset);
        return overlay(kept, set);
    }

    /** Returns the values of both maps; those of the second take precedence. */
    public static Map<String, String> overlay(Map<String, String> defaults, Map<String, String> overrides) {
        var all = new HashMap<>(defaults);
        all.putAll(overrides);
        return Map.copyOf(all);
    }
}
