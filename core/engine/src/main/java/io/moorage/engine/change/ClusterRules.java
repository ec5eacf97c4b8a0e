package io.moorage.engine.change;

import io.moorage.api.tenancy.LaunchPolicy;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rules and settings that replace the masters' flags.
 *
 * @param version counts the changes; 0 if nothing is stored
 * @param files by kind, and an entry for each stored setting; each master uses its own flag for a kind that is absent
 * @param launchPolicy the parsed launch policy, if that file is stored
 */
public record ClusterRules(long version, Map<String, RuleFile> files, Optional<LaunchPolicy> launchPolicy) {

    public static final ClusterRules NONE = new ClusterRules(0, Map.of(), Optional.empty());

    public ClusterRules {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Returns what event streams may show. */
    public ClusterRules versionOnly() {
        return new ClusterRules(version, Map.of(), Optional.empty());
    }
}
