package io.moorage.agent.runtime.isolation;

import io.moorage.agent.keeper.KeeperProcess;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.RevocableContainers;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limitation;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives every container cgroups of its own: they bound its memory, processes and share of the processors, tell when memory ran
 * out, and find each of its processes, whatever session or parent it took. To be asked last, when all limits are known. Where
 * the host gives no cgroups it does nothing, and {@link #shortfall} says so.
 *
 * <p>A task with {@code MOORAGE_MEMORY_MONITOR=true} sees its own memory cgroup, read-only, if the agent is root. At
 * its limit, the kernel kills one process, where cgroup v2 would otherwise kill all of them.
 */
public final class CgroupIsolator implements Isolator, IsolatorChain.KillCounter, IsolatorChain.MemoryView {
    private static final Logger LOG = LoggerFactory.getLogger(CgroupIsolator.class);
    private static final Duration KILLING_MAX = Duration.ofSeconds(1);
    private static final Duration PASS_PAUSE = Duration.ofMillis(1);

    private final Optional<Cgroups> cgroups;
    private final String shortfall;

    CgroupIsolator(CgroupSearch.Result found) {
        switch (found) {
            case CgroupSearch.Found it -> {
                cgroups = Optional.of(it.cgroups());
                shortfall = it.cgroups().missing().isEmpty() ? "" : missing(it.cgroups());
            }
            case CgroupSearch.Absent it -> {
                cgroups = Optional.empty();
                shortfall = it.sentence();
            }
        }
    }

    /**
     * Looks what the host has.
     *
     * @param stateDirectory of the agent, absolute; its cgroups are named after it, and where they are is remembered in it
     */
    public static CgroupIsolator detect(Path stateDirectory) {
        return detect(stateDirectory, Optional.empty());
    }

    /** Detects the cgroups for an agent whose keeper may still be running in the cgroup of a previous run. */
    public static CgroupIsolator detect(Path stateDirectory, Path keeperDirectory) {
        return detect(stateDirectory, KeeperProcess.running(keeperDirectory));
    }

    private static CgroupIsolator detect(Path stateDirectory, Optional<ProcessHandle> keeper) {
        var detected = new CgroupIsolator(new CgroupSearch(stateDirectory).find(keeper));
        if (!detected.shortfall.isEmpty()) {
            LOG.warn(detected.shortfall);
        }
        return detected;
    }

    /** Ends what is left in the cgroups of an agent that has stopped for good, and removes them. */
    public static void removeLeft(Path stateDirectory) {
        var left = new CgroupIsolator(new CgroupSearch(stateDirectory).existing());
        left.remove(left.containers());
        left.close();
    }

    private static String missing(Cgroups cgroups) {
        return "Limits are not enforced for cgroup controllers %s: they are not available to the agent on this host. Enable or delegate them; see docs/operate/agents.md."
                .formatted(cgroups.missing());
    }

    @Override
    public String name() {
        return "cgroup";
    }

    /** What is not enforced on this host, and what to do; empty if everything is. */
    public String shortfall() {
        return shortfall;
    }

    /** Whether processes are held together by cgroups here. */
    public boolean holds() {
        return cgroups.isPresent();
    }

    /** Returns why revocable process tasks cannot be limited to idle CPU and to their memory, with the fix. */
    public Optional<String> idleProblem() {
        return Stream.of("cpu", "memory")
                .filter(controller -> cgroups.flatMap(it -> it.base(controller)).isEmpty())
                .findFirst()
                .map(
                        "The agent cannot use the cgroup controller '%s'. Run it as root or delegate the controller; see docs/operate/agents.md."
                                ::formatted);
    }

    /** Returns why revocable process tasks do not yield to Docker containers, and the fix, as part of a sentence. */
    public Optional<String> idleProblemBesideDocker() {
        return cgroups.flatMap(Cgroups::idle).flatMap(IdleParent::notAtTop);
    }

    @Override
    public boolean killedForOthers(ContainerId containerId) {
        return cgroups.filter(it -> it.outOfMemoryKills(containerId) > 0 && !it.reachedMemoryLimit(containerId))
                .isPresent();
    }

    /** Returns the memory cgroup that holds the process tasks. */
    public Optional<Path> memoryCgroup() {
        return cgroups.flatMap(it -> it.base("memory"));
    }

    @Override
    public void recover(List<ContainerConfig> known) {
        var unknown = containers();
        known.forEach(config -> unknown.remove(config.containerId()));
        for (var containerId : unknown) {
            LOG.info("Removing the processes and cgroups of orphaned container '{}'.", containerId.value());
        }
        remove(unknown);
    }

    private void remove(Set<ContainerId> containers) {
        for (var containerId : containers) {
            destroy(containerId);
            cleanup(containerId);
        }
    }

    private Set<ContainerId> containers() {
        try {
            return cgroups.isEmpty()
                    ? new HashSet<>()
                    : new HashSet<>(cgroups.get().containers());
        } catch (IOException e) {
            LOG.warn("Cannot scan for cgroups of previous containers: {}.", e.toString());
            return new HashSet<>();
        }
    }

    @Override
    public Preparation prepare(Launch launch) {
        var config = launch.config();
        var limits = launch.limits();
        boolean revocable = RevocableContainers.includes(config);
        if (cgroups.isEmpty()) {
            return Preparation.Isolation.execPrefix(
                    revocable ? EntryScript.revocablePrefix(List.of(), config.environment(), true) : List.of(), limits);
        }
        var containerId = config.containerId();
        var idle = cgroups.get().idle();
        try {
            create(cgroups.get(), config, limits);
            if (monitorsOwnMemory(config)) {
                cgroups.get().killSingleProcesses(containerId);
            }
        } catch (IOException e) {
            cleanup(containerId);
            return new Preparation.Refused(
                    "Cannot start container '%s': failed to create cgroups (%s). Check that cgroupfs is writable and not full."
                            .formatted(containerId.value(), e));
        }
        var entrances = cgroups.get().entrances(containerId);
        return Preparation.Isolation.execPrefix(
                revocable
                        ? EntryScript.revocablePrefix(entrances, config.environment(), idle.isEmpty())
                        : EntryScript.prefix(entrances, config.environment()),
                limits);
    }

    private static void create(Cgroups cgroups, ContainerConfig config, Limits limits) throws IOException {
        if (RevocableContainers.includes(config) && cgroups.idle().isPresent()) {
            cgroups.requireBase();
            cgroups.idle().get().add(config.containerId());
        }
        cgroups.create(config.containerId(), limits);
    }

    private static boolean monitorsOwnMemory(ContainerConfig config) {
        return "true".equals(config.task().command().environment().get("MOORAGE_MEMORY_MONITOR"));
    }

    @Override
    public Optional<Mount> memoryView(ContainerConfig config, Limits limits) throws IOException {
        if (!monitorsOwnMemory(config) || memoryCgroup().isEmpty()) {
            return Optional.empty();
        }
        create(cgroups.orElseThrow(), config, limits);
        return Optional.of(cgroups.orElseThrow().memoryView(config.containerId()));
    }

    @Override
    public Optional<List<Long>> processes(ContainerId containerId) {
        try {
            return cgroups.isEmpty() || startedWithout(cgroups.get(), containerId)
                    ? Optional.empty()
                    : Optional.of(cgroups.get().processes(containerId).stream()
                            .map(ProcessHandle::pid)
                            .toList());
        } catch (IOException e) {
            LOG.debug("Cannot list the processes of container '{}'.", containerId.value(), e);
            return Optional.empty();
        }
    }

    /** Whether the container is from a run of the agent that had no cgroups. */
    private static boolean startedWithout(Cgroups cgroups, ContainerId containerId) {
        return cgroups.entrances(containerId).stream().noneMatch(Files::exists);
    }

    @Override
    public boolean destroy(ContainerId containerId) {
        if (cgroups.isPresent() && cgroups.get().isEmpty(containerId)) {
            return true;
        }
        if (cgroups.isEmpty() || startedWithout(cgroups.get(), containerId)) {
            return false;
        }
        var killing = cgroups.get().killing(containerId);
        long until = System.nanoTime() + KILLING_MAX.toNanos();
        while (!killing.pass()) {
            if (System.nanoTime() - until > 0) {
                LOG.warn("Container '{}' still has processes after SIGKILL.", containerId.value());
                return false;
            }
            LockSupport.parkNanos(PASS_PAUSE.toNanos());
        }
        return true;
    }

    @Override
    public Optional<Limitation> limitation(ContainerId containerId) {
        return cgroups.filter(present -> present.outOfMemoryKills(containerId) > 0)
                .map(present -> new Limitation(
                        new ExitStatus.OutOfMemory(),
                        "Killed by the kernel for exceeding the memory limit. Increase 'mem' or reduce memory usage."));
    }

    @Override
    public void cleanup(ContainerId containerId) {
        cgroups.ifPresent(present -> {
            try {
                present.remove(containerId);
            } catch (IOException e) {
                LOG.warn(
                        "Cannot remove the cgroups of container '{}': {}. Will retry when the agent restarts.",
                        containerId.value(),
                        e.toString());
            }
        });
    }

    /** What is left empty is not left behind. */
    @Override
    public void close() {
        cgroups.ifPresent(Cgroups::removeIfEmpty);
    }

    @Override
    public void grow(ContainerId containerId, Limits limits) {
        try {
            if (cgroups.isPresent()) {
                cgroups.get().grow(containerId, limits);
            }
        } catch (IOException e) {
            LOG.warn("Cannot raise the limits of container '{}': {}.", containerId.value(), e.toString());
        }
    }
}
