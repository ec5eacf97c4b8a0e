package io.moorage.agent.runtime;

import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limitation;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The isolators of a runtime as one: asked in order, their contributions joined, and what one throws kept from the others. */
public final class IsolatorChain {
    private static final Logger LOG = LoggerFactory.getLogger(IsolatorChain.class);

    /** An isolator that sees the kernel's out-of-memory kills. */
    public interface KillCounter {
        /** Returns whether the kernel killed a process of the container although the container was within its limit. */
        boolean killedForOthers(ContainerId containerId);
    }

    /** An isolator that can show a process task its own memory limit and usage. */
    public interface MemoryView {
        /** Returns the mount for a container that asks for it. Its source must exist before {@link Isolator#prepare}. */
        Optional<Mount> memoryView(ContainerConfig config, Limits limits) throws IOException;
    }

    private final List<Isolator> inOrder;

    public IsolatorChain(List<Isolator> inOrder) {
        this.inOrder = List.copyOf(inOrder);
    }

    public void recover(List<ContainerConfig> known) {
        each("recover", isolator -> isolator.recover(known));
    }

    /** All contributions together, or the first refusal. */
    public Preparation prepare(ContainerConfig config, Limits limits) {
        var combined = Isolation.none(limits);
        for (var isolator : inOrder) {
            switch (prepare(isolator, config, combined.limits())) {
                case Isolation isolation -> combined = combined.plus(isolation);
                case Preparation.Refused refused -> {
                    return refused;
                }
            }
        }
        return combined;
    }

    private static Preparation prepare(Isolator isolator, ContainerConfig config, Limits limits) {
        try {
            return isolator.prepare(new Launch(config, limits, OptionalInt.empty(), Map.of(), List.of()));
        } catch (RuntimeException e) {
            LOG.error(
                    "Isolator '{}' failed for container '{}'.",
                    isolator.name(),
                    config.containerId().value(),
                    e);
            return new Preparation.Refused(
                    "Cannot start container '%s': isolator '%s' failed with %s. This is a bug in the isolator."
                            .formatted(config.containerId().value(), isolator.name(), e));
        }
    }

    public void isolate(ContainerId containerId, long pid) {
        each("isolate", isolator -> isolator.isolate(containerId, pid));
    }

    public void grow(ContainerId containerId, Limits limits) {
        each("grow", isolator -> isolator.grow(containerId, limits));
    }

    /** Returns the container's pids from the first isolator that tracks them. */
    public Optional<List<Long>> processes(ContainerId containerId) {
        var found = new ArrayList<List<Long>>(1);
        each("processes", isolator -> isolator.processes(containerId).ifPresent(found::add));
        return found.stream().findFirst();
    }

    /** Whether one of them is certain that no process is left. */
    public boolean destroy(ContainerId containerId) {
        var certain = new boolean[1];
        each("destroy", isolator -> certain[0] |= isolator.destroy(containerId));
        return certain[0];
    }

    public Optional<Limitation> limitation(ContainerId containerId) {
        var found = new ArrayList<Limitation>(1);
        each("limitation", isolator -> isolator.limitation(containerId).ifPresent(found::add));
        return found.stream().findFirst();
    }

    public boolean killedForOthers(ContainerId containerId) {
        return inOrder.stream()
                .anyMatch(isolator -> isolator instanceof KillCounter cgroups && cgroups.killedForOthers(containerId));
    }

    public Optional<Mount> memoryView(ContainerConfig config, Limits limits) throws IOException {
        for (var isolator : inOrder) {
            if (isolator instanceof MemoryView cgroups) {
                return cgroups.memoryView(config, limits);
            }
        }
        return Optional.empty();
    }

    public void cleanup(ContainerId containerId) {
        each("cleanup", isolator -> isolator.cleanup(containerId));
    }

    public void close() {
        each("close", Isolator::close);
    }

    private void each(String order, Consumer<Isolator> method) {
        for (var isolator : inOrder) {
            try {
                method.accept(isolator);
            } catch (RuntimeException e) {
                LOG.error("Isolator '{}' failed in {}().", isolator.name(), order, e);
            }
        }
    }
}
