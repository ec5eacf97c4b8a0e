package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
 * @param writer the definition that mounts it, for the rule of {@link io.moorage.api.volume.VolumeWriters}. Since 0.6.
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
     * @param further the remaining rules, if there are any. Since 0.6.
     */
    @Experimental
    public record Placement(
            String workload,
            OfferConstraints constraints,
            List<String> distinct,

            @Compatible("Without it, a move obeys only the other rules.")
            Optional<Rules> further) {
        public Placement {
            distinct = List.copyOf(distinct);
            further = Objects.requireNonNullElse(further, Optional.<Rules>empty())
                    .filter(rules -> !rules.equals(Rules.NONE));
        }

        public Placement(String workload, OfferConstraints constraints, List<String> distinct) {
            this(workload, constraints, distinct, Optional.empty());
        }

        /** Returns the further rules, which may be none. */
        public Rules rules() {
            return further.orElse(Rules.NONE);
        }
    }

    /**
     * The placement rules that no condition on a single agent's attributes expresses.
     *
     * @param excluded the agents that the scheduler has ruled out
     * @param perValueMax for some attributes, how many of the workload's tasks may share a value
     * @param same the attributes in which the agents of all its tasks must agree
     * @param balanced the attributes over whose values its tasks are spread evenly, each with the number of values, or 0 for all
     * @since 0.6
     */
    @Experimental(since = "0.6")
    @Compatible("Only in a field that an older peer ignores.")
    public record Rules(
            List<AgentId> excluded,
            SortedMap<String, Integer> perValueMax,
            List<String> same,
            SortedMap<String, Integer> balanced) {
        public static final int EXCLUDED_MAX = 64;
        public static final Rules NONE = new Rules(List.of(), new TreeMap<>(), List.of(), new TreeMap<>());

        public Rules {
            excluded = List.copyOf(excluded);
            perValueMax = Collections.unmodifiableSortedMap(new TreeMap<>(perValueMax));
            same = List.copyOf(same);
            balanced = Collections.unmodifiableSortedMap(new TreeMap<>(balanced));
        }

        /** Returns a copy that excludes the first {@link #EXCLUDED_MAX} of these agents instead. */
        public Rules excluding(Collection<AgentId> agents) {
            var first = agents.stream()
                    .sorted(Comparator.comparing(AgentId::value))
                    .limit(EXCLUDED_MAX)
                    .toList();
            return new Rules(first, perValueMax, same, balanced);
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
