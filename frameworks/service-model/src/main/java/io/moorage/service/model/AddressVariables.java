package io.moorage.service.model;

import java.util.Map;

/**
 * The variables that tell a task its address.
 *
 * @param host whether {@code HOST} is set
 * @param port the meaning of {@code PORT}
 * @param portList whether {@code PORTS} is set
 * @param eachPort whether each port has variables such as {@code PORT0} and {@code PORT_HTTP}
 */
public record AddressVariables(boolean host, Port port, boolean portList, boolean eachPort) {
    /** With the value false, an app keeps its image's HOST, PORT and PORTS. With true, it has HOST on every network. */
    public static final String LABEL = "MOORAGE_ADDRESS_VARIABLES";

    static final AddressVariables NONE = new AddressVariables(false, Port.NONE, false, false);
    static final AddressVariables ONLY_HOST = new AddressVariables(true, Port.NONE, false, false);

    /** The value of {@code PORT}, which is taken from the task's first port. */
    public enum Port {
        NONE,
        ON_HOST,
        LISTENING
    }

    /** Reads the variables of an app, given those that its syntax has by default. */
    public static AddressVariables ofApp(Map<String, String> labels, boolean host, Port port) {
        return "false".equals(labels.get(LABEL))
                ? new AddressVariables(false, Port.NONE, false, true)
                : new AddressVariables(host || "true".equals(labels.get(LABEL)), port, true, true);
    }

    /**
     * Reads the variables of one container of a service. It has those for each port, because the firewall finds published ports by them,
     * also while an update removes the containers.
     */
    public static AddressVariables ofContainer(Map<String, String> labels, boolean host) {
        return new AddressVariables(
                host || "true".equals(labels.get(LABEL)),
                "false".equals(labels.get(LABEL)) ? Port.NONE : Port.LISTENING,
                true,
                true);
    }
}
