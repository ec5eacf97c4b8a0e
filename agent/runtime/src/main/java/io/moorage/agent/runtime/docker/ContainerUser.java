package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.NotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Resolves the user of a created container, which comes from its image or the Docker parameter {@code user}. */
final class ContainerUser {
    private static final int PASSWD_BYTES_MAX = 4 << 20;

    private ContainerUser() {}

    /** Returns the uid, or no value for an unknown name, which the engine reports when it starts the container. */
    static Optional<Integer> uid(DockerEngine engine, String container) throws EngineUnavailableException {
        var config = engine.call(docker -> docker.inspectContainerCmd(container).exec())
                .getConfig();
        var user = Objects.requireNonNullElse(config.getUser(), "").split(":", 2)[0];
        var numeric = user.isEmpty() ? Optional.of(0) : number(user);
        if (numeric.isPresent()) {
            return numeric;
        }
        return passwd(engine, container)
                .lines()
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length > 2 && fields[0].equals(user))
                .findFirst()
                .flatMap(fields -> number(fields[2]));
    }

    private static String passwd(DockerEngine engine, String container) throws EngineUnavailableException {
        return engine.call(docker -> {
            try (var tar = new TarArchiveInputStream(
                    docker.copyArchiveFromContainerCmd(container, "/etc/passwd").exec())) {
                return tar.getNextEntry() == null
                        ? ""
                        : new String(tar.readNBytes(PASSWD_BYTES_MAX), StandardCharsets.UTF_8);
            } catch (NotFoundException e) {
                return "";
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static Optional<Integer> number(String text) {
        try {
            return Optional.of(Integer.parseUnsignedInt(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
