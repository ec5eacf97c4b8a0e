package io.moorage.cron.engine;

import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UrlPattern;
import io.moorage.cron.engine.Waves.Wave;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobDefinition.Demand;
import io.moorage.cron.model.JobName;
import io.moorage.framework.state.Quarantine;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.launch.LaunchQueue;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.mount.ClaimReporter;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.notify.WebhookOutbox;
import io.moorage.workload.offer.OfferLedgers;
import io.moorage.workload.offer.Packing;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.task.InstanceTracker;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * All that this framework knows, in memory, and the only way to change it: each change also becomes a put or a delete. Those
 * wait here until they are flushed into a batch, so that a turn that failed half way loses nothing: the next one carries them.
 */
public final class CronState {

    private final Map<JobName, Job> jobs = new HashMap<>();
    private final Map<JobName, Set<JobName>> children = new TreeMap<>();
    private final Map<JobName, Map<String, Run>> runs = new HashMap<>();
    private final InstanceTracker<JobName, Instance> instances =
            new InstanceTracker<>(instance -> instance.run().job());

    /** The runs that are batch jobs. The master knows no such tasks, so they are not reconciled. */
    private final InstanceTracker<JobName, Instance> batchRuns =
            new InstanceTracker<>(instance -> instance.run().job());

    /** The runs that may become batch jobs now. */
    private final SequencedSet<Run> dueForBatch = new TreeSet<>(Run.ORDER.thenComparingInt(Run::attempt));

    private final ScheduleImages images = new ScheduleImages();
    private final LaunchQueue<Run> queue = new LaunchQueue<>(Run.ORDER, this::role);
    private final OfferLedgers<Demand> ledgers = new OfferLedgers<>();
    private final Map<Demand, Integer> waitingByDemand = new HashMap<>();
    private final RoleUse roles = new RoleUse();
    private final SharedJobParts parts = new SharedJobParts();
    private final StateWriter writer = new StateWriter();
    private final Notifier notifier = new Notifier();
    private ClaimReporter claims = new ClaimReporter();
    private final Quarantine quarantine = new Quarantine(writer, StateCodec.VERSION_MAX);
    private final Waves waves = new Waves(writer);
    private final Histories histories = new Histories(writer, quarantine);
    private final Map<String, String> webhookErrors = new HashMap<>();
    private final WebhookOutbox outbox = new WebhookOutbox(
            StateKey.WEBHOOK.prefix(),
            writer,
            (job, error) -> webhookErrors.compute(job, (same, old) -> error.orElse(null)));
    private Optional<List<UrlPattern>> allowedHttp = Optional.empty();
    private final BackfillActivity backfills = new BackfillActivity();
    private final Alarms<JobName> lateness = new Alarms<>();
    private Packing packing = Packing.OFF;
    private Set<JobName> touchedJobs = new LinkedHashSet<>();
    private Set<JobName> requeuedJobs = new LinkedHashSet<>();
    private Set<TaskId> touchedInstances = new LinkedHashSet<>();
    /** When attempts last reported TASK_STARTING. Not stored: after a restart, reconciliation reports it again. */
    private final Map<TaskId, Instant> progress = new HashMap<>();

    private final Deque<JobName> ahead = new ArrayDeque<>();
    private int runCount;
    private Instant restoredAt = Instant.MIN;
    private final Deque<Run> outdatedRuns = new ArrayDeque<>();

    /** In the order of their names; a copy. */
    public List<Job> jobs() {
        return jobs.values().stream().sorted(Comparator.comparing(Job::name)).toList();
    }

    /** Returns the jobs in the caller's roles. */
    public Stream<Job> jobs(Requester caller) {
        return jobs().stream().filter(job -> caller.owns(job.definition().role()));
    }

    /** Declares that this state came from a backup, and may lack launches up to the given time. */
    public void restoredFromBackup(Instant at) {
        restoredAt = at;
        runs.values().stream()
                .flatMap(some -> some.values().stream())
                .filter(run -> !run.notBefore().isAfter(at))
                .sorted(Run.ORDER)
                .forEach(outdatedRuns::add);
    }

    /** The time of the last restore from a backup, or {@link Instant#MIN}. */
    Instant restoredAt() {
        return restoredAt;
    }

    /** Pending runs that may have been launched after the backup, and have yet to be cancelled. */
    Deque<Run> outdatedRuns() {
        return outdatedRuns;
    }

    int jobCount() {
        return jobs.size();
    }

    public Optional<Job> job(JobName name) {
        return Optional.ofNullable(jobs.get(name));
    }

    public Optional<Job> job(Requester caller, JobName name) {
        return job(name).filter(job -> caller.owns(job.definition().role()));
    }

    /** The jobs that have this one as a parent. */
    public List<Job> children(JobName name) {
        return children.getOrDefault(name, Set.of()).stream().map(jobs::get).toList();
    }

    public History history(JobName name) {
        return histories.of(name);
    }

    /** Those that wait for their launch, in the order in which they were decided. */
    public List<Run> runs(JobName name) {
        return List.copyOf(runs.getOrDefault(name, Map.of()).values());
    }

    /** Returns the number of waiting runs for each demand. */
    Map<Demand, Integer> waitingByDemand() {
        return Collections.unmodifiableMap(waitingByDemand);
    }

    int runCount() {
        return runCount;
    }

    public Optional<Instance> instance(TaskId id) {
        return instances.find(id);
    }

    /** In order of launch. */
    public List<Instance> instances(JobName name) {
        return batchRuns.count(name) == 0
                ? instances.of(name)
                : Stream.concat(instances.of(name).stream(), batchRuns.of(name).stream())
                        .toList();
    }

    InstanceTracker<JobName, Instance> batchRuns() {
        return batchRuns;
    }

    SequencedSet<Run> dueForBatch() {
        return dueForBatch;
    }

    private InstanceTracker<JobName, Instance> trackerOf(Instance instance) {
        return instance.agentId().equals(Instance.BATCH) ? batchRuns : instances;
    }

    InstanceTracker<JobName, Instance> tracker() {
        return instances;
    }

    /** Shortens some histories to their minimum length, to free stored state. */
    public void trimHistories() {
        histories.trim();
    }

    Histories histories() {
        return histories;
    }

    public Notifier notifier() {
        return notifier;
    }

    /** Sets the destinations of the masters' {@code --allow-http}. */
    public void allowHttp(List<UrlPattern> destinations) {
        allowedHttp = Optional.of(destinations);
    }

    /** Returns a warning if the master will not call the job's webhook. */
    public Optional<String> blockedWebhook(Requester caller, JobDefinition job) {
        return job.policy()
                .webhook()
                .flatMap(webhook -> allowedHttp.flatMap(allowed -> webhook.blocked(caller, job.role(), allowed)));
    }

    /** Returns an error message if the caller may not set the job's webhook, or the master would not send it. */
    public Optional<String> webhookViolation(Requester caller, JobDefinition job) {
        return job.policy()
                .webhook()
                .flatMap(webhook -> webhook.violation(caller, job.role()))
                .or(() -> blockedWebhook(caller, job));
    }

    /** Returns the cause of the webhook's last failure, unless a delivery has succeeded since. */
    public Optional<String> webhookError(JobName name) {
        return Optional.ofNullable(webhookErrors.get(name.value()));
    }

    WebhookOutbox outbox() {
        return outbox;
    }

    BackfillActivity backfills() {
        return backfills;
    }

    /** Returns the times at which jobs with a webhook become late. */
    Alarms<JobName> lateness() {
        return lateness;
    }

    /** Returns the launched runs of a job, followed by the waiting ones. */
    List<Run> active(JobName name) {
        var active = new ArrayList<Run>();
        instances(name).forEach(instance -> active.add(instance.run()));
        active.addAll(runs(name));
        return active;
    }

    /** Changes the progress of an existing job. */
    void update(JobName name, UnaryOperator<Progress> change) {
        var job = job(name).orElseThrow();
        put(job.with(change.apply(job.progress())));
    }

    ScheduleImages images() {
        return images;
    }

    LaunchQueue<Run> queue() {
        return queue;
    }

    boolean regularWaits(Role role) {
        return waitingByDemand.keySet().stream()
                .map(Demand::claim)
                .anyMatch(claim -> !claim.revocable() && claim.role().equals(role));
    }

    private Role role(Run run) {
        return job(run.job()).map(job -> job.definition().role()).orElse(Role.DEFAULT);
    }

    /** The roles of all jobs. */
    RoleUse roles() {
        return roles;
    }

    OfferLedgers<Demand> ledgers() {
        return ledgers;
    }

    /** Returns the demand of the job's first waiting run, or of a new run if none waits. */
    Demand demand(Job job) {
        return job.definition()
                .demand(runs(job.name()).stream()
                        .min(Run.RETRIES_FIRST)
                        .map(Run::evictions)
                        .orElse(0));
    }

    /** Returns the evictions of the job's waiting and active runs. */
    public int evictions(JobName name) {
        return Stream.concat(runs(name).stream(), instances(name).stream().map(Instance::run))
                .mapToInt(Run::evictions)
                .sum();
    }

    /** Returns the records that could not be read. */
    public Quarantine quarantine() {
        return quarantine;
    }

    boolean quarantined(JobName name) {
        return quarantine.contains(StateKey.JOB.of(name));
    }

    void put(Job given) {
        var before = jobs.get(given.name());
        boolean changed = before == null || !before.definition().equals(given.definition());
        var job = changed ? given.with(parts.share(given.definition())) : given;
        jobs.put(job.name(), job);
        if (changed) {
            relate(Optional.ofNullable(before), Optional.of(job));
            writer.put(StateKey.JOB.of(job.name()), StateCodec.write(job.definition()));
            notifier.watch(
                    "cron",
                    job.name().value(),
                    job.definition().role(),
                    job.definition()
                            .spec()
                            .options()
                            .notifications()
                            .map(spec -> spec.withDefaultEvents(Notifications.DEFAULT_EVENTS)));
            notifier.watchVolumes(job.name().value(), job.definition().volumeNames());
            claims.changed(job.name().value());
            runs(job.name()).forEach(this::dequeue);
            lateness.set(job.name(), Optional.empty());
            requeue(job.name());
        } else {
            watchLateness(job);
        }
        if (before == null || !before.progress().equals(job.progress())) {
            putProgress(job);
        }
        if (before == null
                || changed
                || !before.progress().decidedUntil().equals(job.progress().decidedUntil())) {
            touchedJobs.add(job.name());
        }
    }

    public void use(ClaimReporter reporter) {
        claims = reporter;
    }

    void putProgress(Job job) {
        writer.put(StateKey.PROGRESS.of(job.name()), () -> StateCodec.write(job.progress()));
    }

    /** Each slot up to that time is decided, and a run of the last of them says so for as long as it is recorded. */
    void decided(Job job, Instant until) {
        jobs.put(job.name(), job.with(job.progress().decidedUntil(until)));
    }

    /** A run for a slot. */
    void begin(Turn turn, JobName name, Instant slot) {
        keep(waves.add(turn, name, slot));
    }

    /** Takes a run back; that its slot is decided is the job's own to say from now on. */
    void cancel(Run run) {
        remove(run);
        job(run.job()).ifPresent(this::putProgress);
    }

    void removeJob(JobName name) {
        relate(job(name), Optional.empty());
        jobs.remove(name);
        requeuedJobs.add(name);
        quarantine.delete(StateKey.JOB.of(name));
        quarantine.delete(StateKey.PROGRESS.of(name));
        histories.remove(name);
        outbox.clear(name.value());
        notifier.forget(name.value());
        claims.changed(name.value());
        lateness.set(name, Optional.empty());
        touchedJobs.add(name);
    }

    void tell(JobName name, HistoryEntry entry) {
        histories.add(name, entry, jobs.size());
    }

    void put(Run run) {
        keep(run);
        writer.put(StateKey.RUN.of(run), () -> StateCodec.write(run));
    }

    void remove(Run run) {
        var siblings = runs.getOrDefault(run.job(), Map.of());
        var removed = siblings.remove(run.id());
        if (removed != null) {
            runCount--;
            countWaiting(job(run.job()), removed, -1);
            backfills.remove(run);
        }
        if (siblings.isEmpty()) {
            runs.remove(run.job());
        }
        if (runs.isEmpty()) {
            ledgers.closeOthers(Set.of());
        }
        dequeue(run);
        requeue(run.job());
        if (!waves.remove(run)) {
            writer.delete(StateKey.RUN.of(run));
        }
    }

    void put(Instance instance) {
        if (!keep(instance).equals(Optional.of(instance))) {
            writer.put(StateKey.INSTANCE.of(instance.taskId()), () -> StateCodec.write(instance));
        }
    }

    void remove(Instance instance) {
        trackerOf(instance).remove(instance);
        progress.remove(instance.taskId());
        images.remove(instance.taskId());
        backfills.remove(instance.run());
        requeue(instance.run().job());
        touchedInstances.add(instance.taskId());
        writer.delete(StateKey.INSTANCE.of(instance.taskId()));
    }

    /** Whether the task's own record cannot be read; once it has ended, nobody needs that any more. */
    boolean unreadable(TaskStatus status) {
        return quarantine.holdsTask(StateKey.INSTANCE.of(status.taskId()), status);
    }

    /** The jobs whose next slot may have changed since the last call. */
    Set<JobName> takeTouchedJobs() {
        var taken = touchedJobs;
        touchedJobs = new LinkedHashSet<>();
        return taken;
    }

    /** Returns the jobs whose queued runs may have changed since the last call. */
    Set<JobName> takeRequeuedJobs() {
        var taken = requeuedJobs;
        requeuedJobs = new LinkedHashSet<>();
        return taken;
    }

    /** The instances whose deadline may have changed since the last call. */
    Set<TaskId> takeTouchedInstances() {
        var taken = touchedInstances;
        touchedInstances = new LinkedHashSet<>();
        return taken;
    }

    void progressed(Instance instance, Instant now) {
        progress.put(instance.taskId(), now);
    }

    Instant lastProgress(Instance instance) {
        return progress.getOrDefault(instance.taskId(), instance.stagedAt());
    }

    void touch(Instance instance) {
        touchedInstances.add(instance.taskId());
    }

    void flush(Turn turn) {
        writer.flush(turn);
    }

    /**
     * From a stored record: nothing is written.
     *
     * @param now from when on the job has slots if its progress cannot be read
     */
    void restore(JobDefinition definition, Instant now) {
        var job = new Job(parts.share(definition), Progress.from(now, Counters.NONE));
        jobs.put(job.name(), job);
        touchedJobs.add(job.name());
        relate(Optional.empty(), Optional.of(job));
    }

    void restore(JobName name, Progress progress) {
        var job = job(name).orElseThrow(() -> new IllegalArgumentException("the job does not exist"));
        jobs.put(name, job.with(progress));
        if (!progress.backfills().isEmpty()) {
            backfills.wake(name);
        }
    }

    void restore(Run run) {
        keep(run);
    }

    void restore(Wave wave) {
        waves.restore(wave);
        wave.jobs().forEach(job -> keep(wave.run(job)));
    }

    void restore(Instance instance) {
        keep(instance);
    }

    /** All is restored: what is decided follows from the runs, too. */
    void restored() {
        runs.values().stream().flatMap(some -> some.values().stream()).forEach(this::follow);
        Stream.concat(instances.all().stream(), batchRuns.all().stream()).forEach(instance -> follow(instance.run()));
        quarantine.errors().keySet().stream()
                .flatMap(key -> StateKey.runOf(key).stream())
                .forEach(this::follow);
    }

    void findAhead(Instant now) {
        jobs.values().stream()
                .filter(job -> EarlySlots.ahead(job, now))
                .map(Job::name)
                .sorted()
                .forEach(ahead::add);
    }

    /** The jobs that were loaded with slots decided in the future, and have yet to be resumed. */
    Deque<JobName> ahead() {
        return ahead;
    }

    private void follow(Run run) {
        job(run.job())
                .filter(job -> run.slot() && run.due().isAfter(job.progress().decidedUntil()))
                .filter(job -> !job.progress().ranEarly().contains(run.due()))
                .ifPresent(job -> decided(job, run.due()));
    }

    private void keep(Run run) {
        var before =
                runs.computeIfAbsent(run.job(), name -> new LinkedHashMap<>()).put(run.id(), run);
        if (before == null) {
            runCount++;
            backfills.add(run);
        } else {
            countWaiting(job(run.job()), before, -1);
            dequeue(before);
        }
        countWaiting(job(run.job()), run, 1);
        requeue(run.job());
    }

    /** Queues the runs that may launch. Without overlap, that is the first one, and only if none is launched. */
    private void requeue(JobName name) {
        requeuedJobs.add(name);
        var job = jobs.get(name);
        if (job == null) {
            return;
        }
        watchLateness(job);
        var waiting = runs.getOrDefault(name, Map.of()).values();
        if (waiting.isEmpty()) {
            return;
        }
        var first = instances(name).isEmpty() ? Collections.min(waiting, Run.RETRIES_FIRST) : null;
        for (var run : waiting) {
            if (!job.policy().concurrent() && !run.equals(first)) {
                dequeue(run);
            } else if (job.definition().batchWork().isPresent()) {
                dueForBatch.add(run);
            } else if (queue.count(run) == 0) {
                // It ripens at the end of the turn, whether its time has come or not.
                queue.set(run, 1, run.notBefore(), job.policy().highPriority(), Instant.MIN);
            }
        }
    }

    private void dequeue(Run run) {
        queue.remove(run);
        dueForBatch.remove(run);
    }

    private void watchLateness(Job job) {
        if (job.policy().webhook().isPresent()) {
            lateness.set(job.name(), Notifications.lateAt(job, runs(job.name())));
        }
    }

    private Optional<Instance> keep(Instance instance) {
        touchedInstances.add(instance.taskId());
        var before = trackerOf(instance).put(instance);
        if (before.isEmpty()) {
            backfills.add(instance.run());
            requeue(instance.run().job());
        }
        return before;
    }

    private void countWaiting(Optional<Job> job, Run run, int change) {
        if (job.isPresent()) {
            waitingByDemand.merge(
                    job.get().definition().demand(run.evictions()), change, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    private void relate(Optional<Job> before, Optional<Job> after) {
        for (var run : before.or(() -> after).map(job -> runs(job.name())).orElse(List.of())) {
            countWaiting(before, run, -1);
            countWaiting(after, run, 1);
        }
        after.ifPresent(job -> roles.add(job.definition().claim()));
        before.ifPresent(job -> roles.remove(job.definition().claim()));
        before.ifPresent(job -> job.parents().forEach(parent -> unrelate(parent, job.name())));
        after.ifPresent(job -> job.parents()
                .forEach(parent -> children.computeIfAbsent(parent, absent -> new TreeSet<>())
                        .add(job.name())));
    }

    private void unrelate(JobName parent, JobName child) {
        var siblings = children.getOrDefault(parent, new TreeSet<>());
        siblings.remove(child);
        if (siblings.isEmpty()) {
            children.remove(parent);
        }
    }

    public void use(Packing chosen) {
        packing = chosen;
    }

    Packing packing() {
        return packing;
    }
}
