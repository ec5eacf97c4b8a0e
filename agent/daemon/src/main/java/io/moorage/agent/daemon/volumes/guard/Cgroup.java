package io.moorage.agent.daemon.volumes.guard;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A directory of the cgroup file system. */
record Cgroup(Path directory) {
    static final String V2 = "";

    /** Returns the cgroup of a process in the hierarchy of a version 1 controller, or in {@link #V2}. */
    static Optional<Cgroup> of(long pid, String controller) {
        return Proc.read(pid, "cgroup")
                .lines()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields.length == 3 && lists(fields[1], controller))
                .flatMap(fields -> mounted(controller, Path.of(fields[2])))
                .findFirst();
    }

    static Stream<Cgroup> mounted(String controller, Path path) {
        return mounts(controller)
                .filter(fields -> path.startsWith(fields.get(3)))
                .map(fields ->
                        Path.of(fields.get(4)).resolve(Path.of(fields.get(3)).relativize(path)))
                .filter(Files::isDirectory)
                .map(Cgroup::new);
    }

    static Optional<Cgroup> top(String controller) {
        return mounts(controller)
                .map(fields -> Path.of(fields.get(4)))
                .filter(Files::isDirectory)
                .map(Cgroup::new)
                .findFirst();
    }

    private static Stream<List<String>> mounts(String controller) {
        return Proc.read(Path.of("/proc/self/mountinfo"))
                .lines()
                .filter(line -> line.contains(controller.equals(V2) ? " - cgroup2 " : " - cgroup "))
                .map(line -> List.of(line.split(" ", -1)))
                .filter(fields -> controller.equals(V2) || lists(fields.getLast(), controller));
    }

    private static boolean lists(String names, String name) {
        return List.of(names.split(",", -1)).contains(name);
    }

    /** Returns the outermost cgroup at or above this one whose name contains the ID. */
    Optional<Cgroup> named(String id) {
        return IntStream.range(0, directory.getNameCount())
                .filter(at -> directory.getName(at).toString().contains(id))
                .mapToObj(at -> new Cgroup(Path.of("/").resolve(directory.subpath(0, at + 1))))
                .findFirst();
    }

    /** Returns its processes, with those of inner cgroups. */
    Stream<Long> processes() {
        return Stream.concat(
                read("cgroup.procs").lines().map(Long::valueOf).filter(pid -> pid > 1),
                Stream.ofNullable(directory.toFile().listFiles(File::isDirectory))
                        .flatMap(Stream::of)
                        .flatMap(inner -> new Cgroup(inner.toPath()).processes()));
    }

    String read(String file) {
        return Proc.read(directory.resolve(file));
    }

    boolean canWrite(String file) {
        return Files.isWritable(directory.resolve(file));
    }

    void write(String file, String text) throws IOException {
        Proc.write(directory.resolve(file), text);
    }

    /** Moves a process here. The caller checks the result, because the process may have exited. */
    boolean take(long pid) {
        try {
            write("cgroup.procs", Long.toString(pid));
            return true;
        } catch (IOException exited) {
            return false;
        }
    }
}
