package io.moorage.endpoints.metrics;

import io.moorage.endpoints.Inodes;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;

/** The metrics of a master's or agent's JVM, process and disk. */
public final class ServerMetrics {
    private static final PrometheusRegistry JVM = new PrometheusRegistry();

    // The library's full set would also start the MBean server and add a listener to every garbage collection.
    static {
        JvmMemoryMetrics.builder().register(JVM);
        JvmBufferPoolMetrics.builder().register(JVM);
        JvmGarbageCollectorMetrics.builder().register(JVM);
        JvmThreadsMetrics.builder().register(JVM);
        JvmClassLoadingMetrics.builder().register(JVM);
        JvmRuntimeInfoMetric.builder().register(JVM);
        ProcessMetrics.builder().register(JVM);
    }

    private ServerMetrics() {}

    public static void collect(Scrape scrape, String version, Path directory) {
        scrape.include(JVM.scrape());
        scrape.gauge("moorage_build_info", "The version of Moorage.", 1, "version", version);
        var disk = directory.toFile();
        scrape.gauge("moorage_disk_size_bytes", "Size of the data directory's file system.", disk.getTotalSpace());
        scrape.gauge(
                "moorage_disk_free_bytes", "Usable space on the data directory's file system.", disk.getUsableSpace());
        var inodes = Inodes.read(directory);
        scrape.gauge(
                "moorage_disk_inodes", "Inodes of the data directory's file system; 0 if unlimited.", inodes.total());
        scrape.gauge("moorage_disk_free_inodes", "Free inodes of the data directory's file system.", inodes.free());
    }
}
