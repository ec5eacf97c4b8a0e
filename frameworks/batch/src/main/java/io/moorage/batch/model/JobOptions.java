package io.moorage.batch.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.supervisor.MemberPort;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The further fields of a job. The steps of a workflow can have only {@code torchVariables}.
 *
 * @param ports the number of ports for each task's own use
 * @param leaseSeconds how long after the last renewal the job is stopped
 * @param outputsFrom the index that saves the outputs
 * @param partialOutputs whether the other indexes also save those outputs that they have
 * @param reuse whether each task is a slot, which runs many indexes
 * @param torchVariables whether a gang gets the variables of PyTorch; true if absent
 * @param retryDisrupted whether a task that is stopped for a drain or for other work runs again without using an attempt
 * @param labels notes that have no effect
 * @param pinsImage whether all tasks run the image that its tag named first
 * @param served the port, health check and routes of its first task
 */
public record JobOptions(
        int ports,
        Optional<Integer> leaseSeconds,
        Optional<Integer> outputsFrom,
        boolean partialOutputs,
        boolean reuse,
        Optional<Boolean> torchVariables,
        boolean retryDisrupted,
        Map<String, String> labels,
        boolean pinsImage,
        Optional<MemberPort> served) {
    private static final int PORTS_MAX = 32;
    private static final List<String> FIELDS =
            List.of("ports", "leaseSeconds", "outputsFrom", "partialOutputs", "reuse", "retryDisrupted");

    public JobOptions {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    static JobOptions read(Cursor job, Optional<IndexRange> range, boolean step) {
        var options = new JobOptions(
                job.integer("ports", 0, 0, PORTS_MAX),
                job.integer("leaseSeconds", 1, JobLimits.SECONDS_MAX),
                job.integer("outputsFrom", 0, Integer.MAX_VALUE),
                job.bool("partialOutputs", false),
                job.bool("reuse", false),
                Optional.of(job.bool("torchVariables", false)).filter(any -> job.has("torchVariables")),
                job.bool("retryDisrupted", true),
                Map.of(),
                false,
                Optional.empty());
        FIELDS.stream()
                .filter(field -> step && job.has(field))
                .forEach(field -> job.invalidAt(field, "Cannot be set in a workflow."));
        if (options.reuse() && !options.retryDisrupted()) {
            job.invalidAt("retryDisrupted", "Cannot be false in a job with 'reuse'.");
        }
        options.check(job, range);
        return options;
    }

    /** Reports the fields that do not suit the job's tasks. */
    void check(Cursor job, Optional<IndexRange> range) {
        if ((ports > 0 || served.isPresent())
                && !job.bool("gang", false)
                && range.filter(one -> one.count() > 1).isPresent()) {
            job.invalidAt(ports > 0 ? "ports" : "port", "Needs a job with one task, or a gang.");
        }
        outputsFrom.ifPresent(index -> range.filter(all -> !contains(all, index))
                .ifPresent(
                        all -> job.invalidAt("outputsFrom", "Must be one of the job's indices, which are %s.", all)));
        if (partialOutputs && outputsFrom.isEmpty()) {
            job.invalidAt("partialOutputs", "Needs 'outputsFrom', the index that must have all outputs.");
        }
    }

    /** Returns the ports of each member of a gang: its own, the one in {@code port}, and the one for its peers. */
    public int hostPorts() {
        return ports + (served.isPresent() ? 1 : 0) + 1;
    }

    public boolean hasTorchVariables() {
        return torchVariables.orElse(true);
    }

    JobOptions withoutTorchVariables() {
        return new JobOptions(
                ports,
                leaseSeconds,
                outputsFrom,
                partialOutputs,
                reuse,
                Optional.of(false),
                retryDisrupted,
                labels,
                pinsImage,
                served);
    }

    private static boolean contains(IndexRange range, int index) {
        int ordinal = range.ordinalFrom(index);
        return ordinal < range.count() && range.index(ordinal) == index;
    }

    void write(ObjectNode json) {
        if (ports > 0) {
            json.put("ports", ports);
        }
        if (reuse) {
            json.put("reuse", true);
        }
        if (partialOutputs) {
            json.put("partialOutputs", true);
        }
        torchVariables.ifPresent(wanted -> json.put("torchVariables", wanted));
        if (!retryDisrupted) {
            json.put("retryDisrupted", false);
        }
        leaseSeconds.ifPresent(seconds -> json.put("leaseSeconds", seconds));
        outputsFrom.ifPresent(index -> json.put("outputsFrom", index));
    }
}
