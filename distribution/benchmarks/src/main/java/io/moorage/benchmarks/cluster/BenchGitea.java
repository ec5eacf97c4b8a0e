package io.moorage.benchmarks.cluster;

import io.moorage.cli.client.FailedException;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** A real Gitea on loopback with one private repository, and a clone of it. Closing it deletes both. */
public final class BenchGitea implements AutoCloseable {
    private static final String CREATE_AND_CLONE = """
            curl -sSf -H "Authorization: token $(cat bench.token)" --json '{"name": "page", "private": true}' "$URL/api/v1/user/repos"
            git init -q -b main clone
            git -C clone remote add origin "https://bench:$(cat bench.token)@${URL#https://}/bench/page.git"
            """;

    private final String program;
    private final Path folder = Files.createTempDirectory("moor-bench-gitea-");
    private final int port = freePort();
    private final Cleanup cleanup;
    private volatile Optional<Process> server = Optional.empty();

    public BenchGitea(String program, PrintStream errors) throws IOException {
        this.program = program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        cleanup = new Cleanup(this::remove, errors);
    }

    /** Starts it. Its webhooks trust this PEM certificate. */
    public void start(String authority) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("trusted.pem"), authority);
        try (var script = Objects.requireNonNull(BenchGitea.class.getResourceAsStream("gitea.sh"))) {
            Files.copy(script, folder.resolve("gitea.sh"));
        }
        var process = shell(
                        "exec bash gitea.sh \"$PROGRAM\" 127.0.0.1 %d %d loopback bench".formatted(port, freePort()))
                .redirectOutput(folder.resolve("gitea.log").toFile())
                .start();
        server = Optional.of(process);
        while (shell("curl -sf -m 5 -o /dev/null \"$URL/api/v1/version\"")
                        .start()
                        .waitFor()
                != 0) {
            if (!process.isAlive()) {
                throw FailedException.refused(
                        "Cannot start Gitea.",
                        Files.readString(folder.resolve("gitea.log")),
                        "Install it, for example from conda-forge, where every user can run it, and pass --gitea PROGRAM.");
            }
            Thread.sleep(100);
        }
        run(CREATE_AND_CLONE);
    }

    public String repositoryUrl() {
        return "https://127.0.0.1:%d/bench/page.git".formatted(port);
    }

    public Path tokenFile() {
        return folder.resolve("bench.token");
    }

    public Path certificateFile() {
        return folder.resolve("cert.pem");
    }

    public Path workTree() {
        return folder.resolve("clone");
    }

    /** Commits the work tree, and returns the commit's ID. */
    public String commit() throws IOException, InterruptedException {
        return run(
                "cd clone; git add -A; git -c user.name=Bench -c user.email=bench@example.org commit -qm Edit; git rev-parse HEAD");
    }

    public void push() throws IOException, InterruptedException {
        run("git -C clone push -q origin main");
    }

    @Override
    public void close() throws IOException {
        cleanup.close();
    }

    private String run(String script) throws IOException, InterruptedException {
        var process = shell(script).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw FailedException.refused("Cannot use the repository in Gitea.", output, "Install git and curl.");
        }
        return output.strip();
    }

    /** The user's configuration of git and proxies must not apply. */
    private ProcessBuilder shell(String script) {
        var builder = new ProcessBuilder("bash", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        var environment = builder.environment();
        environment.keySet().removeIf(name -> !name.equals("PATH"));
        environment.put("PROGRAM", program);
        environment.put("URL", "https://127.0.0.1:" + port);
        environment.put("CURL_CA_BUNDLE", certificateFile().toString());
        environment.put("GIT_SSL_CAINFO", certificateFile().toString());
        return builder;
    }

    private void remove() throws IOException {
        server.ifPresent(process -> process.destroyForcibly().onExit().join());
        DiskFiles.deleteTree(folder);
    }

    private static int freePort() throws IOException {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }
}
