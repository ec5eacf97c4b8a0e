package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.Apps;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** {@code moor up} with its defaults, through the launcher. */
final class MoorageContender implements Contender {
    private final String address = "127.0.0.1:" + BenchMaster.freePort();
    private final Path launcher;
    private final Programs programs;
    private final Apps apps = new Apps(new MasterClient(MasterAddress.parse(address, "the benchmark"), "bench"));

    /** Creates a home whose startup caches are those in {@code caches}. */
    MoorageContender(Path launcher, Path home, Path caches) throws IOException {
        this.launcher = launcher;
        this.programs = new Programs(home, Map.of());
        Files.createSymbolicLink(Files.createDirectories(home.resolve(".moor")).resolve("cache"), caches);
    }

    @Override
    public void start() throws IOException, InterruptedException {
        moor("up", "--detach", "--http", address);
    }

    /** Starts with TLS and authentication, saves a token for {@link #list}, and runs one service. */
    void startWithTls() throws IOException, InterruptedException {
        var home = programs.home();
        moor("cluster", "init");
        moor(
                "up",
                "--detach",
                "--cluster-secret",
                home.resolve(".moor/cluster.secret").toString());
        moor("token", "create", "bench", "--save");
        var app = Apps.process(0, "exec sleep 86413").toString();
        moor("run", Files.writeString(home.resolve("app.json"), app).toString());
    }

    @Override
    public void submit(int number, String command, int instances) {
        apps.create(Apps.process(number, command).put("instances", instances));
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
