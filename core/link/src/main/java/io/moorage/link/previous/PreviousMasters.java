package io.moorage.link.previous;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.PluginId;
import io.moorage.link.Capabilities;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Whether a master of 0.5 can still become the leader. It would start an engine's instance empty if its volume is a named one, so
 * the engines plugin uses persistent volumes until then. It could not read encrypted objects either, so the store writes none.
 *
 * <p>A master that is down may run either release. A label of the plugin's framework therefore records that all masters have been seen
 * upgraded. A leader of 0.5 removes the label, because it subscribes the plugin without it.
 */
public final class PreviousMasters {
    public static final PluginId PLUGIN = new PluginId("engines");

    /** The key that the plugin finds in its configuration while such a master {@link #canLead}. */
    public static final String SETTING = "previous_masters";

    private static final String LABEL = "moorage.masters-upgraded";

    private PreviousMasters() {}

    /**
     * Returns whether one of the other masters runs 0.5, or may do so.
     *
     * @param others the capabilities of each, which are empty until it has responded
     * @param stored the plugin's framework. A cluster that lacks it has had no leader of 0.5 with the plugin
     */
    public static boolean canLead(Collection<Set<String>> others, Optional<FrameworkInfo> stored) {
        return canLead(others, stored.map(PreviousMasters::hasLabel).orElse(true));
    }

    /** The same, where {@code upgraded} says what is recorded of the masters that have not responded. */
    public static boolean canLead(Collection<Set<String>> others, boolean upgraded) {
        return others.stream().anyMatch(other -> other.isEmpty() ? !upgraded : !other.contains(Capabilities.WITNESSES));
    }

    /** Returns the description with which a plugin subscribes. */
    public static FrameworkInfo label(PluginId plugin, FrameworkInfo info, boolean canLead) {
        return plugin.equals(PLUGIN) && !canLead ? withLabel(info) : info;
    }

    /** Returns the description with which a plugin's framework is updated. */
    public static FrameworkInfo keepLabel(FrameworkInfo stored, FrameworkInfo updated) {
        return hasLabel(stored) ? withLabel(updated) : updated;
    }

    private static boolean hasLabel(FrameworkInfo info) {
        return info.profile().labels().containsKey(LABEL);
    }

    private static FrameworkInfo withLabel(FrameworkInfo info) {
        var labels = new TreeMap<>(info.profile().labels());
        labels.put(LABEL, "true");
        return info.with(new FrameworkProfile(info.profile().checkpoint(), labels));
    }
}
