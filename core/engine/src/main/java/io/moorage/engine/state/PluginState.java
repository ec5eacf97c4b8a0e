package io.moorage.engine.state;

import io.moorage.api.FrameworkId;
import io.moorage.engine.change.PolicyExemption;
import java.util.Map;
import java.util.Optional;

/**
 * What is decided of a plugin: what it has put, and whether its zip is wanted.
 *
 * @param frameworkId its framework's, once it has subscribed
 * @param wanted what an operator said of it; absent for one that was only ever brought along
 * @param outOfProcess whether an operator wants it in a process of its own
 * @param settings the values that an operator stored
 * @param removed whether it was removed and not installed since, so that a zip that a master still has is not taken for a new plugin
 */
public record PluginState(
        Optional<FrameworkId> frameworkId,
        PluginEntries entries,
        Optional<WantedPlugin> wanted,
        boolean outOfProcess,
        Map<String, String> settings,
        Optional<PolicyExemption> exemption,
        boolean removed) {
    public static final PluginState EMPTY = new PluginState(
            Optional.empty(), PluginEntries.EMPTY, Optional.empty(), false, Map.of(), Optional.empty(), false);

    PluginState with(Optional<FrameworkId> framework) {
        return new PluginState(framework, entries, wanted, outOfProcess, settings, exemption, removed);
    }

    PluginState with(PluginEntries changed) {
        return new PluginState(frameworkId, changed, wanted, outOfProcess, settings, exemption, removed);
    }

    PluginState wanted(Optional<WantedPlugin> changed) {
        return new PluginState(frameworkId, entries, changed, outOfProcess, settings, exemption, changed.isEmpty());
    }

    PluginState configured(Map<String, String> changed) {
        return new PluginState(frameworkId, entries, wanted, outOfProcess, changed, exemption, removed);
    }

    PluginState placed(boolean outside) {
        return new PluginState(frameworkId, entries, wanted, outside, settings, exemption, removed);
    }

    PluginState exempted(PolicyExemption changed) {
        return new PluginState(frameworkId, entries, wanted, outOfProcess, settings, Optional.of(changed), removed);
    }
}
