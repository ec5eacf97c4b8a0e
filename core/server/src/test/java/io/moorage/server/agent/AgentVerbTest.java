package io.moorage.server.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentVerbTest {
    @Test
    void shouldSayWhatIsMissingToJoin(@TempDir Path home) {
        var terminal = new Terminal(home, Map.of());

        var neverJoined = terminal.run("agent");
        var noToken = terminal.run("agent", "join");
        var halfToken = terminal.run("agent", "join", "moor-join-1.abc");

        assertThat(neverJoined.errors()).contains("moor agent join TOKEN").contains("--master");
        assertThat(noToken.errors()).contains("moor cluster token");
        assertThat(halfToken.errors()).contains("invalid or incomplete");
    }
}
