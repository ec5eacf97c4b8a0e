package io.moorage.endpoints.restic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResticResultTest {
    @Test
    void shouldLeaveTheAdviceToRepairByHandOutOfTheCause() {
        var errors = """
                {"message_type":"error","message":"pack 12 contains 2 errors"}
                {"message_type":"error","message":"Run these commands, but read the troubleshooting guide first."}
                {"message_type":"error","message":"restic repair packs 12"}
                """;

        assertThat(new Restic.Result(1, "", errors).cause()).isEqualTo("pack 12 contains 2 errors");
    }

    @Test
    void shouldLeaveResticsCommandsOutOfTheCause() {
        var errors = """
                repository is already locked by PID 7
                the `unlock` command can be used to remove stale locks
                Duplicate packs are non-critical, you can run `restic repair index' to correct this.
                """;

        assertThat(new Restic.Result(1, "", errors).cause())
                .isEqualTo("repository is already locked by PID 7; Duplicate packs are non-critical");
    }
}
