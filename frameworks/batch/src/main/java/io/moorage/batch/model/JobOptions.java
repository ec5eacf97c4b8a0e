package io.moorage.batch.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import java.util.List;
import java.util.Optional;

/**
 * The fields of a job that the steps of a workflow cannot have.
 *
 * @param ports the number of ports for each task's own use
 * @param leaseSeconds how long after the last renewal the job is cancelled
 * @param outputsFrom the only index that saves the outputs
 * @param reuse whether each task is a slot, which runs many indexes
 */
public record JobOptions(int ports, Optional<Integer> leaseSeconds, Optional<Integer> outputsFrom, boolean reuse) {
    private static final int PORTS_MAX = 32;
    private static final List<String> FIELDS = List.of("ports", "leaseSeconds", "outputsFrom", "reuse");

    static JobOptions read(Cursor job, Optional<IndexRange> range, boolean step) {
        var options = new JobOptions(
                job.integer("ports", 0, 0, PORTS_MAX),
                job.integer("leaseSeconds", 1, JobLimits.SECONDS_MAX),
                job.integer("outputsFrom", 0, Integer.MAX_VALUE),
                job.bool("reuse", false));
        FIELDS.stream()
                .filter(field -> step && job.has(field))
                .forEach(field -> job.invalidAt(field, "Cannot be set in a workflow."));
        if (options.ports() > 0
                && !job.bool("gang", false)
                && range.filter(one -> one.count() > 1).isPresent()) {
            job.invalidAt("ports", "Needs a job with one task, or a gang.");
        }
        options.outputsFrom()
                .ifPresent(index -> range.filter(all -> !contains(all, index))
                        .ifPresent(all ->
                                job.invalidAt("outputsFrom", "Must be one of the job's indices, which are %s.", all)));
        return options;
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
        leaseSeconds.ifPresent(seconds -> json.put("leaseSeconds", seconds));
        outputsFrom.ifPresent(index -> json.put("outputsFrom", index));
    }
}
