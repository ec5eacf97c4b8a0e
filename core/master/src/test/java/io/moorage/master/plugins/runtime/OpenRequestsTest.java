package io.moorage.master.plugins.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenRequestsTest {
    private final OpenRequests requests = new OpenRequests(new RequestWatcher() {
        @Override
        public void decided(RequestId id) {}

        @Override
        public void failed(RequestId id, int status, String sentence) {}

        @Override
        public Optional<ResponseStream> openStream(
                PluginId plugin, IoCall.OpenStream call, boolean full, Consumer<IoEvent.CloseCause> closed) {
            throw new UnsupportedOperationException();
        }
    });

    private long next;

    @Test
    void shouldAdmitATeamWhileAnotherHasFilledTheLimit() {
        assertThat(IntStream.range(0, 1_000).filter(i -> add("big/" + i)).count())
                .isEqualTo(PluginHostConfig.REQUESTS_MAX);
        assertThat(add("small")).isTrue();

        requests.failAll(503, "The plugin has stopped.");

        assertThat(add("big")).isTrue();
    }

    private boolean add(String role) {
        return requests.add(new RequestId(++next), Requester.of(List.of(new Role(role)), LaunchPolicy.NONE));
    }
}
