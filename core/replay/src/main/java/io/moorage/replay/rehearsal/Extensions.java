package io.moorage.replay.rehearsal;

import io.moorage.api.Resources;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.codec.DiskFiles;
import io.moorage.plugin.reclaim.PeakEstimator;
import io.moorage.plugin.reclaim.PressureController;
import io.moorage.replay.cluster.ReplayAgent;
import io.moorage.replay.cluster.ReplayException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The plugins of one replay. A master or an agent would fall back to its defaults if one failed; a replay ends instead. */
final class Extensions implements AutoCloseable {
    private final Scenario scenario;
    private final List<AgentExtension> opened = new ArrayList<>();
    private final List<Path> directories = new ArrayList<>();

    Extensions(Scenario scenario) {
        this.scenario = scenario;
    }

    Optional<SnapshotAllocator> allocator() {
        return scenario.allocator
                .map(instances -> call("allocator", instances::get))
                .map(plugin -> snapshot -> {
                    var plan = call("allocator", () -> List.copyOf(plugin.plan(snapshot)));
                    PlanDraft.mistakes(snapshot, plan).stream().findFirst().ifPresent(mistake -> {
                        throw new ReplayException("The allocator made an invalid plan: %s.".formatted(mistake));
                    });
                    return plan;
                });
    }

    /** Turns reclaim on, with the shipped plugin for whatever the scenario does not replace. */
    void reclaim(ReplayAgent agent) {
        var own = call("plugin", scenario.agentExtensions);
        own.forEach(this::open);
        var estimator = first(own, ResourceEstimator.class).orElseGet(PeakEstimator::new);
        var controller = first(own, QosController.class).orElseGet(PressureController::new);
        agent.reclaim(
                sample -> checked(
                        call("estimator", () -> Objects.requireNonNull(estimator.estimate(sample))),
                        sample.requested()),
                (sample, reclaimed) ->
                        call("QoS controller", () -> List.copyOf(controller.evictions(sample, reclaimed))));
    }

    private static Resources checked(Resources estimate, Resources requested) {
        var max = Resources.of(requested.units(Resources.CPUS), requested.units(Resources.MEM), 0);
        if (!max.contains(estimate)) {
            throw new ReplayException(
                    "The estimator returned '%s', which is not within the requested '%s'.".formatted(estimate, max));
        }
        return estimate;
    }

    private void open(AgentExtension extension) {
        try {
            directories.add(Files.createTempDirectory("moor-rehearse-"));
        } catch (IOException e) {
            throw new ReplayException("Cannot create the plugin's state directory: " + e, e);
        }
        call("plugin", () -> {
            extension.open(new ExtensionContext(directories.getLast().toString()));
            return opened.add(extension);
        });
    }

    private static <T> Optional<T> first(List<AgentExtension> extensions, Class<T> type) {
        return extensions.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    private static <T> T call(String kind, Supplier<T> code) {
        try {
            return code.get();
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            var place = Stream.of(e.getStackTrace())
                    .filter(frame -> frame.getModuleName() == null)
                    .findFirst();
            throw new ReplayException(
                    "The %s threw %s%s."
                            .formatted(
                                    kind, e, place.map(frame -> " at " + frame).orElse("")),
                    e);
        }
    }

    @Override
    public void close() {
        try {
            for (var extension : opened) {
                call("plugin", () -> {
                    extension.close();
                    return extension;
                });
            }
            for (var directory : directories) {
                DiskFiles.deleteTree(directory);
            }
        } catch (IOException e) {
            throw new ReplayException("Cannot delete the plugin's state directory: " + e, e);
        }
    }
}
