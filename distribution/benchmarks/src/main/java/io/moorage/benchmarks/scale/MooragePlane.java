package io.moorage.benchmarks.scale;

import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.Invocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One master with TLS and the simulated agents of {@link ScaleBenchmark}. */
public final class MooragePlane implements ControlPlane {

    private final Shape shape;
    private final BenchMaster master;
    private final Fleet fleet;
    private final ScaleBenchmark benchmark;

    public MooragePlane(Path home, Shape shape, Invocation invocation) throws IOException {
        this.shape = shape;
        master = BenchMaster.start(Optional.of(home), invocation, true);
        var report = new Report(invocation, "unprinted"); // Only its progress lines are shown.
        fleet = new Fleet(List.of(master.endpoint()), report);
        benchmark = new ScaleBenchmark(List.of(master), shape, report, fleet);
    }

    @Override
    public void start() throws InterruptedException {
        benchmark.connect();
    }

    @Override
    public void submit() {
        benchmark.submit(shape.workloads(), "serve");
    }

    @Override
    public long startedTasks() {
        return fleet.running.get();
    }

    @Override
    public double residentMib() {
        return master.figures().residentMib();
    }

    @Override
    public void close() throws IOException {
        try (master) {
            fleet.close();
        }
    }
}
