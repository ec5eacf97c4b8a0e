package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.link.Capabilities;
import io.moorage.master.MasterGroup.Place;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MasterCapabilitiesTest {
    private static final String RELEASED = "{\"version\":\"0.1\"}";
    private static final String NEWER = "{\"capabilities\":[\"capabilities\",\"unknown\"]}";

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = vertx.createHttpClient();
    private final Place own = listen();
    private final Place second = listen();
    private final Place third = listen();
    private final MasterCapabilities capabilities =
            new MasterCapabilities(Optional.of(new MasterGroup(List.of(own, second, third), own)));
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
        assertThat(capabilities.common()).containsExactly(Capabilities.ADVERTISED);

        poll(third, RELEASED);
        assertThat(capabilities.common()).isEmpty();
    }

    @Test
    void shouldKeepTheLastKnownCapabilitiesWhenAPollFails() {
        poll(second, NEWER);

        poll(second, "not JSON");

        assertThat(capabilities.of(second)).containsExactly("capabilities", "unknown");
    }

    private void poll(Place place, String body) {
        response = body;
        capabilities.poll(client, place).await();
    }

    private Place listen() {
        var server = vertx.createHttpServer()
                .requestHandler(request -> request.response().end(response));
        return new Place("127.0.0.1", server.listen(0, "127.0.0.1").await().actualPort());
    }
}
