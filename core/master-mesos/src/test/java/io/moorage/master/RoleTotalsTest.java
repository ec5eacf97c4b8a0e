package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Ranges;
import io.moorage.api.scheduler.SchedulerEvent;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoleTotalsTest {
    @Test
    void shouldIncludeSubRolesReservationsAndPorts(@TempDir Path data) throws IOException {
        var role = new Role("a/b");
        var framework = new TestFramework("holder").in(role);
        var resources = Resources.of(2, 64, 0)
                .with(Resources.PORTS, Ranges.of(31_000, 31_009))
                .plus(Resources.of(1, 0, 0).reserve(Reservation.fixed(role)));
        try (var master = RunningMaster.start(data, Map.of("holder", framework));
                var agent = FakeAgent.registered(master.port(), "localhost", resources)) {
            framework.await(SchedulerEvent.Offers.class);

            var roles = new JsonObject(master.get("/roles").body()).getJsonArray("roles");

            assertThat(roles.stream().map(JsonObject.class::cast).toList())
                    .allSatisfy(one -> {
                        assertThat(one.getJsonObject("offered").encode())
                                .isEqualTo("{\"cpus\":3.0,\"mem\":64.0,\"ports\":10.0}");
                        assertThat(one.getJsonObject("resources")).isEqualTo(one.getJsonObject("offered"));
                        assertThat(one.getJsonObject("reserved").encode()).isEqualTo("{\"cpus\":1.0}");
                        assertThat(one.getJsonObject("quota")
                                        .getJsonObject("consumed")
                                        .encode())
                                .isEqualTo("{\"cpus\":1.0}");
                    })
                    .extracting(one -> one.getString("name") + " "
                            + one.getJsonArray("frameworks").size())
                    .containsExactly("a 0", "a/b 1");
        }
    }
}
