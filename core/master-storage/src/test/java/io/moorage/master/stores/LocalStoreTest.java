package io.moorage.master.stores;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LocalStoreTest {
    @Test
    void shouldLeaveRoomForBackupsThatLogsAndOutputsCannotTake() {
        assertThat(LocalStore.reserve("backups/1", 1L << 40)).isEqualTo(1L << 30);
        assertThat(LocalStore.reserve("tasks/2027-01-05/a/outputs.tar", 1L << 40))
                .isEqualTo(2L << 30);
        assertThat(LocalStore.reserve("tasks/2027-01-05/a/stdout.0.end", 1_000)).isEqualTo(100);
    }
}
