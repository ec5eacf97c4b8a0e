package io.moorage.agent.runtime.process;

import io.moorage.api.isolation.Mount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The exec prefix that gives a process task a mount namespace with bind mounts. The host's mounts do not change. */
final class MountNamespace {
    /** The search path of commands that run before the task's environment is set. */
    static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final List<String> UNSHARE =
            List.of("/usr/bin/env", "unshare", "--mount", "--propagation", "slave", "/bin/sh", "-c");
    private static final String SCRIPT = """
            while [ "$1" != -- ]; do
              mount -n -o "$1" "$2" "$3" || { echo "Cannot mount '$2' at '$3'." >&2; exit 126; }
              shift 3
            done
            shift
            exec "$@"
            """;

    private volatile boolean permitted;

    /** Returns the prefix for mounts whose absolute targets exist. */
    List<String> prefix(List<Mount> mounts) throws IOException {
        if (mounts.isEmpty()) {
            return List.of();
        }
        if (!permitted) {
            probe(mounts.getFirst());
            permitted = true;
        }
        var prefix = new ArrayList<>(UNSHARE);
        prefix.addAll(List.of(SCRIPT, "mount-volumes"));
        // The read-only flag would not apply to nested mounts, so a read-only mount omits them.
        mounts.forEach(mount -> prefix.addAll(
                List.of(mount.readOnly() ? "bind,ro" : "rbind", mount.hostPath(), mount.containerPath())));
        prefix.add("--");
        return prefix;
    }

    private static void probe(Mount mount) throws IOException {
        var builder = new ProcessBuilder(
                        Stream.concat(UNSHARE.stream(), Stream.of(":")).toList())
                .redirectErrorStream(true);
        builder.environment().put("PATH", PATH);
        var process = builder.start();
        try (var out = process.getInputStream()) {
            var output = new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(
                        "mounting '%s' needs a mount namespace (%s). Run the agent as root, or use a writable volume at a relative path"
                                .formatted(mount.hostPath(), output));
            }
        }
    }
}
