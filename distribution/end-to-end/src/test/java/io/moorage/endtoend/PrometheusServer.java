package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A real Prometheus on loopback, from {@code .build/prometheus} or the PATH. */
final class PrometheusServer {
    private final MoorProcess process;
    private final MasterClient http;

    /** Starts with the {@code prometheus.yml} in the directory. */
    PrometheusServer(Path directory) throws IOException {
        var address = "127.0.0.1:" + Ports.free();
        http = new MasterClient(MasterAddress.parse(address, "the test"), "the test");
        process = new MoorProcess(
                directory,
                directory,
                "prometheus",
                List.of(
                        program("prometheus"),
                        "--config.file=" + directory.resolve("prometheus.yml"),
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=" + address));
    }

    static String program(String name) {
        var unpacked = AuthorShell.ROOT.resolve(".build/prometheus/usr/bin").resolve(name);
        return Files.exists(unpacked) ? unpacked.toString() : name;
    }

    JsonNode get(String path) {
        var response = http.get("/api/v1/" + path);
        assertThat(response.ok()).as("%s: %s", path, response).isTrue();
        return response.json().path("data");
    }

    JsonNode query(String expression) {
        return get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .path("result");
    }

    /** Waits until the query has a result, and returns the labels of its first series. */
    JsonNode await(String expression) {
        return Outages.AWAIT
                .reporting(() -> http.get("/api/v1/targets") + "\n" + process.output())
                .untilPresent(
                        expression,
                        () -> Optional.ofNullable(query(expression).get(0)).map(series -> series.path("metric")));
    }

    void stop() throws InterruptedException {
        process.stop();
    }
}
