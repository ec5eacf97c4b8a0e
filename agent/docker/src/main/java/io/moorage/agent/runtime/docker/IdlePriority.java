package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.agent.runtime.RevocableContainers;
import io.moorage.agent.runtime.isolation.DockerIdleParent;
import io.moorage.agent.runtime.isolation.DockerIdleParent.OutOfMemoryCounts;
import io.moorage.agent.runtime.isolation.IdleProcesses;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Limits;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Gives revocable Docker containers only idle CPU and makes them the kernel's first victims. Blocks; thread-safe.
 *
 * <p>A kill by the kernel does not count as an eviction if the agent was down, or if another container ran out at its
 * own limit meanwhile, because the cause is then unknown.
 */
final class IdlePriority {
    private static final int SHARES_MIN = 2;
    private static final int KILLED = 128 + EngineWork.SIGKILL;

    private final DockerEngine engine;
    private final DockerIdleParent parent;
    private final Map<ContainerId, OutOfMemoryCounts> atStart = new ConcurrentHashMap<>();

    IdlePriority(DockerEngine engine, String owner) {
        this.engine = engine;
        parent = new DockerIdleParent(owner);
    }

    /** Returns why the containers cannot have an idle parent, and the fix, as part of a sentence. */
    Optional<String> problem() throws EngineUnavailableException {
        var own = parent.problem();
        return own.isPresent() ? own : problem(engine.info(), engine.local(), System.getProperty("os.version"));
    }

    static Optional<String> problem(JsonNode info, boolean local, String kernel) {
        if (info.isMissingNode()) {
            return Optional.of("the engine denies the request '/info'. Allow that request");
        }
        if (!local || !info.path("KernelVersion").asText().equals(kernel)) {
            return Optional.of("the engine may be on another host. Use its Unix socket on the agent's host");
        }
        return info.path("SecurityOptions").toString().contains("name=rootless")
                ? Optional.of("the engine is rootless. Use an engine that runs as root")
                : Optional.empty();
    }

    /** Overrides the settings of a revocable container, including those from its Docker parameters. */
    void apply(ContainerConfig container, HostConfig host) throws IOException, EngineUnavailableException {
        if (!RevocableContainers.includes(container)) {
            return;
        }
        host.withOomScoreAdj(RevocableContainers.OOM_SCORE_ADJ).withOomKillDisable(null);
        if (problem().isPresent()) {
            host.withCgroupParent(null).withCpuShares(SHARES_MIN);
            return;
        }
        host.withCgroupParent(
                parent.create(engine.info().path("CgroupDriver").asText().equals("systemd")));
        watch(container);
    }

    /** Returns the limits to set on a running container, whose weight stays minimal unless its parent is idle. */
    Limits restrict(ContainerConfig container, Limits limits) throws EngineUnavailableException {
        return RevocableContainers.includes(container) && problem().isPresent()
                ? limits.tightened(new Limits(OptionalLong.of(SHARES_MIN), OptionalLong.empty(), OptionalLong.empty()))
                : limits;
    }

    /** Notes the kernel's counters when a container starts or is adopted. */
    void watch(ContainerConfig container) {
        if (RevocableContainers.includes(container)) {
            atStart.put(container.containerId(), parent.outOfMemoryCounts());
        }
    }

    /** Returns whether the kernel killed a revocable container that was within its own limit. Call once per container. */
    boolean evictedByKernel(ContainerId containerId, EngineState.Ended ended) {
        var before = atStart.remove(containerId);
        return before != null && evictedByKernel(ended, before, parent.outOfMemoryCounts());
    }

    /** The container's own counters are gone. In version 1 the engine is not notified when the whole host runs out. */
    static boolean evictedByKernel(EngineState.Ended ended, OutOfMemoryCounts before, OutOfMemoryCounts after) {
        boolean atOwnLimit =
                after.atOwnLimit().isPresent() ? !after.atOwnLimit().equals(before.atOwnLimit()) : ended.outOfMemory();
        return ended.code() == KILLED && after.kills() > before.kills() && !atOwnLimit;
    }

    void forget(ContainerId containerId) {
        atStart.remove(containerId);
    }

    /** Kills a container and frees its memory at once, if it is revocable. */
    void release(long pid) {
        if (parent.contains(pid)) {
            IdleProcesses.kill(ProcessHandle.of(pid).stream()
                    .flatMap(first -> Stream.concat(Stream.of(first), first.descendants()))
                    .map(ProcessHandle::pid)
                    .toList());
        }
    }

    void close() {
        parent.removeIfEmpty();
    }
}
