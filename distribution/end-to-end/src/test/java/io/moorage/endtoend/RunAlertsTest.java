package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs without {@code notify} reach the operator's webhook. */
@Tag("system")
class RunAlertsTest {
    private final List<String> titles = new CopyOnWriteArrayList<>();

    @Test
    void shouldAlertOnceForEachJobThatFailsOrSkipsRuns() throws IOException {
        var receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            titles.addAll(new ObjectMapper().readTree(exchange.getRequestBody()).findValuesAsText("title"));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        receiver.start();
        var url = "http://127.0.0.1:%d/".formatted(receiver.getAddress().getPort());
        try (var cluster =
                new LocalCluster().start("--runtime", "process", "--alert-after", "2s", "--alert-webhook", url)) {
            submit(cluster, "id: once, command: exit 1");
            submit(cluster, "id: sweep, command: exit 1, array: 2, schedule: R//P1D");
            submit(cluster, "id: hung, command: sleep 600, schedule: R//PT2S");

            var expected =
                    List.of("Batch job 'once' failed", "Cron job 'sweep' failed", "Cron job 'hung' has skipped runs");
            cluster.await("the alerts have arrived", () -> titles.containsAll(expected));

            assertThat(titles)
                    .filteredOn(title -> title.contains(" job "))
                    .containsExactlyInAnyOrderElementsOf(expected);
        } finally {
            receiver.stop(0);
        }
    }

    private static void submit(LocalCluster cluster, String fields) throws IOException {
        var file = Files.writeString(
                cluster.home().resolve("job.yaml"), "{moorage: 1, kind: job, cpus: 0.1, %s}".formatted(fields));
        InProcessMoor.at(cluster).succeed("run", file.toString(), "--detach");
    }
}
