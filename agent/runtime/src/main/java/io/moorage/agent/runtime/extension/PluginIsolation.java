package io.moorage.agent.runtime.extension;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.RevocableContainers;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.agent.runtime.health.CommandProbes;
import io.moorage.agent.runtime.health.ContainerCommands;
import io.moorage.agent.runtime.health.SandboxCommands;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Connects an agent's extensions to its runtimes. Each runtime is created with {@link #prepared} and then passed to
 * {@link #attach}. Plugin code therefore never runs on a thread of a runtime, where it could delay other containers.
 */
public final class PluginIsolation {
    private final AgentExtensions extensions;
    private final HostUsers users;
    private final UnitAssigner assigner;
    private final CheckpointFiles files;
    private final Map<ContainerId, IsolatedContainer> containers = new ConcurrentHashMap<>();
    private final List<Containerizer> runtimes = new CopyOnWriteArrayList<>();
    private final AtomicInteger recovering = new AtomicInteger();
    private final CompletableFuture<Boolean> recovered = new CompletableFuture<>();

    public PluginIsolation(AgentExtensions extensions, HostUsers users) {
        this.extensions = extensions;
        this.users = users;
        this.assigner = new UnitAssigner(extensions.inventory());
        this.files = new CheckpointFiles(extensions.directory().resolve("containers"));
    }

    /** Returns the isolator through which a runtime reads the plugins' combined result. It never blocks. */
    public Isolator prepared() {
        return new Isolator() {
            @Override
            public String name() {
                return "plugins";
            }

            @Override
            public Preparation prepare(Launch launch) {
                return Optional.ofNullable(containers.get(launch.config().containerId()))
                        .flatMap(IsolatedContainer::isolation)
                        .orElseThrow()
                        .withLimits(launch.limits());
            }
        };
    }

    /** Returns the runtime with the extensions applied. Attach all runtimes before recovering any. */
    public Containerizer attach(Containerizer runtime) {
        recovering.incrementAndGet();
        var attached = new IsolatingContainerizer(runtime, this, extensions);
        runtimes.add(attached);
        return attached;
    }

    /** Returns probes that run inside isolated and revocable containers and those with an image, and on the host for all others. */
    public CommandProbes probes() {
        return probes(new SandboxCommands(users));
    }

    /** Like {@link #probes()}, with other probes for the sandbox on the host. */
    public CommandProbes probes(CommandProbes onHost) {
        return (config, command, timeout) -> {
            var container = containers.get(config.containerId());
            boolean plain = container != null
                    && !container.differsFromHost()
                    && !RevocableContainers.includes(config)
                    && !container.variables().anyIn(command.environment());
            if (plain && !config.hasImage() && !users.switchesToRoleUser(config.task())) {
                return onHost.run(config, command, timeout);
            }
            var runtime = runtimes.stream()
                    .filter(one -> one.accepts(config))
                    .findFirst()
                    .orElseThrow();
            var inside = new ContainerCommands(runtime, container == null ? 0 : container.pid());

            // The probes on the host build the same view, so a task that cannot be entered is still checked.
            return plain && !config.hasImage()
                    ? inside.runOr(onHost, config, command, timeout)
                    : inside.run(config, command, timeout);
        };
    }

    /** Returns the isolators' latest statistics by the pid of each container's first process. */
    public Map<Long, Map<String, Number>> usage() {
        var usage = new HashMap<Long, Map<String, Number>>();
        live().forEach(container -> usage.put(container.pid(), container.usage()));
        return usage;
    }

    private Stream<IsolatedContainer> live() {
        return containers.values().stream().filter(IsolatedContainer::live);
    }

    IsolatedContainer add(ContainerConfig config) {
        return containers.computeIfAbsent(
                config.containerId(), id -> new IsolatedContainer(config, extensions.inventory(), files));
    }

    void remove(ContainerId id) {
        containers.remove(id);
    }

    void prepare(IsolatedContainer container, ActiveExtensions active, Optional<UserIds> imageUser)
            throws ExtensionException, IOException {
        container.prepare(active, assigner, users, imageUser);
    }

    /** Isolators delete the state of unknown containers, so they recover only after the last runtime. */
    void runtimeRecovered() {
        if (recovering.decrementAndGet() == 0) {
            Thread.ofVirtual().name("extension-recovery").start(() -> {
                try {
                    extensions.recover(
                            () -> live().map(IsolatedContainer::config).toList());
                    files.retain(containers.keySet());
                } finally {
                    recovered.complete(true);
                }
            });
        }
    }

    CompletableFuture<Boolean> recovered() {
        return recovered;
    }
}
