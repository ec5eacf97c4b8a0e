package io.moorage.protocol;

/** What a master does with a request while another master leads. */
public enum StandbyMode {
    /** Handles it itself. */
    LOCAL,
    /** Responds with 307 and the leader's address, as Mesos does. */
    REDIRECT,
    /** Relays it to the leader. */
    FORWARD,
    /** Relays a WebSocket to the leader. */
    TUNNEL,
    /** Answers from its copy of the state if that is current, and otherwise forwards. */
    COPY;

    static StandbyMode defaultFor(Permission permission) {
        return switch (permission.scheme()) {
            case NONE -> LOCAL;
            case NATIVE -> FORWARD;
            case MESOS -> REDIRECT;
        };
    }
}
