package io.moorage.benchmarks.serve;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.BenchMaster;
import io.moorage.benchmarks.ingress.IngressServers;
import io.moorage.cli.client.Json;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** The benchmark's cluster with its proxies, and a server from which the agent downloads the weights. */
final class MoorageServe implements AutoCloseable {
    /** The weights, as a task sees them. */
    static final Path WEIGHTS = Path.of("weights/model.onnx");

    private final BenchCluster cluster;
    private final ServeFiles files;
    private final ModelClient client;
    private final Vertx vertx = Vertx.vertx();
    private final List<Process> proxies = new ArrayList<>();
    private final int weightsPort;
    private int httpsPort;

    MoorageServe(BenchCluster cluster, ServeFiles files, ModelClient client) {
        this.cluster = cluster;
        this.files = files;
        this.client = client;
        var weights = files.downloads().weights().toString();
        weightsPort = vertx.createHttpServer()
                .requestHandler(request -> request.response().sendFile(weights))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    void start() throws IOException, InterruptedException {
        cluster.startWithResources("cpus:16;mem:16384;ports:[31000-31999]");
        var secret = Json.object().put("value", Files.readString(files.certificate()));
        cluster.master()
                .put("/moorage/v1/secrets/tls", secret)
                .orFail("Cannot set the secret.", "Rerun with --data and check the master's log.");
        if (cluster.endpoint().token().isPresent()) {
            var created = cluster.launcher("token", "create", "edge", "--renewing", "ingress")
                    .redirectOutput(credential().toFile())
                    .redirectError(files.directory().resolve("token.log").toFile());
            if (created.start().waitFor() != 0) {
                throw new IOException("Cannot create the proxy's credential. Use --data DIR to keep the logs.");
            }
            Files.setPosixFilePermissions(credential(), PosixFilePermissions.fromString("rw-------"));
        }
        httpsPort = startProxy(Optional.empty());
    }

    /** Starts a proxy with this build's launcher or another, and returns its HTTPS port. */
    int startProxy(Optional<Path> launcher, String... flags) throws IOException {
        int port = BenchMaster.freePort();
        var builder = cluster.launcher(
                "proxy",
                "--service-ports=none",
                "--http=127.0.0.1:" + BenchMaster.freePort(),
                "--https=127.0.0.1:" + port);
        builder.command().addAll(List.of(flags));
        if (cluster.endpoint().token().isPresent()) {
            builder.command().add("--credential=" + credential());
        }
        launcher.ifPresent(other -> builder.command().set(0, other.toString()));
        var log = files.directory().resolve("proxy-%d.log".formatted(proxies.size()));
        proxies.add(
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start());
        return port;
    }

    /** Returns after all deployments, once the service has responded through the proxy. */
    Deployment await(String id) throws IOException, InterruptedException {
        awaitDeployments();
        var url = ModelClient.https(httpsPort) + "/" + id;
        awaitRoute(url + "/0");
        return new Deployment(url, () -> tasks(id));
    }

    /** Submits a service that mounts the weights, and soon gives up idle instances. */
    void submitScaled(String id, String command, int min, int max) throws IOException {
        var service = service(id, command).put("mem", "512MiB");
        var scale = service.putObject("scale").put("min", min).put("max", max);
        scale.put("concurrency", LoadStep.CONCURRENCY).put("downAfter", "2s");
        if (min == 0) {
            scale.put("idle", "1s");
        }
        service.putObject("models")
                .putObject("weights")
                .put("url", "http://127.0.0.1:%d/model.onnx".formatted(weightsPort))
                .put("sha256", ServeDownloads.WEIGHTS_SHA256);
        submit(service);
    }

    /** Returns a definition whose route is the path {@code /ID}. */
    static ObjectNode service(String id, String command) {
        var service = Json.object().put("moorage", 1).put("kind", "service").put("id", id);
        service.put("command", command).put("cpus", 1).put("port", 80);
        service.putArray("routes")
                .addObject()
                .put("match", IngressServers.HOST + "/" + id)
                .put("strip", "/" + id);
        service.putObject("proxy").put("certificate", "tls");
        return service;
    }

    void submit(ObjectNode service) throws IOException {
        var file = Files.writeString(files.directory().resolve("service.json"), Json.compact(service));
        cluster.moor("run", "--detach", file.toString());
    }

    private void awaitDeployments() throws IOException, InterruptedException {
        Polling.until(
                "the deployments have finished",
                () -> cluster.master().get("/v2/deployments").json().isEmpty());
    }

    /** A proxy rejects the handshake until it has the certificate, and returns 404 until it has the route. */
    void awaitRoute(String url) throws IOException, InterruptedException {
        Polling.until("'%s' responds".formatted(url), () -> {
            if (!proxies.stream().allMatch(Process::isAlive)) {
                throw new IOException("A proxy has exited. Use --data DIR to keep the logs.");
            }
            try {
                return client.get(url).statusCode() == 200;
            } catch (ConnectException | SSLException notYet) {
                return false;
            }
        });
    }

    private int tasks(String id) {
        return cluster.master()
                .get("/v2/apps/%s/tasks".formatted(id))
                .json()
                .path("tasks")
                .size();
    }

    private Path credential() {
        return files.directory().resolve("credential");
    }

    /** Stops the cluster too, so that it takes no CPU from the peer. */
    @Override
    public void close() {
        proxies.forEach(proxy -> proxy.destroyForcibly().onExit().join());
        vertx.close().await();
        cluster.stop();
    }
}
