package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.agent.runtime.account.AccountFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reads the accounts of images. The engine shows files only in a container, so one is created and never started. Blocks; thread-safe. */
final class ImageAccounts {
    private static final int BYTES_MAX = 4 << 20;
    private static final int LINKS_MAX = 8;
    private static final int CACHED_MAX = 32;

    private final DockerEngine engine;
    private final String owner;
    private final LinkedHashMap<String, AccountFiles> byImageId = new LinkedHashMap<>();

    ImageAccounts(DockerEngine engine, String owner) {
        this.engine = engine;
        this.owner = owner;
    }

    AccountFiles of(String imageId) throws EngineUnavailableException {
        synchronized (this) {
            var cached = byImageId.get(imageId);
            if (cached != null) {
                return byImageId.putLast(imageId, cached);
            }
        }
        var files = readImage(imageId);
        synchronized (this) {
            byImageId.putLast(imageId, files);
            if (byImageId.size() > CACHED_MAX) {
                byImageId.pollFirstEntry();
            }
        }
        return files;
    }

    private AccountFiles readImage(String imageId) throws EngineUnavailableException {
        // With these labels it is removed as an orphan if the agent stops now, or at any time.
        var labels = Map.of(ContainerLabels.AGENT, owner, ContainerLabels.CONTAINER, "accounts-" + UUID.randomUUID());
        var container = engine.call(docker -> docker.createContainerCmd(imageId)
                        .withEntrypoint("/never-started")
                        .withLabels(labels)
                        .withHostConfig(new HostConfig().withNetworkMode("none"))
                        .exec())
                .getId();
        try {
            var files = new AccountFiles(
                    read(engine, container, AccountFiles.PASSWD), read(engine, container, AccountFiles.GROUP));
            engine.call(docker ->
                    docker.removeContainerCmd(container).withRemoveVolumes(true).exec());
            return files;
        } catch (NotFoundException | ConflictException e) {
            throw new EngineUnavailableException("a container was removed while its accounts were read", e);
        }
    }

    /** Returns a file of a container with one character per byte; empty if it is missing or not a regular file. */
    static String read(DockerEngine engine, String container, Path file) throws EngineUnavailableException {
        return engine.call(docker -> {
            var path = file;
            for (int links = 0; links <= LINKS_MAX; links++) {
                try (var tar = new TarArchiveInputStream(docker.copyArchiveFromContainerCmd(container, path.toString())
                        .exec())) {
                    var entry = tar.getNextEntry();
                    if (entry == null || !entry.isSymbolicLink()) {
                        return entry == null ? "" : new String(tar.readNBytes(BYTES_MAX), StandardCharsets.ISO_8859_1);
                    }
                    path = path.resolveSibling(entry.getLinkName()).normalize();
                } catch (NotFoundException e) {
                    return "";
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return "";
        });
    }
}
