package io.moorage.flink.job;

import io.moorage.flink.client.Json;
import io.moorage.flink.client.Lease;
import io.moorage.flink.client.Task;
import io.moorage.flink.recovery.LeaderAddresses;
import io.moorage.flink.recovery.RecoveryServicesFactory;
import io.moorage.flink.recovery.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.core.execution.RecoveryClaimMode;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.plugin.PluginUtils;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.SavepointRestoreSettings;
import org.apache.flink.util.FileUtils;

/** The process of the component {@code job}. It observes the job, performs the planner's steps and reports the result. */
public final class JobController {
    private static final long TICK_MILLIS = 500;
    private static final int FAILURES_MAX = 3;
    private static final Duration RESUBMIT_PAUSE = Duration.ofSeconds(10);

    /** A longer time between two observations is an outage of the cluster, and does not count against the job. */
    private static final Duration COUNTED_MAX = Duration.ofSeconds(2);

    private final Task task;
    private final Lease lease;
    private final JobSettings job;
    private final JobFiles files;
    private final String version;
    private final StatusWriter status;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /** The job and phase that {@link #waited} is about. */
    private String phase = "";

    private Duration waited = Duration.ZERO;
    private long observedAt;
    private boolean compiled;
    private int failedSubmissions;
    private Optional<Long> resubmittedAt = Optional.empty();
    private String cleanedFor = "";

    private JobController(Task task, Configuration config) throws IOException {
        this.task = task;
        lease = Lease.acquire(task);
        job = JobSettings.ofThisTask();
        var view = task.read("", false, Duration.ofMinutes(10));
        files = new JobFiles(new Path(RecoveryServicesFactory.location(config, view), "job"));
        version = files.version(lease.version(), job.secretValues());
        status = new StatusWriter(lease, version, job.timeout());
    }

    public static void main(String[] ignored) throws IOException, InterruptedException {
        var controller = new JobController(Task.current(), loadConfiguration());
        while (true) {
            try {
                controller.tick();
            } catch (IOException | UncheckedIOException e) {
                controller.status.problem(e);
            }
            Thread.sleep(TICK_MILLIS);
        }
    }

    static Configuration loadConfiguration() {
        var config = GlobalConfiguration.loadConfiguration();
        FileSystem.initialize(config, PluginUtils.createPluginManagerFromRootFolder(config));
        return config;
    }

    private void tick() throws IOException, InterruptedException {
        var view = task.read(RecoveryServicesFactory.COMPONENT, true, Duration.ZERO);
        var run = Optional.ofNullable(view.records().get(Run.KEY)).map(text -> Json.read(text, Run.class));
        var wanted = new Run.Point(version, job.from(), "");
        var revision = lease.revision();
        boolean rejected = status.rejection(revision).isPresent();
        compiled = compiled || (!rejected && files.isStored(wanted.version()));
        var planner = new JobPlanner(wanted, revision, rejected, compiled);
        var leader = LeaderAddresses.parse(view.addresses().get(RecoveryServicesFactory.REST));
        var rest = Optional.ofNullable(leader.getLeaderAddress()).map(url -> new FlinkRest(http, URI.create(url)));
        if (run.isEmpty()) {
            perform(planner, planner.first(), run, rest);
            return;
        }
        var jobId = run.get().jobId();
        boolean active = view.records().containsKey(Run.planKey(jobId));
        if (rest.isPresent() && (active || JobPlanner.isOnTrial(run.get()))) {
            status.observe(
                    jobId,
                    String.valueOf(leader.getLeaderSessionID()),
                    rest.get().failures(jobId));
        }
        boolean stopping = lease.get(Run.STOPPING).equals(Optional.of(jobId));
        count(jobId + stopping, rest.isPresent());
        var step = active
                ? planner.whileActive(run.get(), stopping, status.failuresOf(jobId) >= FAILURES_MAX || isOverdue())
                : planner.afterEnd(run.get(), stopping ? files.savepoint(jobId) : Optional.empty());
        perform(planner, step, run, rest);
        if (active
                && step.action() == JobPlanner.Action.WAIT
                && run.get().checkpoint().isPresent()
                && !cleanedFor.equals(jobId)) {
            files.deleteOlderThan(run.get());
            cleanedFor = jobId;
            compiled = false;
        }
    }

    private void count(String currentPhase, boolean observable) {
        long now = System.nanoTime();
        var passed = Collections.min(List.of(Duration.ofNanos(now - observedAt), COUNTED_MAX));
        waited = !currentPhase.equals(phase) ? Duration.ZERO : observable ? waited.plus(passed) : waited;
        phase = currentPhase;
        observedAt = now;
    }

    private boolean isOverdue() {
        return waited.compareTo(job.timeout().plus(status.checkpointInterval())) > 0;
    }

    private void perform(JobPlanner planner, JobPlanner.Step step, Optional<Run> run, Optional<FlinkRest> rest)
            throws IOException, InterruptedException {
        status.report(planner, step, run);
        switch (step.action()) {
            case WAIT -> {}
            case COMPILE -> {
                var error = files.compile(job, planner.wanted().version());
                if (error.isPresent()) {
                    status.reject(planner.revision(), error.get());
                }
            }
            case SUBMIT -> submit(step.start().orElseThrow(), run, require(rest));
            case STOP -> stop(run.orElseThrow().jobId(), require(rest));
            case CANCEL -> require(rest).cancel(run.orElseThrow().jobId());
            case REJECT -> status.reject(planner.revision(), causeOfFailure(run.orElseThrow(), require(rest)));
        }
    }

    private static FlinkRest require(Optional<FlinkRest> rest) throws IOException {
        return rest.orElseThrow(() -> new IOException("No JobManager leads."));
    }

    private String causeOfFailure(Run run, FlinkRest rest) throws IOException, InterruptedException {
        if (run.finished()) {
            return "The previous job has finished or was stopped by hand. Set 'job.from' to its savepoint, or to 'none'.";
        }
        var jobId = run.jobId();
        return rest.result(jobId)
                .or(() -> status.lastFailureOf(jobId))
                .orElse(
                        isOverdue()
                                ? "It completed no checkpoint within 'job.timeout'. Check that a TaskManager runs."
                                : "It ended before its first checkpoint.");
    }

    /** The intent is stored first, so that a new JobManager does not resume the job from before its savepoint. */
    private void stop(String jobId, FlinkRest rest) throws IOException, InterruptedException {
        boolean continued = lease.get(Run.STOPPING).equals(Optional.of(jobId));
        lease.put(Run.STOPPING, jobId);
        var failure = continued && isOverdue()
                ? Optional.of("It took longer than 'job.timeout'.")
                : rest.stop(jobId, files.savepoints(jobId).toString());
        if (failure.isPresent()) {
            System.out.println(
                    "The job continues from its last checkpoint, because its savepoint failed: " + failure.get());
            rest.cancel(jobId);
        }
    }

    private void submit(Run.Start start, Optional<Run> previous, FlinkRest rest)
            throws IOException, InterruptedException {
        var submitted = start.point().version();
        if (previous.filter(run -> run.start().point().version().equals(submitted))
                .isPresent()) {
            if (resubmittedAt
                    .filter(at -> System.nanoTime() - at < RESUBMIT_PAUSE.toNanos())
                    .isPresent()) {
                return;
            }
            resubmittedAt = Optional.of(System.nanoTime());
        }
        var local = Files.createTempDirectory("submit");
        try {
            var graph = files.load(submitted, local);
            status.checkpointInterval(graph.getCheckpointingSettings()
                    .getCheckpointCoordinatorConfiguration()
                    .getCheckpointInterval());
            graph.setJobID(new JobID());
            graph.getJobConfiguration().setString(Run.START, Json.write(start));
            var snapshot = start.point().snapshot();
            graph.setSavepointRestoreSettings(
                    snapshot.isEmpty()
                            ? SavepointRestoreSettings.none()
                            : SavepointRestoreSettings.forPath(
                                    snapshot,
                                    job.json().path("dropUnusedState").asBoolean(),
                                    RecoveryClaimMode.NO_CLAIM));
            System.out.printf(
                    "Submitting job %s from %s.%n", graph.getJobID(), snapshot.isEmpty() ? "no state" : snapshot);
            submit(graph, start, rest);
        } finally {
            FileUtils.deleteDirectoryQuietly(local.toFile());
        }
    }

    /** A version that a working JobManager does not accept must not keep the previous one from running. */
    private void submit(JobGraph graph, Run.Start start, FlinkRest rest) throws IOException, InterruptedException {
        try {
            rest.submit(graph);
            failedSubmissions = 0;
        } catch (IOException e) {
            var unused = rest.failures(graph.getJobID().toHexString()); // Throws if the JobManager is the cause.
            if (++failedSubmissions >= FAILURES_MAX
                    && status.rejection(start.revision()).isEmpty()) {
                status.reject(start.revision(), String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }
}
