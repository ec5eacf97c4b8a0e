package io.moorage.master.plugins;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;

/** Samples the CPU use of a plugin's thread or child process for its {@link PluginClock}. Not thread-safe. */
final class ActivitySampler {
    private final Thread thread;
    private long sampledAt = System.nanoTime();
    private long cpuNanos;

    ActivitySampler(Thread thread) {
        this.thread = thread;
    }

    /** Samples the child process if there is one, otherwise the thread. */
    PluginClock.Sample sample(Optional<Long> childPid) {
        long now = System.nanoTime();
        long cpu = childPid.map(ActivitySampler::processCpuNanos)
                .orElseGet(() -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()));
        var sample = new PluginClock.Sample(
                now - sampledAt, cpu - cpuNanos, childPid.isPresent() ? cpu > cpuNanos : isRunnable());
        sampledAt = now;
        cpuNanos = cpu;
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
        if (info != null && info.getLockOwnerId() > 0) {
            // For example, another plugin is loading the same class.
            info = threads.getThreadInfo(info.getLockOwnerId());
        }
        // Java also reports a thread that is blocked on a socket as runnable.
        return info != null && info.getThreadState() == Thread.State.RUNNABLE && !info.isInNative();
    }
}
