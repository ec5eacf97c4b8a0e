package io.moorage.plugin.firewall;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.Value.Ranges;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limitation;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pf4j.Extension;

/** Tags the connections of tasks with their user, and keeps the ports of tasks that request it from other users. */
@Extension
public final class FirewallIsolator implements Isolator, Configurable {
    /** Set in a task whose ports are protected. An agent without this plugin ignores the request, so a task checks it. */
    static final String CONFIRMATION = "MOORAGE_PORTS_PROTECTED";

    private static final System.Logger LOG = System.getLogger(FirewallIsolator.class.getName());
    private static final Setting<Long> LOWEST_PORT = Setting.integer(
                    "lowest-port", "the lowest port that any agent can protect", 1, 65_535)
            .withDefault("20000");

    private final Nftables nftables;
    private final LongSupplier nanos;
    private final Path proc;

    /** The first processes of the tasks that have not been seen in a network namespace of their own. */
    private final Map<ContainerId, Long> pids = new ConcurrentHashMap<>();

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
        // Several agents can share a host, so each has its own table.
        ruleset = new Ruleset(
                "moorage_" + hash(context.stateDirectory()).substring(0, 8),
                Math.min(first, values.get(LOWEST_PORT)),
                Ranges.of(first, Long.parseLong(range[1])));
        table = new HostTable(ruleset, nftables, nanos);
    }

    @Override
    public Optional<String> problem() {
        return table().check().map("Cannot load the firewall rules: %s."::formatted);
    }

    @Override
    public void recover(List<ContainerConfig> known) {
        var tasks = new HashMap<ContainerId, Ruleset.Task>();
        var files = known.stream().map(config -> userFile(config.containerId())).collect(Collectors.toSet());
        try (var recorded = Files.list(stateDirectory)) {
            for (var file : recorded.filter(file -> file.toString().endsWith(".uid") && !files.contains(file))
                    .toList()) {
                Files.delete(file);
            }
            for (var config : known) {
                var file = userFile(config.containerId());
                // Without a file, the task is older than this plugin. Its connections need a tag all the same.
                boolean prepared = Files.exists(file) && Files.size(file) > 0;
                var uid = prepared
                        ? Optional.of(Integer.parseInt(Files.readString(file)))
                        : config.task().command().user().flatMap(RoleUser::id);
                var protection = prepared ? Protection.read(config.environment()) : Optional.<Protection>empty();
                uid.ifPresent(
                        user -> tasks.put(config.containerId(), new Ruleset.Task(user, ports(config), protection)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the users of the running tasks: %s.".formatted(e), e);
        }
        table().add(tasks);
    }

    @Override
    public Preparation prepare(Launch launch) {
        var config = launch.config();
        int uid = launch.uid().orElse(0);
        try {
            var protection = Protection.read(config.environment());
            var obstacle = protection.flatMap(request -> obstacle(config, uid, request));
            if (obstacle.isEmpty() && uid > 0) {
                Files.writeString(userFile(config.containerId()), Integer.toString(uid));
                obstacle = table().add(Map.of(config.containerId(), new Ruleset.Task(uid, ports(config), protection)));
            }
            var isolation = withoutForgery(launch, uid);
            if (protection.isEmpty()) {
                return isolation;
            }
            return obstacle.map(FirewallIsolator::refusal)
                    .orElseGet(() -> isolation.withVariable(CONFIRMATION, "true"));
        } catch (IllegalArgumentException e) {
            return refusal(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return new Preparation.Refused("Cannot record the task's user: %s.".formatted(e));
        }
    }

    /**
     * Drops the capabilities with which a container of a role's user could choose its tag. Newer versions of Docker grant
     * an image's file capabilities despite {@code no-new-privileges}. What an operator has granted stays.
     */
    private static Preparation.Isolation withoutForgery(Launch launch, int uid) {
        boolean confined = launch.config().hasImage()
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
        if (!config.networks().isEmpty()
                || (config.hasImage()
                        && config.task().container().orElseThrow().network() != ContainerInfo.Network.HOST)) {
            return Optional.of("it must use the host's network");
        }
        if (sysctl("tcp_syncookies").equals("2")) {
            return Optional.of("net.ipv4.tcp_syncookies is 2, which hides the users of listeners. Set it to 1");
        }
        return Stream.concat(ports(config).ranges().stream(), request.extraPorts().ranges().stream())
                .filter(range -> range.begin() < ruleset.lowestPort())
                .findFirst()
                .map(range -> "port %d is below the setting 'lowest-port'. Lower that on every agent"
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
            pids.put(containerId, pid);
            // This happens if the agent is in a container and Docker is not.
            if (task.protection().isPresent() && privateNetwork(containerId).isPresent()) {
                throw new IllegalStateException(message("it is not in the agent's network namespace"));
            }
            tagPrivateNetwork(containerId, task.uid());
        });
    }

    @Override
    public Optional<Limitation> watch(ContainerId containerId) {
        var task = table().find(containerId);
        // An exec prefix can join a network after the call of isolate.
        task.ifPresent(found -> tagPrivateNetwork(containerId, found.uid()));
        return task.flatMap(Ruleset.Task::protection)
                .flatMap(request -> table().lastingFailure())
                .map(cause -> Limitation.killed(message(cause)));
    }

    /** Adds the tagging rule to a task's own network namespace, where it disappears with the namespace. */
    private void tagPrivateNetwork(ContainerId id, int uid) {
        privateNetwork(id).ifPresent(namespace -> {
            pids.remove(id);
            // The members of a task group share a namespace, and can have different users.
            var own = new Ruleset("moorage_" + uid, ruleset.lowestPort(), ruleset.ephemeral());
            try {
                nftables.run(
                        List.of("nsenter", "--net=" + namespace), own.script(new TreeSet<>(Set.of(uid)), List.of()));
            } catch (IOException e) {
                LOG.log(
                        Files.exists(namespace) ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                        "Container '%s' cannot reach protected ports: %s.".formatted(id.value(), e.getMessage()));
            }
        });
    }

    private Optional<Path> privateNetwork(ContainerId id) {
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

    @Override
    public void cleanup(ContainerId containerId) {
        pids.remove(containerId);
        table().remove(containerId);
        try {
            Files.deleteIfExists(userFile(containerId));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }

    private static Ranges ports(ContainerConfig config) {
        return config.task().resources().flattened().ports();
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
