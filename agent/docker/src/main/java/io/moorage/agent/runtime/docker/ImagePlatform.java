package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.DockerException;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.content.image.ImageConfig;
import java.util.Objects;

/** Explains the failure of a container whose image is for another CPU. It is not rejected, because the host may emulate that CPU. */
final class ImagePlatform {
    private ImagePlatform() {}

    /** Returns the text to append to the container's last message; empty if the image suits the host. Blocks. */
    static String hint(DockerEngine engine, ContainerConfig container) {
        try {
            var name =
                    engine.reference(container.task().container().orElseThrow().image());
            var image = Objects.requireNonNullElse(
                    engine.call(docker -> docker.inspectImageCmd(name).exec()).getArch(), "");
            var host = engine.info().path("Architecture").asText();
            return ImageConfig.isCompatible(image, host)
                    ? ""
                    : ". Its image is built for linux/%1$s, and this agent is %2$s. Build it for %2$s, or constrain the workload to other agents."
                            .formatted(image, ImageConfig.platformOf(host));
        } catch (EngineUnavailableException | DockerException unknown) {
            return "";
        }
    }
}
