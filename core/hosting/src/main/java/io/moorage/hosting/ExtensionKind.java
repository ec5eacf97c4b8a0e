package io.moorage.hosting;

import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.PreparationStep;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.api.resource.ResourceType;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.secret.SecretStore;
import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.util.Set;

/** The groups of extension points that are loaded together. */
public enum ExtensionKind {
    SCHEDULER,
    ALLOCATOR,
    SECRET_STORE,
    NODE_PROVIDER,
    OBJECT_STORE,
    /** Runtimes, isolators, resource types, resource estimators and QoS controllers. */
    AGENT;

    /** The setting that limits the heap of a scheduler's process. The master reads it, so no plugin declares it. */
    public static final String MAX_HEAP = "max-heap";

    /** Returns the kinds that a zip holds, at least one, without running any of its code. */
    public static Set<ExtensionKind> in(PluginZip zip) throws IOException, PluginRefusedException {
        return inspect(zip, ExtensionIndex::kinds);
    }

    /** Returns whether a zip certainly has no isolator or resource type, without running any of its code. */
    public static boolean onlyReclaims(PluginZip zip) {
        try {
            return inspect(zip, ExtensionIndex::onlyReclaims);
        } catch (IOException | PluginRefusedException unknown) {
            return false;
        }
    }

    private interface Inspection<T> {
        T of(ExtensionIndex index) throws PluginRefusedException;
    }

    private static <T> T inspect(PluginZip zip, Inspection<T> inspection) throws IOException, PluginRefusedException {
        return ZipUnpacking.inspect(zip.file(), folder -> {
            try (var pf4j = new SoloPf4j(folder)) {
                return inspection.of(pf4j.index());
            }
        });
    }

    static boolean isolates(Class<?> type) {
        return Containerizer.class.isAssignableFrom(type)
                || Isolator.class.isAssignableFrom(type)
                || PreparationStep.class.isAssignableFrom(type)
                || ResourceType.class.isAssignableFrom(type);
    }

    boolean includes(Class<?> type) {
        return switch (this) {
            case SCHEDULER -> SchedulerFactory.class.isAssignableFrom(type);
            case ALLOCATOR -> SnapshotAllocator.class.isAssignableFrom(type);
            case SECRET_STORE -> SecretStore.class.isAssignableFrom(type);
            case NODE_PROVIDER -> NodeProvider.class.isAssignableFrom(type);
            case OBJECT_STORE -> ObjectStore.class.isAssignableFrom(type);
            case AGENT ->
                isolates(type)
                        || ResourceEstimator.class.isAssignableFrom(type)
                        || QosController.class.isAssignableFrom(type);
        };
    }

    String extensionPoints() {
        return switch (this) {
            case SCHEDULER -> "SchedulerFactory";
            case ALLOCATOR -> "SnapshotAllocator";
            case SECRET_STORE -> "SecretStore";
            case NODE_PROVIDER -> "NodeProvider";
            case OBJECT_STORE -> "ObjectStore";
            case AGENT -> "Containerizer, Isolator, ResourceType, ResourceEstimator or QosController";
        };
    }

    /** Tells an operator where a zip of this kind belongs. */
    String advice() {
        return switch (this) {
            case SCHEDULER -> "It holds a scheduler: run 'moor plugin install FILE' on the master's host.";
            case ALLOCATOR ->
                "It holds an allocator: set plugin.kind=allocator in plugin.properties, and start the master with --allocator ID.";
            case SECRET_STORE ->
                "It holds a secret store: put it in 'secret-stores' in each master's data directory, and restart the masters.";
            case NODE_PROVIDER -> "It holds a node provider: run 'moor plugin install FILE' on each master's host.";
            case OBJECT_STORE -> "It holds an object store: run 'moor plugin install FILE' on each master's host.";
            case AGENT -> "It holds agent extensions: run 'moor plugin install FILE' on each agent's host.";
        };
    }
}
