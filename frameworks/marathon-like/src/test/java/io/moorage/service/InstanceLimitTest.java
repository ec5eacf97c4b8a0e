package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testkit.SchedulerHost;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The limit on the instances of all services together. */
class InstanceLimitTest {
    private final SchedulerHost host = new SchedulerHost(new ConfiguredFactory(Map.of("master_tasks_max", "20000")), 1);

    @BeforeEach
    void fill() {
        assertThat(put("a", "shop", 15_000)).isEqualTo(201);
        assertThat(put("b", "shop", 5_000)).isEqualTo(201);
    }

    @Test
    void shouldRejectAFurtherInstanceUntilAnotherIsRemoved() {
        assertThat(put("c", "shop", 1)).isEqualTo(422);
        assertThat(put("b", "shop", 5_001)).isEqualTo(422);

        assertThat(put("a", "shop", 14_999)).isEqualTo(200);
        assertThat(put("b", "shop", 5_001)).isEqualTo(200);
    }

    @Test
    void shouldKeepAReserveForSmallTeams() {
        assertThat(put("c", "blog", 1_001)).isEqualTo(422);
        assertThat(put("c", "blog", 1_000)).isEqualTo(201);
    }

    private int put(String id, String role, int instances) {
        return host.request(
                        "PUT",
                        "/v2/apps/%s?force=true".formatted(id),
                        "{'cmd':'run','ports':[],'role':'%s','instances':%d}".formatted(role, instances))
                .status();
    }
}
