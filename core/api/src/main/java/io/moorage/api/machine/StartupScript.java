package io.moorage.api.machine;

import io.moorage.api.Experimental;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The script that starts the agent of a new machine, for a cloud's user data. It needs root and systemd, and installs Moorage from the
 * masters if the image lacks it.
 */
@Experimental
public final class StartupScript {
    private StartupScript() {}

    /**
     * Returns the script, which contains the join token. Equal arguments give equal scripts.
     *
     * @param bootScript the operator's Bash commands, which run first
     */
    public static String of(Optional<String> bootScript, MachineRequest request) {
        // The unit has the properties of the Debian package's agent. A route lookup sends no packet.
        return """
                #!/bin/sh
                set -eu
                %s
                %smoor=$(command -v moor) || { echo "Cannot start the agent: moor is not on the PATH." >&2; exit 1; }
                ip=$(ip -4 route get 192.0.2.1 | sed -n 's/.* src \\([0-9.]*\\).*/\\1/p')
                [ -n "$ip" ] || { echo "Cannot start the agent: the instance has no default IPv4 route." >&2; exit 1; }
                set -- --ip "$ip" --data /var/lib/moorage/agent
                [ ! -f /etc/moor/agent.properties ] || set -- "$@" --config /etc/moor/agent.properties
                exec systemd-run --unit=moorage-pool-agent --slice=moorage.slice \\
                  --setenv=HOME=/var/cache/moorage/agent --setenv=LANG=C.UTF-8 --setenv=DOCKER_CONFIG=/root/.docker \\
                  --property=CacheDirectory=moorage/agent --property=EnvironmentFile=-/etc/default/moorage-agent \\
                  --property=Restart=on-failure --property=RestartSec=5 --property=RestartPreventExitStatus=2 \\
                  --property=KillMode=process --property=OOMPolicy=continue --property=TasksMax=infinity \\
                  -- "$moor" agent %s "$@"
                """.formatted(
                bootScript.map(script -> "bash -e -c -- " + quote(script)).orElse(""),
                install(request.installScript()),
                request.agentArguments().stream()
                        // systemd expands variables in a unit's arguments.
                        .map(argument -> quote(argument.replace("$", "$$")))
                        .collect(Collectors.joining(" ")));
    }

    private static String install(String commands) {
        return commands.isEmpty() ? "" : """
                if ! command -v moor >/dev/null; then (
                %s
                ); PATH=$PATH:/usr/local/bin; fi
                """.formatted(commands.strip());
    }

    /** Returns the text as one word of a POSIX shell. */
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
