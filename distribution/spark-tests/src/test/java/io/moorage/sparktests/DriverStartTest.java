package io.moorage.sparktests;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.moorage.testing.Ports;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time between Spark 4 opening its RPC port and protecting it. */
@Tag("full")
@Tag("spark")
class DriverStartTest {
    @TempDir
    private Path directory;

    /** Spark fetches {@code spark.files} during that time, so the file's server knows when to connect. */
    @Test
    void shouldRefuseToStartWithAConnectionThatPrecedesAuthentication() throws Exception {
        int driverPort = Ports.free();
        var loopback = InetAddress.getLoopbackAddress();
        var connections = new CopyOnWriteArrayList<Socket>();
        var files = HttpServer.create(new InetSocketAddress(loopback, 0), 0, "/", exchange -> {
            try (exchange) {
                try {
                    connections.add(new Socket(loopback, driverPort));
                } catch (ConnectException tooEarly) {
                    // spark-submit also fetches the file, before the driver exists.
                }
                exchange.sendResponseHeaders(200, -1);
            }
        });
        files.start();
        try (var app = new Application(
                Spark.V4,
                Spark.V4.scheme + "127.0.0.1:" + Ports.free(),
                directory,
                "spark.driver.port=" + driverPort,
                "spark.files=http://127.0.0.1:%d/data"
                        .formatted(files.getAddress().getPort()))) {
            app.process.expectExit(1);

            assertThat(app.process.output()).contains("another process connected to the driver's port " + driverPort);
        } finally {
            files.stop(0);
            for (var connection : connections) {
                connection.close();
            }
        }
    }
}
