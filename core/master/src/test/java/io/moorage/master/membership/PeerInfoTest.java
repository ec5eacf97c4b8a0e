package io.moorage.master.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeerInfoTest {
    private static final String MEMBER = """
            {"clusterId": "c", "address": "m:1", "masters": ["m:1"], "capabilities": ["%s"]}""";

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldRetryUntilAMemberResponds() throws Exception {
        var requests = new AtomicInteger();
        var master = serve(request -> {
            switch (requests.incrementAndGet()) {
                case 1 -> request.connection().close();
                case 2 -> request.response().setStatusCode(503).end();
                default -> request.response().end(MEMBER.formatted("named-volumes"));
            }
        });

        var info = PeerInfo.discover(master, Optional.empty(), true).orElseThrow();

        assertThat(info.members()).containsExactly(new MasterAddress("m", 1));
    }

    @Test
    void shouldNotJoinAMasterThatIsTooOld() {
        var master = serve(request -> request.response().end(MEMBER.formatted("secrets")));

        assertThatThrownBy(() -> PeerInfo.discover(master, Optional.empty(), true))
                .hasMessageContainingAll("Cannot join the cluster: master m:1", "Upgrade it to 0.5 first.");
    }

    @Test
    void shouldFailAtOnceIfEveryMasterRejectsTheRequest() {
        var master = serve(request -> request.response().setStatusCode(404).end());

        assertThatThrownBy(() -> PeerInfo.discover(master, Optional.empty(), true))
                .hasMessageContainingAll("Cannot join the cluster", "404");
    }

    @Test
    void shouldLetTheOperatorRetryAddingAMasterThatIsStillStarting() {
        var master = serve(request -> request.response().setStatusCode(503).end());

        assertThat(MembershipChanges.unanswered(fetchError(master)))
                .isEqualTo(new MembershipChanges.Retry("Master %s is still starting.".formatted(master.getFirst())));
    }

    @Test
    void shouldRejectAddingAServerThatIsNoMaster() {
        var other = serve(request -> request.response().setStatusCode(404).end());

        assertThat(MembershipChanges.unanswered(fetchError(other)))
                .isInstanceOfSatisfying(
                        MembershipChanges.Rejected.class,
                        rejected -> assertThat(rejected.reason()).contains("404", "--join"));
    }

    private IOException fetchError(List<MasterAddress> master) {
        var client = new PeerClient(vertx, new HttpClientOptions());
        return catchIOException(() -> PeerInfo.fetch(client, master.getFirst()));
    }

    private List<MasterAddress> serve(Handler<HttpServerRequest> handler) {
        var server = vertx.createHttpServer()
                .requestHandler(handler)
                .listen(0, "127.0.0.1")
                .await();
        return List.of(new MasterAddress("127.0.0.1", server.actualPort()));
    }
}
