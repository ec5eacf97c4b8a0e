package io.moorage.everywhere;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.api.Blob;
import io.moorage.api.Resources;

/**
 * A user's definition of a command to run on every agent.
 *
 * @param command the shell command
 * @param cpus the CPUs per task, in cores
 * @param mem the memory per task, in MiB
 */
record Job(String command, double cpus, double mem) {
    static final JsonMapper JSON = new JsonMapper();

    /** Validates the fields, so that an invalid job cannot exist. Omitted JSON fields arrive as null or 0. */
    Job {
        if (command == null || command.isBlank() || !(cpus > 0) || !(mem > 0)) {
            throw new IllegalArgumentException("A job needs a command and positive values for cpus and mem (MiB).");
        }
        Resources.of(cpus, mem, 0); // throws if an amount is out of range
    }

    /**
     * Parses a job from a request body or from stored state.
     *
     * @throws IllegalArgumentException with a message for the client, if the name or job is invalid
     */
    static Job of(String name, Blob json) {
        if (!name.matches("[a-z0-9-]{1,63}")) { // no dots: they separate the parts of a task ID
            throw new IllegalArgumentException(
                    "A job name must have 1 to 63 characters from a-z, 0-9 and '-'; got '%s'.".formatted(name));
        }
        try {
            var job = JSON.readValue(json.toUtf8(), Job.class);
            return job == null ? new Job("", 0, 0) : job; // 'null' is valid JSON; the constructor rejects this job
        } catch (JsonProcessingException e) {
            var why =
                    e.getCause() instanceof IllegalArgumentException ours ? ours.getMessage() : e.getOriginalMessage();
            throw new IllegalArgumentException(why, e);
        }
    }

    Blob json() {
        return Blob.utf8(JSON.valueToTree(this).toString());
    }

    Resources resources() {
        return Resources.of(cpus, mem, 0);
    }
}
