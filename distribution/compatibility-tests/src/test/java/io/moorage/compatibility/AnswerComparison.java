package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Posts the same definitions to a release and to this version. What the release accepts must be accepted and read back alike. */
final class AnswerComparison {
    private static final Pattern TIME = Pattern.compile("20\\d\\d-\\d\\d-\\d\\dT[\\d:.]+Z");

    /** What depends on the moment or on chance. */
    private static final List<String> VOLATILE = List.of("deployments", "frameworkId");

    private AnswerComparison() {}

    /** The clusters must have the same workloads and no connected agent. */
    static void assertSame(ProcessCluster old, ProcessCluster current) throws Exception {
        var submissions = GeneratedDefinitions.of("d", 2, 120);
        var differences = new ArrayList<String>();
        var rejected = new LinkedHashMap<GeneratedDefinitions.Submission, Integer>();
        for (var submission : submissions) {
            int before = post(old, submission).statusCode();
            if (before >= 300) {
                rejected.put(submission, before);
                continue;
            }
            var now = post(current, submission);
            if (losesData(submission)) {
                assertThat(now.body()).contains("A cron job cannot have a persistent volume");
                continue;
            }
            var found = now.statusCode() == before
                    ? Trees.losses("", read(old, submission), read(current, submission))
                    : List.of("was %d, is now %d %s".formatted(before, now.statusCode(), now.body()));
            found.forEach(difference -> differences.add(submission.body() + ": " + difference));
        }
        // These come last, because one that is accepted now would shift the service ports of the others.
        for (var entry : rejected.entrySet()) {
            int now = post(current, entry.getKey()).statusCode();
            // With several faults, the status depends on which is found first.
            boolean invalid = List.of(400, 422).containsAll(List.of(now, entry.getValue()));
            if (now >= 300 && now != entry.getValue() && !invalid) {
                differences.add("%s: was %d, is now %d".formatted(entry.getKey().body(), entry.getValue(), now));
            }
        }

        assertThat(differences).isEmpty();
        assertThat(rejected).hasSizeBetween(submissions.size() / 10, submissions.size() * 2 / 3);
    }

    /** A break that the changelog lists: each run of such a job lost what it wrote. */
    private static boolean losesData(GeneratedDefinitions.Submission submission) {
        return submission.url().contains("scheduler")
                && submission
                        .body()
                        .at("/container/volumes")
                        .valueStream()
                        .anyMatch(volume ->
                                Stream.of("hostPath", "external", "secret").noneMatch(volume::hasNonNull));
    }

    private static HttpResponse<String> post(ProcessCluster cluster, GeneratedDefinitions.Submission submission)
            throws Exception {
        return cluster.request("POST", submission.url(), submission.body().toString());
    }

    private static JsonNode read(ProcessCluster cluster, GeneratedDefinitions.Submission submission) throws Exception {
        var json = Trees.JSON.readTree(
                TIME.matcher(cluster.send("GET", submission.readUrl(), "")).replaceAll("TIME"));
        ((ObjectNode) (json.has("app") ? json.get("app") : json)).remove(VOLATILE);
        return json;
    }
}
