package io.moorage.master.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.link.Capabilities;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.PeerClient;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MasterCapabilitiesTest {
    private static final String PREVIOUS = "{\"capabilities\":[\"named-volumes\"]}";
    private static final List<String> OLDER = List.of("capabilities", "membership");
    private static final String NEWER = "{\"capabilities\":[\"witnesses\",\"unknown\"]}";

    private final Vertx vertx = Vertx.vertx();
    private final PeerClient client = new PeerClient(vertx, new HttpClientOptions());

    private final MasterAddress second = listen();
    private final MasterAddress third = listen();
    private final MasterCapabilities capabilities = new MasterCapabilities(() -> List.of(second, third));
    private volatile String response = "";

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldShareACapabilityOnlyWhileEveryMasterAdvertisesIt() {
        poll(second, NEWER);
        assertThat(capabilities.common()).isEmpty();

        poll(third, NEWER);
        assertThat(capabilities.common()).containsExactly(Capabilities.WITNESSES);

        poll(third, PREVIOUS);
        assertThat(capabilities.common()).isEmpty();
    }

    @Test
    void shouldKeepTheLastKnownCapabilitiesWhenAPollFails() {
        poll(second, NEWER);

        poll(second, "not JSON");

        assertThat(capabilities.of(second)).containsExactly("unknown", "witnesses");
    }

    @Test
    void shouldNotJoinALeaderBeforeThePreviousRelease() {
        var self = new MasterAddress("127.0.0.1", 1);
        assertThat(capabilities.checkFirstLeader(second, self)).isEmpty();

        capabilities.put(second, OLDER);

        assertThat(capabilities.checkFirstLeader(second, self))
                .contains("Cannot join the cluster: master %s runs a release before 0.5. Upgrade it to 0.5 first."
                        .formatted(second));
    }

    @Test
    void shouldKeepRunningIfAnOutdatedMasterWinsALaterElection() {
        var self = new MasterAddress("127.0.0.1", 1);
        capabilities.put(second, List.of("named-volumes"));
        capabilities.put(third, OLDER);

        assertThat(capabilities.checkFirstLeader(second, self)).isEmpty();
        assertThat(capabilities.checkFirstLeader(third, self)).isEmpty();
    }

    private void poll(MasterAddress place, String body) {
        response = body;
        capabilities.poll(client, place).await();
    }

    private MasterAddress listen() {
        var server = vertx.createHttpServer()
                .requestHandler(request -> request.response().end(response));
        return new MasterAddress(
                "127.0.0.1", server.listen(0, "127.0.0.1").await().actualPort());
    }
}
