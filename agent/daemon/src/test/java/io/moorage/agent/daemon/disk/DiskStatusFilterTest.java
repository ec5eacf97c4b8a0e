package io.moorage.agent.daemon.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endpoints.Inodes;
import io.moorage.link.DiskAccount.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskStatusFilterTest {
    private final DiskStatusFilter filter = new DiskStatusFilter();

    @Test
    void shouldIgnoreAShortageThatTheAgentRelieves() {
        assertThat(List.of(at(0, 50), at(1, 0), at(9, 50), at(12, 0), at(20, 0)))
                .containsOnly(Status.OK);
        assertThat(at(22, 0)).isEqualTo(Status.CRITICAL);
        assertThat(at(23, 50)).isEqualTo(Status.OK);
    }

    @Test
    void shouldNotFlapAroundTheThresholdButEndEventually() {
        assertThat(List.of(at(0, 9), at(10, 11), at(200, 9), at(210, 11), at(500, 11)))
                .containsOnly(Status.LOW);
        assertThat(at(510, 11)).isEqualTo(Status.OK);
    }

    @Test
    void shouldCountInodes() {
        assertThat(filter.next(new DiskSpace(1000, 1000, new Inodes(1000, 5)), 0))
                .isEqualTo(Status.CRITICAL);
    }

    private Status at(int second, long freeGib) {
        return filter.next(
                new DiskSpace(100L << 30, freeGib << 30, Inodes.UNLIMITED), TimeUnit.SECONDS.toNanos(second));
    }
}
