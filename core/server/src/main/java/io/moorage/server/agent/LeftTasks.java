package io.moorage.server.agent;

import io.moorage.agent.daemon.StoppedContainers;
import io.moorage.agent.keeper.KeeperClient;
import io.moorage.agent.keeper.KeeperListener;
import io.moorage.agent.keeper.KeeperTask;
import io.moorage.agent.keeper.KeeperUnavailableException;
import io.moorage.agent.keeper.SignalScope;
import io.moorage.agent.runtime.process.ProcessShutdown;
import io.moorage.agent.runtime.secret.SecretFiles;
import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Tasks that go on under the keeper of an agent that has stopped. */
public final class LeftTasks {
    private static final int SIGKILL = 9;
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    private final Path agentData;
    private final Path keeper;

    public LeftTasks(Path agentData) {
        this.agentData = agentData;
        keeper = agentData.resolve("keeper");
    }

    /** How many run; 0 also when no keeper does. */
    public int count() {
        try (var client = connect(new Semaphore(0), new CountDownLatch(1))) {
            return running(client).size();
        } catch (KeeperUnavailableException none) {
            return 0;
        }
    }

    /**
     * Stops all their processes, each task with its grace period, and then the keeper.
     *
     * @return how many there were
     */
    public int end() throws InterruptedException {
        int stopped = stopProcesses();
        NamesPart.stopForwarder(agentData);
        new SecretFiles(agentData).retain(List.of());
        return stopped;
    }

    private int stopProcesses() throws InterruptedException {
        if (!Files.exists(keeper)) {
            return 0;
        }
        var recorded = RecordedTasks.read(agentData);
        var exits = new Semaphore(0);
        var gone = new CountDownLatch(1);
        try (var client = connect(exits, gone)) {
            var process = keeperProcess();
            var pids = new HashMap<ContainerId, Long>();
            if (process.isPresent()) {
                running(client)
                        .forEach(task -> pids.put(new ContainerId(task.id().value()), (long)
                                task.identity().pid()));
            }
            running(client)
                    .forEach(task -> new StoppedContainers(agentData)
                            .add(new ContainerId(task.id().value())));
            int stopped = new ProcessShutdown(recorded.processTasks(pids), process, RecordedTasks.GRACE_DEFAULT).run();
            awaitNoneRunning(client, exits);
            var answered = client.shutdown(true);
            // A keeper that does not say farewell is not waited for longer: its tasks have ended.
            var farewell = gone.await(ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS);
            return stopped;
        } catch (KeeperUnavailableException none) {
            return new ProcessShutdown(recorded.processTasks(Map.of()), Optional.empty(), Duration.ZERO).run();
        }
    }

    /** Checks the command line, because the pids of a keeper in another pid namespace name other processes here. */
    private Optional<ProcessHandle> keeperProcess() {
        try {
            long pid = Long.parseLong(
                    Files.readString(keeper.resolve("keeper.pid")).strip());
            var commandLine = Files.readString(Path.of("/proc/" + pid + "/cmdline"), StandardCharsets.ISO_8859_1);
            return commandLine.contains("io.moorage.agent.keeper.") ? ProcessHandle.of(pid) : Optional.empty();
        } catch (IOException | NumberFormatException unknown) {
            return Optional.empty();
        }
    }

    private void awaitNoneRunning(KeeperClient client, Semaphore exits)
            throws KeeperUnavailableException, InterruptedException {
        long until = System.nanoTime() + ANSWER_MAX.toNanos();
        while (!running(client).isEmpty() && System.nanoTime() < until) {
            exits.drainPermits();
            if (!exits.tryAcquire(100, TimeUnit.MILLISECONDS)) {
                for (var task : running(client)) {
                    var unused = client.signal(task.id(), SIGKILL, SignalScope.SESSION);
                }
            }
        }
    }

    private static List<KeeperTask> running(KeeperClient client) throws KeeperUnavailableException {
        return client.list().stream().filter(KeeperTask::running).toList();
    }

    private KeeperClient connect(Semaphore exits, CountDownLatch gone) throws KeeperUnavailableException {
        return KeeperClient.connect(
                keeper,
                new KeeperListener() {
                    @Override
                    public void started(KeeperTask task) {}

                    @Override
                    public void exited(KeeperTask task) {
                        exits.release();
                    }

                    @Override
                    public void disconnected(String sentence) {
                        gone.countDown();
                    }
                },
                ANSWER_MAX);
    }
}
