package io.moorage.server.agent;

import io.moorage.agent.runtime.build.ImageBuilds;
import io.moorage.agent.runtime.docker.DockerDiscovery;
import io.moorage.agent.runtime.fetch.Fetcher;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Connects builds to the agent's Docker and to the store of images. */
record BuildsPart(
        Fetcher fetcher,
        Optional<DockerDiscovery> docker,
        BooleanSupplier protectsServices,
        Function<ContainerId, Optional<Role>> roles)
        implements ImageBuilds.Host {
    @Override
    public boolean hasTeams() {
        return protectsServices.getAsBoolean();
    }

    @Override
    public boolean hasDocker() {
        return docker.flatMap(DockerDiscovery::connected).isPresent();
    }

    @Override
    public Optional<Role> roleOf(ContainerId container) {
        return roles.apply(container);
    }

    @Override
    public String publishLayout(Role role, Path sandbox, String directory) throws IOException, InterruptedException {
        return fetcher.images()
                .publishDirectory(role, sandbox, directory, progress -> {})
                .name();
    }

    @Override
    public String publishFromDocker(Role role, String imageId) throws IOException, InterruptedException {
        return docker.flatMap(DockerDiscovery::connected)
                .orElseThrow(() -> new IOException("Docker has stopped"))
                .storedImages()
                .publish(role, imageId, progress -> {})
                .name();
    }
}
