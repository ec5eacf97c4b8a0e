package io.moorage.plugin.podman;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ExitStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "nginx:1, docker://docker.io/nginx:1",
        "team/app, docker://docker.io/team/app",
        "ghcr.io/team/app, docker://ghcr.io/team/app",
        "localhost/app, docker://localhost/app",
        "oci-archive:/tmp/app, docker://oci-archive:/tmp/app"
    })
    void shouldPullOnlyFromRegistries(String image, String pulled) {
        assertThat(RunOptions.registryName(image)).isEqualTo(pulled);
    }

    /** Podman would copy the agent's variables for such a name, or skip the line. */
    @ParameterizedTest
    @ValueSource(strings = {"A*", "#A", "A B", "A=B", ""})
    void shouldRejectTheNameOfAVariableThatPodmanWouldMisread(String name, @TempDir Path directory) {
        assertThatThrownBy(() -> RunOptions.writeVariables(Map.of(name, ""), directory.resolve("file")))
                .hasMessageContaining("cannot set a variable");
    }

    @Test
    void shouldNotTakeAContainerThatARebootEndedForASuccess() throws IOException {
        assertThat(ContainerState.parse("false,false,0,true,0,false,15,", false).exit())
                .isEqualTo(new ExitStatus.Unknown());
        assertThat(ContainerState.parse("false,false,0,false,0,false,15,", false)
                        .exit())
                .isEqualTo(new ExitStatus.Exited(0));
    }
}
