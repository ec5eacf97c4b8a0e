package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertsAndRebalanceVerbsTest {
    @Test
    void shouldEndTheLineOfAnEmptyList(@TempDir Path home) throws IOException {
        try (var master = new FakeMaster()) {
            var terminal = Terminal.at(master, home);
            master.answer("GET /moorage/v1/alerts", 200, """
                    {"enabled":true,"receiver":"example.org","open":[],"queued":0}""");
            master.answerNow(FakeMaster.SERVICES, 200, """
                    {"active":false,"plan":{"moves":[],"stays":[]}}""");

            assertThat(terminal.run("alerts").output()).endsWith("No alert is open.\n");
            assertThat(terminal.run("rebalance").output()).isEqualTo("No instance needs to move.\n");
        }
    }
}
