package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.Descriptor;
import io.moorage.agent.runtime.HostUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The namespaces and root directory of a task, held open so that the task cannot swap them after they are checked. */
final class TaskNamespaces implements AutoCloseable {
    static final Path SELF = Path.of("/proc/self");

    /** The user namespace is last: a process cannot return from one, so the check also covers the others. */
    private static final List<String> KINDS = List.of("mnt", "uts", "ipc", "net", "pid", "cgroup", "time", "user");

    private final List<Descriptor> held = new ArrayList<>();
    private final Map<String, Path> differing = new LinkedHashMap<>();
    private boolean switchesUser;

    /**
     * Opens those of a process and returns the exec prefix that enters them; empty if all are the agent's.
     *
     * @param user the task's user, if the agent switches to one
     */
    List<String> enter(Path process, boolean asRoot, Optional<HostUser> user) throws IOException {
        var root = hold(process.resolve("root"));
        for (var kind : KINDS) {
            var own = SELF.resolve("ns/" + kind);
            if (Files.exists(own)) {
                var namespace = hold(process.resolve("ns/" + kind));
                if (!Files.isSameFile(own, namespace)) {
                    differing.put(kind.equals("mnt") ? "mount" : kind, namespace);
                }
            }
        }
        // Inside a user namespace, the task would control the program that drops privileges.
        // Outside it, its owner has all capabilities over it, and could undo its mounts.
        if (asRoot && differing.containsKey("user")) {
            throw new IOException("the task has its own user namespace");
        }
        if (asRoot
                && !hasHostsPrograms(root)
                && user.filter(who -> who.uid() != 0).isPresent()) {
            return enterAs(user.orElseThrow(), root);
        }
        if (differing.containsKey("mount") || !Files.isSameFile(root, Path.of("/"))) {
            if (!hasHostsPrograms(root)) {
                throw new IOException("the task has its own root file system");
            }
            differing.put("root", root);
            differing.put("wd", root);
        }
        if (differing.isEmpty()) {
            return List.of();
        }
        var prefix = new ArrayList<>(List.of("nsenter", "--preserve-credentials"));
        differing.forEach((option, path) -> prefix.add("--" + option + "=" + path));
        prefix.add("--");
        return prefix;
    }

    /**
     * Lets nsenter itself switch the user, so that none of the task's files runs as root. The command has no supplementary groups and
     * no capabilities. Its bounding set stays, because nsenter needs it, but it cannot gain privileges.
     */
    private List<String> enterAs(HostUser user, Path root) {
        switchesUser = true;
        differing.put("root", root);
        differing.put("wd", root);
        var prefix = new ArrayList<>(List.of(
                "setpriv", "--no-new-privs", "--", "nsenter", "--setuid=" + user.uid(), "--setgid=" + user.gid()));
        differing.forEach((option, path) -> prefix.add("--" + option + "=" + path));
        prefix.add("--");
        return prefix;
    }

    private static boolean hasHostsPrograms(Path root) throws IOException {
        var programs = root.resolve("usr/bin");
        return Files.exists(programs) && Files.isSameFile(programs, Path.of("/usr/bin"));
    }

    /** Whether the prefix has dropped all privileges already. */
    boolean switchesUser() {
        return switchesUser;
    }

    /** Whether the command will be a child of nsenter instead of replacing it. */
    boolean forks() {
        return differing.containsKey("pid");
    }

    private Path hold(Path path) throws IOException {
        held.add(Descriptor.open(path));
        return held.getLast().path();
    }

    @Override
    public void close() {
        held.forEach(Descriptor::close);
    }
}
