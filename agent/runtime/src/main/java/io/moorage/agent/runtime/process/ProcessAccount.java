package io.moorage.agent.runtime.process;

import io.moorage.agent.runtime.HostUser;
import io.moorage.agent.runtime.account.AccountFiles;
import io.moorage.agent.runtime.account.RoleAccount;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Mount;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The account of a role's user in a process task. Its home is the sandbox. */
record ProcessAccount(RoleAccount account, ContainerConfig container) {
    static Optional<ProcessAccount> of(ContainerConfig container, Optional<HostUser> user) throws IOException {
        var name = user.map(HostUser::name).orElse("");
        return RoleUser.id(name).isEmpty()
                ? Optional.empty()
                : RoleAccount.of(name, AccountFiles.ofHost()).map(account -> new ProcessAccount(account, container));
    }

    Map<String, String> variables() {
        return account.variables(container.sandbox());
    }

    /** Returns the files to mount, by their paths without links. */
    Map<Path, byte[]> files(Path agentDirectory) throws IOException {
        var files = new TreeMap<Path, byte[]>();
        for (var file : account.files(home(agentDirectory).toString()).entrySet()) {
            files.put(Files.exists(file.getKey()) ? file.getKey().toRealPath() : file.getKey(), file.getValue());
        }
        return files;
    }

    /** Returns the mount of the home directory, if it needs one. */
    List<Mount> mounts(Path agentDirectory) throws IOException {
        var home = home(agentDirectory);
        var sandbox = Path.of(container.sandbox());
        return home.equals(sandbox)
                ? List.of()
                : List.of(new Mount(
                        MountPoints.realSandbox(container).toString(),
                        Files.createDirectories(home).toRealPath().toString(),
                        false));
    }

    /** The IDs of cron tasks, and so their sandboxes, contain colons. Such a sandbox gets a second path. */
    private Path home(Path agentDirectory) {
        return RoleAccount.isValidHome(container.sandbox())
                ? Path.of(container.sandbox())
                : agentDirectory.toAbsolutePath().resolve("home");
    }
}
