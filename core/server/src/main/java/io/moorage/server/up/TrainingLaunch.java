package io.moorage.server.up;

import io.moorage.agent.keeper.KeeperProcess;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.ViewApi;
import io.moorage.server.process.HostProcess;
import io.moorage.workload.format.bundled.BundledFields;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Runs one task in the trial start that creates the start-up caches, so that they hold the classes of a launch. */
final class TrainingLaunch {
    private static final String PROPERTY = "moorage.cache.training";
    private static final String APP = "/v2/apps/training";
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(100);

    private TrainingLaunch() {}

    /** Only the launcher requests it, in a temporary data directory. */
    static boolean isRequested() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Also closes the cluster and stops its keeper. On a host that cannot run the task, the caches only hold less. */
    static void run(Up up, Path data) throws InterruptedException {
        Optional<ProcessHandle> keeper;
        try (up) {
            launch(new MasterClient(up.address(), "up"));
            keeper = KeeperProcess.running(new UpFiles(data).agentData(1, 1).resolve("keeper"));
        } finally {
            new Down(data).run(false);
        }
        if (keeper.isPresent()) {
            // It writes its cache as it exits.
            new HostProcess(keeper.get()).awaitEnd(WAIT_MAX.multipliedBy(2));
        }
    }

    private static void launch(MasterClient master) throws InterruptedException {
        var service = BundledFields.service()
                .begin("training")
                .put("command", "sleep 300")
                .put("cpus", 0.01)
                .put("mem", "32MiB");
        if (master.put("/moorage/v1/workloads/service", service).ok()) {
            await(() -> master.get(APP).json().at("/app/tasksRunning").asInt() > 0);
            master.get("/v2/tasks");
            for (var view : List.of(
                    ViewApi.VIEW_WORKLOADS, ViewApi.VIEW_DESCRIPTION, ViewApi.VIEW_EXPLANATION, ViewApi.VIEW_LOGS)) {
                master.get(view.url() + (view.equals(ViewApi.VIEW_WORKLOADS) ? "" : "?id=training"));
            }
            master.delete(APP + "?force=true");
            await(() -> master.get("/v2/deployments").json().isEmpty());
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long until = System.nanoTime() + WAIT_MAX.toNanos();
        while (!condition.getAsBoolean() && System.nanoTime() < until) {
            Thread.sleep(POLL);
        }
    }
}
