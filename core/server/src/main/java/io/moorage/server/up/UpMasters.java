package io.moorage.server.up;

import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.endpoints.ProcessLog;
import io.moorage.server.master.RunningMaster;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The masters of {@code moor up}.
 *
 * @param ready completes when they are all ready
 * @param ended completes with the reason when none is running any more
 */
record UpMasters(
        List<MasterAddress> addresses,
        CompletableFuture<Void> ready,
        CompletableFuture<String> ended,
        AutoCloseable running) {
    /** Starts a single master in this process, or several as child processes.
     *
     * @param beforeSingle runs just before a single master starts
     */
    static UpMasters start(Invocation invocation, UpFlags flags, ProcessLog log, Runnable beforeSingle)
            throws InterruptedException {
        var addresses = MasterLayout.prepare(flags);
        if (!addresses.isEmpty()) {
            return new MasterProcesses(invocation, flags, addresses).start();
        }
        beforeSingle.run();
        var running = RunningMaster.start(invocation, flags.master(), config -> config.needingAgent(true), log);
        var master = running.master();
        LaunchWarmUp.start(master);
        return new UpMasters(List.of(running.address()), master.ready(), master.ended(), master);
    }
}
