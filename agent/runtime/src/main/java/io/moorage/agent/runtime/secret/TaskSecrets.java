package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Preparation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Connects secrets to an agent's runtimes. Values are held here until the container starts. They are never part of a
 * {@link ContainerConfig}, which the agent journals and passes to plugins.
 */
public final class TaskSecrets {
    /** The provider of values. */
    public interface Source {
        /** Returns the values of the task's references, or throws with the reason to wait. Blocks. */
        List<Blob> resolve(ContainerConfig container) throws IOException, InterruptedException;
    }

    private final Map<ContainerId, ResolvedSecrets> starting = new ConcurrentHashMap<>();
    private final SecretFiles files;
    private final HostUsers users;
    private final FileUpdates updates;
    private volatile Source source = container -> {
        throw new IOException("Waiting for secrets: the agent is starting.");
    };

    public TaskSecrets(Path agentData, HostUsers users, FileUpdates updates) {
        this.updates = updates;
        this.files = new SecretFiles(agentData);
        this.users = users;
    }

    public void connect(Source connected) {
        source = connected;
    }

    /** Returns a runtime whose containers wait for their secrets and configuration files. */
    public Containerizer attach(Containerizer runtime) {
        return new SecretContainerizer(
                runtime,
                container -> source.resolve(container),
                starting,
                files.ofRuntime(runtime.name()),
                users,
                updates);
    }

    /** Returns an isolator that adds the secret variables to another isolator's preparation. */
    public Isolator addVariables(Isolator prepared) {
        return new Isolator() {
            @Override
            public String name() {
                return prepared.name();
            }

            @Override
            public Preparation prepare(ContainerConfig config, Limits limits) {
                var preparation = prepared.prepare(config, limits);
                var secrets = starting.get(config.containerId());
                return secrets != null && preparation instanceof Preparation.Isolation isolation
                        ? isolation.plus(Preparation.Isolation.environment(secrets.variables(), limits))
                        : preparation;
            }
        };
    }

    /** Returns the Docker configuration with which to pull a starting container's image. */
    public Optional<Blob> pullConfig(ContainerId id) {
        return Optional.ofNullable(starting.get(id)).flatMap(ResolvedSecrets::pullConfig);
    }
}
