package io.moorage.plugin.cpuset;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableSet;

/** Reads the host's CPUs from the kernel. */
final class HostCpus {
    private static final String ALLOWED = "Cpus_allowed_list:";

    private HostCpus() {}

    /** Returns the online CPUs that the agent may use. */
    static NavigableSet<Integer> available() {
        try {
            var cpus = CpuList.parse(Files.readString(Path.of("/sys/devices/system/cpu/online")));
            for (var line : Files.readAllLines(Path.of("/proc/self/status"))) {
                if (line.startsWith(ALLOWED)) {
                    cpus.retainAll(CpuList.parse(line.substring(ALLOWED.length())));
                }
            }
            return cpus;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the host's CPUs: %s.".formatted(e), e);
        }
    }

    /** Returns the lowest CPU number on the same physical core. */
    static int firstSibling(int cpu) {
        var siblings = Path.of("/sys/devices/system/cpu/cpu" + cpu, "topology/thread_siblings_list");
        try {
            return CpuList.parse(Files.readString(siblings)).first();
        } catch (IOException offline) {
            return cpu;
        }
    }
}
