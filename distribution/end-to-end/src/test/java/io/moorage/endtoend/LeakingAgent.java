package io.moorage.endtoend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A Java agent for {@link SeededSoakTest} that leaks one kind of resource in a running server. It must remain a single class. */
public final class LeakingAgent {
    private static final List<Object> KEPT = new ArrayList<>();

    private LeakingAgent() {}

    /** Starts the leak. The argument is {@code MEASURE:DIRECTORY}. */
    public static void agentmain(String argument) {
        var parts = argument.split(":", 2);
        var unused = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().factory())
                .scheduleAtFixedRate(() -> leak(parts[0], Path.of(parts[1])), 0, 250, TimeUnit.MILLISECONDS);
    }

    private static void leak(String measure, Path directory) {
        try {
            switch (measure) {
                case "HEAP_KIB" -> KEPT.add(new byte[192 * 1024]);
                case "THREADS" -> Thread.ofPlatform().daemon().start(new Semaphore(0)::acquireUninterruptibly);
                case "DESCRIPTORS" -> KEPT.add(Files.newInputStream(Path.of("/dev/null")));
                case "INODES" -> {
                    for (int i = 0; i < 8; i++) {
                        Files.createTempFile(directory, "leak", "");
                    }
                }
                default -> throw new IllegalArgumentException("Unknown measure: " + measure);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
