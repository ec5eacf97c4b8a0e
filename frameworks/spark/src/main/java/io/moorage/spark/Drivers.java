package io.moorage.spark;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Locale;

/**
 * The cluster-mode drivers of a cluster, which are batch jobs. Each method returns the text for the user.
 *
 * <p>If the host of a driver's last attempt is lost, its executors can stay until the failover timeout.
 */
record Drivers(MasterApi master) {
    private static final String JOBS = "/moorage/v1/batch";
    private static final String WORKLOADS = "/moorage/v1/workloads/batch";
    private static final int NAME_LENGTH_MAX = 24;

    String submit(Submission submission) throws IOException {
        var id = id(submission.name(), new SecureRandom().nextInt());
        // The master chooses a tenant's role and user, which the driver needs for its executors.
        var draft = master.send(
                "PUT", WORKLOADS + "?dryRun=true", DriverJob.of(id, submission).toString());
        // A repeated request, after a lost response, changes nothing.
        master.send(
                "PUT",
                WORKLOADS,
                DriverJob.of(id, submission.placedAs(draft.path("after"))).toString());
        return "Submitted driver '%1$s'. Follow it with 'moor logs %1$s' or 'spark-submit --status %1$s'."
                .formatted(id);
    }

    String status(String id) throws IOException {
        var job = find(id);
        var text = new StringBuilder(
                "Driver '%s': %s".formatted(id, job.path("state").asText()));
        job.path("why").forEach(sentence -> text.append('\n').append(sentence.asText()));
        job.path("lastFailures")
                .forEach(failure ->
                        text.append('\n').append(failure.path("sentence").asText()));
        return text.toString();
    }

    /** A driver on an unreachable agent cannot stop its executors itself. */
    String kill(String id) throws IOException {
        var role = find(id).at("/definition/role").asText("*");
        master.send("DELETE", JOBS + "/" + id, "");
        try {
            new DriverAttempt(id, Integer.MAX_VALUE).tearDownEarlier(master, role, "");
            return "Killed driver '%s'.".formatted(id);
        } catch (IOException e) {
            return "Killed driver '%s', but cannot remove its executors: %s".formatted(id, e.getMessage());
        }
    }

    static String id(String name, int random) {
        var words = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return "driver-%s-%08x"
                .formatted(words.substring(0, Math.min(words.length(), NAME_LENGTH_MAX)), random)
                .replaceAll("-+", "-");
    }

    private JsonNode find(String id) throws IOException {
        if (!id.matches("driver-[a-z0-9-]+")) {
            throw new IllegalArgumentException("it is not the ID of a driver. Find the ID with 'moor ps'.");
        }
        return master.send("GET", JOBS + "/" + id, "");
    }
}
