package io.moorage.benchmarks.ingress;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The load generator wrk, on one thread. Each connection sends its next request once it has the last response. */
public record Wrk(int connections, int seconds) {
    private static final Pattern RESULT =
            Pattern.compile("(?s)99%\\s+([\\d.]+)(us|ms|s)\\s+(\\d+) requests in.*Requests/sec:\\s+([\\d.]+)");
    private static final Map<String, Double> MILLIS = Map.of("us", 0.001, "ms", 1.0, "s", 1_000.0);

    public record Result(long requests, double perSecond, double p99Millis) {}

    /** Throws if a request fails. */
    public Result run(String url, boolean keepAlive) throws IOException, InterruptedException {
        var command = new ArrayList<>(
                List.of("wrk", "-t1", "-c" + connections, "-d" + seconds, "--timeout", "30s", "--latency"));
        if (!keepAlive) {
            command.addAll(List.of("-H", "Connection: close"));
        }
        command.add(url);
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var found = RESULT.matcher(output);
        if (process.waitFor() != 0 || !found.find() || output.contains("Socket errors") || output.contains("Non-2xx")) {
            throw new IOException("Requests failed: " + output);
        }
        return new Result(
                Long.parseLong(found.group(3)),
                Double.parseDouble(found.group(4)),
                Double.parseDouble(found.group(1)) * MILLIS.getOrDefault(found.group(2), Double.NaN));
    }
}
