package io.moorage.agent.daemon.metrics;

import io.moorage.agent.engine.AgentImage;
import io.moorage.api.ContainerId;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.link.DiskAccount;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** The series of the disk account. A scrape reads the last measurement, and measures nothing itself. */
public record DiskMetrics(Supplier<DiskAccount> account, Supplier<Map<ContainerId, Long>> bytesByContainer) {
    void collect(Scrape scrape) {
        var now = account.get();
        now.usedBytes()
                .forEach((kind, bytes) -> scrape.gauge(
                        "moorage_agent_disk_used_bytes", "Disk space in use, by kind.", bytes, "kind", kind));
        for (var disk : now.fileSystems()) {
            scrape.gauge(
                    "moorage_agent_disk_size_bytes",
                    "Size of the agent's or Docker's file system.",
                    disk.totalBytes(),
                    "disk",
                    disk.name());
            scrape.gauge(
                    "moorage_agent_disk_free_bytes",
                    "Free space on the agent's or Docker's file system.",
                    disk.freeBytes(),
                    "disk",
                    disk.name());
        }
    }

    /** Adds {@code disk_used_bytes} to the statistics of containers, which are found by their first process. */
    LongFunction<Map<String, Number>> addTo(LongFunction<? extends Map<String, Number>> usage, AgentImage image) {
        var byPid = new HashMap<Long, ContainerId>();
        image.heldTasks()
                .filter(held -> held.live() && !held.hosted())
                .forEach(held -> held.container()
                        .ifPresent(container -> byPid.put(held.pid().orElse(0L), container.containerId())));
        image.heldExecutors()
                .forEach(held -> byPid.put(held.pid(), held.container().containerId()));
        var measured = bytesByContainer.get();
        return pid -> {
            var statistics = new HashMap<String, Number>(usage.apply(pid));
            Optional.ofNullable(byPid.get(pid))
                    .map(measured::get)
                    .ifPresent(bytes -> statistics.put("disk_used_bytes", bytes));
            return statistics;
        };
    }
}
