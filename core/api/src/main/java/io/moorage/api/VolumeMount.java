package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A task's use of a named volume of its role. The first launch creates the volume on that task's agent. Later launches
 * must use the agent that holds it.
 *
 * @param path relative to the sandbox, or absolute
 * @param sizeMib the size of a new volume, to which a smaller one grows; 0 if the volume must already exist
 * @param settings replace the volume's settings if present; the defaults do not replace those of another workload's task
 * @param placement what the master must respect when it chooses another agent for the volume
 * @param binding set by the master; a scheduler's value is ignored
 * @param writer the definition that mounts it, for the rule of {@link VolumeWriters}. Since 0.6.
 */
@Experimental
public record VolumeMount(
        String name,
        String path,
        boolean readOnly,
        long sizeMib,
        Optional<VolumeSettings> settings,
        Placement placement,
        Optional<Binding> binding,

        @Compatible("Without it, the master finds the writer by the placement's workload.")
        Optional<VolumeWriter> writer) {
    public static final int PER_TASK_MAX = 32;
    public static final long SIZE_MIB_MAX = 1L << 30;
    public static final String NAME_RULE =
            "up to 100 letters, digits, '_', '.' and '-', starting with a letter or digit";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,99}");

    public VolumeMount {
        writer = Objects.requireNonNullElse(writer, Optional.empty());
    }

    /** Creates a mount whose writer is the placement's workload. */
    public VolumeMount(
            String name,
            String path,
            boolean readOnly,
            long sizeMib,
            Optional<VolumeSettings> settings,
            Placement placement,
            Optional<Binding> binding) {
        this(name, path, readOnly, sizeMib, settings, placement, binding, Optional.empty());
    }

    /**
     * Where a workload can run.
     *
     * @param workload the workload's ID within its framework
     * @param constraints as in {@code AgentChoice}
     * @param distinct the attributes, or {@code hostname}, in which the agents of the workload's tasks must differ
     */
    @Experimental
    public record Placement(String workload, OfferConstraints constraints, List<String> distinct) {
        public Placement {
            distinct = List.copyOf(distinct);
        }
    }

    /** The one copy of a volume that the task may use. */
    @Experimental
    public record Binding(String volumeId, long generation) {}

    /** Returns a writable mount for a workload that can run anywhere. */
    public static VolumeMount of(String workload, String name, String path, long sizeMib) {
        return new VolumeMount(
                name,
                path,
                false,
                sizeMib,
                Optional.empty(),
                new Placement(workload, OfferConstraints.NONE, List.of()),
                Optional.empty());
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    public VolumeMount with(VolumeSettings other) {
        return new VolumeMount(name, path, readOnly, sizeMib, Optional.of(other), placement, binding, writer);
    }

    public VolumeMount with(Binding other) {
        return new VolumeMount(name, path, readOnly, sizeMib, settings, placement, Optional.of(other), writer);
    }
}
