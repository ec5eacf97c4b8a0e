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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The account of a role's user in a process task. Its home is the sandbox.
 *
 * <p>The task has no such account if the agent may not create mount namespaces, or if {@code nscd} answers lookups on
 * the host.
 *
 * <p>The task sees the accounts that the host had when the task started.
 */
record ProcessAccount(RoleAccount account, ContainerConfig container) {
    /** The mount point in the agent's data for a sandbox whose own path cannot be a home. */
    static final String HOME_DIRECTORY = "home";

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

    /** Returns the task's mounts with those of a separate home directory, which repeats the ones in the sandbox. */
    List<Mount> withHome(List<Mount> mounts, Path agentDirectory) throws IOException {
        if (RoleAccount.isValidHome(container.sandbox())) {
            return mounts;
        }
        var home = Files.createDirectories(home(agentDirectory)).toRealPath();
        var sandbox = MountPoints.realSandbox(container);
        var all = new ArrayList<>(List.of(new Mount(sandbox.toString(), home.toString(), false)));
        for (var mount : mounts) {
            all.add(mount);
            var target = Path.of(mount.containerPath());
            if (target.startsWith(sandbox)) {
                all.add(new Mount(
                        mount.hostPath(),
                        home.resolve(sandbox.relativize(target)).toString(),
                        mount.readOnly()));
            }
        }
        return all;
    }

    /** A task's ID, and so its sandbox, can contain colons, as with Chronos. Such a sandbox gets a second path. */
    private Path home(Path agentDirectory) {
        return RoleAccount.isValidHome(container.sandbox())
                ? Path.of(container.sandbox())
                : agentDirectory.toAbsolutePath().resolve(HOME_DIRECTORY);
    }
}
