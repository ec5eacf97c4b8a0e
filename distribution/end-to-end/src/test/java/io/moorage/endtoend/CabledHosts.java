package io.moorage.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Hosts that share nothing but cables, as network namespaces: one for masters, and others with a cable to it each. Their names tell the
 * process that made them, so that one which was killed leaves nothing behind for longer than the next test.
 */
final class CabledHosts implements AutoCloseable {
    static final String MASTER = "10.77.0.1";
    private static final String PREFIX = "moor-test-";
    private static final Path NAMESPACES = Path.of("/run/netns");

    private final String own = PREFIX + ProcessHandle.current().pid() + "-";
    private final List<String> made = new ArrayList<>();

    CabledHosts(String... agents) throws IOException, InterruptedException {
        sweep();
        try {
            make("master");
            in("master", "ip", "addr", "add", MASTER + "/32", "dev", "lo");
            for (int number = 0; number < agents.length; number++) {
                cable(agents[number], number);
            }
        } catch (IOException | InterruptedException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Where others reach a host. */
    static String address(int number) {
        return "10.77.0." + (number + 2);
    }

    private void cable(String host, int number) throws IOException, InterruptedException {
        make(host);
        var socket = "to-" + host;
        run(
                "ip",
                "link",
                "add",
                socket,
                "netns",
                own + "master",
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                own + host);
        in("master", "ip", "link", "set", socket, "up");
        in("master", "ip", "route", "add", address(number) + "/32", "dev", socket, "src", MASTER);
        in(host, "ip", "addr", "add", address(number) + "/32", "dev", "eth0");
        in(host, "ip", "link", "set", "eth0", "up");
        in(host, "ip", "route", "add", MASTER + "/32", "dev", "eth0");
    }

    private void make(String host) throws IOException, InterruptedException {
        run("ip", "netns", "add", own + host);
        made.add(own + host);
        in(host, "ip", "link", "set", "lo", "up");
    }

    /** The start of each namespace's name, which ends with the host's name. */
    String namespacePrefix() {
        return own;
    }

    /** Returns a shell in a host's namespace. Its home is below the directory, which needs {@link TestHost#install}. */
    TestHost shell(String name, String host, String address, Path directory) throws IOException {
        return TestHost.of(name, address, namespace(host), directory.resolve(name), directory);
    }

    Path namespace(String host) {
        return NAMESPACES.resolve(own + host);
    }

    /** What to put before a command line that is to run on that host. */
    List<String> on(String host) {
        return List.of("ip", "netns", "exec", own + host);
    }

    private void in(String host, String... command) throws IOException, InterruptedException {
        var all = new ArrayList<>(on(host));
        all.addAll(List.of(command));
        run(all.toArray(String[]::new));
    }

    /** Runs a command that must succeed, and returns its output. */
    static String run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var said = new String(process.getInputStream().readAllBytes());
        if (!process.waitFor(20, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new AssertionError("%s: %s".formatted(String.join(" ", command), said));
        }
        return said;
    }

    /** Those of processes that are no more. */
    private static void sweep() throws IOException, InterruptedException {
        if (!Files.isDirectory(NAMESPACES)) {
            return;
        }
        try (var names = Files.newDirectoryStream(NAMESPACES, PREFIX + "*")) {
            for (var path : names) {
                var name = path.getFileName().toString();
                long pid = Long.parseLong(name.split("-")[2]);
                if (ProcessHandle.of(pid).isEmpty()) {
                    run("ip", "netns", "del", name);
                }
            }
        }
    }

    /** Background processes, such as the one that creates a client's cache, would otherwise write while the files are removed. */
    private static void killProcessesIn(String namespace) throws IOException, InterruptedException {
        for (var pids = run("ip", "netns", "pids", namespace);
                !pids.isBlank();
                pids = run("ip", "netns", "pids", namespace)) {
            pids.lines()
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                    .forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Kills the hosts' remaining processes, and removes the hosts with their cables. */
    @Override
    public void close() throws IOException, InterruptedException {
        for (var name : made) {
            killProcessesIn(name);
            run("ip", "netns", "del", name);
        }
        made.clear();
    }
}
