package io.moorage.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DockerContainersTest {
    @Test
    void shouldParseVolumesAndParameters() {
        var container = DockerContainers.parse("spark", "/a:/b, /c d:/e:ro", "label=a=b");

        assertThat(container.getVolumesList())
                .extracting(volume -> volume.getHostPath() + ">" + volume.getContainerPath() + " " + volume.getMode())
                .containsExactly("/a>/b RW", "/c d>/e RO");
        assertThat(container.getDocker().getParameters(0).getValue()).isEqualTo("a=b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a", "a:/b", "/a:/b:x", "=b"})
    void shouldNameThePropertyWithAnInvalidItem(String item) {
        assertThatThrownBy(() -> DockerContainers.parse("spark", item, ""))
                .hasMessageContainingAll(item, "docker.volumes");
        assertThatThrownBy(() -> DockerContainers.parse("spark", "", item))
                .hasMessageContainingAll(item, "docker.parameters");
    }
}
