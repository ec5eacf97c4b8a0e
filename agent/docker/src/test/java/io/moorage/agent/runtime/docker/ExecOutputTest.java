package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class ExecOutputTest {
    @Test
    void shouldBlockWhileTheCommandRunsAndReadAheadOnceItHasExited() {
        // given: a consumer that does not run, and a command that has exited at the second check
        var queued = new ArrayList<Runnable>();
        var queuedAtChecks = new ArrayList<Integer>();
        var received = new ByteArrayOutputStream();
        var output = new ExecOutput(queued::add, () -> queuedAtChecks.add(queued.size()) && queuedAtChecks.size() == 2)
                .to(received::writeBytes);

        // when
        for (int i = 0; i < 32; i++) {
            output.accept(new byte[64 * 1024]);
        }
        queued.forEach(Runnable::run);

        // then
        assertThat(queuedAtChecks).containsExactly(4, 4);
        assertThat(received.size()).isEqualTo(2 * 1024 * 1024);
    }
}
