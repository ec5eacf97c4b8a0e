package io.moorage.batch.engine;

import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobLimits;
import io.moorage.framework.state.Quarantine;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.mount.ClaimReporter;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.offer.Packing;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.task.InstanceTracker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * All that this framework knows, in memory, and the only way to change it: each change also becomes a put or a delete. Those wait here
 * until they are flushed into a batch, so that a turn that failed half way loses nothing: the next one carries them.
 */
public final class BatchState {
    private final SortedMap<String, Job> jobs = new TreeMap<>();
    private final InstanceTracker<String, LiveTask> live = new InstanceTracker<>(LiveTask::jobId);
    private final List<Job> killed = new ArrayList<>();
    private int liveMax = JobLimits.CONCURRENCY_MAX;
    private final Map<String, Workflow> workflows = new TreeMap<>();
    private final Alarms<TaskId> deadlines = new Alarms<>();
    private final StateWriter writer = new StateWriter();
    private final Notifier notifier = new Notifier();
    private ClaimReporter claims = new ClaimReporter();
    private Consumer<String> erased = id -> {};
    private final Quarantine quarantine = new Quarantine(writer, StateCodec.VERSION);
    private final StoredDefinitions stored = new StoredDefinitions(writer, quarantine);
    private final Set<ChunkName> changedChunks = new LinkedHashSet<>();
    private final Set<String> changedCourses = new LinkedHashSet<>();
    private final Set<String> touched = new TreeSet<>();
    /** The IDs of the jobs that name a job in {@code after}, by that job's ID. */
    private final Map<String, Set<String>> dependents = new HashMap<>();

    private final Map<String, Integer> liveByTenant = new HashMap<>();
    private final RoleUse roles = new RoleUse();
    private final Evictions evictions = new Evictions();
    private Packing packing = Packing.OFF;
    private boolean archived;
    private long tasks;
    private long jobsAdded;
    private Optional<ClusterId> restoredCluster = Optional.empty();
    private Optional<FrameworkId> frameworkId = Optional.empty();

    private final JobPorts ports;

    private record ChunkName(String jobId, int number) {}

    BatchState(SortedMap<String, Blob> stored) {
        ports = new JobPorts(this, stored);
    }

    public JobPorts ports() {
        return ports;
    }

    // ---- what is asked

    public Collection<Job> jobs() {
        return Collections.unmodifiableCollection(jobs.values());
    }

    /** Returns the jobs in the caller's roles. */
    public Stream<Job> jobs(Requester caller) {
        return jobs().stream().filter(job -> caller.owns(job.definition().role()));
    }

    public Optional<Job> job(String id) {
        return Optional.ofNullable(jobs.get(id));
    }

    public Notifier notifier() {
        return notifier;
    }

    public StoredDefinitions stored() {
        return stored;
    }

    public Optional<Workflow> workflow(String id) {
        return Optional.ofNullable(workflows.get(id));
    }

    public Optional<Workflow> workflowOf(Job job) {
        return job.definition().step().map(step -> workflows.get(step.workflow()));
    }

    /** Returns the steps of the workflow with this ID, or else the job with it, or nothing. */
    public List<Job> members(String id) {
        return workflow(id)
                .map(Workflow::steps)
                .orElseGet(() -> job(id).stream().toList());
    }

    /** Of the jobs that it is to run after, those that have not succeeded. One that is forgotten had: see {@link #waitingFor}. */
    public List<String> awaited(Job job) {
        return job.definition().after().stream()
                .filter(id -> isSetAside(id)
                        || job(id).filter(before -> !before.succeeded()).isPresent())
                .toList();
    }

    /** The jobs that are to run after it and are not over. */
    List<Job> waitingFor(String id) {
        return dependents.getOrDefault(id, Set.of()).stream()
                .flatMap(dependent -> job(dependent).stream())
                .filter(job -> !job.over())
                .toList();
    }

    InstanceTracker<String, LiveTask> tracker() {
        return live;
    }

    /** Sets how many tasks of all jobs may be live at once. */
    public void limitLive(int max) {
        liveMax = max;
    }

    int liveMax() {
        return liveMax;
    }

    /** Has the live tasks of an ending job killed at the end of the turn. */
    void kill(Job job) {
        killed.add(job);
    }

    List<Job> takeKilled() {
        var taken = List.copyOf(killed);
        killed.clear();
        return taken;
    }

    int liveCount() {
        return live.size();
    }

    /** Returns the number of live tasks of each team that has any. */
    Map<String, Integer> liveByTenant() {
        return Collections.unmodifiableMap(liveByTenant);
    }

    Job jobOf(LiveTask task) {
        return Objects.requireNonNull(jobs.get(task.jobId()), task.jobId());
    }

    /** The roles of all jobs. */
    RoleUse roles() {
        return roles;
    }

    /** Of all jobs. */
    long tasks() {
        return tasks;
    }

    Optional<Instant> nextDeadline() {
        return deadlines.first();
    }

    /** Returns the records that could not be read, and all other records of their jobs. */
    public Quarantine quarantine() {
        return quarantine;
    }

    Set<String> setAsideJobs() {
        var ids = new TreeSet<String>();
        quarantine.errors().keySet().forEach(key -> ids.add(StateKey.jobOf(key)));
        return ids;
    }

    boolean isSetAside(String jobId) {
        return quarantine.errors().keySet().stream()
                .anyMatch(key -> StateKey.jobOf(key).equals(jobId));
    }

    // ---- what changes

    void add(Job job) {
        restore(job);
        writer.put(StateKey.JOB.of(job.id()), StateCodec.writeJob(job));
        watch(job);
        changedCourses.add(job.id());
        touch(job);
    }

    private void watch(Job job) {
        notifier.watch(
                "batch",
                job.submissionId(),
                job.definition().role(),
                job.definition().spec().options().notifications());
        var ofOtherSteps =
                job.definition().step().stream().flatMap(step -> notifier.watchedVolumes(job.submissionId()).stream());
        notifier.watchVolumes(
                job.submissionId(),
                Stream.concat(
                        ofOtherSteps, job.definition().spec().mounts().stream().map(NamedMount::name)));
    }

    /** Gives a job or step a definition with the same indices and {@code after}, and keeps its results. */
    void redefine(Job job, JobDefinition definition) {
        if (!definition.equals(job.definition())) {
            var workflow = workflowOf(job);
            workflow.ifPresent(own -> own.remove(job));
            roles.remove(job.definition().claim());
            if (!definition.spec().image().equals(job.definition().spec().image())) {
                job.imageDigest(Optional.empty());
                changedCourses.add(job.id());
            }
            ports.changed(job);
            job.redefine(definition);
            roles.add(definition.claim());
            workflow.ifPresent(own -> own.add(job));
            writer.put(StateKey.JOB.of(job.id()), StateCodec.writeJob(job));
            watch(job);
            touch(job);
        }
    }

    /** Forgets a job of which nothing runs. */
    void erase(Job job) {
        erased.accept(job.submissionId());
        ports.changed(job);
        forget(job.id());
        claims.changed(job.submissionId());
        if (members(job.submissionId()).isEmpty()) {
            notifier.forget(job.submissionId());
            claims.forget(job.submissionId());
        }
        writer.delete(StateKey.JOB.of(job.id()));
        writer.delete(StateKey.COURSE.of(job.id()));
        for (int number = 0; number < job.chunkCount(); number++) {
            if (job.stored(number).isPresent()) {
                writer.delete(StateKey.chunk(job.id(), number));
            }
        }
    }

    /** Whether the task's own record cannot be read. */
    boolean unreadable(TaskStatus status) {
        return quarantine.contains(StateKey.TASK.of(status.taskId()));
    }

    /** Forgets the records of a job that cannot be read; says which tasks may run. */
    List<TaskId> eraseSetAside(String jobId) {
        erased.accept(jobId);
        var mayRun = new ArrayList<TaskId>();
        for (var key : List.copyOf(quarantine.errors().keySet())) {
            if (StateKey.jobOf(key).equals(jobId)) {
                quarantine.delete(key);
                if (StateKey.TASK.matches(key)) {
                    mayRun.add(new TaskId(StateKey.TASK.idIn(key)));
                }
            }
        }
        return mayRun;
    }

    /** Sets the cluster in which this state is used, which may have been restored from a backup. */
    public void runIn(ClusterId cluster) {
        restoredCluster = ClusterLineage.restoredAt(cluster).map(at -> cluster);
    }

    void subscribed(FrameworkId id) {
        frameworkId = Optional.of(id);
    }

    /** Returns the framework's ID once it has subscribed. A teardown replaces the ID and keeps this state. */
    Optional<FrameworkId> frameworkId() {
        return frameworkId;
    }

    /** Returns a launch number whose task ID has never been used. */
    int nextLaunch(Job job, int ordinal) {
        if (restoredCluster.isPresent() && job.retag(restoredCluster.get())) {
            changedCourses.add(job.id());
        }
        return job.nextLaunch(ordinal);
    }

    void launched(Job job, LiveTask task) {
        if (job.startedAt().isEmpty()) {
            job.start(Optional.of(task.launchedAt()));
            changedCourses.add(job.id());
        }
        if (task.slot().isPresent()) {
            job.slotsLaunched(task.launch());
            changedCourses.add(job.id());
        }
        job.launched(task);
        keep(job, task);
        writer.put(StateKey.TASK.of(task.taskId()), StateCodec.writeTask(task));
        touch(job);
    }

    /** Records a task's condition. Only its first start and the time since which it is unreachable are stored. */
    void reached(LiveTask task, LiveTask.Condition condition, Instant now) {
        var changed = task.in(condition, now);
        var job = jobOf(task);
        job.replace(changed);
        live.put(changed);
        if (changed.unreachable() != task.unreachable() || task.slot().isPresent()) {
            deadlines.set(task.taskId(), deadline(job, changed));
            touch(job);
        }
        if (changed.started() != task.started() || !changed.unreachableSince().equals(task.unreachableSince())) {
            writer.put(StateKey.TASK.of(task.taskId()), StateCodec.writeTask(changed));
        }
    }

    /** A launch is over; with {@link Outcome#NONE} the task waits again. */
    void ended(LiveTask task, Outcome outcome, int tries) {
        removeTask(task);
        attemptEnded(task, outcome, tries);
    }

    void removeTask(LiveTask task) {
        var job = jobOf(task);
        job.removeLive(task);
        if (job.restarting().remove(task.taskId())) {
            changedCourses.add(job.id());
        }
        drop(job, task);
        writer.delete(StateKey.TASK.of(task.taskId()));
        touch(job);
    }

    /** Stores a slot's progress, and moves it to the first index of its queue. */
    void slotChanged(LiveTask task) {
        var job = jobOf(task);
        var queue = task.slot().orElseThrow().queue();
        if (task.slot().orElseThrow().hasResultFiles() && !job.hasResultFiles()) {
            job.hasResultFiles(true);
            changedCourses.add(job.id());
        }
        var moved = task.at(queue.isEmpty() ? -task.launch() : queue.getFirst());
        job.removeLive(task);
        job.replace(moved);
        live.put(moved);
        writer.put(StateKey.TASK.of(task.taskId()), StateCodec.writeTask(moved));
        touch(job);
    }

    /** Records the result of the task's ordinal, and where it ran. */
    void attemptEnded(LiveTask task, Outcome outcome, int tries) {
        var job = jobOf(task);
        int agents = job.agents().size();
        job.ended(task, outcome, tries);
        if (job.agents().size() > agents) {
            changedCourses.add(job.id());
        }
        changedChunks.add(new ChunkName(job.id(), Job.chunkNumber(task.ordinal())));
        touch(job);
    }

    /** Replaces the result of a task that is not live; with {@link Outcome#NONE} the task waits again. */
    void set(Job job, int ordinal, Outcome outcome, int tries) {
        job.set(ordinal, outcome, tries);
        changedChunks.add(new ChunkName(job.id(), Job.chunkNumber(ordinal)));
        touch(job);
    }

    /** Resets the evictions and preemptions of a task that is not live, before its result is replaced. */
    void resetDisruptions(Job job, int ordinal) {
        job.evictions(ordinal, 0);
        boolean evicted = job.laterEvictions().reset(ordinal);
        if (job.preemptions().reset(ordinal) || evicted) {
            changedCourses.add(job.id());
        }
    }

    /** Counts the preemption or eviction of a task, before its end. A gang counts only the member that it loses first. */
    void preempted(Turn turn, LiveTask task) {
        var job = jobOf(task);
        int ordinal = task.ordinal();
        if (job.brokenGang()) {
            return;
        }
        if (!job.revocable(ordinal)) {
            job.preemptions().add(ordinal);
            changedCourses.add(job.id());
            return;
        }
        evictions.count(turn);
        boolean counts = Evictions.counts(task.launchedAt(), turn.now());
        if (counts && job.evictions(ordinal) < Evictions.MAX) {
            job.evictions(ordinal, job.evictions(ordinal) + 1);
        } else if (counts) {
            job.laterEvictions().add(ordinal);
            changedCourses.add(job.id());
        }
        if (!job.prefersRevocable(ordinal)) {
            job.beginRegularWait(ordinal, turn.now());
        }
    }

    void end(Job job, Optional<Instant> at) {
        job.end(at);
        ports.changed(job);
        if (at.isEmpty()) {
            job.firstStartedAt(job.firstStartedAt().or(job::startedAt));
            job.start(job.live().stream().map(LiveTask::launchedAt).findFirst());
        }
        changedCourses.add(job.id());
        waitingFor(job.id()).forEach(this::touch);
    }

    /** Applies the current results of a workflow's steps to the steps that depend on them. */
    void evaluate(Workflow workflow) {
        workflow.evaluate();
        workflow.steps().forEach(this::touch);
    }

    void remove(Job job) {
        job.remove();
        changedCourses.add(job.id());
        touch(job);
    }

    void stopped(Job job, boolean stopped) {
        if (stopped != job.stopped()) {
            job.stopped(stopped);
            changedCourses.add(job.id());
            touch(job);
        }
    }

    /** Returns whether a user has paused a job or workflow that has not finished. */
    public boolean isPaused(String id) {
        var jobs = members(id);
        return jobs.stream().anyMatch(Job::held) && !jobs.stream().allMatch(Job::over);
    }

    void held(Job job, boolean held) {
        if (held != job.held()) {
            job.held(held);
            changedCourses.add(job.id());
        }
        touch(job);
    }

    void restart(LiveTask task) {
        jobOf(task).restarting().add(task.taskId());
        changedCourses.add(task.jobId());
    }

    void imageResolved(Job job, String digest) {
        if (job.imageDigest().isEmpty()) {
            job.imageDigest(Optional.of(digest));
            changedCourses.add(job.id());
        }
    }

    void pause(Job job, Optional<Backoff> pause) {
        if (!pause.equals(job.pause())) {
            job.pause(pause);
            touch(job);
        }
    }

    private void touch(Job job) {
        touched.add(job.id());
        ports.changed(job);
        if (!job.definition().spec().mounts().isEmpty()) {
            claims.changed(job.submissionId());
        }
    }

    /** Sets the receiver of the IDs of jobs and workflows whose records are deleted. */
    public void onErase(Consumer<String> listener) {
        erased = listener;
    }

    public void use(ClaimReporter reporter) {
        claims = reporter;
    }

    /** The jobs that may have ended, or may launch more or less, since the last call. */
    List<Job> takeTouched() {
        var taken = touched.stream()
                .flatMap(id -> job(id).stream())
                .sorted(Job.SUBMITTED)
                .toList();
        touched.clear();
        return taken;
    }

    /** Returns up to {@code max} tasks whose attempt has taken as long as it may, each once. */
    List<LiveTask> takeExpired(Instant now, int max) {
        var expired = new ArrayList<LiveTask>();
        for (var id = deadlines.due(now); id.isPresent() && expired.size() < max; id = deadlines.due(now)) {
            deadlines.set(id.get(), Optional.empty());
            live.find(id.get()).ifPresent(expired::add);
        }
        return expired;
    }

    static Optional<Instant> deadlineOf(Job job, LiveTask task) {
        // A slot that has started enforces the limit of each index itself.
        var from = task.slot().isPresent() && task.started() ? task.unreachableSince() : Optional.of(task.launchedAt());
        return from.flatMap(start -> job.definition().timeoutSeconds().map(start::plusSeconds));
    }

    private static Optional<Instant> deadline(Job job, LiveTask task) {
        var limit = deadlineOf(job, task);
        if (!task.unreachable()) {
            return limit.filter(any -> task.slot().isEmpty() || !task.started());
        }
        var lostAt = task.unreachableSince()
                .flatMap(since -> job.definition().unreachable().timeout().map(since::plus));
        return Stream.concat(limit.stream(), lostAt.stream()).min(Comparator.naturalOrder());
    }

    void flush(Turn turn) {
        changedCourses.forEach(
                id -> job(id).ifPresent(job -> writer.put(StateKey.COURSE.of(id), StateCodec.writeCourse(job))));
        changedChunks.forEach(name -> job(name.jobId())
                .flatMap(job -> job.stored(name.number()))
                .ifPresent(chunk -> writer.put(StateKey.chunk(name.jobId(), name.number()), chunk.encode())));
        writer.flush(turn);
        changedCourses.clear();
        changedChunks.clear();
    }

    // ---- from stored records: nothing is written

    void restore(Job job) {
        job.number(jobsAdded++);
        jobs.put(job.id(), job);
        job.definition()
                .step()
                .ifPresent(step -> workflows
                        .computeIfAbsent(step.workflow(), Workflow::new)
                        .add(job));
        job.definition()
                .after()
                .forEach(id ->
                        dependents.computeIfAbsent(id, same -> new TreeSet<>()).add(job.id()));
        tasks += job.tasks();
        roles.add(job.definition().claim());
    }

    void restore(LiveTask task) {
        var job = jobOf(task);
        job.launched(task);
        keep(job, task);
    }

    private void keep(Job job, LiveTask task) {
        live.put(task);
        deadlines.set(task.taskId(), deadline(job, task));
        countLive(job, 1);
    }

    private void drop(Job job, LiveTask task) {
        live.remove(task);
        deadlines.set(task.taskId(), Optional.empty());
        countLive(job, -1);
    }

    private void countLive(Job job, int change) {
        liveByTenant.merge(
                SharedLimit.team(job.definition().role()),
                change,
                (count, more) -> count + more == 0 ? null : count + more);
    }

    void forget(String jobId) {
        var job = jobs.remove(jobId);
        if (job != null) {
            workflowOf(job).ifPresent(workflow -> {
                workflow.remove(job);
                if (workflow.steps().isEmpty()) {
                    workflows.remove(workflow.id());
                }
            });
            tasks -= job.tasks();
            roles.remove(job.definition().claim());
            List.copyOf(job.live()).forEach(task -> drop(job, task));
            for (var id : job.definition().after()) {
                dependents.computeIfPresent(id, (same, ids) -> ids.remove(jobId) && ids.isEmpty() ? null : ids);
            }
        }
    }

    void restored() {
        workflows.values().forEach(Workflow::evaluate);
        jobs.values().forEach(this::touch);
    }

    public void use(Packing chosen) {
        packing = chosen;
    }

    /** Sets whether the cluster has an archive. */
    void archived(boolean present) {
        archived = present;
    }

    boolean archived() {
        return archived;
    }

    Packing packing() {
        return packing;
    }
}
