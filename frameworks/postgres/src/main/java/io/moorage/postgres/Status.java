package io.moorage.postgres;

import java.util.List;

/** What the operator knows about a database. */
public record Status(List<Member> members, Credentials.State credentials, Backups.State backups) {
    static final Status FIRST = new Status(List.of(), Credentials.State.FIRST, Backups.State.FIRST);

    /**
     * One member.
     *
     * @param role primary, sync, replica, starting or lost
     */
    public record Member(int index, String task, String host, String role, long lagBytes) {}
}
