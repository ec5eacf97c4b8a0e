package io.moorage.service.model;

import java.util.List;
import java.util.Map;

/**
 * The settings of a service that no syntax has a field for. Each reader sets those that its users expect, or that a label asks for.
 *
 * @param pinsImages whether all instances of a version run the image that its tag named first
 * @param keepsImageData whether a task continues with the data that its predecessor left in the volumes that its image declares
 * @param undeclaredPorts whether the service's name also leads to the undeclared ports of its bridged containers
 * @param stopsWhenCutOff whether an agent that is cut off kills a single instance before its replacement starts
 * @param permanentServicePorts whether every port has a service port, and keeps it when an update names none
 * @param scalingLocks whether a deployment that only changes the count blocks other changes
 * @param anyChangeRestarts whether a change of routes or of the rules for updates replaces the instances too
 * @param alwaysAwaitsHealth whether {@link Rollout#minHealthySeconds} also applies where no instance is replaced
 * @param staysFinished whether an instance that exits with code 0 is not replaced
 * @param singleInstance whether every setting that could run a second instance is rejected
 * @param startedDependencies the IDs of the dependencies that need only be running
 * @param wording the words of the service's reports
 */
public record Behavior(
        AddressVariables variables,
        boolean pinsImages,
        boolean keepsImageData,
        boolean undeclaredPorts,
        boolean stopsWhenCutOff,
        boolean permanentServicePorts,
        boolean scalingLocks,
        boolean anyChangeRestarts,
        boolean alwaysAwaitsHealth,
        boolean staysFinished,
        boolean singleInstance,
        List<String> startedDependencies,
        Wording wording) {

    public static final String RESTART_LABEL = "MOORAGE_RESTART";
    public static final String SINGLE_INSTANCE_LABEL = "MARATHON_SINGLE_INSTANCE_APP";
    private static final String STARTED_DEPENDENCIES_LABEL = "MOORAGE_STARTED_DEPENDENCIES";

    /**
     * The words that the author of a definition knows.
     *
     * @param mesosDnsNames whether reports have the service's names in Mesos-DNS, which serves them in any case
     * @param stopOldFirst the setting with which an update stops the old instances first
     */
    public record Wording(boolean mesosDnsNames, String stopOldFirst) {
        private static final Wording STANDARD = new Wording(false, "'update: {keep: 0%}'");
        private static final Wording MARATHON = new Wording(true, "upgradeStrategy.minimumHealthCapacity to 0");
    }

    public Behavior {
        startedDependencies = List.copyOf(startedDependencies);
    }

    /** Returns the behavior that the format {@code moorage: 1} documents. */
    public static Behavior standard(AddressVariables variables, Map<String, String> labels) {
        return new Behavior(
                variables,
                true,
                true,
                true,
                true,
                false,
                false,
                false,
                false,
                staysFinished(labels),
                singleInstance(labels),
                startedDependencies(labels),
                Wording.STANDARD);
    }

    static Behavior marathon(AddressVariables variables, Map<String, String> labels) {
        return new Behavior(
                variables,
                false,
                false,
                false,
                false,
                true,
                true,
                true,
                true,
                staysFinished(labels),
                singleInstance(labels),
                startedDependencies(labels),
                Wording.MARATHON);
    }

    private static boolean staysFinished(Map<String, String> labels) {
        return "on-failure".equals(labels.get(RESTART_LABEL));
    }

    private static boolean singleInstance(Map<String, String> labels) {
        return "true".equals(labels.get(SINGLE_INSTANCE_LABEL));
    }

    private static List<String> startedDependencies(Map<String, String> labels) {
        var ids = labels.get(STARTED_DEPENDENCIES_LABEL);
        return ids == null ? List.of() : List.of(ids.split(",", -1));
    }
}
