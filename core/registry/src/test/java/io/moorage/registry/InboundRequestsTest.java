package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.Await;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class InboundRequestsTest {
    private static final RaftGroupId GROUP = RaftGroupId.randomId();

    private long nowMillis;
    private final MissedEntries missed = new MissedEntries(() -> nowMillis * 1_000_000);

    @Test
    void shouldHoldEntriesButNotHeartbeatsWhileOtherEntriesAreQueued() throws Exception {
        var release = new CompletableFuture<Void>();
        var arrived = new CopyOnWriteArrayList<Integer>();
        var server = serial((proxy, method, arguments) -> {
            int count = ((AppendEntriesRequestProto) arguments[0]).getEntriesCount();
            arrived.add(count);
            return count == 1 ? release.join() : null;
        });
        append(server, 1);
        Await.eventually("the first request arrives", () -> arrived.contains(1));

        var second = append(server, 2);
        Await.eventually(
                "the second request waits or ends",
                () -> List.of(Thread.State.BLOCKED, Thread.State.TERMINATED).contains(second.getState()));
        append(server, 0).join();

        assertThat(arrived).containsExactly(1, 0);
        release.complete(null);
        second.join();
        assertThat(arrived).containsExactly(1, 0, 2);
    }

    @Test
    void shouldPassOnTheServersExceptions() {
        var failure = new IOException("closed");
        var server = serial((proxy, method, arguments) -> {
            throw failure;
        });

        assertThatThrownBy(server::start).isSameAs(failure);
    }

    @Test
    void shouldRecordOnlyTheEntriesThatWereCommittedDuringASilence() throws IOException {
        heartbeatAfter(100, GROUP, 10);
        heartbeatAfter(2_000, GROUP, 20);
        assertThat(missed.lastIndex()).isEqualTo(-1);

        heartbeatAfter(15_000, GROUP, 20);
        heartbeatAfter(1, GROUP, 90);
        heartbeatAfter(500, GROUP, 95);
        assertThat(missed.lastIndex()).isEqualTo(90);

        heartbeatAfter(15_000, GROUP, 200);
        assertThat(missed.lastIndex()).isEqualTo(200);
    }

    @Test
    void shouldIgnoreTheCommitsOfAnotherCluster() throws IOException {
        heartbeatAfter(15_000, RaftGroupId.randomId(), 90);

        assertThat(missed.lastIndex()).isEqualTo(-1);
    }

    @Test
    void shouldReadOnlyTheLeadersCommitWhileItAwaitsASnapshot() throws IOException {
        nowMillis += 15_000;
        var leader = ByteString.copyFromUtf8("leader");
        var request = AppendEntriesRequestProto.newBuilder().setLeaderCommit(-1);
        request.getServerRequestBuilder()
                .setRequestorId(leader)
                .getRaftGroupIdBuilder()
                .setId(GROUP.toByteString());
        request.addCommitInfosBuilder().setCommitIndex(90).getServerBuilder().setId(leader);
        request.addCommitInfosBuilder().setCommitIndex(500).getServerBuilder().setId(ByteString.copyFromUtf8("other"));

        serial((proxy, method, arguments) -> null).appendEntries(request.build());

        assertThat(missed.lastIndex()).isEqualTo(90);
    }

    private void heartbeatAfter(long millis, RaftGroupId group, long commitIndex) throws IOException {
        nowMillis += millis;
        var request = AppendEntriesRequestProto.newBuilder().setLeaderCommit(commitIndex);
        request.getServerRequestBuilder().getRaftGroupIdBuilder().setId(group.toByteString());
        serial((proxy, method, arguments) -> null).appendEntries(request.build());
    }

    private RaftServer serial(InvocationHandler server) {
        return InboundRequests.around(
                (RaftServer) Proxy.newProxyInstance(
                        RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, server),
                GROUP,
                missed);
    }

    private static Thread append(RaftServer server, int entries) {
        var request = AppendEntriesRequestProto.newBuilder();
        for (int index = 0; index < entries; index++) {
            request.addEntries(LogEntryProto.newBuilder().setIndex(index));
        }
        return Thread.ofPlatform().daemon().start(new FutureTask<>(() -> server.appendEntriesAsync(request.build())));
    }
}
