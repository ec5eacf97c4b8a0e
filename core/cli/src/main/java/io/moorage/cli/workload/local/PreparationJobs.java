package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.prepare.JobRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Runs the jobs that prepare a workload in the batch framework. */
public final class PreparationJobs implements JobRunner {
    private static final int RESULT_BYTES_MAX = 16 << 20;

    private final Verb verb;
    private final BatchJobs jobs;

    public PreparationJobs(Verb verb, MasterClient master) {
        this.verb = verb;
        jobs = new BatchJobs(master);
    }

    @Override
    public String run(Job job) throws InterruptedException {
        var submitted = new BatchJob(jobs, submit(job));
        var onSignal = new Thread(() -> remove(submitted.id()));
        Runtime.getRuntime().addShutdownHook(onSignal);
        boolean keep = false;
        try {
            submitted.submittedNeverFits().ifPresent(why -> {
                throw FailedException.refused(job.failure(), "Its job fits on no agent: " + why, job.remedy());
            });
            var result = await(job, submitted.id());
            keep = job.keep();
            return result;
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(onSignal);
                if (!keep) {
                    remove(submitted.id());
                }
            } catch (IllegalStateException shuttingDown) {
                onSignal.join();
            }
        }
    }

    @Override
    public Optional<String> result(String jobId, String resultFile) {
        if (!jobs.exists(jobId)) {
            return Optional.empty();
        }
        var task = jobs.resultFrom(jobId, 0);
        return Optional.of(task)
                .filter(PreparationJobs::succeeded)
                .flatMap(result -> read(Sandbox.of(jobs.master(), jobs.frameworkId(), result), resultFile));
    }

    private JsonNode submit(Job job) {
        var definition = job.definition();
        return new Outage(jobs.master(), Outage.SUBMIT_MAX, line -> verb.warn(line.strip())).bridge(() -> {
            jobs.createOnce(definition).orFail(job.failure(), job.remedy());
            return jobs.get(definition.path("id").asText()).json();
        });
    }

    private String await(Job job, String id) throws InterruptedException {
        var follower = BatchTaskFollower.toStandardError(verb, jobs, id);
        var task = follower.follow().getFirst();
        var sandbox = follower.sandbox(task);
        if (!succeeded(task)) {
            var cause = task.has("exitCode")
                    ? "Its job exited with code %d."
                            .formatted(task.path("exitCode").asInt())
                    : task.path("sentence").asText();
            throw FailedException.refused(
                    job.failure(), cause + sandbox.map(Sandbox::lastLines).orElse(""), job.remedy());
        }
        return sandbox.flatMap(found -> found.throughOutage(verb::warn, () -> read(found, job.resultFile())))
                .orElseThrow(() -> FailedException.refused(
                        job.failure(),
                        "Cannot read '%s' of job '%s', or it exceeds 16 MiB.".formatted(job.resultFile(), id),
                        "Repeat the command."));
    }

    private static boolean succeeded(JsonNode task) {
        return task.path("exitCode").asInt(-1) == 0;
    }

    private static Optional<String> read(Sandbox sandbox, String file) {
        if (!sandbox.exists(file)) {
            return Optional.empty();
        }
        try (var in = sandbox.file(file).from(0)) {
            return in.remaining() > RESULT_BYTES_MAX
                    ? Optional.empty()
                    : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw sandbox.interrupted(e);
        }
    }

    private void remove(String id) {
        try {
            jobs.remove(id);
        } catch (FailedException failed) {
            verb.warn(failed.what() + " " + failed.why());
        }
    }
}
