package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.MasterSearch;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code moor up} with its defaults, through the launcher. */
final class MoorageContender implements Contender {
    private static final String FILE = "web.yaml";

    private final String address = "127.0.0.1:" + BenchMaster.freePort();
    private final Path launcher;
    private final Programs programs;
    private final boolean tls;
    private Apps apps = new Apps(new MasterClient(MasterAddress.parse(address, "the benchmark"), "bench"));

    /** Creates a home whose startup caches are those in {@code caches}. */
    MoorageContender(Path launcher, Path home, Path caches, boolean tls) throws IOException, InterruptedException {
        this.launcher = launcher;
        this.programs = new Programs(home, Map.of());
        this.tls = tls;
        Files.createSymbolicLink(Files.createDirectories(home.resolve(".moor")).resolve("cache"), caches);
        if (tls) {
            moor("cluster", "init");
        }
    }

    /** Runs {@code moor cache} in a new home directory below {@code folder}, and returns the directory of the caches. */
    static Path createCaches(Path launcher, Path folder) throws IOException, InterruptedException {
        var programs = new Programs(Files.createTempDirectory(folder, ""), Map.of());
        programs.run(launcher.toString(), "cache");
        programs.run("sync", "-f", "."); // Writing them later would delay the registry's commits.
        return programs.home().resolve(".moor/cache");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        if (tls) {
            moor(
                    "up",
                    "--detach",
                    "--http",
                    address,
                    "--cluster-secret=" + programs.home().resolve(".moor/cluster.secret"));
        } else {
            moor("up", "--detach", "--http", address);
        }
    }

    @Override
    public void signIn() throws IOException, InterruptedException {
        if (tls) {
            if (moor("token", "--help").contains("--admin")) {
                moor("token", "create", "bench", "--admin", "--save");
            } else { // The PreviousRelease has no such flag.
                moor("token", "create", "bench", "--save");
            }
            var user = new Invocation(
                    System.out, System.err, Map.of(), programs.home(), InstantSource.system(), List.of());
            apps = new Apps(MasterSearch.find(Optional.empty(), user));
        }
        // Opens the benchmark's connection, as polling for its readiness does for Nomad.
        apps.master().get("/health");
    }

    @Override
    public void submit(int number, String command, int instances) {
        apps.create(Apps.process(number, command).put("instances", instances));
    }

    @Override
    public void runServer(int number) throws IOException, InterruptedException {
        Files.writeString(programs.home().resolve(FILE), """
                moorage: 1
                kind: service
                id: %s
                command: echo %s; exec busybox httpd -f -p $PORT
                port: 8080
                """.formatted(Apps.path(number), GREETING));
        moor("run", FILE);
    }

    @Override
    public void remove(int number) {
        apps.delete(number);
    }

    @Override
    public String run(Command command, int number) throws IOException, InterruptedException {
        return switch (command) {
            case LIST -> moor("ps");
            case DESCRIBE -> moor("describe", Apps.path(number));
            case LOGS -> moor("logs", Apps.path(number));
            case EXPLAIN -> moor("explain", Apps.path(number));
            case RUN_UNCHANGED -> moor("run", FILE);
        };
    }

    @Override
    public void scale(int number, int instances) throws IOException, InterruptedException {
        moor("scale", "--detach", Apps.path(number), Integer.toString(instances));
    }

    @Override
    public void close() throws IOException {
        try {
            moor("down", "--purge");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while stopping the cluster.");
        }
    }

    private String moor(String... arguments) throws IOException, InterruptedException {
        return programs.run(Stream.concat(Stream.of(launcher.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }
}
