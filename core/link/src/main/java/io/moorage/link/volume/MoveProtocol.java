package io.moorage.link.volume;

import java.time.Duration;
import java.util.Locale;

/**
 * The messages between the two agents of a move, each of which has a WebSocket to the leader. The first byte is the type. Agents
 * limit their unacknowledged data, so that all three processes can always read, and notice a dead peer while a disk is slow.
 */
public final class MoveProtocol {
    public static final String PATH = "/moorage/v1/agent/volume-move";

    /** Bytes for the other agent. */
    public static final byte DATA = 1;

    /** The other agent has consumed one DATA message. */
    public static final byte ACK = 2;

    /** From the leader: both agents are connected. */
    public static final byte PAIRED = 3;

    /** Between an agent and the leader, in both directions. */
    public static final byte HEARTBEAT = 4;

    /** The last message, with a cause in UTF-8. */
    public static final byte ERROR = 5;

    public static final int PAYLOAD_BYTES_MAX = 128 << 10;

    /** The limit of unacknowledged DATA messages in one direction. */
    public static final int WINDOW = 16;

    public static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    /** A peer that is silent for more heartbeat intervals counts as dead. */
    public static final int SILENT_INTERVALS_MAX = 20;

    /** An agent's part in a move. */
    public enum Side {
        SOURCE,
        TARGET;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private MoveProtocol() {}
}
