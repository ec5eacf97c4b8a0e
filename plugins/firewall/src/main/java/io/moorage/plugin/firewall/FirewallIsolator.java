package io.moorage.plugin.firewall;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.Value.Range;
import io.moorage.api.Value.Ranges;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limitation;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pf4j.Extension;

/** Tags the connections of tasks with their user, and keeps protected ports from other users. */
@Extension
public final class FirewallIsolator implements PortFilter, Configurable {
    /** Set in a task whose ports are protected. */
    static final String CONFIRMATION = "MOORAGE_PORTS_PROTECTED";

    /** Set in a task whose fixed ports are protected too, so that it can choose ports that other hosts reach. */
    private static final String FIXED_PORTS_CONFIRMATION = "MOORAGE_FIXED_PORTS_PROTECTED";

    private static final System.Logger LOG = System.getLogger(FirewallIsolator.class.getName());
    private static final Setting<Long> LOWEST_PORT = Setting.integer(
                    "lowest-port", "the lowest port that any agent can protect", 1, 65_535)
            .withDefault("20000");
    private static final long REFRESH_NANOS = 500_000_000L;

    /** Exists while services are protected. */
    private static final String SERVICES_FILE = "services";

    private final Nftables nftables;
    private final LongSupplier nanos;
    private final Path proc;

    private final Map<ContainerId, ContainerConfig> configs = new ConcurrentHashMap<>();
    private final LinkLocalRules linkLocal = new LinkLocalRules();
    private final PrivateNetworks networks;

    /** Also held to remove a task, which a refresh would otherwise add again. */
    private final ReentrantLock refreshing = new ReentrantLock();

    private @Nullable Long refreshedAt;
    private volatile Optional<Rules> rules = Optional.empty();
    private volatile boolean recovered;

    private Settings values = Settings.of(List.of(LOWEST_PORT), Map.of());
    private Path stateDirectory = Path.of("");
    private Ruleset ruleset = new Ruleset("", 0, new Ranges(List.of()));
    private @Nullable HostTable table;

    public FirewallIsolator() {
        this(Nftables::execute, System::nanoTime, Path.of("/proc"));
    }

    FirewallIsolator(Nftables nftables, LongSupplier nanos, Path proc) {
        this.nftables = nftables;
        this.nanos = nanos;
        this.proc = proc;
        this.networks = new PrivateNetworks(nftables, proc);
    }

    @Override
    public String name() {
        return "firewall";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(LOWEST_PORT);
    }

    @Override
    public void configure(Settings settings) {
        values = settings;
    }

    @Override
    public void open(ExtensionContext context) {
        stateDirectory = Path.of(context.stateDirectory());
        var range = sysctl("ip_local_port_range").split("\\s+", -1);
        long first = Long.parseLong(range[0]);
        ruleset = new Ruleset(
                PortFilter.tableOf(context.stateDirectory()),
                Math.min(first, values.get(LOWEST_PORT)),
                Ranges.of(first, Long.parseLong(range[1])));
        table = new HostTable(ruleset, nftables, nanos, linkLocal);
    }

    @Override
    public void follow(Rules source) {
        rules = Optional.of(source);
    }

    @Override
    public Optional<String> problem() {
        refresh();
        return table().check().map("Cannot load the firewall rules: %s."::formatted);
    }

    @Override
    public void recover(List<ContainerConfig> known) {
        var tasks = new HashMap<ContainerId, Ruleset.Task>();
        var files = known.stream()
                .map(ContainerConfig::containerId)
                .flatMap(id -> Stream.of(
                        userFile(id),
                        fixedPortsFile(id),
                        linkLocalFile(id),
                        accessFile(id).path()))
                .collect(Collectors.toSet());
        try (var recorded = Files.list(stateDirectory)) {
            for (var file : recorded.filter(file ->
                            file.toString().matches(".*\\.(uid|fixed|local|access|new)") && !files.contains(file))
                    .toList()) {
                Files.delete(file);
            }
            for (var config : known) {
                var id = config.containerId();
                var file = userFile(id);
                // Without a file, the task is root's or older than this plugin. Its connections need a tag too.
                boolean prepared = Files.exists(file) && Files.size(file) > 0;
                int uid = prepared
                        ? Integer.parseInt(Files.readString(file))
                        : config.task().command().user().flatMap(RoleUser::id).orElse(0);
                var protection = prepared
                        ? Protection.read(config.environment(), Files.exists(fixedPortsFile(id)))
                        : Optional.<Protection>empty();
                var access = accessFile(id).read();
                access.ifPresent(any -> networks.recover(id));
                if (Files.exists(linkLocalFile(id))) {
                    linkLocal.add(id, uid, Optional.of(Files.readAllLines(linkLocalFile(id))));
                }
                configs.put(id, config);
                tasks.put(id, new Ruleset.Task(uid, config.hostPorts(), protection, access, isConfined(config)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the users of the running tasks: %s.".formatted(e), e);
        }
        table().protectServices(Files.exists(stateDirectory.resolve(SERVICES_FILE)));
        table().add(tasks);
        recovered = true;
    }

    /** Applies the agent's rules to the running tasks. Every task is watched, so most calls return at once. */
    private void refresh() {
        var source = rules.filter(Rules::complete).orElse(null);
        if (source == null || !recovered || !refreshing.tryLock()) {
            return;
        }
        try {
            if ((source.enabled() || table().protectsServices())
                    && (refreshedAt == null || nanos.getAsLong() - refreshedAt >= REFRESH_NANOS)) {
                apply(source);
                refreshedAt = nanos.getAsLong();
            }
        } finally {
            refreshing.unlock();
        }
    }

    private void apply(Rules source) {
        boolean enabled = source.enabled();
        var changed = new HashMap<ContainerId, Ruleset.Task>();
        configs.forEach((id, config) -> table().find(id).ifPresent(task -> {
            var access = enabled ? source.of(config) : Optional.<Access>empty();
            if (!access.equals(task.access())) {
                changed.put(id, new Ruleset.Task(task.uid(), task.ports(), task.protection(), access, task.confined()));
            }
        }));
        table().protectServices(enabled);
        table().add(changed);
        // A full disk must not keep a port open.
        try {
            for (var entry : changed.entrySet()) {
                accessFile(entry.getKey()).write(entry.getValue().access());
            }
            recordServices(enabled);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot record the access to services: %s.".formatted(e));
        }
    }

    private void recordServices(boolean enabled) throws IOException {
        var file = stateDirectory.resolve(SERVICES_FILE);
        if (!enabled) {
            Files.deleteIfExists(file);
        } else if (!Files.exists(file)) {
            Files.writeString(file, "");
        }
    }

    @Override
    public Preparation prepare(Launch launch) {
        var config = launch.config();
        int uid = launch.uid().orElse(0);
        try {
            // Any other user may also have programs of the host.
            boolean fixedPorts = RoleUser.id(uid + ":" + uid).isPresent();
            var protection = Protection.read(config.environment(), fixedPorts);
            // Until a master responds, a container that may run as root admits only its own user.
            boolean undecided = config.hasImageUser()
                    && rules.filter(source -> !source.complete() && !source.enabled())
                            .isPresent();
            var access = undecided ? Optional.of(AccessFile.OWN_USER) : rules.flatMap(source -> source.of(config));
            boolean bridged = isConfined(config)
                    && (undecided || rules.filter(Rules::enabled).isPresent());
            var obstacle = protection
                    .flatMap(request -> obstacle(config, uid, request))
                    .or(() -> access.flatMap(any -> lowPort(config.hostPorts().ranges().stream())));
            if (obstacle.isEmpty()) {
                obstacle = add(
                        config,
                        new Ruleset.Task(uid, config.hostPorts(), protection, access, isConfined(config)),
                        bridged);
            }
            var isolation = bridged
                    ? launch.unchanged().withDockerOption("network", TENANT_BRIDGE)
                    : withoutForgery(launch, uid);
            if (protection.isEmpty() && access.isEmpty() && !config.hasImageUser()) {
                return isolation;
            }
            return obstacle.map(FirewallIsolator::refusal)
                    .orElseGet(() -> protection.isEmpty() ? isolation : confirmed(isolation, fixedPorts));
        } catch (IllegalArgumentException e) {
            return refusal(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return new Preparation.Refused("Cannot record the task's user: %s.".formatted(e));
        }
    }

    private static Preparation confirmed(Preparation.Isolation isolation, boolean fixedPorts) {
        var confirmed = isolation.withVariable(CONFIRMATION, "true");
        return fixedPorts ? confirmed.withVariable(FIXED_PORTS_CONFIRMATION, "true") : confirmed;
    }

    private Optional<String> add(ContainerConfig config, Ruleset.Task task, boolean bridged) throws IOException {
        var id = config.containerId();
        if (task.uid() > 0) {
            Files.writeString(userFile(id), Integer.toString(task.uid()));
        }
        if (task.protection().flatMap(Protection::openPorts).isPresent()) {
            Files.writeString(fixedPortsFile(id), "");
        }
        if (task.access().isPresent() || bridged) {
            accessFile(id).write(task.access());
            recordServices(true);
            table().protectServices(true);
        }
        var granted = rules.flatMap(source -> source.linkLocal(config));
        linkLocal.add(id, task.uid(), granted);
        if (granted.isPresent()) {
            Files.write(linkLocalFile(id), granted.get());
            if (!config.networks().isEmpty() || (config.hasImage() && !hasHostNetwork(config))) {
                linkLocal.awaitNetwork(id);
            }
        }
        configs.put(id, config);
        return table().add(Map.of(id, task));
    }

    /**
     * Drops the capabilities with which a container of a role's user could choose its tag. Newer versions of Docker grant
     * an image's file capabilities despite {@code no-new-privileges}. What an operator has granted stays. A container with
     * its image's user never has {@code NET_RAW}, and its tag does not depend on its user.
     */
    private static Preparation.Isolation withoutForgery(Launch launch, int uid) {
        boolean confined = launch.config().hasImage()
                && !launch.config().hasImageUser()
                && RoleUser.id(uid + ":" + uid).isPresent()
                && launch.config().task().container().stream()
                        .noneMatch(container -> DockerOptions.isPrivileged(container)
                                || DockerOptions.value(container.parameters(), "cap-add")
                                        .isPresent());
        return confined
                ? launch.unchanged().withDockerOption("cap-drop", "NET_RAW").withDockerOption("cap-drop", "SETUID")
                : launch.unchanged();
    }

    private Optional<String> obstacle(ContainerConfig config, int uid, Protection request) {
        if (uid <= 0) {
            return Optional.of("it must run as a user other than root or the agent's");
        }
        if (!config.networks().isEmpty() || (config.hasImage() && !hasHostNetwork(config))) {
            return Optional.of("it must use the host's network");
        }
        if (sysctl("tcp_syncookies").equals("2")) {
            return Optional.of("net.ipv4.tcp_syncookies is 2, which hides the users of listeners. Set it to 1");
        }
        return lowPort(Stream.concat(config.hostPorts().ranges().stream(), request.extraPorts().ranges().stream()));
    }

    private Optional<String> lowPort(Stream<Range> ports) {
        return ports.filter(range -> range.begin() < ruleset.lowestPort())
                .findFirst()
                .map(range ->
                        "port %d is below the setting 'lowest-port'. Lower that on every agent, or open the service with visibleTo: \"*\""
                                .formatted(range.begin()));
    }

    private static Preparation refusal(String cause) {
        return new Preparation.Refused(message(cause));
    }

    private static String message(String cause) {
        return "Cannot protect the task's ports: %s.".formatted(cause);
    }

    @Override
    public void isolate(ContainerId containerId, long pid) {
        table().find(containerId).ifPresent(task -> {
            networks.started(containerId, pid);
            // This happens if the agent is in a container and Docker is not.
            if (task.protection().isPresent() && networks.namespace(containerId).isPresent()) {
                throw new IllegalStateException(message("it is not in the agent's network namespace"));
            }
            updatePrivateNetwork(containerId, task);
        });
    }

    @Override
    public Optional<Limitation> watch(ContainerId containerId) {
        refresh();
        var task = table().find(containerId);
        // An exec prefix can join a network after the call of isolate.
        task.ifPresent(found -> updatePrivateNetwork(containerId, found));
        return task.flatMap(Ruleset.Task::protection)
                .flatMap(request -> table().lastingFailure())
                .or(() -> task.filter(found -> needsHostRules(containerId, found))
                        .flatMap(found -> table().openFailure()))
                .map(cause -> Limitation.killed(message(cause)));
    }

    /** Returns whether a task must not run without the host's rules. */
    private boolean needsHostRules(ContainerId id, Ruleset.Task task) {
        return (task.access().isPresent() || task.protection().isPresent()) && !networks.isClosed(id);
    }

    private void updatePrivateNetwork(ContainerId id, Ruleset.Task task) {
        var config = configs.get(id);
        if (config != null) {
            networks.update(config, task, ruleset, table().protectsServices(), linkLocal.networkScript(id));
            // An image has its network from the start, so without one of its own it has the host's, or has exited.
            boolean ready = networks.hasRules(id) || (config.hasImage() && networks.startedWithoutNamespace(id));
            if (ready && linkLocal.networkReady(id)) {
                table().add(Map.of());
            }
        }
    }

    private static boolean hasHostNetwork(ContainerConfig config) {
        return config.task().container().orElseThrow().network() == ContainerInfo.Network.HOST;
    }

    private static boolean isConfined(ContainerConfig config) {
        return config.hasImageUser() && PrivateNetworks.isBridged(config);
    }

    @Override
    public void cleanup(ContainerId containerId) {
        networks.remove(containerId);
        refreshing.lock();
        try {
            configs.remove(containerId);
            linkLocal.remove(containerId);
            table().remove(containerId);
            Files.deleteIfExists(linkLocalFile(containerId));
            accessFile(containerId).write(Optional.empty());
            Files.deleteIfExists(userFile(containerId));
            Files.deleteIfExists(fixedPortsFile(containerId));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            refreshing.unlock();
        }
    }

    @Override
    public void close() {
        if (table != null) {
            table.close();
        }
    }

    private HostTable table() {
        return Objects.requireNonNull(table);
    }

    private Path userFile(ContainerId id) {
        return stateDirectory.resolve(hash(id.value()) + ".uid");
    }

    /** Exists if the task's request covers fixed ports. */
    private Path fixedPortsFile(ContainerId id) {
        return stateDirectory.resolve(hash(id.value()) + ".fixed");
    }

    /** Exists if the task may reach only the link-local addresses that it lists. */
    private Path linkLocalFile(ContainerId id) {
        return stateDirectory.resolve(hash(id.value()) + ".local");
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }

    private AccessFile accessFile(ContainerId id) {
        return new AccessFile(stateDirectory.resolve(hash(id.value()) + ".access"));
    }

    /** Reads by line, because the kernel returns such a value only to the first read. */
    private String sysctl(String name) {
        var file = proc.resolve("sys/net/ipv4/" + name);
        try {
            return Files.readAllLines(file).getFirst().strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
