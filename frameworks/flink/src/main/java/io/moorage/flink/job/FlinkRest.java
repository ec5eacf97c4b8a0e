package io.moorage.flink.job;

import io.moorage.flink.client.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.flink.client.program.rest.RestClusterClient;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;
import org.apache.flink.util.ExceptionUtils;

/** The REST API of the leading JobManager. */
record FlinkRest(HttpClient http, URI address) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SUBMIT_TIMEOUT = Duration.ofMinutes(2);
    private static final int CAUSE_LENGTH_MAX = 500;

    /** A failure that has restarted or ended a job. */
    record Failure(long timeMillis, String cause) {}

    /** Returns a job's latest failures, the oldest first. */
    List<Failure> failures(String jobId) throws IOException, InterruptedException {
        return send("GET", "/jobs/" + jobId + "/exceptions", "")
                .at("/exceptionHistory/entries")
                .valueStream()
                .map(entry -> new Failure(
                        entry.path("timestamp").asLong(),
                        rootCause(entry.path("stacktrace").asText())))
                .sorted(Comparator.comparingLong(Failure::timeMillis))
                .toList();
    }

    /** Returns why a job has failed, if this JobManager knows it. */
    Optional<String> result(String jobId) throws IOException, InterruptedException {
        return send("GET", "/jobs/" + jobId + "/execution-result", "")
                .at("/job-execution-result/failure-cause")
                .optional("stack-trace")
                .map(trace -> rootCause(trace.asText()));
    }

    static String rootCause(String trace) {
        var line = trace.lines()
                .filter(one -> one.startsWith("Caused by: "))
                .reduce((first, last) -> last)
                .or(() -> trace.lines().findFirst())
                .orElse("")
                .replaceFirst("^(Caused by: )?([a-z0-9]+[.])*", "");
        return line.substring(0, Math.min(line.length(), CAUSE_LENGTH_MAX));
    }

    /** Starts or continues a stop with a savepoint. Flink runs one stop for each trigger ID. Returns the cause if it has failed. */
    Optional<String> stop(String jobId, String directory) throws IOException, InterruptedException {
        send("POST", "/jobs/" + jobId + "/stop", Json.write(Map.of("targetDirectory", directory, "triggerId", jobId)));
        return send("GET", "/jobs/" + jobId + "/savepoints/" + jobId, "")
                .at("/operation/failure-cause")
                .optional("stack-trace")
                .map(trace -> rootCause(trace.asText()));
    }

    void cancel(String jobId) throws IOException, InterruptedException {
        send("PATCH", "/jobs/" + jobId + "?mode=cancel", "");
    }

    void submit(JobGraph graph) throws IOException, InterruptedException {
        var config = new Configuration()
                .set(RestOptions.ADDRESS, address.getHost())
                .set(RestOptions.PORT, address.getPort())
                .set(RestOptions.RETRY_MAX_ATTEMPTS, 0);
        try (var client = new RestClusterClient<>(config, "engine")) {
            client.submitJob(graph).get(SUBMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(rootCause(ExceptionUtils.stringifyException(e)), e);
        }
    }

    /** Returns the response, which for a job that the JobManager does not have, or that has ended, is only an error message. */
    private JsonNode send(String method, String path, String body) throws IOException, InterruptedException {
        var response = http.send(
                HttpRequest.newBuilder(address.resolve(path))
                        .timeout(TIMEOUT)
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        var json = Json.tree(response.body());
        if (response.statusCode() >= 500 && !path.endsWith("/stop")) {
            throw new IOException(
                    "The JobManager responds: " + rootCause(json.at("/errors/0").asText()));
        }
        return json;
    }
}
