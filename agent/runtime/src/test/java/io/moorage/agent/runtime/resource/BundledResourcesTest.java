package io.moorage.agent.runtime.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledResourcesTest {
    @Test
    void shouldReadThisHost(@TempDir Path directory) throws IOException {
        // when
        var host = HostInspection.read(directory);

        // then
        assertThat(host.cores()).isPositive();
        assertThat(host.memBytes()).isPositive();
        assertThat(host.diskBytes()).isPositive();
    }

    @Test
    void shouldTellTaskItsPorts() {
        // given
        var ports = new Value.Ranges(List.of(new Value.Range(31000, 31001), new Value.Range(31005, 31005)));

        // when
        var environment = new PortsType().environment(ports);

        // then
        assertThat(environment).containsExactly(java.util.Map.entry("MOORAGE_PORTS", "31000-31001,31005"));
    }

    @Test
    void shouldRefuseImpossibleRequestsWithSentence() {
        // given
        var ports = new PortsType();

        // then
        assertThat(ports.validate(Value.Ranges.of(1, 65535))).isEmpty();
        assertThat(ports.validate(Value.Ranges.of(0, 10))).isPresent();
        assertThat(ports.validate(Value.Ranges.of(65000, 65536)).orElse("")).contains("65000-65536");
    }
}
