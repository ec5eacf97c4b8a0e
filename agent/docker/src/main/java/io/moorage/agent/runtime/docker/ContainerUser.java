package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.account.AccountFiles;
import io.moorage.agent.runtime.account.RoleAccount;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.api.ContainerId;
import io.moorage.api.DockerOptions;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The user of a container, which comes from its image or the Docker parameter {@code user}. Blocks; thread-safe. */
final class ContainerUser {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerUser.class);
    private static final String ROOT_IDS = "0:0";

    private final DockerEngine engine;
    private final ImageAccounts accounts;
    private final Path directory;

    ContainerUser(DockerEngine engine, DockerConfig config) {
        this.engine = engine;
        this.accounts = new ImageAccounts(engine, config.owner());
        this.directory = config.stateDirectory().resolve("accounts");
    }

    /** Returns the uid of a created container, or no value for an unknown name, which the engine reports at the start. */
    static Optional<Integer> uid(DockerEngine engine, String container) throws EngineUnavailableException {
        var config = engine.call(docker -> docker.inspectContainerCmd(container).exec())
                .getConfig();
        var user = Objects.requireNonNullElse(config.getUser(), "").split(":", 2)[0];
        var files = user.matches("[0-9]*")
                ? AccountFiles.NONE
                : new AccountFiles(ImageAccounts.read(engine, container, AccountFiles.PASSWD), "");
        return files.resolve(user).map(UserIds::uid);
    }

    /** Returns the user that replaces the image's, or an empty string. */
    static String requested(ContainerConfig container) throws IOException {
        var info = container.task().container().orElseThrow();
        var user = DockerOptions.value(info.parameters(), "user").orElse("");
        return info.mesosImage() ? onHost(user) : user;
    }

    /** Replaces the user of a container of type MESOS with the IDs and groups that it has on the host. */
    static void useHostAccount(CreateContainerCmd create) throws IOException {
        var name = Objects.requireNonNullElse(create.getUser(), "");
        var ids = onHost(name);
        create.withUser(ids);
        if (!ids.equals(name) && !ids.equals(ROOT_IDS)) {
            var host = Objects.requireNonNull(create.getHostConfig());
            var groups = new ArrayList<>(HostUsers.groups(name));
            groups.addAll(Objects.requireNonNullElse(host.getGroupAdd(), List.of()));
            host.withGroupAdd(groups);
        }
    }

    /** Mesos ignores the image's user. A name that the host lacks is left to the image, where Mesos would fail. */
    private static String onHost(String user) throws IOException {
        if (user.isEmpty() || user.equals("root")) {
            return ROOT_IDS;
        }
        return AccountFiles.isNumeric(user) ? user : HostUsers.ids(user).orElse(user);
    }

    /** Returns the user that a container will have. Its image must be present. */
    Optional<UserIds> resolve(ContainerConfig container) throws IOException, EngineUnavailableException {
        var image = inspect(container);
        var user = Optional.of(requested(container))
                .filter(text -> !text.isEmpty())
                .or(() -> Optional.ofNullable(image.getConfig()).map(config -> config.getUser()))
                .orElse("");
        return (user.isEmpty() || AccountFiles.isNumeric(user)
                        ? AccountFiles.NONE
                        : accounts.of(Objects.requireNonNull(image.getId())))
                .resolve(user);
    }

    /** Gives a role's user an account, unless the image has one or the task mounts its own account files. */
    void addAccount(ContainerConfig container, CreateContainerCmd create)
            throws IOException, EngineUnavailableException {
        var user = Objects.requireNonNullElse(create.getUser(), "");
        var host = Objects.requireNonNull(create.getHostConfig());
        if (RoleUser.id(user).isEmpty() || targets(host).anyMatch(AccountFiles.PASSWD::startsWith)) {
            return;
        }
        var image = inspect(container);
        var account = RoleAccount.of(user, accounts.of(Objects.requireNonNull(image.getId())));
        if (account.isEmpty()) {
            return;
        }
        var mounts = new ArrayList<>(Objects.requireNonNull(host.getMounts()));
        for (var file : account.get().files(ContainerMounts.SANDBOX).entrySet()) {
            if (targets(host).noneMatch(file.getKey()::startsWith)) {
                var copy = copy(container.containerId(), file.getKey());
                Files.createDirectories(directory);
                Files.setPosixFilePermissions(
                        Files.write(copy, file.getValue()), PosixFilePermissions.fromString("rw-r--r--"));
                mounts.add(ContainerMounts.bind(copy, file.getKey().toString(), true));
            }
        }
        host.withMounts(mounts);
        var variables = new ArrayList<>(List.of(Objects.requireNonNull(create.getEnv())));
        var ofImage = Optional.ofNullable(image.getConfig()).map(config -> config.getEnv()).stream()
                .flatMap(Stream::of)
                .toList();
        account.get().variables(ContainerMounts.SANDBOX).forEach((name, value) -> {
            if (Stream.concat(variables.stream(), ofImage.stream()).noneMatch(entry -> entry.startsWith(name + "="))) {
                variables.add(name + "=" + value);
            }
        });
        create.withEnv(variables);
    }

    void deleteAccount(ContainerId id) {
        try {
            Files.deleteIfExists(copy(id, AccountFiles.PASSWD));
            Files.deleteIfExists(copy(id, AccountFiles.GROUP));
        } catch (IOException e) {
            LOG.warn("Cannot delete the account files of container '{}': {}", id.value(), e.toString());
        }
    }

    private Path copy(ContainerId id, Path file) {
        return directory.resolve(id.value() + "." + file.getFileName());
    }

    private InspectImageResponse inspect(ContainerConfig container) throws EngineUnavailableException {
        var image = engine.reference(container.task().container().orElseThrow().image());
        return engine.call(docker -> docker.inspectImageCmd(image).exec());
    }

    private static Stream<Path> targets(HostConfig host) {
        return Stream.of(
                        Stream.ofNullable(host.getMounts())
                                .flatMap(List::stream)
                                .map(Mount::getTarget),
                        Stream.ofNullable(host.getBinds())
                                .flatMap(Stream::of)
                                .map(bind -> bind.getVolume().getPath()),
                        Stream.ofNullable(host.getTmpFs()).flatMap(tmpfs -> tmpfs.keySet().stream()))
                .flatMap(paths -> paths)
                .filter(Objects::nonNull)
                .map(path -> Path.of(path).normalize());
    }
}
