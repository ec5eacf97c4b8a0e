package io.moorage.link;

import io.moorage.api.retry.BackoffPolicy;
import java.time.Duration;

/** The protocol's version and its bounds. */
public final class LinkProtocol {
    /** A master talks to agents of this version and the one before; the agent says its own in {@link ToMaster.Hello}. */
    public static final int VERSION = 1;

    public static final int VERSION_MIN = 1;

    /** One frame holds at most this; a larger one closes the link. */
    public static final int FRAME_BYTES_MAX = 16 * 1024 * 1024;

    /** How many bytes of a file one {@link ToMaster.FileContent} carries at most. */
    public static final int FILE_CHUNK_BYTES_MAX = 256 * 1024;

    /** More bytes than these go on a connection of their own, if both sides can. For fewer, its handshake would cost more. */
    public static final int TRANSFER_BYTES_MIN = 64 * 1024;

    /** Where an agent sends or receives a file, with a {@code ticket} parameter. */
    public static final String TRANSFER_PATH = "/moorage/v1/transfer";

    /** The path of the restic repository that a grant opens. */
    public static final String REPOSITORY_PATH = "/moorage/v1/store/snapshots/";

    /** Where an agent reads the store for its copy, and reports on that. */
    public static final String STORE_COPY_PATH = "/moorage/v1/store/copy";

    /** How many statuses one {@link ToMaster.StatusUpdates} carries at most. */
    public static final int UPDATES_MAX = 1_000;

    /** Characters of an agent's hostname, and of its address. */
    public static final int HOSTNAME_LENGTH_MAX = 255;

    /** The delay before an agent or a plugin host reconnects to a master. */
    public static final BackoffPolicy RECONNECT = BackoffPolicy.doubling(Duration.ofMillis(100), Duration.ofSeconds(5));

    /** The delay before an unacknowledged status update is sent again, as in Mesos. */
    public static final BackoffPolicy RESEND = BackoffPolicy.doubling(Duration.ofSeconds(10), Duration.ofMinutes(10));

    private LinkProtocol() {}
}
