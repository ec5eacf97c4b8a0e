package io.moorage.plugin.cni;

import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.pf4j.Extension;

/**
 * Connects process tasks to named networks through plugins of the Container Network Interface.
 *
 * <p>Configurations are read at each launch, and the members of a task group share one namespace. Host ports are mapped
 * into the task's first network, which needs the CNI plugin {@code portmap}.
 */
@Extension
public final class CniIsolator implements Isolator, Configurable {
    private static final System.Logger LOG = System.getLogger(CniIsolator.class.getName());
    private static final Setting<Path> CONFIGS = Setting.path("config-dir", "the directory of network configurations")
            .withDefault("/etc/cni/net.d");
    private static final Setting<List<String>> PLUGINS = Setting.list("plugin-dirs", "the directories of CNI plugins")
            .withDefault("/opt/cni/bin,/usr/lib/cni,/usr/libexec/cni");
    private static final Setting<Boolean> FORWARD_RULES = Setting.flag(
                    "forward-rules", "whether to add iptables rules that let tasks' traffic be forwarded")
            .withDefault("true");

    /** The second way is for hosts without hostname(1). */
    private static final String SET_HOSTNAME =
            "{ hostname \"$0\" 2>/dev/null || echo \"$0\" >/proc/sys/kernel/hostname; } && exec \"$@\"";

    /** The upstream servers of systemd-resolved, whose loopback address a task cannot reach. */
    private static final Path UPSTREAM_RESOLVER = Path.of("/run/systemd/resolve/resolv.conf");

    private final Map<ContainerId, String> namespaceIds = new ConcurrentHashMap<>();
    private final List<Object> locks = Stream.generate(Object::new).limit(256).toList();
    private Settings values = Settings.of(List.of(CONFIGS, PLUGINS, FORWARD_RULES), Map.of());
    private Path stateDirectory = Path.of("");
    private String agentIp = "";

    @Override
    public String name() {
        return "cni";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(CONFIGS, PLUGINS, FORWARD_RULES);
    }

    @Override
    public void configure(Settings settings) {
        values = settings;
    }

    @Override
    public void open(ExtensionContext context) {
        stateDirectory = Path.of(context.stateDirectory());
        agentIp = context.agentIp();
    }

    @Override
    public Optional<String> problem() {
        return "root".equals(System.getProperty("user.name"))
                ? configs().scan().problems().stream().findFirst()
                : Optional.of("Cannot create network namespaces: the agent is not root.");
    }

    @Override
    public void recover(List<ContainerConfig> known) {
        known.stream().filter(CniIsolator::needsNamespace).forEach(this::register);
        try {
            NetworkNamespace.recordedIds(stateDirectory).forEach(this::deleteIfUnused);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the recorded network namespaces: %s.".formatted(e), e);
        }
    }

    @Override
    public Preparation prepare(Launch launch) {
        if (!needsNamespace(launch.config())) {
            return launch.unchanged();
        }
        var id = register(launch.config());
        try {
            synchronized (lock(id)) {
                return join(launch, namespace(id));
            }
        } catch (IOException e) {
            cleanup(launch.config().containerId());
            return new Preparation.Refused("Cannot connect the task to its networks: " + e.getMessage());
        }
    }

    private Isolation join(Launch launch, NetworkNamespace namespace) throws IOException {
        var prefix = new ArrayList<>(List.of("nsenter", "--net=" + namespace.path(), "--"));
        prefix.addAll(List.of("unshare", "--uts", "--", "/bin/sh", "-c", SET_HOSTNAME, namespace.id()));
        var isolation = launch.unchanged().withExecPrefix(prefix);
        var attachments = namespace.join(launch.config(), configs(), values.get(FORWARD_RULES));
        for (var attachment : attachments) {
            var address = attachment.addresses().stream()
                    .findFirst()
                    .orElseThrow(() ->
                            new IOException("Network '%s' assigned no IP address. Add 'ipam' to its configuration."
                                    .formatted(attachment.network())));
            isolation = isolation.withAddress(attachment.network(), address);
        }
        for (var mount : namespace.nameFiles(attachments)) {
            isolation = isolation.withMount(mount);
        }
        var resolver = Files.exists(namespace.resolverFile()) ? namespace.resolverFile() : UPSTREAM_RESOLVER;
        return Files.exists(resolver)
                ? isolation.withMount(new Mount(resolver.toString(), "/etc/resolv.conf", true))
                : isolation;
    }

    @Override
    public void cleanup(ContainerId containerId) {
        Optional.ofNullable(namespaceIds.remove(containerId)).ifPresent(this::deleteIfUnused);
    }

    private void deleteIfUnused(String id) {
        synchronized (lock(id)) {
            try {
                if (!namespaceIds.containsValue(id)) {
                    namespace(id).delete();
                }
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Cannot release the networks of container '%s': %s".formatted(id, e.getMessage()));
            }
        }
    }

    private static boolean needsNamespace(ContainerConfig config) {
        return !config.hasImage() && !config.networks().isEmpty();
    }

    private String register(ContainerConfig config) {
        var id = config.networkOwner().value();
        namespaceIds.put(config.containerId(), id);
        return id;
    }

    private Object lock(String id) {
        return locks.get(Math.floorMod(id.hashCode(), locks.size()));
    }

    private NetworkConfigs configs() {
        return new NetworkConfigs(values.get(CONFIGS), publishingIp());
    }

    /** Behind NAT the agent's address is not this host's, and no packet arrives for it. */
    private String publishingIp() {
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(agentIp, 0));
            return agentIp;
        } catch (IOException notLocal) {
            return "";
        }
    }

    private NetworkNamespace namespace(String id) {
        return new NetworkNamespace(id, stateDirectory, new Programs(values.get(PLUGINS)));
    }
}
