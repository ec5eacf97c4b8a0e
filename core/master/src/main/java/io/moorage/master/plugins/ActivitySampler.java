package io.moorage.master.plugins;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Samples the CPU use of a plugin's thread or child process for its {@link PluginClock}. Used by one thread at a time. */
final class ActivitySampler {
    /** A thread that waits for a lock is as active as its owner, who may wait for another lock. */
    private static final int LOCK_OWNERS_MAX = 8;

    /** The CPU time that a new JVM may use for loading classes before it counts against the plugin's first deadlines. */
    private static final long START_CPU_NANOS = Duration.ofSeconds(5).toNanos();

    private final Thread thread;
    private volatile Optional<Path> procDirectory = Optional.empty();
    private long sampledAt = System.nanoTime();
    private long cpuNanos;
    private long classes;

    ActivitySampler(Thread thread) {
        this.thread = thread;
    }

    /** Must be called on the plugin's thread, because only that thread can find its ID in the kernel. */
    void attach() {
        try {
            procDirectory = Optional.of(Path.of("/proc/thread-self").toRealPath());
        } catch (IOException notLinux) {
            procDirectory = Optional.empty();
        }
    }

    /** Samples the child process if there is one, otherwise the thread. {@code starting} is true until the scheduler exists. */
    PluginClock.Sample sample(Optional<Long> childPid, boolean starting) {
        long now = System.nanoTime();
        long cpu = childPid.map(ActivitySampler::processCpuNanos)
                .orElseGet(() -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()));
        long loaded = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
        // The thread also works for a process: it encodes the calls and decodes the responses.
        boolean runnable =
                childPid.filter(pid -> cpu > cpuNanos || hasRunnableThread(pid)).isPresent() || isRunnable();
        boolean loading = childPid.isPresent() ? starting && cpu < START_CPU_NANOS : loaded > classes;
        var sample = new PluginClock.Sample(now - sampledAt, cpu - cpuNanos, runnable, loading);
        sampledAt = now;
        cpuNanos = cpu;
        classes = loaded;
        return sample;
    }

    private static long processCpuNanos(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .map(Duration::toNanos)
                .orElse(0L);
    }

    private boolean isRunnable() {
        var threads = ManagementFactory.getThreadMXBean();
        var info = threads.getThreadInfo(thread.threadId());
        boolean own = true;
        for (int i = 0; i < LOCK_OWNERS_MAX && info != null && info.getLockOwnerId() > 0; i++) {
            // For example, another plugin is loading the same class.
            info = threads.getThreadInfo(info.getLockOwnerId());
            own = false;
        }
        if (info == null || info.getThreadState() != Thread.State.RUNNABLE) {
            return procDirectory.filter(ActivitySampler::isRunnable).isPresent();
        }
        // Java also reports a thread that is blocked on a socket as runnable.
        return !own
                || !info.isInNative()
                || procDirectory.filter(ActivitySampler::isRunnable).isPresent();
    }

    private static boolean hasRunnableThread(long pid) {
        try (var threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.anyMatch(ActivitySampler::isRunnable);
        } catch (IOException | UncheckedIOException exited) {
            return false;
        }
    }

    /** Whether the kernel has the thread running, waiting for a CPU or waiting for a disk. See proc_pid_stat(5). */
    private static boolean isRunnable(Path thread) {
        try {
            var stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
            int state = stat.lastIndexOf(')') + 2;
            return stat.startsWith("R", state) || stat.startsWith("D", state);
        } catch (IOException exited) {
            return false;
        }
    }
}
