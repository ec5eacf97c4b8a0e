package io.moorage.master.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.peers.MasterAddress;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeerInfoTest {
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
                default -> request.response().end("{\"clusterId\":\"c\",\"address\":\"m:1\",\"masters\":[\"m:1\"]}");
            }
        });

        var info = PeerInfo.discover(master, Optional.empty(), true).orElseThrow();

        assertThat(info.members()).containsExactly(new MasterAddress("m", 1));
    }

    @Test
    void shouldFailAtOnceIfEveryMasterRejectsTheRequest() {
        var master = serve(request -> request.response().setStatusCode(404).end());

        assertThatThrownBy(() -> PeerInfo.discover(master, Optional.empty(), true))
                .hasMessageContainingAll("Cannot join the cluster", "404");
    }

    private List<MasterAddress> serve(Handler<HttpServerRequest> handler) {
        var server = vertx.createHttpServer()
                .requestHandler(handler)
                .listen(0, "127.0.0.1")
                .await();
        return List.of(new MasterAddress("127.0.0.1", server.actualPort()));
    }
}
