package io.moorage.master.metrics;

import io.moorage.endpoints.metrics.Scrape;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import java.util.List;

/** The metrics of named volumes. They follow from the registry, so a failover resets none. */
final class VolumeMetrics {
    private VolumeMetrics() {}

    static void collect(Scrape scrape, List<NamedVolumeRow> volumes) {
        for (var volume : volumes) {
            String[] labels = {"role", volume.role(), "volume", volume.name()};
            scrape.gauge("moorage_volume_size_bytes", "The size of a named volume.", volume.sizeMib() << 20, labels);
            volume.usedBytes()
                    .ifPresent(used -> scrape.gauge(
                            "moorage_volume_used_bytes", "The measured use of a named volume.", used, labels));
            scrape.gauge(
                    "moorage_volume_snapshot_timestamp_seconds",
                    "When the newest intact snapshot was taken, or 0 if there is none.",
                    volume.newestSnapshot()
                            .map(snapshot -> snapshot.at().getEpochSecond())
                            .orElse(0L),
                    labels);
            scrape.flag(
                    "moorage_volume_status",
                    "1 for the status of a named volume.",
                    true,
                    "role",
                    volume.role(),
                    "volume",
                    volume.name(),
                    "status",
                    volume.status());
            volume.problems()
                    .forEach(problem -> scrape.flag(
                            "moorage_volume_problem",
                            "1 for each kind of problem that a named volume has.",
                            true,
                            "role",
                            volume.role(),
                            "volume",
                            volume.name(),
                            "kind",
                            problem.kind()));
        }
    }
}
