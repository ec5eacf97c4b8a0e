package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.exception.DockerException;
import io.moorage.api.task.DockerVariables;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Replaces {@link DockerVariables#IMAGE_HEALTHCHECK} with the command that a container has from its image. */
final class ImageHealthCheck {
    private static final List<String> REQUEST =
            List.of(ShellTermination.SHELL, "-c", DockerVariables.IMAGE_HEALTHCHECK);

    private ImageHealthCheck() {}

    /** Returns any other command as it is. An isolator's prefix stays before the command. */
    static List<String> resolve(DockerEngine engine, String name, List<String> argv) throws IOException {
        int prefix = argv.size() - REQUEST.size();
        if (prefix < 0 || !argv.subList(prefix, argv.size()).equals(REQUEST)) {
            return argv;
        }
        try {
            var config = engine.json("/containers/" + name + "/json")
                    .optional("Config")
                    .orElseThrow(() -> new IOException("the Docker engine does not describe the container"));
            return Stream.concat(argv.stream().limit(prefix), command(config).stream())
                    .toList();
        } catch (EngineUnavailableException | DockerException e) {
            throw new IOException("cannot read the image's HEALTHCHECK: " + e.getMessage(), e);
        }
    }

    static List<String> command(JsonNode config) {
        var test = config.at("/Healthcheck/Test");
        var shell = config.path("Shell").isEmpty() ? REQUEST.stream().limit(2) : texts(config.path("Shell"));
        return switch (test.path(0).asText()) {
            case "CMD" -> texts(test).skip(1).toList();
            case "CMD-SHELL" -> Stream.concat(shell, texts(test).skip(1)).toList();
            default -> REQUEST;
        };
    }

    private static Stream<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText);
    }
}
