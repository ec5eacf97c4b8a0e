package io.moorage.engine.state;

import io.moorage.engine.change.SecretId;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The last version that each removed secret had. A secret that is created again continues after it, so a definition that still names an
 * old version never gets another value. At the limit, the lowest number is deleted, and the lowest that is left stands for all other names.
 */
public record RemovedSecrets(PMap<SecretId, Integer> lastVersions) {
    public static final int COUNT_MAX = 5_000;
    public static final RemovedSecrets NONE = new RemovedSecrets(HashTreePMap.empty());

    /** A total order, so that all masters delete the same entry. */
    private static final Comparator<Map.Entry<SecretId, Integer>> LOWEST_FIRST =
            Map.Entry.<SecretId, Integer>comparingByValue()
                    .thenComparing(entry -> entry.getKey().role().value())
                    .thenComparing(entry -> entry.getKey().name());

    /** Returns a number that no removed version of this secret exceeds. */
    public int lastVersion(SecretId id) {
        var known = lastVersions.get(id);
        if (known != null) {
            return known;
        }
        return lastVersions.size() < COUNT_MAX ? 0 : Collections.min(lastVersions.values());
    }

    RemovedSecrets with(SecretId id, int lastVersion) {
        var all = lastVersions.plus(id, Math.max(lastVersion, lastVersions.getOrDefault(id, 0)));
        return new RemovedSecrets(
                all.size() > COUNT_MAX
                        ? all.minus(
                                Collections.min(all.entrySet(), LOWEST_FIRST).getKey())
                        : all);
    }
}
