package io.moorage.agent.runtime.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The privileges of a process; see proc(5).
 *
 * @param status the fields of its {@code status} file
 * @param limits the rows of its {@code limits} file, without the heading
 * @param label its AppArmor or SELinux label
 */
record Privileges(Map<String, String> status, List<String> limits, String label) {
    /** The options of prlimit(1), in the order of the rows. */
    private static final List<String> LIMITS = List.of(
            "cpu",
            "fsize",
            "data",
            "stack",
            "core",
            "rss",
            "nproc",
            "nofile",
            "memlock",
            "as",
            "locks",
            "sigpending",
            "msgqueue",
            "nice",
            "rtprio",
            "rttime");

    private static final int LIMIT_NAME_WIDTH = 26;

    static Privileges read(Path process) throws IOException {
        var status = new HashMap<String, String>();
        for (var line : Files.readString(process.resolve("status"), StandardCharsets.ISO_8859_1)
                .split("\n", -1)) {
            var parts = line.split(":\\s*", 2);
            status.put(parts[0], parts[parts.length - 1]);
        }
        return new Privileges(
                status,
                Files.readAllLines(process.resolve("limits")).stream().skip(1).toList(),
                readLabel(process));
    }

    private static String readLabel(Path process) {
        try {
            return Files.readString(process.resolve("attr/current"));
        } catch (IOException noSecurityModule) {
            return "";
        }
    }

    boolean root() {
        return field("Uid").startsWith("0\t");
    }

    /** Returns the exec prefix that gives a child of the agent these resource limits and processors. */
    List<String> limitPrefix(Privileges agent) {
        var prefix = new ArrayList<String>();
        for (int row = 0; row < Math.min(LIMITS.size(), limits.size()); row++) {
            if (!limits.get(row).equals(agent.limits.get(row))) {
                var values = limits.get(row).substring(LIMIT_NAME_WIDTH).split(" +", -1);
                prefix.addAll(List.of("prlimit", "--%s=%s:%s".formatted(LIMITS.get(row), values[0], values[1]), "--"));
            }
        }
        if (differs(agent, "Cpus_allowed_list")) {
            prefix.addAll(List.of("taskset", "-c", field("Cpus_allowed_list")));
        }
        return prefix;
    }

    /**
     * Returns the options of setpriv(1) that reduce a child of the agent to these privileges.
     *
     * @throws IOException if the process has a restriction that cannot be copied
     */
    List<String> setprivOptions(Privileges agent) throws IOException {
        if (differs(agent, "Seccomp") || differs(agent, "Seccomp_filters") || !label.equals(agent.label)) {
            throw new IOException("the task has a seccomp filter or security label that the agent cannot copy");
        }
        var options = new ArrayList<String>();
        // Root regains its whole bounding set when it executes a program.
        long kept = mask("CapBnd") & (root() ? mask("CapPrm") : -1L);
        var dropped = BitSet.valueOf(new long[] {agent.mask("CapBnd") & ~kept}).stream()
                .mapToObj(bit -> "-cap_" + bit)
                .collect(Collectors.joining(","));
        if (!dropped.isEmpty()) {
            options.addAll(List.of("--bounding-set=" + dropped, "--inh-caps=" + dropped));
        }
        if (differs(agent, "NoNewPrivs")) {
            options.add("--no-new-privs");
        }
        return options;
    }

    /** Returns the exec prefix that leaves the root of a user namespace only these capabilities. Entering one grants them all. */
    List<String> capabilityPrefix() {
        var kept = BitSet.valueOf(new long[] {mask("CapPrm")}).stream()
                .mapToObj(bit -> ",+cap_" + bit)
                .collect(Collectors.joining());
        return List.of("setpriv", "--bounding-set=-all" + kept, "--");
    }

    private boolean differs(Privileges other, String name) {
        return !field(name).equals(other.field(name));
    }

    private long mask(String name) {
        return Long.parseUnsignedLong(field(name), 16);
    }

    private String field(String name) {
        return status.getOrDefault(name, "0");
    }
}
