package io.moorage.cli.workload.local;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.kind.Release;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Copies the output of the jobs that prepare a release to standard error. The master runs and deletes them. */
public final class JobOutputs {
    private record Followed(TaskOutput output, Optional<Sandbox> sandbox) {}

    private final Verb verb;
    private final BatchJobs jobs;
    private final Set<String> parts;
    private final Map<String, Followed> followed = new LinkedHashMap<>();
    private String frameworkId = "";

    /** The {@code parts} are the application's other children, as {@code KIND:ID}. */
    public JobOutputs(Verb verb, MasterClient master, Set<String> parts) {
        this.verb = verb;
        this.parts = parts;
        jobs = new BatchJobs(master);
    }

    /** Prints what is new. Output that cannot be read now is left for the next call. */
    public void copy(Release release) {
        var running = release.children().stream()
                .filter(child -> release.isAt("READING|PREPARING")
                        && child.path("kind").asText().equals("batch"))
                .map(child -> child.path("id").asText())
                .filter(id -> !parts.contains("batch:" + id))
                .toList();
        running.forEach(this::locate);
        followed.values()
                .forEach(job -> job.sandbox().ifPresent(sandbox -> job.output().copy(sandbox, false)));
        followed.keySet().retainAll(running);
    }

    private void locate(String id) {
        var err = verb.invocation().err();
        var job = followed.computeIfAbsent(
                id, any -> new Followed(new TaskOutput(err, err, "", attempt -> {}), Optional.empty()));
        try {
            var task = jobs.resultFrom(id, 0);
            frameworkId = frameworkId.isEmpty() ? jobs.frameworkId() : frameworkId;
            if (task.has("taskId")) {
                followed.put(id, new Followed(job.output(), Optional.of(Sandbox.of(jobs.master(), frameworkId, task))));
            }
        } catch (FailedException gone) {
            // The job has just been deleted, or the master is away. Its last known sandbox is read.
        }
    }
}
