package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.files.FileRefresher;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Preparation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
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
        /** Returns the values of some of the task's references, or throws with the reason to wait. Blocks. */
        List<Blob> resolve(ContainerConfig container, List<SecretReference> references)
                throws IOException, InterruptedException;
    }

    /** The provider of the versions of followed secrets. */
    public interface Versions {
        /** Returns a version for each of a task's followed secrets, in order, or nothing without a master. Blocks. */
        Map<TaskKey, List<Instant>> read() throws InterruptedException;
    }

    private final Map<ContainerId, ResolvedSecrets> starting = new ConcurrentHashMap<>();
    private final SecretFiles files;
    private final SecretVariables variables;
    private final HostUsers users;
    private final FileUpdates updates;
    private volatile Source source = (container, references) -> {
        throw new IOException("Waiting for secrets: the agent is starting.");
    };
    private volatile Versions versions = Map::of;
    private final SecretPoller poller =
            new SecretPoller(this::resolve, () -> versions.read(), FileRefresher.Timer.REAL);

    public TaskSecrets(Path agentData, HostUsers users, FileUpdates updates) {
        this.updates = updates;
        this.files = new SecretFiles(agentData);
        this.variables = new SecretVariables(files.ofContainers(false));
        this.users = users;
    }

    public void connect(Source connected, Versions polled) {
        source = connected;
        versions = polled;
    }

    /** Requests values from the master; see {@link Source}. */
    public List<Blob> resolve(ContainerConfig container, List<SecretReference> references)
            throws IOException, InterruptedException {
        return source.resolve(container, references);
    }

    public LaunchStep step() {
        return new SecretStep(this::resolve, poller, starting, files, users, updates);
    }

    /** Returns an isolator that adds the secret variables to another isolator's preparation. */
    public Isolator addVariables(Isolator prepared) {
        return new Isolator() {
            @Override
            public String name() {
                return prepared.name();
            }

            @Override
            public Preparation prepare(Launch launch) {
                var config = launch.config();
                var preparation = prepared.prepare(launch);
                var secrets = starting.get(config.containerId());
                if (secrets == null || !(preparation instanceof Preparation.Isolation isolation)) {
                    return preparation;
                }
                var added = isolation.plus(Preparation.Isolation.environment(secrets.variables(), launch.limits()));
                if (!config.hasImage()) {
                    variables.save(config, added.environment());
                }
                return added;
            }
        };
    }

    /** Returns the secret variables with which a running process task was started. */
    public Map<String, String> variables(ContainerConfig container) throws IOException {
        return variables.read(container);
    }

    /** Returns the Docker configuration with which to pull a starting container's image. */
    public Optional<Blob> pullConfig(ContainerId id) {
        return Optional.ofNullable(starting.get(id)).flatMap(ResolvedSecrets::pullConfig);
    }
}
