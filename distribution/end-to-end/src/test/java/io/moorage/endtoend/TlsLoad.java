package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.util.List;

/** Constant requests through the proxy's TLS, by {@code secure-site/load.py} in the host's home directory. */
final class TlsLoad implements AutoCloseable {
    private static final int REQUESTS_MIN = 20;

    private final MoorProcess process;

    TlsLoad(TestHost host, int port) throws IOException {
        process = host.start("load", "python3 load.py %s %d".formatted(MultiHostCluster.GATEWAY, port));
    }

    /** Returns a line for each request so far, and fails if a request has failed or the load has stopped. */
    List<String> responses() {
        var output = process.output();
        var lines = output.substring(0, output.lastIndexOf('\n') + 1).lines().toList();
        assertThat(lines.stream().filter(line -> !line.matches("\\w+ \\p{XDigit}+ \\S+ \\S+")))
                .as("failed requests, of %d", lines.size())
                .isEmpty();
        assertThat(process.alive()).as("the load is running").isTrue();
        return lines;
    }

    /** Waits until every client has new responses, and its latest all have this password and certificate. */
    void await(String password, String openSerial, String newSerial) {
        int before = responses().size();
        for (var expected : List.of("open " + openSerial, "new1 " + newSerial, "new2 " + newSerial)) {
            var client = expected.split(" ", -1)[0];
            Await.atMost(Outages.LONG_TIMEOUT)
                    .until(
                            "the latest responses are '%s %s'".formatted(expected, password),
                            () -> latest(client, before),
                            latest -> latest.size() == REQUESTS_MIN
                                    && latest.stream().allMatch(line -> line.startsWith(expected + " " + password)));
        }
    }

    private List<String> latest(String client, int skipped) {
        var own = responses().stream()
                .skip(skipped)
                .filter(line -> line.startsWith(client))
                .toList();
        return own.subList(Math.max(0, own.size() - REQUESTS_MIN), own.size());
    }

    @Override
    public void close() {
        process.killHard();
    }
}
