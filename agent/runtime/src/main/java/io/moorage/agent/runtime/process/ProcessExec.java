package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.AttachedChild;
import io.moorage.agent.keeper.LaunchToken;
import io.moorage.agent.runtime.HandedOver;
import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.RevocableContainers;
import io.moorage.agent.runtime.isolation.CgroupMembership;
import io.moorage.agent.runtime.isolation.ShellEntry;
import io.moorage.api.ExitStatus;
import io.moorage.api.TerminalSize;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A command in a process task. Running the task's wrappers again would create new namespaces, so the restrictions are
 * copied from the running task instead.
 *
 * <p>If the task has its own {@code /dev/pts}, the command's terminal has no name, and {@code tty} prints "not a tty".
 */
final class ProcessExec implements ExecProcess {
    private static final String TOOL_PATH = "/usr/bin:/bin:/usr/sbin:/sbin";
    private static final String ENTER_SANDBOX =
            "cd \"$MOORAGE_EXEC_DIRECTORY\" || exit 126; unset MOORAGE_EXEC_DIRECTORY\n";

    private final TaskNamespaces namespaces = new TaskNamespaces();
    private final AttachedChild child;
    private final ExecMarker marker;
    private final ProcessHandle handle;

    ProcessExec(
            ContainerConfig container,
            long pid,
            Optional<HostUser> user,
            Map<String, String> secrets,
            ExecRequest request)
            throws IOException {
        boolean hasCommand = !container.task().command().value().isEmpty();
        var task =
                ConfinedProcess.inNamespacesBelow(pid, hasCommand ? ContainerStart.argv(container.task()) : List.of());
        marker = ExecMarker.create(container);
        child = new AttachedChild(request.terminal().isPresent());
        try {
            var environment = environment(container, secrets, task, request);
            // Servers overwrite their initial environment with a process title.
            ProcessAccount.of(container, user)
                    .ifPresent(account -> account.variables().forEach(environment::putIfAbsent));
            var command = HandedOver.of(ENTER_SANDBOX, request.argv(), environment);
            var argv = prefix(
                    task,
                    RevocableContainers.includes(container),
                    user,
                    request.terminal().isPresent());
            argv.addAll(command.argv());
            var carried = new TreeMap<>(command.environment());
            carried.putAll(Map.of("PATH", TOOL_PATH, "MOORAGE_EXEC_DIRECTORY", container.sandbox()));
            request.terminal().ifPresent(this::resize);
            if (user.isPresent()) {
                child.chown(user.get().uid());
            }
            child.start(argv, marker.addTo(carried), !namespaces.forks());
            handle = ProcessHandle.of(child.pid()).orElseThrow();
        } catch (IOException | RuntimeException e) {
            child.close();
            namespaces.close();
            throw e;
        }
    }

    private Map<String, String> environment(
            ContainerConfig container, Map<String, String> secrets, ConfinedProcess task, ExecRequest request)
            throws IOException {
        var environment = new TreeMap<>(container.environment());
        environment.putAll(secrets);
        environment.putAll(task.environment());
        // A command prefix that stays as the parent of the command has the agent's path instead of the task's.
        if (StartupVariables.AGENT_PATH.equals(environment.get("PATH"))) {
            environment.put("PATH", container.environment().getOrDefault("PATH", StartupVariables.AGENT_PATH));
        }
        environment.keySet().removeAll(Set.of("PWD", "OLDPWD", "SHLVL", "_", ShellEntry.VARIABLE));

        environment.putAll(request.environment());
        environment.putAll(marker.variables());
        environment.put(LaunchToken.VARIABLE, container.token());
        return environment;
    }

    private List<String> prefix(ConfinedProcess task, boolean revocable, Optional<HostUser> user, boolean terminal)
            throws IOException {
        var agent = Privileges.read(TaskNamespaces.SELF);
        var privileges = Privileges.read(task.directory());
        var prefix = new ArrayList<>(CgroupMembership.joining(task.handle().pid(), revocable));
        prefix.addAll(privileges.limitPrefix(agent));
        prefix.addAll(namespaces.enter(task.directory(), agent.root(), user));
        var options = new ArrayList<>(privileges.setprivOptions(agent));
        user.ifPresent(who -> who.setprivOptions().stream()
                .filter(option -> !options.contains(option))
                .forEach(options::add));
        if (!options.isEmpty() && !namespaces.switchesUser()) {
            prefix.add("setpriv");
            prefix.addAll(options);
            prefix.add("--");
        }
        if (namespaces.makesRoot()) {
            prefix.addAll(privileges.capabilityPrefix());
        }
        if (namespaces.forks()) {
            // Otherwise Ctrl-C would kill nsenter, even if the command handles it.
            prefix.addAll(terminal ? List.of("setsid", "--ctty") : List.of("setsid"));
        }
        if (!task.handle().isAlive()) {
            throw new IOException("the task has exited");
        }
        return prefix;
    }

    @Override
    public long pid() {
        return child.pid();
    }

    @Override
    public ExitStatus await(Consumer<byte[]> stdout, Consumer<byte[]> stderr) {
        try (child;
                namespaces) {
            int status = child.await(stdout, stderr, () -> marker.killRemaining(pid()));
            if (status < 0) {
                return new ExitStatus.Unknown();
            }
            int signal = status & 0x7f;
            return signal == 0 ? new ExitStatus.Exited(status >> 8) : new ExitStatus.Signalled(signal);
        }
    }

    @Override
    public void write(byte[] bytes) {
        child.write(bytes);
    }

    @Override
    public void closeInput() {
        child.closeInput();
    }

    @Override
    public void resize(TerminalSize size) {
        child.resize(size.rows(), size.columns());
    }

    @Override
    public void signal(int signal) {
        if (handle.isAlive()) {
            ExecMarker.signal(namespaces.forks() ? handle.children().findFirst().orElse(handle) : handle, signal);
        }
    }
}
