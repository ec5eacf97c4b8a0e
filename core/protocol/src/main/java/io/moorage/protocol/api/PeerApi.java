package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.MASTER;

import io.moorage.protocol.Content;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import java.util.List;
import java.util.Optional;

/** The operations that masters use among themselves. */
public final class PeerApi {
    public static final Operation<Empty, Peer> GET_PEER = Operation.get(
                    "/peer/cluster", MASTER, "Get a master's view of the membership")
            .returns(Peer.class);

    public static final Operation<Empty, Void> GET_PEER_USAGE = Operation.get(
                    "/peer/usage", MASTER, "List the files of the usage history, or download one")
            .with(Parameter.text("block", "A file name."))
            .returns(200, "One name per line, or the file.", media("text/plain"), media("application/zip"));

    public static final Operation<Empty, Void> GET_PEER_HISTORY = Operation.get(
                    "/peer/history", MASTER, "Download new records of the task history")
            .with(
                    Parameter.integer("database", "The ID of this master's history, if known."),
                    Parameter.integer("after", "The last position that the caller has of it."),
                    Parameter.integer("receiver", "The ID of the caller's history."))
            .or(404, "This master is alone.")
            .returns(media("application/cbor"));

    public static final Operation<Empty, Void> GET_PEER_UNWRITTEN_HISTORY = Operation.get(
                    "/peer/history/unwritten", MASTER, "Download the records that a master cannot write to its history")
            .with(
                    Parameter.integer("database", "The ID of this master's unwritten records, if known."),
                    Parameter.integer("after", "The last position that the caller has stored of them."),
                    Parameter.integer("receiver", "The ID of the caller's history."))
            .or(404, "This master is alone.")
            .returns(media("application/cbor"));

    public static final Operation<Empty, PeerPosition> GET_PEER_POSITION = Operation.get(
                    "/peer/position", MASTER, "Get the leader's position in its stream of changes")
            .needs(DECISIONS)
            .returns(PeerPosition.class);

    public static final Operation<Empty, Void> CONNECT_GRID = Operation.get(
                    "/peer/grid", MASTER, "Open a tunnel to the grid")
            .with(Parameter.text("from", "").required())
            .returns(101, "A TCP tunnel.");

    public static final Operation<Empty, Void> LIST_PEER_KEYS = Operation.get(
                    "/peer/keys", MASTER, "List a master's encryption keys for secrets")
            .returns(schema("KeyIds"));

    public static final Operation<Void, Void> IMPORT_PEER_KEY = Operation.put(
                    "/peer/keys", MASTER, "Send an encryption key to a master")
            .accepts(media("text/plain"))
            .returns(Content.of(Empty.class));

    public static final Operation<Empty, Void> LIST_PEER_STORE_KEYS = Operation.get(
                    "/peer/store-keys", MASTER, "List a master's encryption keys for the store")
            .returns(schema("KeyIds"));

    public static final Operation<Void, Void> IMPORT_PEER_STORE_KEY = Operation.put(
                    "/peer/store-keys", MASTER, "Send an encryption key for the store to a master")
            .accepts(media("text/plain"))
            .returns(Content.of(Empty.class));

    public static final Operation<Empty, Void> DOWNLOAD_PLUGIN = Operation.get(
                    "/peer/plugins/{sha256}", MASTER, "Download a plugin")
            .or(404, "This master lacks the zip.")
            .returns(media("application/zip"));

    public static final Operation<Empty, Void> PROBE_PLUGIN = Operation.get(
                    "/peer/plugins/{sha256}/present", MASTER, "Check whether a master has a plugin")
            .or(404, "This master lacks the zip.")
            .returns(200, "This master has the zip.");

    public static final Operation<Empty, PeerDisk> GET_PEER_DISK = Operation.get(
                    "/peer/disk", MASTER, "Get the free space of a master's data directory")
            .returns(PeerDisk.class);

    private static final String OBJECT = "/peer/store/{objectName*}";
    private static final String OTHER_STORE = "The header `X-Moor-Store` is not the ID of this master's default store.";

    public static final Operation<Empty, Void> READ_PEER_OBJECT = Operation.get(
                    OBJECT, MASTER, "Read or list objects of a master's default store")
            .with(
                    Parameter.integer("offset", ""),
                    Parameter.integer("length", "At most 1 MiB."),
                    Parameter.flag("list", "Returns a line with the key and size of each object in this directory."))
            .or(409, OTHER_STORE)
            .or(410, "The object does not exist.")
            .returns(media("application/octet-stream"));

    public static final Operation<Void, Void> WRITE_PEER_OBJECT = Operation.put(
                    OBJECT, MASTER, "Write an object to a master's default store")
            .accepts(media("application/octet-stream"))
            .or(409, OTHER_STORE)
            .or(411, "The request has no Content-Length.")
            .or(507, "The store is full or read-only.")
            .returns(media("application/octet-stream"));

    public static final Operation<Empty, Void> DELETE_PEER_OBJECT = Operation.delete(
                    OBJECT, MASTER, "Delete an object of a master's default store")
            .or(409, OTHER_STORE)
            .returns(media("application/octet-stream"));

    /** The space of a master's data directory. {@code clockMillis} is that master's system time when it responded. */
    public record PeerDisk(long bytes, long freeBytes, long inodes, long freeInodes, Optional<Long> clockMillis) {}

    public record Peer(String clusterId, String address, List<String> masters, List<String> capabilities) {}

    public record PeerPosition(long term, long turn, long taskTurn) {}

    private PeerApi() {}
}
