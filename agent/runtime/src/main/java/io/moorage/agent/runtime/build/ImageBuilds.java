package io.moorage.agent.runtime.build;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Connects builds to an agent's process runtime, and chooses their builder. A task that runs as another user than the agent
 * gets Buildah. Docker's steps run as root, so it builds only for a task that has the agent's own rights anyway.
 */
public final class ImageBuilds {
    /** What builds need from the rest of the agent. */
    public interface Host {
        /** Returns whether the cluster keeps teams apart. */
        boolean hasTeams();

        boolean hasDocker();

        Optional<Role> roleOf(ContainerId container);

        /** Stores the image in a directory of a sandbox, and returns its name. Blocks. */
        String publishLayout(Role role, Path sandbox, String directory) throws IOException, InterruptedException;

        /** Stores an image of the agent's Docker, and returns its name. Blocks. */
        String publishFromDocker(Role role, String imageId) throws IOException, InterruptedException;
    }

    private final Host host;
    private final HostUsers users;
    private final LayerCaches caches;

    public ImageBuilds(Host host, HostUsers users, LayerCaches caches) {
        this.host = host;
        this.users = users;
        this.caches = caches;
    }

    /** Returns the step that runs builds. It needs their context in the sandbox. */
    public LaunchStep step() {
        return new BuildStep(this, new BuildResults(host, users));
    }

    /** Returns the step in which a build that names no user may get that of its role. It precedes the fetcher. */
    public LaunchStep userStep() {
        return new LaunchStep.NonBlocking() {
            @Override
            public String name() {
                return "build-user";
            }

            @Override
            public boolean appliesTo(ContainerConfig config) {
                return lacksUser(config);
            }

            @Override
            public Change prepare(StepContext context) {
                return config -> prefersBuildah(config)
                        ? as(config, host.roleOf(context.id()).map(RoleUser::of))
                        : config;
            }

            @Override
            public ContainerConfig restore(ContainerConfig config) {
                return as(config, roleUserOwning(config));
            }
        };
    }

    private static boolean lacksUser(ContainerConfig config) {
        return ImageBuild.isBuild(config.task()) && namedUser(config).isEmpty();
    }

    private static Optional<String> namedUser(ContainerConfig config) {
        return config.task().command().user().filter(name -> !name.isEmpty() && !name.equals("root"));
    }

    /** Docker has secrets only in BuildKit, which ignores limits. */
    private boolean prefersBuildah(ContainerConfig config) {
        boolean hasSecrets =
                config.task().secretFiles().keySet().stream().anyMatch(path -> path.startsWith(ImageBuild.SECRETS));
        return host.hasTeams() || ((hasSecrets || !canUseDocker()) && canRunBuildah(users));
    }

    private boolean canUseDocker() {
        return host.hasDocker() && BuildCommands.hasDockerClient();
    }

    public static boolean canRunBuildah(HostUsers users) {
        return users.switches() && BuildCommands.missingForBuildah().isEmpty();
    }

    private static Optional<String> roleUserOwning(ContainerConfig config) {
        try {
            var uid = Files.getAttribute(Path.of(config.sandbox()), "unix:uid", LinkOption.NOFOLLOW_LINKS);
            return Optional.of(uid + ":" + uid).filter(user -> RoleUser.id(user).isPresent());
        } catch (IOException neverStarted) {
            return Optional.empty();
        }
    }

    private static ContainerConfig as(ContainerConfig config, Optional<String> user) {
        return config.withTask(config.task().toBuilder()
                .command(config.task().command().as(user))
                .build());
    }

    /** Returns the exec prefix with which a container becomes its user, if it is a build with Buildah. */
    public Optional<List<String>> userSwitch(ContainerConfig config, HostUser user) {
        return caches.of(config.containerId())
                .map(cache -> BuildCommands.enterNamespaces(user.uid(), user.gid(), cache));
    }

    /** Returns the container with its builder's command, or throws with a cause and a remedy. */
    ContainerConfig prepare(ContainerConfig config) throws IOException {
        var build = ImageBuild.parse(config.task().command().arguments())
                .orElseThrow(() -> new IOException("its arguments are not valid. Submit a job with 'buildOnly'"));
        var user = users.of(config.task());
        if (user.isPresent()) {
            var missing = BuildCommands.missingForBuildah();
            if (!missing.isEmpty()) {
                throw new IOException(
                        "this agent lacks %s, and a team's build never uses Docker. Ask an operator to install the packages buildah, slirp4netns and runc"
                                .formatted(String.join(", ", missing)));
            }
            return BuildCommands.withBuildah(
                    config,
                    build,
                    user.get(),
                    caches.acquire(config.containerId(), user.get().uid()));
        }
        if (namedUser(config).isPresent() || host.hasTeams()) {
            throw new IOException(
                    "a team's build needs an agent that switches users. Ask an operator to run the agent as root, without --switch-user=false");
        }
        if (!canUseDocker()) {
            throw new IOException(
                    "this agent has no builder. Start Docker and install its command 'docker', or run the agent as root with the packages buildah, slirp4netns and runc");
        }
        return BuildCommands.withDocker(config, build);
    }

    /** Keeps the cache of a build that an earlier run of the agent has started. */
    void adopt(ContainerConfig config) throws IOException {
        var user = users.of(config.task());
        if (user.isPresent()) {
            caches.acquire(config.containerId(), user.get().uid());
        }
    }

    LayerCaches caches() {
        return caches;
    }
}
