package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShortPathTest {
    private static final List<String> VERBS = List.of("ps", "describe", "explain", "logs", "agents");

    @TempDir
    private Path home;

    /** The rule: the short path changes nothing but the time. */
    @Test
    void shouldSendAndPrintWhatPicocliWould() throws IOException {
        var random = new Random(1);
        int taken = 0;
        for (var verb : VERBS) {
            try (var master = new FakeMaster()) {
                var requests = new CopyOnWriteArrayList<String>();
                master.serve("/moorage/v1/views", exchange -> {
                    try (exchange) {
                        requests.add(exchange.getRequestURI().toString());
                        var body = Json.compact(Json.object().put("output", requests.getLast()));
                        exchange.sendResponseHeaders(200, body.length());
                        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    }
                });
                var pieces =
                        List.of("web", "nope", "a&b", "-o json", "-o", "-m " + master.address(), "-m", "--details");
                for (int i = 0; i < 25; i++) {
                    var line = verb
                            + random.ints(random.nextInt(4), 0, pieces.size())
                                    .mapToObj(index -> " " + pieces.get(index))
                                    .collect(Collectors.joining());
                    // Such a line would name another master.
                    if (line.matches(".* -m [a-z].*")) {
                        continue;
                    }
                    var args = line.split(" ", -1);
                    var out = new ByteArrayOutputStream();
                    var err = new ByteArrayOutputStream();
                    var terminal = Terminal.at(master, home);
                    var invocation = new Invocation(
                            new PrintStream(out, true, StandardCharsets.UTF_8),
                            new PrintStream(err, true, StandardCharsets.UTF_8),
                            terminal.environment(),
                            home,
                            () -> Terminal.NOW,
                            List.of());

                    int code = ShortPath.run(invocation, args);

                    assertThat(new Terminal.Result(
                                    code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8)))
                            .as(line)
                            .isEqualTo(terminal.run(args));
                    taken += ShortPath.parse(invocation, args).isPresent() ? 1 : 0;
                }
            }
        }
        assertThat(taken).isGreaterThan(10);
    }
}
