package io.moorage.agent.runtime.extension;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.RevocableContainers;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.agent.runtime.health.CommandProbes;
import io.moorage.agent.runtime.health.ContainerCommands;
import io.moorage.agent.runtime.health.ProbeResult;
import io.moorage.agent.runtime.health.SandboxCommands;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.ContainerId;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Connects an agent's extensions to its runtimes. Each runtime is created with {@link #prepared}, and the pipeline gets
 * {@link #step}. Plugin code therefore never runs on a thread of a runtime, where it could delay other containers.
 */
public final class PluginIsolation {
    private final AgentExtensions extensions;
    private final HostUsers users;
    private final UnitAssigner assigner;
    private final CheckpointFiles files;
    private final Map<ContainerId, IsolatedContainer> containers = new ConcurrentHashMap<>();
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

    /** Returns the steps of plugins, which must precede {@link #step}. */
    public LaunchStep preparationSteps() {
        return new PluginSteps(extensions, recovered);
    }

    public LaunchStep step() {
        return new IsolationStep(this, extensions);
    }

    /** Returns probes that run inside isolated and revocable containers and those with an image, and on the host for all others. */
    public CommandProbes probes() {
        return probes(new SandboxCommands(users));
    }

    /** Like {@link #probes()}, with other probes for the sandbox on the host. */
    public CommandProbes probes(CommandProbes onHost) {
        return (config, command, timeout) -> {
            var container = containers.get(config.containerId());
            if (container == null) {
                return ProbeResult.noExit("Command cannot be started: the container is not running");
            }
            boolean plain = !container.differsFromHost()
                    && !RevocableContainers.includes(config)
                    && !container.variables().anyIn(command.environment());
            if (plain && !config.hasImage() && !users.switchesToRoleUser(config.task())) {
                return onHost.run(config, command, timeout);
            }
            var inside = new ContainerCommands(container.context().pipeline(), container.pid());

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

    Stream<IsolatedContainer> live() {
        return containers.values().stream().filter(IsolatedContainer::live);
    }

    IsolatedContainer add(StepContext context) {
        return containers.computeIfAbsent(
                context.id(), id -> new IsolatedContainer(context, extensions.inventory(), files));
    }

    Optional<IsolatedContainer> find(ContainerId id) {
        return Optional.ofNullable(containers.get(id));
    }

    void remove(ContainerId id) {
        containers.remove(id);
    }

    void prepare(IsolatedContainer container, ActiveExtensions active, Optional<UserIds> imageUser)
            throws ExtensionException, IOException {
        container.prepare(active, assigner, users, imageUser);
    }

    void recoverIsolators() {
        Thread.ofVirtual().name("extension-recovery").start(() -> {
            try {
                extensions.recover(() -> live().map(IsolatedContainer::config).toList());
                files.retain(containers.keySet());
            } finally {
                recovered.complete(true);
            }
        });
    }

    CompletableFuture<Boolean> recovered() {
        return recovered;
    }
}
