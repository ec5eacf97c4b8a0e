package io.moorage.benchmarks.ingress;

import io.moorage.cli.client.FailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The load generator h2load, on one thread. Each stream is followed by the next once it has its response.
 *
 * @param streams the requests in progress, rounded up to whole connections
 * @param log gets a line for each request, because h2load prints no percentiles
 */
record H2load(int streams, int seconds, Path log) {
    private static final int STREAMS_PER_CONNECTION = 8;
    private static final Pattern RESULT = Pattern.compile("(?s)Application protocol: h2\\n.*, ([\\d.]+) req/s"
            + ".* (\\d+) succeeded, 0 failed, 0 errored, 0 timeout.* 0 3xx, 0 4xx, 0 5xx");

    static String version() throws IOException, InterruptedException {
        return output("h2load", "--version").strip();
    }

    /** Throws if a request fails, or if the server does not choose HTTP/2. */
    Wrk.Result run(String url) throws IOException, InterruptedException {
        Files.deleteIfExists(log);
        var output = output(
                "h2load",
                "--clients=" + Math.ceilDiv(streams, STREAMS_PER_CONNECTION),
                "--max-concurrent-streams=" + Math.min(streams, STREAMS_PER_CONNECTION),
                "--duration=" + seconds,
                "--tls13-ciphers=TLS_AES_256_GCM_SHA384",
                "--log-file=" + log,
                url);
        var found = RESULT.matcher(output);
        if (!found.find()) {
            throw new IOException("Requests failed: " + output);
        }
        try (var lines = Files.lines(log)) {
            var micros = lines.mapToLong(line -> Long.parseLong(line.split("\t", -1)[2]))
                    .sorted()
                    .toArray();
            double p99Millis = micros.length == 0 ? 0 : micros[(int) (micros.length * 0.99)] / 1_000.0;
            return new Wrk.Result(Long.parseLong(found.group(2)), Double.parseDouble(found.group(1)), p99Millis);
        }
    }

    private static String output(String... command) throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot start h2load.", String.valueOf(e.getMessage()), "Install the package nghttp2-client.");
        }
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
