package io.moorage.agent.runtime.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A registry on loopback. Each image has busybox as its only program, in a layer that arrives when the test allows. */
final class MockRegistry implements AutoCloseable {
    private static final String MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";

    /** What happens until an image is released. */
    enum Delay {
        /** The layer trickles in. */
        SLOW,
        /** The layer stops after its first bytes. */
        STALLED,
        /** The request for the manifest gets no response. */
        SILENT
    }

    /** {@code downloads} counts the requests for the layer, and {@code aborts} those that the engine gave up. */
    record Image(String name, CountDownLatch released, AtomicInteger downloads, AtomicInteger aborts) {
        void release() {
            released.countDown();
        }
    }

    private record Content(Image image, Delay delay, Map<String, byte[]> files, String layer) {}

    private final Path directory;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Content> repositories = new ConcurrentHashMap<>();

    MockRegistry(Path directory) throws IOException {
        this.directory = directory;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/v2/", exchange -> {
            try (exchange) {
                serve(exchange);
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    private String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    Image add(Delay delay) throws IOException, InterruptedException {
        var repository = UUID.randomUUID().toString();
        var layer = layer(repository);
        var config = """
                {"os":"linux","architecture":"%s","rootfs":{"type":"layers","diff_ids":["%s"]},"config":{}}
                """.formatted(System.getProperty("os.arch").replace("aarch64", "arm64"), digest(layer))
                .getBytes(UTF_8);
        var manifest = """
                {"schemaVersion":2,"mediaType":"%s",
                 "config":{"mediaType":"application/vnd.docker.container.image.v1+json","size":%d,"digest":"%s"},
                 "layers":[{"mediaType":"application/vnd.docker.image.rootfs.diff.tar","size":%d,"digest":"%s"}]}
                """.formatted(MANIFEST, config.length, digest(config), layer.length, digest(layer))
                .getBytes(UTF_8);
        var image = new Image(
                address() + "/" + repository, new CountDownLatch(1), new AtomicInteger(), new AtomicInteger());
        var files =
                Map.of("latest", manifest, digest(manifest), manifest, digest(config), config, digest(layer), layer);
        repositories.put(repository, new Content(image, delay, files, digest(layer)));
        return image;
    }

    List<Image> images() {
        return repositories.values().stream().map(Content::image).toList();
    }

    private byte[] layer(String unique) throws IOException, InterruptedException {
        var bin = Files.createDirectories(directory.resolve(unique).resolve("bin"));
        Files.copy(TestEngine.busybox().orElseThrow(), bin.resolve("sh"));
        Files.writeString(bin.resolve(unique), "");
        var tar = new ProcessBuilder("tar", "-C", directory.resolve(unique).toString(), "-cf", "-", "bin").start();
        var bytes = tar.getInputStream().readAllBytes();
        tar.waitFor();
        return bytes;
    }

    private void serve(HttpExchange exchange) throws IOException, InterruptedException {
        var path = List.of(exchange.getRequestURI().getPath().split("/"));
        var content = path.size() == 5 ? repositories.get(path.get(2)) : null;
        var body = content == null ? null : content.files().get(path.getLast());
        if (content == null || body == null) {
            exchange.sendResponseHeaders(path.size() == 2 ? 200 : 404, -1);
            return;
        }
        var image = content.image();
        if (content.delay() == Delay.SILENT) {
            image.released().await();
        }
        exchange.getResponseHeaders().add("Content-Type", MANIFEST);
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        exchange.sendResponseHeaders(200, body.length);
        var out = exchange.getResponseBody();
        int sent = 0;
        try {
            if (path.getLast().equals(content.layer())) {
                image.downloads().incrementAndGet();
                while (!image.released().await(20, TimeUnit.MILLISECONDS)) {
                    // The engine reports each hundredth of a layer. The rest is kept for the release.
                    int part = sent < body.length / 2 ? body.length / 500 : 1;
                    if (content.delay() == Delay.SLOW || sent == 0) {
                        out.write(body, sent, part);
                        out.flush();
                        sent += part;
                    }
                }
            }
            out.write(body, sent, body.length - sent);
        } catch (IOException e) {
            image.aborts().incrementAndGet();
        }
    }

    private static String digest(byte[] bytes) {
        try {
            return "sha256:"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
