package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** What a team reads about a workload of the kind {@code repository} and its applications. */
record RepositoryReport(TestHost team, String id) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> ENDS = Set.of("SUCCEEDED", "FAILED");

    /** Waits until a branch or {@code #NUMBER} has the commit in this phase. Another end fails at once. */
    JsonNode await(String name, String commit, String phase) {
        var target = Outages.AWAIT_LONG
                .retryingOn(IOException.class, AssertionError.class)
                .until(
                        "'%s' has %s in the phase %s".formatted(name, commit, phase),
                        () -> target(name),
                        found -> found.path("commit").asText().equals(commit)
                                && (found.path("phase").asText().equals(phase)
                                        || ENDS.contains(found.path("phase").asText())));
        assertThat(target.path("phase").asText()).as(target.toString()).isEqualTo(phase);
        return target;
    }

    JsonNode target(String name) throws IOException {
        return get("workloads/repository/" + id)
                .at("/status/targets")
                .valueStream()
                .filter(target -> target.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Returns the phases of an environment's releases. */
    List<String> releases(String environment) throws IOException {
        return get("workloads/application/" + id + "/" + environment)
                .at("/status/releases")
                .valueStream()
                .map(release -> release.path("phase").asText())
                .toList();
    }

    /** Reads a path below {@code /moorage/v1}. */
    JsonNode get(String path) throws IOException {
        return JSON.readTree(team.output(
                "curl -sS -H \"Authorization: Bearer $MOOR_TOKEN\" \"$MOOR_MASTER/moorage/v1/%s\"".formatted(path)));
    }
}
