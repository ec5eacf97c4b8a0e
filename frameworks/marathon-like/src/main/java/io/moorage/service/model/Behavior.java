package io.moorage.service.model;

/**
 * The settings of a service that no syntax has a field for. Each reader sets those that its users expect.
 *
 * @param pinsImages whether all instances of a version run the image that its tag named first
 * @param keepsImageData whether a task continues with the data that its predecessor left in the volumes that its image declares
 * @param undeclaredPorts whether the service's name also leads to the undeclared ports of its bridged containers
 * @param stopsWhenCutOff whether an agent that is cut off kills a single instance before its replacement starts
 * @param permanentServicePorts whether every port has a service port, and keeps it when an update names none
 * @param scalingLocks whether a deployment that only changes the count blocks other changes
 * @param anyChangeRestarts whether a change of routes or of the rules for updates replaces the instances too
 * @param alwaysAwaitsHealth whether {@link Rollout#minHealthySeconds} also applies where no instance is replaced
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
        boolean alwaysAwaitsHealth) {

    /** Returns the behavior that the format {@code moorage: 1} documents. */
    public static Behavior standard(AddressVariables variables) {
        return new Behavior(variables, true, true, true, true, false, false, false, false);
    }

    static Behavior marathon(AddressVariables variables) {
        return new Behavior(variables, false, false, false, false, true, true, true, true);
    }
}
