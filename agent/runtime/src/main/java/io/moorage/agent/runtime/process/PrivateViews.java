package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.Descriptor;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.TaskCli;
import io.moorage.api.ContainerId;
import io.moorage.api.TaskToken;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which process tasks get a {@link PrivateView}: those of a role's user. A task that already runs without
 * one keeps the host's directories, and so do its checks and the other members of its group. Thread-safe.
 */
public final class PrivateViews {
    /** With the value {@code false}, a task uses the host's {@code /tmp}. That exposes only its own files. */
    static final String VARIABLE = "MOORAGE_PRIVATE_TMP";

    /** The directory in the agent's data with the {@code /var/tmp} of each role's user. */
    public static final String VAR_TMP_DIRECTORY = "var-tmp";

    /**
     * A task's view for a command outside the task. The exec prefix, which may be empty, is valid until this is closed.
     *
     * @param variables the defaults that belong to the user's account
     */
    public record Entry(List<String> prefix, Map<String, String> variables, List<Descriptor> held)
            implements AutoCloseable {
        public static final Entry NONE = new Entry(List.of(), Map.of(), List.of());

        @Override
        public void close() {
            held.forEach(Descriptor::close);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(PrivateViews.class);

    private final ProcessConfig config;
    private final MountNamespace namespace;

    /** The tasks and groups that an earlier release started without a view. Only {@link #adopt} adds to it. */
    private final Set<ContainerId> withoutView = ConcurrentHashMap.newKeySet();

    PrivateViews(ProcessConfig config, MountNamespace namespace) {
        this.config = config;
        this.namespace = namespace;
    }

    /** Notes whether a task that an earlier agent started has a view. */
    void adopt(ContainerConfig container, long pid) {
        try {
            if (config.users().switchesToRoleUser(container.task()) && PrivateView.isAbsentFrom(pid)) {
                withoutView.add(container.networkOwner());
            }
        } catch (IOException exited) {
            LOG.debug(
                    "Cannot read the mounts of container '{}': {}",
                    container.containerId().value(),
                    exited.toString());
        }
    }

    /** Builds a second view with the same {@code /tmp} and account, for the checks of a task that cannot be entered. Blocks. */
    public Entry open(ContainerConfig container) throws IOException {
        // The configuration lacks the volumes of secret files.
        var secrets = TeamDirectories.secretsOf(container.containerId().value()).stream()
                .map(path -> new Mount(path.toString(), path.toString(), true))
                .toList();
        var view = of(container, secrets, List.of());
        if (view.isEmpty()) {
            return Entry.NONE;
        }
        var account = ProcessAccount.of(container, config.users().of(container.task()));
        var data = view.get().data();
        var mounts = account.isEmpty() ? List.<Mount>of() : account.get().withHome(List.of(), data);
        var files = account.isEmpty() ? Map.<Path, byte[]>of() : account.get().files(data);
        try {
            var held = namespace.build(container, files, mounts, view);
            return new Entry(
                    MountNamespace.entering(held.stream().map(Descriptor::path).toList()),
                    account.map(ProcessAccount::variables).orElse(Map.of()),
                    held);
        } catch (MountNamespace.UnavailableException e) {
            return Entry.NONE; // The task has none either.
        }
    }

    static boolean acceptsHostsTmp(ContainerConfig container) {
        return "false".equals(container.environment().get(VARIABLE));
    }

    /** Returns the view of a task with these mounts, whose isolators put these words before its command. */
    Optional<PrivateView> of(ContainerConfig container, List<Mount> mounts, List<String> wrappers) throws IOException {
        if (!config.users().switchesToRoleUser(container.task()) || withoutView.contains(container.networkOwner())) {
            return Optional.empty();
        }
        var needed = new ArrayList<>(
                List.of(Path.of(container.sandbox()), config.keeperDirectory().toAbsolutePath()));
        var programs = new ArrayList<>(List.of(config.javaHome()));
        if (container.environment().containsKey(TaskToken.CLI_VARIABLE)) {
            programs.addAll(TaskCli.files());
        }
        needed.addAll(programs);
        // Volumes can be links.
        container.volumes().forEach(volume -> needed.add(Path.of(volume.hostPath())));
        HostVolumes.of(container).stream()
                .filter(volume -> !volume.containerPath().startsWith("/"))
                .forEach(volume -> needed.add(Path.of(volume.hostPath())));
        mounts.forEach(mount -> needed.add(Path.of(mount.containerPath())));
        wrappers.stream().filter(word -> word.startsWith("/tmp/")).map(Path::of).forEach(needed::add);
        if (acceptsHostsTmp(container)) {
            needed.add(PrivateView.TMP);
        }
        needed.replaceAll(Path::normalize);
        int uid = config.users().of(container.task()).orElseThrow().uid();
        var team = new TeamDirectories(
                config.keeperDirectory().toAbsolutePath().resolveSibling(VAR_TMP_DIRECTORY),
                uid,
                container.environment().containsKey("ENGINE_NAME"));
        return Optional.of(new PrivateView(
                MountPoints.realSandbox(container),
                team,
                needed,
                Objects.requireNonNull(
                        config.keeperDirectory().toAbsolutePath().normalize().getParent()),
                programs));
    }
}
