package io.moorage.batch.engine;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.TaskId;
import io.moorage.api.WorkloadIds;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.Step;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.offer.AgentOffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One job and how far it is. What waits is a bit, what has ended seven bytes of a chunk; only what is under way is an object. Changed
 * by {@link BatchState} alone, which puts what changes.
 */
public final class Job {
    /** Agents beyond it run tasks too; where those ended is not remembered. */
    static final int AGENTS_MAX = 3_000;

    private static final int FAILURES_MAX = 10;

    /** The order of submission. After a restart, jobs of the same millisecond are ordered by ID. */
    static final Comparator<Job> SUBMITTED =
            Comparator.comparing(Job::createdAt).thenComparingLong(job -> job.number);

    private final String tag;
    private final Instant createdAt;
    private final NavigableMap<Integer, String> laterTags = new TreeMap<>();
    private final @Nullable OutcomeChunk[] chunks;
    private final BitSet waiting = new BitSet();
    /** The waiting tasks that have reached {@link Evictions#MAX}. They are not in {@link #waiting}. */
    private final BitSet waitingForRegular = new BitSet();

    /** From when each of those tasks takes revocable resources again. In memory only. */
    private final Map<Integer, Instant> fallbackAt = new HashMap<>();
    /** The evictions beyond {@link Evictions#MAX}, for which a chunk has no room. */
    private final TaskCounts laterEvictions = new TaskCounts();

    private final TaskCounts preemptions = new TaskCounts();
    private final int[] counts = new int[Outcome.Kind.values().length];
    private final SortedMap<Integer, LiveTask> live = new TreeMap<>();
    private final List<AgentId> agents = new ArrayList<>();
    private final Map<AgentId, Integer> agentNumbers = new HashMap<>();
    private final Throughput throughput = new Throughput();
    private final Deque<Failure> failures = new ArrayDeque<>();
    private JobDefinition definition;
    private long number;
    private int waitingCount;
    private int cursor;
    private int slotsLaunched;
    private int evictions;
    private int unreachable;
    private Workflow.Readiness readiness = Workflow.Readiness.READY;
    private boolean removing;
    private boolean stopped;
    private boolean held;
    private final Set<TaskId> restarting = new HashSet<>();
    private Optional<String> imageDigest = Optional.empty();
    private boolean preempted;
    private boolean hasResultFiles;
    private Optional<Instant> startedAt = Optional.empty();
    private Optional<Instant> firstStartedAt = Optional.empty();
    private Optional<Instant> endedAt = Optional.empty();
    private Optional<Backoff> pause = Optional.empty();
    private String lastHost = "";

    /** A task that failed, in words. */
    public record Failure(int index, TaskId taskId, AgentId agentId, String sentence, Instant at) {}

    /** @param tag of eight characters, so that the tasks of two jobs of one id differ */
    Job(JobDefinition definition, String tag, Instant createdAt) {
        this.definition = definition;
        this.tag = tag;
        this.createdAt = createdAt;
        chunks = new OutcomeChunk[(tasks() + OutcomeChunk.SIZE - 1) / OutcomeChunk.SIZE];
        waiting.set(0, tasks());
        waitingCount = tasks();
        counts[Outcome.Kind.NONE.number()] = tasks();
    }

    // ---- what is asked

    public String id() {
        return definition.id();
    }

    public JobDefinition definition() {
        return definition;
    }

    /** Returns the ID under which the job was submitted: its workflow's, or else its own. */
    public String submissionId() {
        return definition.step().map(Step::workflow).orElse(id());
    }

    /** Returns the place of a job that is known to be in a workflow. */
    public Step step() {
        return definition.step().orElseThrow();
    }

    public String tag() {
        return tag;
    }

    public Instant createdAt() {
        return createdAt;
    }

    /** Returns whether an index of a job with {@code reuse} has written {@code $MOORAGE_RESULT}. */
    boolean hasResultFiles() {
        return hasResultFiles;
    }

    void hasResultFiles(boolean any) {
        hasResultFiles = any;
    }

    /** Returns the time of the first launch since the job was submitted, or retried after it had finished. */
    public Optional<Instant> startedAt() {
        return startedAt;
    }

    /** Returns the time of its very first launch, if it has been retried after it had finished. */
    public Optional<Instant> firstStartedAt() {
        return firstStartedAt;
    }

    void firstStartedAt(Optional<Instant> at) {
        firstStartedAt = at;
    }

    /** When its last task ended, unless it has been asked for more since. */
    public Optional<Instant> endedAt() {
        return endedAt;
    }

    /** Whether it is to be forgotten as soon as nothing of it runs. */
    public boolean removing() {
        return removing;
    }

    /** The image of its first task that started, which all later tasks run. */
    public Optional<String> imageDigest() {
        return imageDigest;
    }

    /** Whether its client or the end of its lease has stopped it. Its unfinished tasks count as killed. */
    public boolean stopped() {
        return stopped;
    }

    /** Whether its tasks are being killed, and none may start. */
    boolean ending() {
        return removing || stopped;
    }

    /** Whether its tasks may leave files that a user can fetch. */
    public boolean mayHaveOutputs() {
        return definition.reuse() || !definition.outputs().isEmpty();
    }

    public int tasks() {
        return definition.tasks();
    }

    public int waiting() {
        return waitingCount - skipped();
    }

    /** Returns the number of tasks that wait for revocable or for regular resources. */
    public int waiting(boolean revocable) {
        int regular = definition.gang() || !definition.claim().revocable()
                ? (prefersRevocable(0) ? 0 : waiting())
                : Math.min(waiting(), waitingForRegular.cardinality());
        return revocable ? waiting() - regular : regular;
    }

    /** Returns whether the task's current or next launch is revocable. The evictions of a gang's members add up. */
    public boolean revocable(int ordinal) {
        return prefersRevocable(ordinal)
                || live(ordinal).filter(LiveTask::fallback).isPresent();
    }

    boolean prefersRevocable(int ordinal) {
        return definition.claim().revocable() && (definition.gang() ? evictions() : evictions(ordinal)) < Evictions.MAX;
    }

    /** Returns the evictions of the first task of an array that waits for regular resources because of them. */
    Optional<Integer> evictionsOfWaiting() {
        return waitingForRegular.stream().boxed().findFirst().map(this::evictions);
    }

    /** Returns the tasks that have waited long enough for regular resources. A failover restarts their wait. */
    List<Integer> overdue(Instant now) {
        return waitingForRegular.stream()
                .filter(ordinal -> !now.isBefore(beginRegularWait(ordinal, now)))
                .boxed()
                .toList();
    }

    /** Returns the end of a task's wait for regular resources, which begins now unless it has begun. */
    Instant beginRegularWait(int ordinal, Instant now) {
        return fallbackAt.computeIfAbsent(ordinal, absent -> now.plus(Evictions.regularWait(evictions(ordinal))));
    }

    /** Returns how often regular tasks were preempted since a user last asked for them. */
    public TaskCounts preemptions() {
        return preemptions;
    }

    TaskCounts laterEvictions() {
        return laterEvictions;
    }

    /** Returns the sum of all tasks' evictions. */
    public int evictions() {
        return evictions + laterEvictions.total();
    }

    /** Returns how often a task was evicted since a user last asked for it. */
    public int evictions(int ordinal) {
        var chunk = chunkOf(ordinal);
        return chunk == null ? 0 : chunk.evictions(at(ordinal)) + laterEvictions.of(ordinal);
    }

    /** Returns the number of tasks that will not run because of the results of earlier steps. */
    public int skipped() {
        return switch (readiness) {
            case READY, WAITING -> 0;
            case SKIPPED, UPSTREAM_FAILED -> waitingCount;
        };
    }

    /** Returns how many more tasks the concurrency limit allows. */
    public int freeSlots() {
        return Math.max(0, definition.concurrency() - usedSlots());
    }

    /** Returns the number of tasks that count toward the concurrency limit. Unreachable tasks do not. */
    public int usedSlots() {
        return live.size() - unreachable;
    }

    /** Returns whether this is a gang that has lost a member, so that the others must be killed. */
    public boolean brokenGang() {
        return definition.gang() && !live.isEmpty() && (waitingCount > 0 || failed() > 0);
    }

    /** Returns whether a member of this gang has been preempted since its launch. In memory only. */
    boolean preempted() {
        return preempted;
    }

    void preempt() {
        preempted = definition.gang();
    }

    Workflow.Readiness readiness() {
        return readiness;
    }

    void readiness(Workflow.Readiness changed) {
        readiness = changed;
    }

    public Collection<LiveTask> live() {
        return Collections.unmodifiableCollection(live.values());
    }

    /** Returns the number of indexes that are starting or running. */
    public int active() {
        return live.size() - live.headMap(0).size();
    }

    /** Returns the number of indexes that wait for an offer or in the queue of a slot. */
    public int pending() {
        return count(Outcome.Kind.NONE) - skipped() - active();
    }

    public int count(Outcome.Kind kind) {
        return counts[kind.number()];
    }

    public int failed() {
        return tasks() - count(Outcome.Kind.NONE) - count(Outcome.Kind.SUCCEEDED);
    }

    /** Whether no task waits and none is under way. */
    public boolean over() {
        return waiting() == 0 && live.isEmpty();
    }

    /** Whether each of its tasks did. */
    public boolean succeeded() {
        return count(Outcome.Kind.SUCCEEDED) == tasks();
    }

    public Throughput throughput() {
        return throughput;
    }

    /** The last few, newest first; since this master began to lead. */
    public Collection<Failure> failures() {
        return Collections.unmodifiableCollection(failures);
    }

    /**
     * How long it launches nothing after agents dropped its tasks before they ran; forgotten as soon as one runs. Such a launch is no
     * try. In memory only.
     */
    public Optional<Backoff> pause() {
        return pause;
    }

    public Optional<LiveTask> live(int ordinal) {
        return Optional.ofNullable(live.get(ordinal));
    }

    public Outcome outcome(int ordinal) {
        var chunk = chunkOf(ordinal);
        return chunk == null ? Outcome.NONE : chunk.outcome(at(ordinal));
    }

    public Outcome.Kind kind(int ordinal) {
        var chunk = chunkOf(ordinal);
        return chunk == null ? Outcome.Kind.NONE : chunk.kind(at(ordinal));
    }

    public int tries(int ordinal) {
        var chunk = chunkOf(ordinal);
        return chunk == null ? 0 : chunk.tries(at(ordinal));
    }

    /** Returns how often a task was launched in all. A job with {@code reuse} numbers only its slots, so it has only the tries. */
    public int attempts(int ordinal) {
        return definition.reuse()
                ? tries(ordinal) + (live(ordinal).isPresent() ? 1 : 0)
                : live(ordinal).map(LiveTask::launch).orElse(launches(ordinal));
    }

    int launches(int ordinal) {
        var chunk = chunkOf(ordinal);
        return chunk == null ? 0 : chunk.launches(at(ordinal));
    }

    /** Of the last launch, if it was ever launched. */
    public Optional<TaskId> lastTaskId(int ordinal) {
        var now = live(ordinal);
        return now.isPresent()
                ? now.map(LiveTask::taskId)
                : launches(ordinal) == 0 ? Optional.empty() : Optional.of(taskId(ordinal, launches(ordinal)));
    }

    /** Where that was, if it is remembered. */
    public Optional<AgentId> lastAgentId(int ordinal) {
        var now = live(ordinal);
        if (now.isPresent()) {
            return now.map(LiveTask::agentId);
        }
        var chunk = chunkOf(ordinal);
        int number = chunk == null ? 0 : chunk.agent(at(ordinal));
        return number == 0 || number > agents.size() ? Optional.empty() : Optional.of(agents.get(number - 1));
    }

    /** Returns the host of the latest launch of a schedule's run. It is empty if that task ended under an earlier leader. */
    public String lastHost() {
        return lastHost;
    }

    TaskId taskId(int ordinal, int launch) {
        var later = laterTags.floorEntry(launch);
        if (definition.reuse()) {
            return new TaskId(
                    WorkloadIds.flat(id()) + "." + (later == null ? tag : later.getValue()) + ".slot" + launch);
        }
        return LiveTask.id(
                id(),
                later == null ? tag : later.getValue(),
                definition.work().range().index(ordinal),
                launch);
    }

    int nextLaunch(int ordinal) {
        int last = definition.reuse() ? slotsLaunched : launches(ordinal);
        return Math.max(last + 1, laterTags.isEmpty() ? 1 : laterTags.lastKey());
    }

    /** Returns whether a task whose last launch had this number can have another. */
    boolean mayLaunchAfter(int launch) {
        return definition.reuse() || launch < OutcomeChunk.LAUNCHES_MAX;
    }

    int slotsLaunched() {
        return slotsLaunched;
    }

    void slotsLaunched(int count) {
        slotsLaunched = count;
    }

    /** The tags that replaced the original after restores from a backup, by the first launch number that uses each. */
    NavigableMap<Integer, String> laterTags() {
        return laterTags;
    }

    /** Gives future launches a tag of this cluster, because launches since the backup used the old one. False if they have it. */
    boolean retag(ClusterId cluster) {
        var next = HexFormat.of().toHexDigits((tag + cluster.value()).hashCode());
        if (laterTags.containsValue(next)) {
            return false;
        }
        int highest = IntStream.range(0, tasks())
                .map(ordinal -> live(ordinal).map(LiveTask::launch).orElse(launches(ordinal)))
                .max()
                .orElse(0);
        laterTags.put(definition.reuse() ? slotsLaunched + 1 : Math.min(highest + 1, OutcomeChunk.LAUNCHES_MAX), next);
        return true;
    }

    /** The next that waits, each in turn: one that is tried again comes after all others. */
    int nextWaiting(boolean revocable) {
        if (!revocable && !waitingForRegular.isEmpty()) {
            return waitingForRegular.nextSetBit(0);
        }
        int found = waiting.nextSetBit(cursor);
        int next = found < 0 ? waiting.nextSetBit(0) : found;
        cursor = next + 1;
        return next;
    }

    /** Returns the tasks that wait now. Their results may change while the stream is read. */
    IntStream waitingOrdinals() {
        return IntStream.of(
                IntStream.concat(waiting.stream(), waitingForRegular.stream()).toArray());
    }

    int chunkCount() {
        return chunks.length;
    }

    List<AgentId> agents() {
        return Collections.unmodifiableList(agents);
    }

    // ---- what changes, by BatchState

    /** Replaces the definition with one that has the same indices. */
    void redefine(JobDefinition changed) {
        definition = changed;
    }

    void number(long inSequence) {
        number = inSequence;
    }

    void launched(LiveTask task) {
        lastHost = task.location().getOrDefault(AgentOffer.HOSTNAME, "");
        preempted = false;
        task.slot().ifPresentOrElse(slot -> slot.queue().forEach(this::assign), () -> assign(task.ordinal()));
        replace(task);
    }

    void assign(int ordinal) {
        fallbackAt.remove(ordinal);
        setWaiting(ordinal, false);
    }

    /** Takes back an index that its slot has not started. It keeps its place in the order. */
    void unassign(int ordinal) {
        setWaiting(ordinal, true);
        cursor = Math.min(cursor, ordinal);
    }

    void removeLive(LiveTask task) {
        unreachable -= countUnreachable(live.remove(task.ordinal()));
    }

    void replace(LiveTask task) {
        unreachable += countUnreachable(task) - countUnreachable(live.put(task.ordinal(), task));
    }

    private static int countUnreachable(@Nullable LiveTask task) {
        return task != null && task.unreachable() ? 1 : 0;
    }

    /** A launch is over; with {@link Outcome#NONE} the task waits again. */
    void ended(LiveTask task, Outcome outcome, int tries) {
        chunk(task.ordinal()).launched(at(task.ordinal()), task.launch(), agentNumber(task.agentId()));
        set(task.ordinal(), outcome, tries);
    }

    void set(int ordinal, Outcome outcome, int tries) {
        counts[kind(ordinal).number()]--;
        counts[outcome.kind().number()]++;
        chunk(ordinal).set(at(ordinal), outcome, tries);
        setWaiting(ordinal, outcome.kind() == Outcome.Kind.NONE);
    }

    /** Sets the evictions of a task that is not waiting. */
    void evictions(int ordinal, int count) {
        evictions += count - chunk(ordinal).evictions(at(ordinal));
        chunk(ordinal).evictions(at(ordinal), count);
    }

    void restore(int number, OutcomeChunk chunk) {
        chunks[number] = chunk;
        int first = number * OutcomeChunk.SIZE;
        for (int ordinal = first; ordinal < Math.min(tasks(), first + OutcomeChunk.SIZE); ordinal++) {
            var kind = chunk.kind(at(ordinal));
            counts[Outcome.Kind.NONE.number()]--;
            counts[kind.number()]++;
            evictions += chunk.evictions(at(ordinal));
            setWaiting(ordinal, kind == Outcome.Kind.NONE);
        }
    }

    void restore(boolean nowRemoving, Optional<Instant> ended, List<AgentId> known) {
        removing = nowRemoving;
        endedAt = ended;
        known.forEach(this::agentNumber);
    }

    Optional<OutcomeChunk> stored(int number) {
        return Optional.ofNullable(chunks[number]);
    }

    void remove() {
        removing = true;
    }

    void imageDigest(Optional<String> digest) {
        imageDigest = digest;
    }

    /** Whether a user has paused it. */
    boolean held() {
        return held;
    }

    void held(boolean now) {
        held = now;
    }

    /** The active tasks that a user has restarted. */
    Set<TaskId> restarting() {
        return restarting;
    }

    void stopped(boolean now) {
        stopped = now;
    }

    void start(Optional<Instant> at) {
        startedAt = at;
    }

    void end(Optional<Instant> at) {
        endedAt = at;
    }

    void pause(Optional<Backoff> changed) {
        pause = changed;
    }

    void failed(Failure failure) {
        failures.addFirst(failure);
        if (failures.size() > FAILURES_MAX) {
            failures.removeLast();
        }
    }

    private void setWaiting(int ordinal, boolean waits) {
        boolean waited = waiting.get(ordinal) || waitingForRegular.get(ordinal);
        boolean regular = evictions(ordinal) >= Evictions.MAX;
        waiting.set(ordinal, waits && !regular);
        waitingForRegular.set(ordinal, waits && regular);
        waitingCount += (waits ? 1 : 0) - (waited ? 1 : 0);
    }

    private int agentNumber(AgentId agentId) {
        var known = agentNumbers.get(agentId);
        if (known != null) {
            return known;
        }
        if (agents.size() == AGENTS_MAX) {
            return 0;
        }
        agents.add(agentId);
        agentNumbers.put(agentId, agents.size());
        return agents.size();
    }

    private OutcomeChunk chunk(int ordinal) {
        var known = chunkOf(ordinal);
        if (known != null) {
            return known;
        }
        var made = new OutcomeChunk();
        chunks[chunkNumber(ordinal)] = made;
        return made;
    }

    private @Nullable OutcomeChunk chunkOf(int ordinal) {
        return chunks[chunkNumber(ordinal)];
    }

    static int chunkNumber(int ordinal) {
        return ordinal / OutcomeChunk.SIZE;
    }

    private static int at(int ordinal) {
        return ordinal % OutcomeChunk.SIZE;
    }
}
