package io.moorage.agent.keeper;

import java.util.LinkedHashMap;
import java.util.List;

/**
 * Kills processes and frees their memory on the caller's thread; see process_mrelease(2). A process at idle priority
 * would otherwise free it only when a CPU is idle. Meanwhile the kernel's OOM killer no longer sees that process, and
 * would pick another one.
 */
public final class MemoryRelease {
    // System calls from Linux 5.1 on have the same number on x86 and ARM.
    private static final long PIDFD_SEND_SIGNAL = 424;
    private static final long PIDFD_OPEN = 434;
    private static final long PROCESS_MRELEASE = 448;

    /** Each process takes a file descriptor. */
    private static final int PROCESSES_MAX = 512;

    private MemoryRelease() {}

    /**
     * Sends SIGKILL to distinct pids in the given order, then frees the memory. Blocks. The caller must still kill the processes in its
     * usual way, because this needs permission to signal them and Linux 5.15.
     *
     * @return the pids that were signalled
     */
    public static List<Long> kill(List<Long> pids) {
        var descriptors = new LinkedHashMap<Long, Long>();
        for (long pid : pids.subList(0, Math.min(pids.size(), PROCESSES_MAX))) {
            long descriptor = Libc.syscall(PIDFD_OPEN, pid, 0, 0, 0);
            if (descriptor >= 0 && Libc.syscall(PIDFD_SEND_SIGNAL, descriptor, Libc.SIGKILL, 0, 0) == 0) {
                descriptors.put(pid, descriptor);
            } else if (descriptor >= 0) {
                Libc.close((int) descriptor);
            }
        }
        for (long descriptor : descriptors.values()) {
            Libc.syscall(PROCESS_MRELEASE, descriptor, 0, 0, 0);
            Libc.close((int) descriptor);
        }
        return List.copyOf(descriptors.keySet());
    }
}
