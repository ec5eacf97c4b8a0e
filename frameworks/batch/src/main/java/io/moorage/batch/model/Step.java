package io.moorage.batch.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.SpecReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The place of a job in a workflow.
 *
 * @param position greater than the positions of all steps that this one depends on
 * @param after the steps that must all succeed
 * @param afterFailure the steps of which at least one must fail
 * @param afterAlways the steps that must finish, with any result
 * @param inputs the steps whose outputs are copied; each is also in one of the lists above
 * @param outputs paths in the sandbox
 */
public record Step(
        String workflow,
        String name,
        int position,
        List<String> after,
        List<String> afterFailure,
        List<String> afterAlways,
        List<String> inputs,
        List<String> outputs) {
    /** The fields that name other steps. */
    public static final List<String> EDGES = List.of("after", "afterFailure", "afterAlways", "inputs");

    public Step {
        after = List.copyOf(after);
        afterFailure = List.copyOf(afterFailure);
        afterAlways = List.copyOf(afterAlways);
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
    }

    /** Reads the fields that a step has in addition to those of a job. */
    public static Step read(String workflow, int position, Cursor fields) {
        return read(workflow, fields.text("name", "", JobLimits.NAME_LENGTH_MAX), position, fields);
    }

    static Step read(String workflow, String name, int position, Cursor fields) {
        var after = new ArrayList<>(names(fields, "after"));
        var afterFailure = names(fields, "afterFailure");
        var afterAlways = names(fields, "afterAlways");
        var all = Stream.<List<String>>of(after, afterFailure, afterAlways)
                .flatMap(List::stream)
                .toList();
        if (Set.copyOf(all).size() < all.size()) {
            fields.invalid("Must name each step in only one of 'after', 'afterFailure' and 'afterAlways'.");
        }
        var inputs = fields.has("inputs") ? names(fields, "inputs") : all;
        inputs.stream().filter(input -> !all.contains(input)).forEach(after::add);
        return new Step(workflow, name, position, after, afterFailure, afterAlways, inputs, SpecReader.outputs(fields));
    }

    private static List<String> names(Cursor fields, String field) {
        return fields.texts(field, JobLimits.STEPS_MAX, JobLimits.NAME_LENGTH_MAX).stream()
                .distinct()
                .toList();
    }

    /** Returns the fields that {@link #read} reads. */
    public ObjectNode toJson() {
        var json = JsonText.object().put("name", name);
        after.forEach(step -> json.withArrayProperty("after").add(step));
        afterFailure.forEach(step -> json.withArrayProperty("afterFailure").add(step));
        afterAlways.forEach(step -> json.withArrayProperty("afterAlways").add(step));
        if (!inputs.equals(dependencies())) {
            inputs.forEach(json.putArray("inputs")::add);
        }
        outputs.forEach(path -> json.withArrayProperty("outputs").add(path));
        return json;
    }

    public List<String> dependencies() {
        return Stream.of(after, afterFailure, afterAlways).flatMap(List::stream).toList();
    }

    String jobId() {
        return workflow + "--" + name;
    }

    Step at(int sorted) {
        return new Step(workflow, name, sorted, after, afterFailure, afterAlways, inputs, outputs);
    }
}
