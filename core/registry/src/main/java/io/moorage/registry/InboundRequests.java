package io.moorage.registry;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Passes other members' requests to a Ratis server, snapshot chunks through the {@link MembershipGuard}.
 *
 * <p>Requests with log entries pass one at a time. A follower that resumes after a pause reads several streams at once.
 * Ratis 3.3 can then queue their entries out of order, and fails every later append until it restarts. Heartbeats do not
 * wait, and nobody waits for the disk.
 */
final class InboundRequests implements InvocationHandler {
    private final RaftServer server;
    private final RaftGroupId group;
    private final MissedEntries missed;

    private InboundRequests(RaftServer server, RaftGroupId group, MissedEntries missed) {
        this.group = group;
        this.missed = missed;
        this.server = server;
    }

    static RaftServer around(RaftServer server, RaftGroupId group, MissedEntries missed) {
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(),
                new Class<?>[] {RaftServer.class},
                new InboundRequests(server, group, missed));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            if (arguments != null && arguments[0] instanceof AppendEntriesRequestProto request) {
                recordCommit(request);
                if (request.getEntriesCount() > 0) {
                    synchronized (this) {
                        return method.invoke(server, arguments);
                    }
                }
            }
            if (arguments != null && arguments[0] instanceof InstallSnapshotRequestProto chunk) {
                return MembershipGuard.install(chunk, server);
            }
            return method.invoke(server, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    /** After a restore, the former cluster's leader can still send requests. A follower that awaits a snapshot gets no leader commit. */
    private void recordCommit(AppendEntriesRequestProto request) {
        if (request.getServerRequest().getRaftGroupId().getId().equals(group.toByteString())) {
            missed.received(request.getCommitInfosList().stream()
                    .filter(commit -> commit.getServer()
                            .getId()
                            .equals(request.getServerRequest().getRequestorId()))
                    .mapToLong(CommitInfoProto::getCommitIndex)
                    .reduce(request.getLeaderCommit(), Math::max));
        }
    }
}
