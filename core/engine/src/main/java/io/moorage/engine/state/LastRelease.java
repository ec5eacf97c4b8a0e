package io.moorage.engine.state;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.PluginId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.ReleaseDefaults;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records the cluster's {@link ReleaseDefaults} as a label of the service framework. Every release reads that record, and an
 * older one replaces it, so the result is right after a rollback too.
 */
public final class LastRelease {
    private static final String LABEL = "moorage.defaults";
    private static final PluginId SERVICE = new PluginId("service");
    /** These record the defaults since 0.4 too, for clusters without the service framework. */
    private static final List<PluginId> JOBS = List.of(new PluginId("batch"), new PluginId("cron"));

    private static final String SERVICE_NAME = "marathon";

    private LastRelease() {}

    /** Only since release 0.3 does the service framework publish addresses, and that release wrote no label. */
    public static ReleaseDefaults of(Decided decided) {
        return stored(decided, SERVICE)
                .filter(info -> info.name().equals(SERVICE_NAME))
                .map(info -> ServiceAddresses.publishedBy(info) ? labelled(info) : ReleaseDefaults.V0_2)
                .or(() -> JOBS.stream()
                        .flatMap(plugin -> stored(decided, plugin).stream())
                        .map(LastRelease::labelled)
                        .findFirst())
                .orElse(ReleaseDefaults.LATEST);
    }

    private static Optional<FrameworkInfo> stored(Decided decided, PluginId plugin) {
        return decided.plugin(plugin).frameworkId().flatMap(decided::framework).map(DecidedFramework::info);
    }

    private static ReleaseDefaults labelled(FrameworkInfo info) {
        return ReleaseDefaults.parse(info.profile().labels().getOrDefault(LABEL, ""))
                .orElse(ReleaseDefaults.V0_3);
    }

    /** Returns the description with which a plugin's framework is stored. */
    public static FrameworkInfo recorded(PluginId plugin, FrameworkInfo info, ReleaseDefaults defaults) {
        boolean records = plugin.equals(SERVICE) || (JOBS.contains(plugin) && defaults != ReleaseDefaults.V0_2);
        if (!records || defaults == ReleaseDefaults.V0_3) {
            return info;
        }
        var labels = new TreeMap<>(info.profile().labels());
        labels.put(LABEL, defaults.release());
        return info.with(new FrameworkProfile(info.profile().checkpoint(), labels));
    }
}
