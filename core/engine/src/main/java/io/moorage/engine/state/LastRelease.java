package io.moorage.engine.state;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.PluginId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.api.scheduler.ReleaseDefaults;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records the cluster's {@link ClusterDefaults} as labels of the service framework. Every release reads that record, and an
 * older one replaces it, so the result is right after a rollback too.
 */
public final class LastRelease {
    private static final String LABEL = "moorage.cluster-defaults";
    /** The label that release 0.4 reads and writes. */
    private static final String LABEL_OF_04 = "moorage.defaults";

    private static final PluginId SERVICE = new PluginId("service");
    /** These record the defaults since 0.4 too, for clusters without the service framework. */
    private static final List<PluginId> JOBS = List.of(new PluginId("batch"), new PluginId("cron"));

    private static final String SERVICE_NAME = "marathon";

    private LastRelease() {}

    public static ClusterDefaults of(Decided decided) {
        return of(decided, ClusterDefaults.LATEST);
    }

    /**
     * Returns the recorded defaults. With those of 0.3, release 0.4 leaves no trace in the registry.
     *
     * @param ofData the release that this master's data directory comes from
     */
    public static ClusterDefaults of(Decided decided, ClusterDefaults ofData) {
        boolean dataOf04 = ofData.minor() == 4;
        // Only since release 0.3 does the service framework publish addresses, and that release wrote no label.
        return stored(decided, SERVICE)
                .filter(info -> info.name().equals(SERVICE_NAME))
                .map(info ->
                        ServiceAddresses.publishedBy(info) ? labelled(info, dataOf04) : new ClusterDefaults(2, false))
                .or(() -> JOBS.stream()
                        .flatMap(plugin -> stored(decided, plugin).stream())
                        .map(info -> labelled(info, dataOf04))
                        .findFirst())
                .orElse(ofData);
    }

    private static Optional<FrameworkInfo> stored(Decided decided, PluginId plugin) {
        return decided.plugin(plugin).frameworkId().flatMap(decided::framework).map(DecidedFramework::info);
    }

    private static ClusterDefaults labelled(FrameworkInfo info, boolean dataOf04) {
        var labels = info.profile().labels();
        return ClusterDefaults.of(
                labels.getOrDefault(LABEL, ""), labels.getOrDefault(LABEL_OF_04, dataOf04 ? "0.3" : ""));
    }

    /** Returns the description with which a plugin's framework is stored. */
    public static FrameworkInfo recorded(PluginId plugin, FrameworkInfo info, ClusterDefaults defaults) {
        if (!plugin.equals(SERVICE) && !JOBS.contains(plugin)) {
            return info;
        }
        var labels = new TreeMap<>(info.profile().labels());
        labels.put(LABEL, defaults.text());
        var earlier = defaults.releaseDefaults();
        if (earlier == ReleaseDefaults.V0_4 || (earlier == ReleaseDefaults.V0_2 && plugin.equals(SERVICE))) {
            labels.put(LABEL_OF_04, earlier.release());
        }
        return info.with(new FrameworkProfile(info.profile().checkpoint(), labels));
    }
}
