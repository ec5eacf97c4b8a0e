package io.moorage.plugin.firewall;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.NamedNetwork;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Loads the rules of tasks' own network namespaces, where they disappear with the namespace. Thread-safe. */
final class PrivateNetworks {
    private static final System.Logger LOG = System.getLogger(PrivateNetworks.class.getName());

    private final Nftables nftables;
    private final Path proc;
    private final Map<ContainerId, Long> pids = new ConcurrentHashMap<>();

    /** The script that each namespace has; empty if that is unknown. */
    private final Map<ContainerId, String> scripts = new ConcurrentHashMap<>();

    private final Set<ContainerId> withRules = ConcurrentHashMap.newKeySet();
    private final Set<ContainerId> closed = ConcurrentHashMap.newKeySet();

    PrivateNetworks(Nftables nftables, Path proc) {
        this.nftables = nftables;
        this.proc = proc;
    }

    /** Records that a task may have rules from the agent's previous run. */
    void recover(ContainerId id) {
        scripts.put(id, "");
    }

    void started(ContainerId id, long pid) {
        pids.put(id, pid);
    }

    void remove(ContainerId id) {
        pids.remove(id);
        scripts.remove(id);
        withRules.remove(id);
        closed.remove(id);
    }

    /** Returns whether a task is known to stay closed without the host's rules. */
    boolean isClosed(ContainerId id) {
        return closed.contains(id);
    }

    boolean hasRules(ContainerId id) {
        return withRules.contains(id);
    }

    boolean startedWithoutNamespace(ContainerId id) {
        return pids.containsKey(id) && namespace(id).isEmpty();
    }

    void update(ContainerConfig config, Ruleset.Task task, Ruleset host, boolean services, String linkLocal) {
        var id = config.containerId();
        boolean tagged = task.uid() > 0 || services;
        // A build's connections leave through slirp4netns, which the host's rules tag. Linux allows no tags in its user
        // namespace.
        if ((!tagged && linkLocal.isEmpty() && !scripts.containsKey(id)) || ImageBuild.isBuild(config.task())) {
            return;
        }
        namespace(id).ifPresent(namespace -> {
            boolean closes = task.access().isPresent() && isBridged(config);
            String script;
            if (config.hasImageUser()) {
                script = ContainerRules.outgoing(task.uid(), host.lowestPort())
                        + (services && task.confined()
                                ? ContainerRules.incoming(closes ? List.of() : config.portMappings())
                                : "");
            } else {
                // The members of a task group share a namespace, and can have different users.
                var own = new Ruleset("moorage_" + task.uid(), host.lowestPort(), host.ephemeral());
                script = own.script(new TreeSet<>(tagged ? Set.of(task.uid()) : Set.of()), List.of(), false)
                        + (services ? ContainerRules.otherUsers(task.uid(), host.lowestPort()) : "")
                        + ServiceRules.bridged(closes);
            }
            if (isBridged(config) && config.settings().image().hiddenServices().isPresent()) {
                script += ContainerRules.onlyByName(host.lowestPort());
            }
            load(id, namespace, script + linkLocal, closes, services || !linkLocal.isEmpty());
        });
    }

    private void load(ContainerId id, Path namespace, String script, boolean closes, boolean retry) {
        var before = scripts.put(id, script);
        if (script.equals(before)) {
            return;
        }
        try {
            nftables.run(List.of("nsenter", "--net=" + namespace), script);
            withRules.add(id);
            if (closes) {
                closed.add(id);
            } else {
                closed.remove(id);
            }
        } catch (IOException e) {
            if (retry) {
                scripts.put(id, "");
            }
            LOG.log(
                    Files.exists(namespace) && !"".equals(before) ? Level.WARNING : Level.DEBUG,
                    "Cannot load the firewall rules of container '%s': %s.".formatted(id.value(), e.getMessage()));
        }
    }

    /** On a named network, peers connect to the private address and to ports that get no tag, so it stays open. */
    static boolean isBridged(ContainerConfig config) {
        if (!config.hasImage()) {
            return config.networks().stream().map(NamedNetwork::name).toList().equals(List.of("mesos-bridge"));
        }
        var container = config.task().container().orElseThrow();
        return DockerOptions.value(container.parameters(), "network")
                .map(name -> name.equals("bridge") || name.equals("default"))
                .orElse(config.networks().isEmpty() && container.network() == ContainerInfo.Network.BRIDGE);
    }

    /** Returns a task's network namespace, unless it is the agent's or the task has exited. */
    Optional<Path> namespace(ContainerId id) {
        return Optional.ofNullable(pids.get(id))
                .map(pid -> proc.resolve(pid + "/ns/net"))
                .filter(namespace -> {
                    try {
                        return !Files.isSameFile(namespace, proc.resolve("self/ns/net"));
                    } catch (IOException exited) {
                        return false;
                    }
                });
    }
}
