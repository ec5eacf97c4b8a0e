package io.moorage.agent.runtime;

import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskInfo;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** As whom tasks run: as the users that their commands name, if their agent is root and may be somebody else; else as their agent does. */
public final class HostUsers {
    private static final int ROOT = 0;
    private static final String ROOTS_NAME = "root";
    private static final int UID = 2;
    private static final int GID = 3;
    private static final List<Path> PROGRAMS = List.of(Path.of("/usr/bin"), Path.of("/bin"), Path.of("/usr/sbin"));

    /** A lookup starts a process, and one launch needs the user several times. */
    private static final Duration CACHE_TTL = Duration.ofSeconds(1);

    private record Lookup(Optional<HostUser> user, long atNanos) {}

    private final Map<String, Lookup> recent = new ConcurrentHashMap<>();
    private final boolean switching;
    private volatile Optional<Path> setpriv = Optional.empty();

    private HostUsers(boolean switching) {
        this.switching = switching;
    }

    /** Every task runs as its agent does. */
    public static HostUsers agentAlone() {
        return new HostUsers(false);
    }

    /** Only root can become somebody else; for any other agent this is {@link #agentAlone}. */
    public static HostUsers named() {
        try { // by its number: where root has another name, or none, tasks would silently stay root
            return new HostUsers(
                    Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(ROOT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * As whom a task runs; absent for as its agent. In a container that is its image's matter, as in Mesos. Blocks.
     *
     * @throws IOException with the reason, as part of a sentence, if there is no such user or no way to become it
     */
    public Optional<HostUser> of(TaskInfo task) throws IOException {
        var name = task.command().user().orElse("");
        boolean contained =
                !task.container().map(ContainerInfo::image).orElse("").isEmpty();
        if (!switching || contained || name.isEmpty() || name.equals(ROOTS_NAME)) {
            return Optional.empty();
        }
        return find(name);
    }

    /** Returns whether tasks run as the users that they name. */
    public boolean switches() {
        return switching;
    }

    /** Returns whether a task without an image runs as a role's user. */
    public boolean switchesToRoleUser(TaskInfo task) {
        return switching
                && task.container().filter(ContainerInfo::hasImage).isEmpty()
                && task.command().user().flatMap(RoleUser::id).isPresent();
    }

    /**
     * Returns the user that fetches a task's files. A role's user has the same ID on the host and in a container, and so
     * has a user of the host in a container of type MESOS.
     */
    public Optional<HostUser> fetching(TaskInfo task) throws IOException {
        boolean mesosImage = task.container().filter(ContainerInfo::mesosImage).isPresent();
        var inContainer = task.container().filter(ContainerInfo::hasImage).stream()
                .flatMap(container -> container.parameters().stream())
                .filter(parameter -> parameter.key().equals("user"))
                .map(ContainerInfo.Parameter::value)
                .reduce("", (earlier, later) -> later);
        return switching
                        && (RoleUser.id(inContainer).isPresent()
                                || (mesosImage && entry(inContainer).isPresent()))
                ? find(inContainer)
                : of(task);
    }

    /** Returns the user that owns a file; empty if that is root or the agent does not switch users. */
    public Optional<HostUser> ownerOf(Path path) throws IOException {
        int uid = (int) Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        var ids = uid + ":" + uid;
        return switching
                ? find(
                        RoleUser.id(ids).isPresent()
                                ? ids
                                : Files.getOwner(path, LinkOption.NOFOLLOW_LINKS)
                                        .getName())
                : Optional.empty();
    }

    private Optional<HostUser> find(String name) throws IOException {
        var cached = recent.get(name);
        if (cached == null || System.nanoTime() - cached.atNanos() > CACHE_TTL.toNanos()) {
            cached = new Lookup(lookUp(name), System.nanoTime());
            recent.put(name, cached);
        }
        return cached.user();
    }

    private Optional<HostUser> lookUp(String name) throws IOException {
        // A role's user has no account; its name supplies the UID and GID fields.
        var entry = RoleUser.id(name).isPresent()
                ? ("::" + name).split(":", -1)
                : entry(name).orElseThrow(() -> new IOException("No such user '%s' on this host".formatted(name)));
        int uid = Integer.parseInt(entry[UID]);
        if (uid == ROOT) {
            return Optional.empty();
        }
        var program = setpriv.isPresent() ? setpriv.get() : findSetpriv(name);
        setpriv = Optional.of(program);
        return Optional.of(new HostUser(name, uid, Integer.parseInt(entry[GID]), program));
    }

    /** Asks the host as its programs do: users may be in a directory of the network. */
    private static Optional<String[]> entry(String name) throws IOException {
        var said = name.isEmpty() || name.startsWith("-") ? "" : said("getent", "passwd", name);
        // It also finds users by their number.
        return said.lines()
                .findFirst()
                .map(line -> line.split(":", -1))
                .filter(entry -> entry.length > GID && entry[0].equals(name));
    }

    /** Returns a user of the host as {@code UID:GID}; empty if there is none of that name. Blocks. */
    public static Optional<String> ids(String name) throws IOException {
        return entry(name).map(entry -> entry[UID] + ":" + entry[GID]);
    }

    /** Returns the IDs of all groups of an existing user of the host. Blocks. */
    public static List<String> groups(String name) throws IOException {
        return said("id", "-G", name)
                .lines()
                .flatMap(line -> Stream.of(line.split(" ")))
                .toList();
    }

    /** The one of BusyBox has the same name and cannot do it. */
    private static Path findSetpriv(String name) throws IOException {
        for (var folder : PROGRAMS) {
            var program = folder.resolve("setpriv");
            if (Files.isExecutable(program)
                    && said(program.toString(), "--version").contains("util-linux")) {
                return program;
            }
        }
        throw new IOException(
                "Running a task as user '%s' requires setpriv (util-linux) on the agent host".formatted(name));
    }

    private static String said(String... command) throws IOException {
        var process = start(command);
        process.getOutputStream().close();
        try (var out = process.getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Process start(String... command) throws IOException {
        try {
            return new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new IOException(
                    "Program %s is required to run a task as its user, but was not found on the agent host"
                            .formatted(command[0]),
                    e);
        }
    }
}
