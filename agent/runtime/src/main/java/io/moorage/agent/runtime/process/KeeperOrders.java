package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.Answer;
import io.moorage.agent.keeper.KeeperTaskId;
import io.moorage.agent.keeper.KeeperUnavailableException;
import io.moorage.agent.keeper.SignalScope;
import io.moorage.api.ContainerId;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Orders to the keeper whose outcome nobody waits for. Each signal has a virtual thread; removals share one thread. */
final class KeeperOrders implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeeperOrders.class);
    private static final long CLOSING_SECONDS_MAX = 5;

    private final KeeperLink link;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ExecutorService removals = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("container-removal").factory());

    KeeperOrders(KeeperLink link) {
        this.link = link;
    }

    /** Signals the container's session, and runs {@code after} even if the keeper cannot be reached. */
    void signal(ContainerId id, int signal, Runnable after) {
        execute(threads, () -> {
            try {
                var answer = link.client().signal(new KeeperTaskId(id.value()), signal, SignalScope.SESSION);
                if (answer instanceof Answer.Refused<Integer> refused) {
                    LOG.debug("{}", refused.refusal().sentence());
                }
            } catch (KeeperUnavailableException e) {
                LOG.warn("Cannot send signal {} to container '{}': {}", signal, id.value(), e.getMessage());
            }
            after.run();
        });
    }

    /**
     * Removes a container from the keeper. If the keeper is not connected, the next recovery removes it.
     *
     * @param before runs first, also if the keeper cannot be reached
     */
    void forget(ContainerId id, Runnable before) {
        execute(removals, () -> {
            before.run();
            link.connected().ifPresent(client -> client.forgetEventually(new KeeperTaskId(id.value())));
        });
    }

    private static void execute(ExecutorService executor, Runnable order) {
        try {
            executor.execute(order);
        } catch (RejectedExecutionException e) {
            LOG.debug("The runtime is closed; the request is deferred until the agent restarts.");
        }
    }

    /** Waits, for a bounded time, for the orders under way. */
    @Override
    public void close() {
        finish(threads);
        finish(removals);
    }

    private static void finish(ExecutorService threads) {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(CLOSING_SECONDS_MAX, TimeUnit.SECONDS)) {
                LOG.warn("Timed out waiting for a keeper request to finish.");
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
