package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DriverVolumeTest {
    @Test
    void shouldPassAnyQuotedOptionToTheDriver() {
        var random = new Random(1);
        for (int i = 0; i < 200; i++) {
            var value = random.ints(6, 0, 5)
                    .mapToObj(List.of(",", "\"", "=", "a", "\n")::get)
                    .collect(Collectors.joining());
            var mount = DriverVolume.parse(
                    "src=v,\"volume-opt=o=" + value.replace("\"", "\"\"") + "\",dst=d,ro,volume-driver=nfs");
            assertThat(mount)
                    .extracting(
                            "source",
                            "target",
                            "readOnly",
                            "volumeOptions.driverConfig.name",
                            "volumeOptions.driverConfig.options")
                    .containsExactly("v", "/mnt/mesos/sandbox/d", true, "nfs", Map.of("o", value));
        }
    }

    @Test
    void shouldRejectAnythingButANamedVolume() {
        for (var text : List.of("type=bind,src=/,dst=/h", "dst=/d", "src=v,dst=/d,\"open", "src=v,dst=/d,other=1")) {
            assertThatIllegalArgumentException().isThrownBy(() -> DriverVolume.parse(text));
        }
    }
}
