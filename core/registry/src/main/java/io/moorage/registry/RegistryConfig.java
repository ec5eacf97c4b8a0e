package io.moorage.registry;

import io.moorage.api.ClusterId;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Where one master keeps its log and who the others are.
 *
 * @param dir holds everything of the registry; made if absent; never shared by two masters
 * @param name this master's name, one of the members'
 * @param bindHost the address the Raft port listens on. Whoever passes {@code tls} and {@code admission} can write commands
 * @param members every master of the group with its address; one when the master is alone
 * @param clusterId given for a group of more than one, which has to agree on it; a master alone makes its own at first start
 * @param snapshotEntries a snapshot is taken after that many entries, so a replay is never longer
 * @param snapshotBytes a snapshot is also taken after that many bytes of commands
 * @param tls how masters know each other; absent if they need not
 * @param joining whether the members come only from the log; until it includes this master, the master waits to be added
 */
public record RegistryConfig(
        Path dir,
        String name,
        String bindHost,
        List<Member> members,
        Optional<ClusterId> clusterId,
        long snapshotEntries,
        long snapshotBytes,
        Optional<RegistryTls> tls,
        boolean joining,
        PortAdmission admission) {
    /** The name of a single master. Its registry does not listen until {@link RaftRegistry#moveTo} renames it. */
    public static final String SINGLE = "master";

    /** Replays at most this many entries at start. */
    public static final long SNAPSHOT_ENTRIES = 50_000;

    /** Replays about this many bytes at start. */
    public static final long SNAPSHOT_BYTES =
            Math.max(1, Long.getLong("moorage.registry.snapshotBytes", 128L * 1024 * 1024));

    /**
     * One master of the group.
     *
     * @param host where the other masters reach its Raft port
     */
    public record Member(String name, String host, int port) {
        public Member {
            if (name.isBlank() || host.isBlank()) {
                throw new IllegalArgumentException(
                        "A master needs a name and a host; got name '%s' and host '%s'.".formatted(name, host));
            }
            if (port < 1 || port > 65_535) {
                throw new IllegalArgumentException(
                        "The registry port of master '%s' must be between 1 and 65535; got %d.".formatted(name, port));
            }
        }
    }

    public RegistryConfig {
        members = List.copyOf(members);
        var names = new HashSet<String>();
        for (var member : members) {
            if (!names.add(member.name())) {
                throw new IllegalArgumentException("Two masters are named '%s'.".formatted(member.name()));
            }
        }
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "Master '%s' is not among the members %s of its own registry.".formatted(name, names));
        }
        if (members.size() > 1 && clusterId.isEmpty()) {
            throw new IllegalArgumentException(
                    "A registry with %d masters needs a configured cluster ID; otherwise each master would generate its own."
                            .formatted(members.size()));
        }
        if (snapshotEntries < 1 || snapshotBytes < 1) {
            throw new IllegalArgumentException(
                    "Snapshot thresholds must be at least 1; got %d for entries and %d for bytes."
                            .formatted(snapshotEntries, snapshotBytes));
        }
    }

    /** A master alone: the default. */
    public static RegistryConfig alone(Path dir, String name, String host, int port) {
        return of(dir, List.of(new Member(name, host, port)), name, Optional.empty());
    }

    /** A master among others. It listens on the host that the others are told. */
    public static RegistryConfig among(Path dir, String name, List<Member> members, ClusterId clusterId) {
        return of(dir, members, name, Optional.of(clusterId));
    }

    private static RegistryConfig of(Path dir, List<Member> members, String name, Optional<ClusterId> clusterId) {
        var bindHost = members.stream()
                .filter(member -> member.name().equals(name))
                .map(Member::host)
                .findFirst()
                .orElse("127.0.0.1");
        return new RegistryConfig(
                dir,
                name,
                bindHost,
                members,
                clusterId,
                SNAPSHOT_ENTRIES,
                SNAPSHOT_BYTES,
                Optional.empty(),
                false,
                PortAdmission.EVERYBODY);
    }

    /** The same, with other thresholds for snapshots. */
    public RegistryConfig snapshotAfter(long entries, long bytes) {
        return new RegistryConfig(dir, name, bindHost, members, clusterId, entries, bytes, tls, joining, admission);
    }

    /** The same, speaking TLS if there is any. */
    public RegistryConfig secured(Optional<RegistryTls> other) {
        return new RegistryConfig(
                dir, name, bindHost, members, clusterId, snapshotEntries, snapshotBytes, other, joining, admission);
    }

    /** The same, for only those callers that {@code other} admits. */
    public RegistryConfig admitting(PortAdmission other) {
        return new RegistryConfig(
                dir, name, bindHost, members, clusterId, snapshotEntries, snapshotBytes, tls, joining, other);
    }

    /** A master that never founds a group. The cluster ID is required if the directory is empty. */
    public static RegistryConfig joining(Path dir, Member self, Optional<ClusterId> clusterId) {
        return of(dir, List.of(self), self.name(), clusterId).joiningAs(self);
    }

    RegistryConfig joiningAs(Member self) {
        return new RegistryConfig(
                dir,
                self.name(),
                self.host(),
                List.of(self),
                clusterId,
                snapshotEntries,
                snapshotBytes,
                tls,
                true,
                admission);
    }

    Member self() {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    boolean alone() {
        return members.size() == 1 && !joining;
    }

    boolean single() {
        return alone() && name().equals(SINGLE);
    }
}
