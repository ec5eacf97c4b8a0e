package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ClusterId;
import io.moorage.registry.RegistryConfig.Member;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The follower is a real Raft server. The test sends it the messages of the leader and of a candidate. */
class LeaderMonitorTest {
    private final ClusterId clusterId = new ClusterId(UUID.randomUUID().toString());
    private final List<Member> members = Stream.of("follower", "leader", "candidate")
            .map(name -> new Member(name, "127.0.0.1", Ports.free()))
            .toList();
    private final List<RaftServer> servers = new ArrayList<>();
    /** The clock stands still, so that a pause of this process extends nothing. */
    private final ElectionTimeouts timeouts = new ElectionTimeouts(() -> 0);

    @TempDir
    private Path directory;

    private RaftServer.Division follower;

    @BeforeEach
    void startFollower() throws IOException {
        follower = start("follower");
        Thread.ofPlatform().daemon().start(new LeaderMonitor(follower, new Lease(1), timeouts));
    }

    @AfterEach
    void stop() throws IOException {
        for (var server : servers) {
            server.close();
        }
    }

    @Test
    void shouldNotMistakeAPreVoteForTheLeadersReturn() throws IOException {
        heartbeat();
        awaitSilence(RaftSettings.ELECTION_MILLIS_MIN);

        var reply = follower.getRaftServer()
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(from("candidate"))
                        .setPreVote(true)
                        .setCandidateTerm(1)
                        .build());

        assertThat(reply.getServerReply().getSuccess()).isTrue();
        awaitSilence(5 * RaftSettings.HEARTBEAT_MILLIS);
        assertThat(timeouts.extensionMillis()).isZero();
    }

    @Test
    void shouldExtendTheTimeoutWhenASilentLeaderReturns() throws IOException {
        start("leader");
        heartbeat();
        awaitSilence(RaftSettings.ELECTION_MILLIS_MIN);

        heartbeat();

        Await.until("the timeout is extended", () -> timeouts.extensionMillis() > 0);
    }

    /** Starts a member whose own election timer does not fire during the test. */
    private RaftServer.Division start(String name) throws IOException {
        var config = RegistryConfig.among(Files.createDirectory(directory.resolve(name)), name, members, clusterId);
        var properties = RaftSettings.of(config);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_DAY);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, TimeDuration.ONE_DAY);
        var group = new RaftGroupOnDisk(config, clusterId);
        var server = group.newServer(new BaseStateMachine(), properties, new Lease(1), new MissedEntries(() -> 0));
        servers.add(server);
        server.start();
        return server.getDivision(group.id());
    }

    private void heartbeat() throws IOException {
        follower.getRaftServer()
                .appendEntries(AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(from("leader"))
                        .setLeaderTerm(1)
                        .build());
    }

    private void awaitSilence(long millis) {
        Await.until("the leader is silent", () -> LeaderMonitor.silenceMillis(follower) > millis);
    }

    private RaftRpcRequestProto.Builder from(String sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf(sender).toByteString())
                .setReplyId(follower.getId().toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(follower.getMemberId().getGroupId().toByteString()));
    }
}
