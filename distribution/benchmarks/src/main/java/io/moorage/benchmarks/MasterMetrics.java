package io.moorage.benchmarks;

import io.moorage.cli.client.MasterClient;

/** Reads a master's Prometheus metrics. */
final class MasterMetrics {
    private MasterMetrics() {}

    static double read(MasterClient master, String name) {
        return master.get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }
}
