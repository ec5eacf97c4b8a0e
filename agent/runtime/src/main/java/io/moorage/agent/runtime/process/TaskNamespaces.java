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
    private boolean makesRoot;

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
        var ordinary = user.filter(who -> asRoot && who.uid() != 0);
        if (asRoot && differing.containsKey("user")) {
            // Inside a user namespace, the task would control any program that drops root's privileges.
            // Outside it, its owner has all capabilities over it, and could undo its mounts.
            var who = ordinary.orElseThrow(() -> new IOException("the task has its own user namespace"));
            long uid = idInside(process.resolve("uid_map"), who.uid());
            long gid = idInside(process.resolve("gid_map"), who.gid());
            if (!Files.isSameFile(process.resolve("ns/user"), differing.get("user"))) {
                throw new IOException("the task has changed its user namespace");
            }
            makesRoot = uid == 0;
            // The program that drops the namespace's capabilities starts with all of them, so the task must not control
            // its files.
            if (makesRoot && !hasHostsSystem(root)) {
                throw new IOException("the task is root in its own user namespace, and has its own root file system");
            }
            return enterAs(uid, gid, root);
        }
        if (ordinary.isPresent() && !hasHostsPrograms(root)) {
            return enterAs(ordinary.get().uid(), ordinary.get().gid(), root);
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
     * no capabilities on the host. Its bounding set stays, because nsenter needs it, but it cannot gain privileges.
     */
    private List<String> enterAs(long uid, long gid, Path root) {
        switchesUser = true;
        differing.put("root", root);
        differing.put("wd", root);
        var prefix = new ArrayList<>(
                List.of("setpriv", "--no-new-privs", "--", "nsenter", "--setuid=" + uid, "--setgid=" + gid));
        differing.forEach((option, path) -> prefix.add("--" + option + "=" + path));
        prefix.add("--");
        return prefix;
    }

    /** Returns the ID that stands for one of the host's; see user_namespaces(7). */
    private static long idInside(Path map, int hostId) throws IOException {
        for (var line : Files.readAllLines(map)) {
            var fields = line.strip().split(" +", -1);
            long offset = Integer.toUnsignedLong(hostId) - Long.parseLong(fields[1]);
            if (offset >= 0 && offset < Long.parseLong(fields[2])) {
                return Long.parseLong(fields[0]) + offset;
            }
        }
        throw new IOException("the task's user namespace does not map its user");
    }

    private static boolean hasHostsSystem(Path root) throws IOException {
        for (var directory : List.of(".", "etc", "usr/bin", "usr/lib")) {
            if (!Files.exists(root.resolve(directory))
                    || !Files.isSameFile(root.resolve(directory), Path.of("/", directory))) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasHostsPrograms(Path root) throws IOException {
        var programs = root.resolve("usr/bin");
        return Files.exists(programs) && Files.isSameFile(programs, Path.of("/usr/bin"));
    }

    /** Whether the prefix has dropped all privileges already. */
    boolean switchesUser() {
        return switchesUser;
    }

    /** Whether the task's user is root in its user namespace. */
    boolean makesRoot() {
        return makesRoot;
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
