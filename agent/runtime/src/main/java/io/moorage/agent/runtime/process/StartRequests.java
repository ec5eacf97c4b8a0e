package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.KeeperTaskId;
import io.moorage.agent.keeper.LaunchToken;
import io.moorage.agent.keeper.StartRequest;
import io.moorage.agent.runtime.HandedOver;
import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.isolation.ShellEntry;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a process task and builds its command line. The parts run in this order: the built-in isolators' prefixes,
 * mounts, the plugins' exec prefixes, the switch of user, command prefixes, and the command. Blocks; thread-safe.
 */
final class StartRequests {
    private static final Logger LOG = LoggerFactory.getLogger(StartRequests.class);
    private static final Path NOWHERE = Path.of("/dev/null");

    /** An isolator's rejection, with a complete message. */
    static final class RejectedException extends Exception {
        private static final long serialVersionUID = 1;

        RejectedException(String message) {
            super(message);
        }
    }

    private final IsolatorChain plugins;
    private final IsolatorChain builtIn;
    private final ProcessConfig config;
    private final WrapperErrors wrapperErrors;
    private final MountNamespace mountNamespace;
    private final PrivateViews views;
    private volatile ProcessContainerizer.UserSwitch userSwitch = (container, user) -> Optional.empty();

    StartRequests(
            IsolatorChain plugins,
            IsolatorChain builtIn,
            ProcessConfig config,
            WrapperErrors wrapperErrors,
            MountNamespace mountNamespace,
            PrivateViews views) {
        this.views = views;
        this.mountNamespace = mountNamespace;
        this.plugins = plugins;
        this.builtIn = builtIn;
        this.config = config;
        this.wrapperErrors = wrapperErrors;
    }

    void switchUsersWith(ProcessContainerizer.UserSwitch other) {
        userSwitch = other;
    }

    StartRequest prepare(ContainerConfig container) throws IOException, RejectedException {
        var user = config.users().of(container.task());
        new TaskSandbox(container, user).prepare();
        var limits = Limits.of(container.task())
                .tightened(new Limits(Limits.NONE.cpuShares(), Limits.NONE.memBytes(), config.pidsMax()));
        var inner = accepted(plugins.prepare(container, limits));
        requireNetworks(container, inner);
        var mountPoints =
                new MountPoints(container, user, config.keeperDirectory().resolveSibling(""));
        var mounts = mountPoints.prepare(inner);
        if (mounts.isEmpty() && inner.commandPrefix().isEmpty() && !ProgramSearch.finds(container)) {
            throw new IOException("program '%s' not found in the sandbox or on PATH"
                    .formatted(container.task().command().value()));
        }
        // A container may have left setuid files in a named volume.
        if (mountPoints.coversHostWithOwnFiles()
                || (user.isPresent() && !container.task().volumes().isEmpty())) {
            inner = inner.plus(Isolation.execPrefix(
                    List.of(user.orElseThrow().setpriv().toString(), "--no-new-privs", "--"), limits));
        }
        var ofPlugins = inner;
        inner = inner.plus(ProcessNames.mounting(
                config.names().of(container),
                user,
                inner,
                mounts,
                all -> mountWithMemoryView(container, user, all, ofPlugins)));
        boolean wrapped = !inner.execPrefix().isEmpty();
        // Exec prefixes have more privileges than the task, so variables such as LD_PRELOAD must not reach them.
        boolean handedOver = user.isPresent() || wrapped;
        var delayed = handedOver && inner.commandPrefix().isEmpty()
                ? StartupVariables.NONE
                : StartupVariables.of(container, inner);
        var rest = delayed.removeFrom(container);
        var outer =
                accepted(builtIn.prepare(handedOver ? rest.withEnvironment(new TreeMap<>()) : rest, inner.limits()));
        return request(rest, delayed.restoreAfter(inner.plus(outer)), user, wrapped);
    }

    /** A task that asks to see its memory cgroup still starts on an agent that cannot mount it. */
    private Isolation mountWithMemoryView(
            ContainerConfig container, Optional<HostUser> user, List<Mount> mounts, Isolation ofPlugins)
            throws IOException {
        try {
            var view = builtIn.memoryView(container, ofPlugins.limits());
            if (view.isPresent()) {
                return mount(
                        container,
                        user,
                        Stream.concat(mounts.stream(), view.stream()).toList(),
                        ofPlugins);
            }
        } catch (IOException e) {
            LOG.warn(
                    "Container '{}' cannot see its own memory limit: {}.",
                    container.containerId().value(),
                    e.getMessage());
        }
        return mount(container, user, mounts, ofPlugins);
    }

    /** A task that needs neither mounts nor its own {@code /tmp} still starts on an agent that cannot mount. */
    private Isolation mount(ContainerConfig container, Optional<HostUser> user, List<Mount> mounts, Isolation ofPlugins)
            throws IOException {
        var view = views.of(
                container,
                mounts,
                Stream.concat(ofPlugins.execPrefix().stream(), ofPlugins.commandPrefix().stream())
                        .toList());
        var account = ProcessAccount.of(container, user);
        var variables =
                Isolation.environment(account.map(ProcessAccount::variables).orElse(Map.of()), ofPlugins.limits());
        var agentDirectory = config.keeperDirectory().resolveSibling("");
        try {
            var all = account.isEmpty() ? mounts : account.get().withHome(mounts, agentDirectory);
            var files =
                    account.isEmpty() ? Map.<Path, byte[]>of() : account.get().files(agentDirectory);
            return variables.withExecPrefix(mountNamespace.prefix(container, files, all, view));
        } catch (IOException e) {
            // A task's own files can cause other errors, which must not give it the host's view.
            if (!mounts.isEmpty() || (view.isPresent() && !(e instanceof MountNamespace.UnavailableException))) {
                throw e;
            }
            if (view.isPresent() && !PrivateViews.acceptsHostsTmp(container)) {
                throw new IOException(
                        "a team's task needs its own /tmp, but the agent cannot create mount namespaces. Give the agent CAP_SYS_ADMIN, or set %s=false in the task"
                                .formatted(PrivateViews.VARIABLE),
                        e);
            }
            LOG.warn(
                    "Container '{}' starts without an account for its user, and shares the host's /tmp and process list: {}.",
                    container.containerId().value(),
                    e.getMessage());
            return variables;
        }
    }

    private static Isolation accepted(Preparation preparation) throws RejectedException {
        return switch (preparation) {
            case Isolation isolation -> isolation;
            case Preparation.Refused refused -> throw new RejectedException(refused.sentence());
        };
    }

    private static void requireNetworks(ContainerConfig container, Isolation isolation) throws IOException {
        for (var network : container.networks()) {
            if (!isolation.addresses().containsKey(network.name())) {
                throw new IOException(
                        "no isolator on this agent provides network '%s'. Install the cni plugin and define the network, or use a Docker image"
                                .formatted(network.name()));
            }
        }
    }

    private StartRequest request(
            ContainerConfig container, Isolation isolation, Optional<HostUser> user, boolean wrapped)
            throws IOException {
        var environment = new TreeMap<>(isolation.environment());
        environment.putAll(container.environment());
        environment.remove(LaunchToken.VARIABLE); // The keeper sets it.
        if (!container.networks().isEmpty()) {
            environment.put(
                    "MESOS_CONTAINER_IP",
                    isolation
                            .addresses()
                            .getOrDefault(container.networks().getFirst().name(), ""));
        }
        var command = new ArrayList<>(isolation.commandPrefix());
        command.addAll(ContainerStart.argv(container.task()));
        var argv = new ArrayList<>(isolation.execPrefix());
        var last = argv.subList(Math.max(0, argv.size() - MountNamespace.CLOSING_SHELL.size()), argv.size());
        var opening = user.isEmpty() && last.equals(MountNamespace.CLOSING_SHELL) ? MountNamespace.CLOSE_FILES : "";
        if (!opening.isEmpty()) {
            last.clear();
        }
        var start = user.map(one -> userSwitch
                        .prefix(container, one)
                        .map(prefix -> HostUser.runningAfter(prefix, command, environment))
                        .orElseGet(() -> one.running(command, environment)))
                .orElseGet(() ->
                        wrapped ? HandedOver.of(opening, command, environment) : new HandedOver(command, environment));
        argv.addAll(start.argv());
        var variables = new TreeMap<>(start.environment());
        if (wrapped) {
            variables.put("PATH", MountNamespace.PATH);
        }
        var entry = container.task().command().shell()
                        && user.isEmpty()
                        && !wrapped
                        && isolation.commandPrefix().isEmpty()
                ? ShellEntry.replacing(isolation.execPrefix())
                : Optional.<String>empty();
        entry.ifPresent(script -> variables.put(ShellEntry.VARIABLE, script));
        // Another user opens its own output files.
        var sandbox = Path.of(container.sandbox());
        var stderr = user.isEmpty()
                ? sandbox.resolve("stderr")
                : wrapped ? wrapperErrors.create(container.containerId()) : NOWHERE;
        return new StartRequest(
                new KeeperTaskId(container.containerId().value()),
                new LaunchToken(container.token()),
                entry.isPresent() ? ShellEntry.argv(container.task().command().value()) : argv,
                variables,
                sandbox,
                user.isPresent() ? NOWHERE : sandbox.resolve("stdout"),
                stderr,
                mountNamespace.files(container.containerId()));
    }
}
