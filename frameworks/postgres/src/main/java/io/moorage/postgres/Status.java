package io.moorage.postgres;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the operator knows about a database.
 *
 * @param systemId PostgreSQL's identifier of the data; empty until there has been a primary
 * @param switchesUser whether the members would run as root, which PostgreSQL refuses
 * @param configuring whether etcd lacks the settings that members must start with
 * @param members by index. They outnumber {@code instances} until the others have left etcd.
 */
public record Status(
        String systemId,
        int version,
        boolean switchesUser,
        boolean configuring,
        List<Member> members,
        Optional<Switchover> switchover,
        List<String> faults,
        Credentials.State credentials,
        Backups.State backups) {
    static final Status FIRST = new Status(
            "", 0, false, false, List.of(), Optional.empty(), List.of(), Credentials.State.FIRST, Backups.State.FIRST);

    /**
     * One member.
     *
     * @param role primary, sync, replica, starting or lost
     * @param lagBytes in whole MiB, so that the status does not change with every write
     * @param since when it got its role
     */
    public record Member(int index, String task, String host, String role, long lagBytes, Instant since) {
        static final String PRIMARY = "primary";
        static final String SYNC = "sync";
        static final String REPLICA = "replica";
        static final String STARTING = "starting";
        static final String LOST = "lost";

        boolean is(String... roles) {
            return List.of(roles).contains(role);
        }
    }

    /** A switchover that a user has requested, away from the member with this index. */
    public record Switchover(int from, Instant deadline) {}
}
