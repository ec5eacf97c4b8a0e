package io.moorage.server.setup.host;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The Unix users of the services. */
public final class ServiceUsers {
    private ServiceUsers() {}

    public static boolean isRoot() throws IOException {
        return ownerId(Path.of("/proc/self")) == 0;
    }

    public static int ownerId(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid");
    }

    public static boolean exists(String user) throws IOException {
        try {
            FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(user);
            return true;
        } catch (UserPrincipalNotFoundException missing) {
            return false;
        }
    }

    public static void create(String user, Path home, Optional<Integer> id) throws IOException, InterruptedException {
        if (exists(user)) {
            return;
        }
        HostCommands.run("groupadd", "--system", "--force", user);
        var command = new ArrayList<>(List.of(
                "useradd",
                "--system",
                "--gid=" + user,
                "--no-create-home",
                "--home-dir=" + home,
                "--shell=/usr/sbin/nologin",
                user));
        id.ifPresent(number -> command.add("--uid=" + number));
        HostCommands.run(command.toArray(String[]::new));
    }

    /** Gives a directory that root has created or restored to a user, with its content. */
    public static void giveTo(String user, Path directory) throws IOException, InterruptedException {
        // Root may have restored into an emptied directory that the user still owns.
        var registry = directory.resolve("registry");
        if (!user.equals("root")
                && (ownerId(directory) == 0
                        || (Files.isDirectory(registry, LinkOption.NOFOLLOW_LINKS) && ownerId(registry) == 0))) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            HostCommands.run("chown", "-R", user + ":", directory.toRealPath().toString());
        }
    }
}
