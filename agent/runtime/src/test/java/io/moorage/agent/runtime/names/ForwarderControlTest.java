package io.moorage.agent.runtime.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.forwarder.ForwarderDirectory;
import io.moorage.agent.runtime.forwarder.ForwarderProcess;
import io.moorage.agent.runtime.forwarder.ForwardingTable;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForwarderControlTest {
    @Test
    void shouldKeepARunningForwarderWhoseTableCannotBeWritten(@TempDir Path directory) throws IOException {
        // given a process that stands in for the forwarder, and a table that cannot be replaced
        var process = new ProcessBuilder("cat").directory(directory.toFile()).start();
        Files.writeString(directory.resolve("forwarder.pid"), Long.toString(process.pid()));
        Files.createDirectory(directory.resolve("table.new"));
        var problems = new ArrayList<String>();
        var control = new ForwarderControl(new ForwarderProcess(new ForwarderDirectory(directory)), problems::add);
        var table = Optional.of(new ForwardingTable(
                "127.200.0.0", 1, Map.of(new Endpoint("127.200.0.1", 80), List.of()), Map.of(), Set.of()));

        try {
            control.apply(table, true);
            control.apply(table, true);

            assertThat(problems).singleElement().asString().contains("table.new");
            assertThat(control.unavailable()).isFalse();
        } finally {
            process.destroyForcibly().onExit().join();
        }
        assertThat(control.unavailable()).isTrue();
    }
}
