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
    }

    @Override
    public void submit(int number, String command, int instances) {
        apps.create(Apps.process(number, command).put("instances", instances));
    }

    @Override
    public void runServer(int number) throws IOException, InterruptedException {
        var file = Files.writeString(programs.home().resolve("web.yaml"), """
                moorage: 1
                kind: service
                id: %s
                command: exec busybox httpd -f -p $PORT
                port: 8080
                """.formatted(Apps.path(number)));
        moor("run", file.toString());
    }

    @Override
    public void remove(int number) {
        apps.delete(number);
    }

    @Override
    public String list() throws IOException, InterruptedException {
        return moor("ps");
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
