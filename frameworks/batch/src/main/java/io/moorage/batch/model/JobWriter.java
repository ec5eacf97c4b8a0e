package io.moorage.batch.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.batch.model.JobDefinition.Work;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.SpecWriter;
import java.util.List;

/** Writes jobs as {@link JobReader} reads them, every default written out. */
public final class JobWriter {
    private JobWriter() {}

    public static ObjectNode write(JobDefinition job) {
        var json = JsonText.object();
        var spec = job.spec();
        json.put("id", job.id());
        switch (job.work()) {
            case Work.Indexed indexed ->
                json.put("command", indexed.command())
                        .put("array", indexed.range().toString());
            case Work.Single single -> json.put("command", single.command());
            case Work.Combinations combinations -> {
                var matrix = json.put("command", combinations.command()).putObject("matrix");
                combinations.matrix().values().forEach((name, values) -> values.forEach(matrix.putArray(name)::add));
            }
            case Work.Listed listed -> {
                var tasks = json.putArray("tasks");
                listed.commands().forEach(tasks::add);
            }
        }
        if (!spec.command().shell()) {
            json.remove("command");
            spec.command().arguments().forEach(json.putArray("args")::add);
        }
        json.put("concurrency", job.concurrency());
        json.put("cpus", spec.sizes().cpus());
        json.put("mem", spec.sizes().mem());
        json.put("disk", spec.sizes().disk());
        if (!job.role().equals(Role.DEFAULT)) {
            json.put("role", job.role().value());
        }
        job.timeoutSeconds().ifPresent(seconds -> json.put("timeoutSeconds", seconds));
        writeRetry(json.putObject("retry"), job.retry());
        spec.container().ifPresent(container -> SpecWriter.container(json, container));
        SpecWriter.env(json, spec);
        SpecWriter.shared(json, spec, Dialect.NATIVE);
        SpecWriter.userAndExecutor(json, spec);
        if (!spec.fetch().isEmpty()) {
            SpecWriter.fetch(json, spec);
        }
        if (!spec.network().equals(NetworkSpec.HOST)) {
            SpecWriter.network(json, spec.network());
        }
        if (!job.after().isEmpty()) {
            var after = json.putArray("after");
            job.after().forEach(after::add);
        }
        job.forgetAfterSeconds().ifPresent(seconds -> json.put("forgetAfterSeconds", seconds));
        if (job.priority() != 0) {
            json.put("priority", job.priority());
        }
        if (job.gang()) {
            json.put("gang", true);
        }
        job.unreachable().write(json);
        job.options().write(json);
        return json;
    }

    /** Writes the jobs of one workflow as {@link WorkflowReader} reads them. */
    public static ObjectNode writeWorkflow(String id, List<JobDefinition> steps) {
        var json = JsonText.object().put("id", id);
        var shared = List.of("role", "forgetAfterSeconds", "notify");
        json.setAll(write(steps.getFirst()).retain(shared));
        var array = json.putArray("steps");
        for (var job : steps) {
            var step = job.step().orElseThrow().toJson();
            step.setAll(write(job).remove(shared));
            step.remove("id");
            array.add(step);
        }
        return json;
    }

    private static void writeRetry(ObjectNode json, RetryPolicy retry) {
        json.put("attempts", retry.attempts());
        if (!retry.exitCodes().isEmpty()) {
            var codes = json.putArray("exitCodes");
            retry.exitCodes().forEach(codes::add);
        }
    }
}
