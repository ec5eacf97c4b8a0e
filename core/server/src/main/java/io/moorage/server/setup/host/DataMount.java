package io.moorage.server.setup.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Makes an agent's data directory a {@code nosuid} mount of its own. A team's root container can give files there any owner and
 * mode. On such a mount they give no rights, and no process can rename or link them out of it.
 */
public final class DataMount {
    private static final Path DROP_IN =
            Path.of("/etc/systemd/system", HostService.agent.unit() + ".d", "data-mount.conf");

    private DataMount() {}

    /** Returns the addition to the agent's unit. An agent that has run without it keeps its tasks' setuid programs. */
    public static Optional<HostFile> dropIn(Path data) {
        var quoted = data.toString().replaceAll("[\\\\\"]", "\\\\$0").replaceAll("[%$]", "$0$0");
        var text = """
            # Written by 'moor setup', so that the files of teams' containers give no rights on this host.
            [Service]
            ExecStartPre=+/bin/sh -ec 'mkdir -p "$$0"; mountpoint -q "$$0" || mount --rbind "$$0" "$$0"; mount -o remount,bind,nosuid "$$0"' "%s"
            """.formatted(quoted);
        return Files.exists(data.resolve("journal")) && !Files.exists(DROP_IN)
                ? Optional.empty()
                : Optional.of(HostFile.text(DROP_IN, text, HostFile.Access.PUBLIC));
    }
}
