package io.moorage.plugin.gce;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.api.services.compute.model.Instance;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.Machine.State;
import io.moorage.api.machine.ProviderContext;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The names and labels of instances, and their translation into machines. */
final class Instances {
    private static final String CLUSTER = "moorage-cluster";
    private static final String POOL = "moorage-pool";
    private static final String MACHINE = "moorage-machine";

    private Instances() {}

    /** Returns the name of a machine's instance. A zone has one instance of a name, which must start with a letter. */
    static String name(String machineId) {
        return Character.isLetter(machineId.charAt(0))
                ? machineId
                : "m-" + UUID.nameUUIDFromBytes(machineId.getBytes(UTF_8));
    }

    static Map<String, String> labels(ProviderContext context, String machineId) {
        return Map.of(CLUSTER, label(context.cluster()), POOL, label(context.pool()), MACHINE, machineId);
    }

    static String filter(ProviderContext context) {
        return "(labels.%s = \"%s\") (labels.%s = \"%s\")"
                .formatted(CLUSTER, label(context.cluster()), POOL, label(context.pool()));
    }

    /** Returns the machine, unless the instance belongs to another pool. A copy of an instance has its labels, but not its name. */
    static Optional<Machine> machine(ProviderContext context, Instance instance) {
        var labels = Objects.requireNonNullElse(instance.getLabels(), Map.<String, String>of());
        return Optional.ofNullable(labels.get(MACHINE))
                .filter(id -> Machine.isId(id) && name(id).equals(instance.getName()))
                .filter(id -> labels.entrySet().containsAll(labels(context, id).entrySet()))
                .map(id -> new Machine(
                        id, instance.getName(), state(instance), Objects.toString(instance.getStatusMessage(), "")));
    }

    static boolean isStopping(Instance instance) {
        return "STOPPING".equals(instance.getStatus()) || "DEPROVISIONING".equals(instance.getStatus());
    }

    /** A TERMINATED instance is only stopped, and its disk is billed until the pool deletes it. */
    private static State state(Instance instance) {
        return switch (String.valueOf(instance.getStatus())) {
            case "PENDING", "PROVISIONING", "STAGING" -> State.STARTING;
            case "PENDING_STOP", "STOPPING", "STOPPED", "SUSPENDING", "SUSPENDED", "DEPROVISIONING", "TERMINATED" ->
                State.INTERRUPTED;
            default -> State.RUNNING;
        };
    }

    /** Hashes text that a label cannot hold. */
    private static String label(String text) {
        return text.matches("[a-z0-9_-]{1,63}")
                ? text
                : UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }
}
