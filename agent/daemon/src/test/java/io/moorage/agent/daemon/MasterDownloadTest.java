package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.moorage.api.Blob;
import io.moorage.link.ToAgent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads from a server on loopback that plays the master and its store. */
class MasterDownloadTest {
    private static final int PIECE_BYTES = 40_000;

    private final byte[] content = new byte[100_000];
    private final List<String> sources = new CopyOnWriteArrayList<>();
    private final Queue<String> script = new ConcurrentLinkedQueue<>();

    /** The script has the server's reactions. Afterwards it works. */
    @ParameterizedTest
    @CsvSource({
        "ok, master@0",
        "break break, master@0 master@40000 master@80000",
        "503, master@0 master@0",
        "403, master@0 link@0 master@40000",
        "empty, master@0 link@0 master@40000"
    })
    void shouldGetEveryByteOnceWhateverHappens(String reactions, String expected) throws IOException {
        new Random(1).nextBytes(content);
        script.addAll(List.of(reactions.split(" ", -1)));
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::respond);
        server.start();
        var address = new AgentSettings.Address("127.0.0.1", server.getAddress().getPort());
        try (var download =
                new MasterDownload(new MasterHttp(() -> Optional.of(address), Optional.empty()), this::onLink)) {
            assertThat(download.readNBytes(content.length)).isEqualTo(content);
        } finally {
            server.stop(0);
        }
        assertThat(String.join(" ", sources)).isEqualTo(expected);
    }

    private ToAgent.InputData onLink(long offset, boolean download) {
        if (download) {
            return new ToAgent.InputData(1, new ToAgent.InputData.Download("/master?offset=" + offset, "secret"));
        }
        sources.add("link@" + offset);
        return new ToAgent.InputData(
                1,
                ToAgent.InputData.Availability.READ,
                Blob.of(Arrays.copyOfRange(content, (int) offset, (int) offset + PIECE_BYTES)));
    }

    private void respond(HttpExchange exchange) throws IOException {
        int offset = Integer.parseInt(exchange.getRequestURI().getQuery().replaceAll("\\D", ""));
        boolean hasGrant = exchange.getRequestHeaders().containsKey("Authorization");
        sources.add("master@" + offset + (hasGrant ? "" : "!"));
        var reaction = Objects.requireNonNullElse(script.poll(), "ok");
        if (reaction.matches("\\d+|empty")) {
            exchange.sendResponseHeaders(reaction.equals("empty") ? 200 : Integer.parseInt(reaction), -1);
        } else {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(content, offset, reaction.equals("break") ? PIECE_BYTES : content.length - offset);
            exchange.getResponseBody().flush();
            if (reaction.equals("break")) {
                throw new IOException("The server closes the connection.");
            }
        }
        exchange.close();
    }
}
