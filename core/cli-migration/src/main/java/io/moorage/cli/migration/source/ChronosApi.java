package io.moorage.cli.migration.source;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The requests that Chronos 2, Chronos 3 and the cron framework all serve. */
public final class ChronosApi {
    private final Api api;
    private String prefix = "/v1/scheduler";

    public ChronosApi(Api api) {
        this.api = api;
    }

    public String address() {
        return api.address();
    }

    /** Lists the jobs, and finds out whether the paths are those of Chronos 2. Call it first. */
    public JsonNode jobs() {
        var answer = api.get(prefix + "/jobs");
        if (answer.notFound()) {
            prefix = "/scheduler";
            answer = api.get(prefix + "/jobs");
        }
        return api.check(answer, prefix + "/jobs", json -> Api.lists(json, "name"));
    }

    /** Returns the names of the jobs that are neither queued nor running. */
    public Set<String> idle() {
        return api.get(prefix + "/graph/csv")
                .orFail("Cannot read the state of the jobs in %s.".formatted(address()), "Repeat the command.")
                .text()
                .lines()
                .map(line -> line.split(",", -1))
                .filter(row -> row[0].equals("node") && row[row.length - 1].equals("idle"))
                .map(row -> row[1])
                .collect(Collectors.toSet());
    }

    /** Replaces the whole job, with its counters. */
    public void replace(JsonNode job) {
        api.send("POST", prefix + (job.path("parents").isEmpty() ? "/iso8601" : "/dependency"), Optional.of(job))
                .orFail(
                        "Cannot update job '%s' in %s."
                                .formatted(job.path("name").asText(), address()),
                        "Fix the cause and repeat the command.");
    }
}
