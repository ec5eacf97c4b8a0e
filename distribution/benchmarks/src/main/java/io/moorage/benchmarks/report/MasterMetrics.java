package io.moorage.benchmarks.report;

import io.moorage.cli.client.MasterClient;

/** Reads a master's Prometheus metrics. */
public final class MasterMetrics {
    private MasterMetrics() {}

    public static double read(MasterClient master, String name) {
        return master.get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }
}
