package io.moorage.link.previous;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.PluginId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What release 0.5 must be told about the cluster's defaults. Told nothing, it assumes those of 0.3, which do not separate
 * teams.
 *
 * <p>Its servers get the value that the cluster has recorded, even if that is older than {@link #CURRENT}. A newer one
 * would make them delete old versions of groups, and hide the host's {@code /tmp} from running task groups.
 */
public final class PreviousDefaults {
    /** The value for a new cluster, and for every CLI. */
    public static final String CURRENT = "0.5";

    /** The same for the fields in which 0.5 expects at most 0.4. */
    public static final String RELEASE = "0.4";

    /** The framework label in which a master of 0.5 looks for the value when it becomes the leader. */
    public static final String LABEL = "moorage.cluster-defaults";

    /** The plugins whose frameworks have the label. The first stored one decides. */
    public static final List<PluginId> LABELLED =
            List.of(new PluginId("service"), new PluginId("batch"), new PluginId("cron"));

    private PreviousDefaults() {}

    /** Returns the description with which a plugin's framework is stored. */
    public static FrameworkInfo label(PluginId plugin, FrameworkInfo info, String recorded) {
        if (!LABELLED.contains(plugin)) {
            return info;
        }
        var labels = new TreeMap<>(info.profile().labels());
        labels.put(LABEL, recorded);
        return info.with(new FrameworkProfile(info.profile().checkpoint(), labels));
    }

    /** Returns the settings that the schedulers in a plugin host of 0.5 read. */
    public static Map<String, String> pluginSettings(String recorded) {
        var release = recorded.equals(CURRENT) ? RELEASE : recorded.replace("+0.4", "");
        return Map.of("cluster_defaults", recorded, "release_defaults", release);
    }
}
