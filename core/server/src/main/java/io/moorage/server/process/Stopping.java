package io.moorage.server.process;

import io.moorage.cli.client.HeapTrimmer;
import io.moorage.cli.client.Invocation;
import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A process that runs until SIGTERM or SIGINT and then stops cleanly, with exit code 0. */
public final class Stopping {
    private Stopping() {}

    /**
     * Returns never: the process also ends when its one part did by itself, with exit code 1, for whoever keeps it running to know.
     *
     * @param ended completes with the sentence that says why
     * @param farewell asked for once the part is closed
     */
    public static void onSignal(
            AutoCloseable part, CompletableFuture<String> ended, Invocation invocation, Supplier<String> farewell)
            throws InterruptedException {
        onSignal(part, ended, invocation, farewell, () -> {});
    }

    /** The same, and runs {@code stoppable} as soon as a signal would stop the part cleanly. */
    public static void onSignal(
            AutoCloseable part,
            CompletableFuture<String> ended,
            Invocation invocation,
            Supplier<String> farewell,
            Runnable stoppable) {
        HeapWatchdog.start(invocation.err());
        HeapTrimmer.start();
        closeOnSignal(part, invocation.out(), farewell, ended);
        stoppable.run();
        invocation.err().println("moor: " + ended.join());
        System.exit(1);
    }

    private static void closeOnSignal(
            AutoCloseable parts, PrintStream out, Supplier<String> farewell, CompletableFuture<String> ended) {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            int code = ended.isDone() ? 1 : 0;
                            try {
                                parts.close();
                                out.println(farewell.get());
                            } catch (Exception broken) {
                                out.println("moor: did not stop cleanly: " + broken);
                                code = 1;
                            }
                            out.flush();
                            // A JVM that a signal ends exits with 128 and more, which reads like a crash.
                            Runtime.getRuntime().halt(code);
                        },
                        "moor-stop"));
    }
}
