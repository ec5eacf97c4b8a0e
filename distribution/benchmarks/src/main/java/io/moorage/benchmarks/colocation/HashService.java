package io.moorage.benchmarks.colocation;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.Executors;

/** The benchmark's HTTP service, which runs as a task. {@code GET /N} hashes N KiB of a table that fills a CPU's cache. */
public final class HashService {
    private static final int BLOCK_BYTES = 1024;
    private static final int BLOCKS = 1024;
    private static final byte[] TABLE = new byte[BLOCKS * BLOCK_BYTES];

    private HashService() {}

    /** Writes its pid and port to the file that the argument names. */
    public static void main(String[] arguments) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1024);
        server.setExecutor(Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors()));
        server.createContext("/", HashService::respond);
        server.start();
        var address = ProcessHandle.current().pid() + " " + server.getAddress().getPort();
        Files.move(
                Files.writeString(Path.of(arguments[0] + ".new"), address),
                Path.of(arguments[0]),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            int blocks = Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
            var digest = MessageDigest.getInstance("SHA-256");
            for (int block = 0; block < blocks; block++) {
                digest.update(TABLE, block % BLOCKS * BLOCK_BYTES, BLOCK_BYTES);
            }
            var body = digest.digest();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }
}
