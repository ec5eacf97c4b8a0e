package io.moorage.endtoend;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.FutureTask;

/** A client command on a thread of the test's JVM, whose two streams can be read while it runs. */
final class BackgroundCommand implements AutoCloseable {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<String> words;
    private final FutureTask<Integer> run;

    BackgroundCommand(InProcessMoor moor, String command) {
        words = moor.words(command);
        run = new FutureTask<>(() -> moor.run(words, out, err));
        Thread.ofPlatform().daemon().start(run);
    }

    String output() {
        return out.toString(StandardCharsets.UTF_8);
    }

    String errors() {
        return err.toString(StandardCharsets.UTF_8);
    }

    boolean running() {
        return !run.isDone();
    }

    int exitCode() {
        Outages.AWAIT.reporting(this::toString).until("the command exits", run::isDone);
        return run.resultNow();
    }

    @Override
    public void close() {
        run.cancel(true);
    }

    @Override
    public String toString() {
        var output = output();
        return "moor %s%n%s%n%s"
                .formatted(String.join(" ", words), output.substring(Math.max(0, output.length() - 600)), errors());
    }
}
