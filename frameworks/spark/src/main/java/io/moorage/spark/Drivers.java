package io.moorage.spark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
                "POST", JOBS + "?dryRun=true", DriverJob.of(id, submission).toString());
        var job = DriverJob.of(id, submission.placedAs(draft.path("definition")));
        var lease = DriverLease.of(submission.conf());
        try {
            if (lease.isPresent()) {
                master.send("PUT", WORKLOADS, lease.get().addTo(convert(job)).toString());
            } else {
                master.send("POST", JOBS, job.toString());
            }
        } catch (MasterApi.Rejection e) {
            // The request is repeated if its response was lost.
            if (e.status != 409 || !exists(id)) {
                throw e;
            }
        }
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

    /** Only the format {@code moorage: 1} has named volumes. */
    private ObjectNode convert(ObjectNode job) throws IOException {
        try {
            return master.send("PUT", WORKLOADS + "?convert=true", job.toString())
                    .withObjectProperty("definition");
        } catch (MasterApi.Rejection e) {
            if (e.status == 404 || e.status == 405) {
                throw new IOException(
                        "'%s' needs masters of release 0.5 or newer. Upgrade them.".formatted(DriverLease.NAME), e);
            }
            throw e;
        }
    }

    private JsonNode find(String id) throws IOException {
        if (!id.matches("driver-[a-z0-9-]+")) {
            throw new IllegalArgumentException("it is not the ID of a driver. Find the ID with 'moor ps'.");
        }
        return master.send("GET", JOBS + "/" + id, "");
    }

    private boolean exists(String id) throws IOException {
        try {
            find(id);
            return true;
        } catch (MasterApi.Rejection e) {
            return false;
        }
    }
}
