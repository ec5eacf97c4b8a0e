package io.moorage.agent.runtime.isolation;

import io.moorage.agent.keeper.MemoryRelease;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kills processes that run at idle priority. A process needs CPU time to exit, which a busy host would not give it. */
public final class IdleProcesses {
    private static final Logger LOG = LoggerFactory.getLogger(IdleProcesses.class);

    private IdleProcesses() {}

    /** Sends SIGKILL, frees the memory, and lets the processes exit in the agent's CPU cgroup. Blocks; best effort. */
    public static void kill(List<Long> pids) {
        if (pids.isEmpty()) {
            return;
        }
        List<Long> killed;
        try {
            killed = MemoryRelease.kill(pids);
        } catch (LinkageError e) {
            LOG.warn("Revocable processes may be slow to exit: cannot load the native library ({}).", e.toString());
            return;
        }
        var mounts = CgroupMounts.ofThisProcess();
        mounts.v1("cpu").or(mounts::v2).ifPresent(mount -> {
            for (long pid : killed) {
                try {
                    CgroupDirectory.write(mount.own().resolve("cgroup.procs"), pid);
                } catch (IOException e) {
                    LOG.debug("Cannot move process {}, which may have exited: {}", pid, e.toString());
                }
            }
        });
    }
}
