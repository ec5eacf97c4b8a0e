package io.moorage.agent.runtime.docker;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads a Docker exec's output ahead of its consumer. The engine discards what is unread shortly after the command exits,
 * so back pressure applies only while the command runs.
 *
 * <p>If the agent cannot see the engine's processes, a consumer that stalls for seconds at the exit can lose the end of
 * the output.
 */
final class ExecOutput {
    private static final int AHEAD_BYTES = 256 * 1024;

    /** Far more than the engine buffers, but a background process may still be writing. */
    private static final int AHEAD_AFTER_EXIT_BYTES = 16 * 1024 * 1024;

    private static final int POLL_MILLIS = 100;

    private final Semaphore room = new Semaphore(AHEAD_BYTES);
    private final Executor consumerThread;
    private final BooleanSupplier exited;
    private boolean draining;

    ExecOutput(Executor consumerThread, BooleanSupplier exited) {
        this.consumerThread = consumerThread;
        this.exited = exited;
    }

    /** Returns a consumer that queues its bytes for the given one. Call all such consumers from one thread. */
    Consumer<byte[]> to(Consumer<byte[]> consumer) {
        return bytes -> {
            reserve(bytes.length);
            consumerThread.execute(() -> {
                try {
                    consumer.accept(bytes);
                } finally {
                    room.release(bytes.length);
                }
            });
        };
    }

    private void reserve(int bytes) {
        try {
            while (!room.tryAcquire(bytes, POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                if (!draining && exited.getAsBoolean()) {
                    draining = true;
                    room.release(AHEAD_AFTER_EXIT_BYTES);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
