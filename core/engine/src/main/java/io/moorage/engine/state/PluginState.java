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
 */
public record PluginState(
        Optional<FrameworkId> frameworkId,
        PluginEntries entries,
        Optional<WantedPlugin> wanted,
        boolean outOfProcess,
        Map<String, String> settings,
        Optional<PolicyExemption> exemption) {
    public static final PluginState EMPTY =
            new PluginState(Optional.empty(), PluginEntries.EMPTY, Optional.empty(), false, Map.of(), Optional.empty());

    PluginState with(Optional<FrameworkId> framework) {
        return new PluginState(framework, entries, wanted, outOfProcess, settings, exemption);
    }

    PluginState with(PluginEntries changed) {
        return new PluginState(frameworkId, changed, wanted, outOfProcess, settings, exemption);
    }

    PluginState wanted(Optional<WantedPlugin> changed) {
        return new PluginState(frameworkId, entries, changed, outOfProcess, settings, exemption);
    }

    PluginState configured(Map<String, String> changed) {
        return new PluginState(frameworkId, entries, wanted, outOfProcess, changed, exemption);
    }

    PluginState placed(boolean outside) {
        return new PluginState(frameworkId, entries, wanted, outside, settings, exemption);
    }

    PluginState exempted(PolicyExemption changed) {
        return new PluginState(frameworkId, entries, wanted, outOfProcess, settings, Optional.of(changed));
    }
}
