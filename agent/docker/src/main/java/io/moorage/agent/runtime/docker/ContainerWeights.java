package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.HostConfig;
import io.moorage.agent.runtime.isolation.DockerCpuWeight;
import io.moorage.api.isolation.Limits;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies {@link CpuWeights} to the containers of a local engine. Blocks; thread-safe. */
final class ContainerWeights {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerWeights.class);

    private final DockerEngine engine;
    private final CpuWeights weights = new CpuWeights();
    private final DockerCpuWeight cgroups = new DockerCpuWeight();
    private final AtomicBoolean warned = new AtomicBoolean();

    ContainerWeights(DockerEngine engine) {
        this.engine = engine;
    }

    /** Replaces the shares of a container that is about to be created. */
    void describe(HostConfig host) {
        var shares = host.getCpuShares();
        if (shares != null) {
            host.withCpuShares(Math.toIntExact(weights.request(shares)));
        }
    }

    /** Checks a container that has started or grown. */
    void correct(String name, long pid, Limits limits) {
        if (engine.local()
                && limits.cpuShares().isPresent()
                && !weights.correct(
                        limits.cpuShares().getAsLong(), () -> cgroups.read(pid), shares -> update(name, shares))
                && !warned.getAndSet(true)) {
            LOG.warn(
                    "Cannot set the CPU weight of container '{}', so containers may not share a busy CPU in proportion. Use runc or crun, or --cap-cpus.",
                    name);
        }
    }

    /** Checks a container of an earlier run. Other shares than the task's are already converted, or an isolator's. */
    void adopt(String name, long pid, Limits limits) throws EngineUnavailableException {
        if (cgroups.read(pid).isPresent()
                && engine.json("/containers/%s/json".formatted(name))
                                .at("/HostConfig/CpuShares")
                                .asLong()
                        == limits.cpuShares().orElse(-1)) {
            correct(name, pid, limits);
        }
    }

    private void update(String name, long shares) {
        try {
            engine.post("/containers/%s/update".formatted(name), "{\"CpuShares\":%s}".formatted(shares));
        } catch (EngineUnavailableException e) {
            LOG.debug("Cannot update container '{}': {}", name, e.getMessage());
        }
    }
}
