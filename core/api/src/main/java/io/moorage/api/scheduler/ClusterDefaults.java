package io.moorage.api.scheduler;

import io.moorage.api.Experimental;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Which release's behavior a cluster has where releases differ and no behavior serves both. It continues
 * {@link ReleaseDefaults}, which gets no further constants, so that programs written for 0.4 see only values that they know.
 *
 * @param minor the release whose defaults apply, such as 5 for 0.5; releases 0.1 and 0.2 are both 2
 * @param ran04 whether the cluster has run release 0.4, which changed some behavior under every release's defaults
 * @deprecated Only Moorage and its bundled frameworks need this type. Store complete definitions, as
 *     {@code FieldTable} describes, so that a new default changes no workload.
 */
@Deprecated
@Experimental
public record ClusterDefaults(int minor, boolean ran04) {
    /** What a new cluster has. */
    public static final ClusterDefaults LATEST = new ClusterDefaults(5, false);

    /** The key in {@link Start#config}. */
    public static final String CONFIG_KEY = "cluster_defaults";

    private static final String RAN_04 = "+0.4";
    private static final Pattern TEXT = Pattern.compile("0\\.([2-9]|[1-9][0-9])(\\+0\\.4)?");

    public ClusterDefaults {
        if (minor < 2) {
            throw new IllegalArgumentException("The oldest defaults are those of 0.2; got 0.%d.".formatted(minor));
        }
        // The defaults of 0.4 and later imply what the flag stands for.
        ran04 = ran04 && minor < 4;
    }

    public static ClusterDefaults of(Start start) {
        return of(start.config());
    }

    /** Reads a scheduler's {@link Start#config}. */
    public static ClusterDefaults of(Map<String, String> config) {
        return of(config.getOrDefault(CONFIG_KEY, ""), config.getOrDefault(ReleaseDefaults.CONFIG_KEY, ""));
    }

    /**
     * Reads what a master has announced. A master of 0.4 announces only {@code releaseDefaults}, and an older one nothing.
     *
     * @param text the result of {@link #text}, or empty
     * @param releaseDefaults the result of {@link ReleaseDefaults#release}, or empty
     */
    public static ClusterDefaults of(String text, String releaseDefaults) {
        return parse(text)
                .or(() -> parse(releaseDefaults).map(ClusterDefaults::afterRunning04))
                .orElse(new ClusterDefaults(3, false));
    }

    /** Reads the result of {@link #text}. It accepts releases that are newer than this one. */
    public static Optional<ClusterDefaults> parse(String text) {
        var match = TEXT.matcher(text);
        return match.matches()
                ? Optional.of(new ClusterDefaults(Integer.parseInt(match.group(1)), match.group(2) != null))
                : Optional.empty();
    }

    /** Returns whether the cluster has the defaults of that release or a later one, such as 5 for 0.5. */
    public boolean atLeast(int release) {
        return minor >= release;
    }

    /** Returns whether behavior applies that 0.4 introduced under every release's defaults. */
    public boolean hasBehaviorOf04() {
        return ran04 || atLeast(4);
    }

    public ClusterDefaults afterRunning04() {
        return new ClusterDefaults(minor, true);
    }

    /** Returns the nearest defaults that release 0.4 knows. */
    public ReleaseDefaults releaseDefaults() {
        return ReleaseDefaults.parse(release()).orElse(ReleaseDefaults.V0_4);
    }

    /** Returns the release, such as {@code 0.5}. */
    public String release() {
        return "0." + minor;
    }

    /** Returns the release, followed by {@code +0.4} if the cluster has run 0.4 with older defaults. */
    public String text() {
        return release() + (ran04 ? RAN_04 : "");
    }

    /** Returns a copy of a scheduler's configuration that announces these defaults, for hosts and tests. */
    public Map<String, String> addTo(Map<String, String> config) {
        var all = new HashMap<>(config);
        all.put(CONFIG_KEY, text());
        all.put(ReleaseDefaults.CONFIG_KEY, releaseDefaults().release());
        return all;
    }
}
