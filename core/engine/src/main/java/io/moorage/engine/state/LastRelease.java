package io.moorage.engine.state;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.PluginId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.ReleaseDefaults;
import java.util.TreeMap;

/**
 * Records the cluster's {@link ReleaseDefaults} as a label of the service framework. Every release reads that record, and an
 * older one replaces it, so the result is right after a rollback too.
 */
public final class LastRelease {
    private static final String LABEL = "moorage.defaults";
    private static final PluginId SERVICE = new PluginId("service");
    private static final String SERVICE_NAME = "marathon";

    private LastRelease() {}

    /** Only since release 0.3 does the service framework publish addresses, and that release wrote no label. */
    public static ReleaseDefaults of(Decided decided) {
        return decided.plugin(SERVICE)
                .frameworkId()
                .flatMap(decided::framework)
                .map(DecidedFramework::info)
                .filter(info -> info.name().equals(SERVICE_NAME))
                .map(info -> ServiceAddresses.publishedBy(info)
                        ? ReleaseDefaults.parse(info.profile().labels().getOrDefault(LABEL, ""))
                                .orElse(ReleaseDefaults.V0_3)
                        : ReleaseDefaults.V0_2)
                .orElse(ReleaseDefaults.LATEST);
    }

    /** Returns the description with which a plugin's framework is stored. */
    public static FrameworkInfo recorded(PluginId plugin, FrameworkInfo info, ReleaseDefaults defaults) {
        if (!plugin.equals(SERVICE) || defaults == ReleaseDefaults.V0_3) {
            return info;
        }
        var labels = new TreeMap<>(info.profile().labels());
        labels.put(LABEL, defaults.release());
        return info.with(new FrameworkProfile(info.profile().checkpoint(), labels));
    }
}
