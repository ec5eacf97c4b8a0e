package io.moorage.agent.runtime.isolation;

import io.moorage.agent.runtime.isolation.CgroupMounts.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Obtains a delegated unit for tasks from systemd, whose CGROUP_DELEGATION.md allows writing only below such a unit.
 *
 * <p>Tasks that outlive the agent cannot be in the agent's service. On a restart systemd puts the new process into the
 * service's own cgroup, and the kernel rejects that while controllers are enabled for the cgroup's children.
 *
 * <p>The scope competes with the other units of its slice, with a CPU weight of 100 per CPU of the host. Operators can
 * change that with {@code systemctl set-property UNIT CPUWeight=N}.
 */
final class CgroupDelegation {
    private static final String SERVICE = ".service";

    /** Systemd removes a scope that has no process. */
    private static final String PLACEHOLDER = "cd /; setsid sleep infinity </dev/null >/dev/null 2>&1 &";

    private final Systemd systemd;
    private final Path root;
    private final Path unit;
    private final boolean userUnit;

    CgroupDelegation(Systemd systemd, Mount mount) {
        this.systemd = systemd;
        root = mount.point();
        var cgroup = mount.own();
        while (!cgroup.equals(root) && !cgroup.toString().matches(".*\\.(service|scope)")) {
            cgroup = Objects.requireNonNull(cgroup.getParent());
        }
        unit = cgroup;
        userUnit = unit.toString().matches(".*/user@[0-9]+\\.service/.+");
    }

    /** Returns the cgroup of the delegated unit. A scope that has to be started gets the given name. */
    Path acquire(String name) throws IOException {
        var companion = Path.of(unit.toString().replaceFirst("\\.service$", "-tasks.service"));
        if (isService() && Files.isDirectory(companion)) {
            return companion;
        }
        if (canHoldTasks()) {
            return unit;
        }
        if (!userUnit && !Files.isWritable(root)) {
            throw new IOException(
                    isService()
                            ? "the agent is not root and unit '%s' is not running in its slice"
                                    .formatted(companion.getFileName())
                            : "the agent is not root and was not started with 'systemd-run --user --scope'");
        }
        return scope(name + ".scope");
    }

    private boolean isService() {
        return unit.toString().endsWith(SERVICE);
    }

    private boolean canHoldTasks() throws IOException {
        var name = String.valueOf(unit.getFileName());
        return !unit.equals(root)
                && Files.isWritable(unit)
                && property(name, "Delegate").equals("yes")
                && !(isService() && List.of("process", "none").contains(property(name, "KillMode")));
    }

    private Path scope(String name) throws IOException {
        var cgroup = property(name, "ControlGroup");
        if (cgroup.isEmpty()) {
            start(name);
            cgroup = property(name, "ControlGroup");
        }
        if (!cgroup.endsWith("/" + name)) {
            throw new IOException("unit '%s' did not start".formatted(name));
        }
        return Path.of(root + cgroup);
    }

    private void start(String scope) throws IOException {
        var options =
                new ArrayList<>(List.of("--description=Moorage tasks", "-pCPUWeight=" + CgroupsV2.weightOfHost()));
        var slice = String.valueOf(Objects.requireNonNull(unit.getParent()).getFileName());
        if (isService() && slice.endsWith(".slice")) {
            options.add("--slice=" + slice);
        }
        systemd.run(scopeCommand(manager(), scope, options));
    }

    /** Returns the command that starts a delegated scope with a placeholder process. */
    static List<String> scopeCommand(String manager, String scope, List<String> options) {
        var command = new ArrayList<>(List.of("systemd-run", manager, "--scope", "--collect", "--unit=" + scope));
        command.addAll(List.of("-pDelegate=yes", "-pTasksMax=infinity"));
        command.addAll(options);
        command.addAll(List.of("/bin/sh", "-c", PLACEHOLDER));
        return command;
    }

    private String property(String unitName, String property) throws IOException {
        return systemd.run(List.of("systemctl", manager(), "show", "--value", "-p" + property, unitName));
    }

    /** Sudo in a desktop terminal leaves root in another user's unit, whose manager root does not talk to. */
    private String manager() throws IOException {
        return userUnit && Files.getOwner(unit).getName().equals(System.getProperty("user.name"))
                ? "--user"
                : "--system";
    }
}
