package io.moorage.server.agent;

import io.moorage.agent.runtime.docker.DockerDiscovery;
import io.moorage.agent.runtime.isolation.CgroupIsolator;
import io.moorage.agent.runtime.isolation.ContainerReading;
import io.moorage.agent.runtime.isolation.ContainerUsage;
import io.moorage.agent.runtime.isolation.HostMemory;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/**
 * Reports whether this agent can protect regular tasks from revocable ones, and measures both. All methods read a few
 * kernel files, so they suit a sampling thread but not an event loop.
 *
 * @param cgroups empty if the process runtime is disabled
 * @param docker empty if Docker is disabled
 */
record ReclaimSupport(Optional<CgroupIsolator> cgroups, Optional<DockerDiscovery> docker) {
    /** Returns why idle priority cannot be enforced, with the fix. The result can change when a Docker engine starts. */
    public Optional<String> problem() {
        return cgroups.flatMap(CgroupIsolator::idleProblem).or(() -> docker.flatMap(this::dockerProblem));
    }

    private Optional<String> dockerProblem(DockerDiscovery engine) {
        return engine.idleProblem()
                .or(() -> cgroups.filter(present -> engine.status().available())
                        .flatMap(CgroupIsolator::idleProblemBesideDocker))
                .map(
                        "Cannot enforce idle priority with Docker: %s, or start the agent with --runtime process."
                                ::formatted);
    }

    /** Begins a measurement by the pid of a container's first process. A reading is empty if the pid does not run here. */
    public LongFunction<Optional<ContainerReading>> readings() {
        return ContainerUsage.now()::reading;
    }

    /** Returns the memory that tasks can still allocate before the host or an enclosing cgroup runs out. */
    public OptionalLong memAvailableBytes() {
        return HostMemory.availableBytes(cgroups.flatMap(CgroupIsolator::memoryCgroup));
    }
}
