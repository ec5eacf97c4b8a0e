package io.moorage.agent.runtime.forwarder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class UsedAddressesTest {
    private static final String DB = "127.200.0.1";
    private static final long WAIT = UsedAddresses.WAIT_MAX.toNanos();
    private static final long RETENTION = UsedAddresses.RETENTION.toNanos();

    private final UsedAddresses used = new UsedAddresses();

    @Test
    void shouldDelayOnlyTheFirstConnectionsOfAnOutage() {
        assertThat(used.use(DB, true, 0)).isEqualTo(UsedAddresses.WAIT_MAX);
        assertThat(used.use(DB, true, WAIT - 1)).hasNanos(1);
        used.tableChanged(Set.of(DB));

        assertThat(used.use(DB, true, WAIT)).isZero();
    }

    @Test
    void shouldWaitAgainWhenARestartedAgentHasOnlyASample() {
        used.use(DB, true, 0);
        used.tableChanged(Set.of());
        assertThat(used.use(DB, false, 1)).isZero();

        used.tableChanged(Set.of(DB));

        assertThat(used.use(DB, true, 5 * WAIT)).isEqualTo(UsedAddresses.WAIT_MAX);
    }

    @Test
    void shouldKeepAnAddressUntilAnHourAfterItsLastConnection() {
        used.use(DB, false, 0);
        assertThat(used.take(2 * RETENTION)).containsExactly(DB);

        used.closed(DB, 2 * RETENTION);

        assertThat(used.take(3 * RETENTION)).containsExactly(DB);
        assertThat(used.take(3 * RETENTION + 1)).isEmpty();
    }
}
