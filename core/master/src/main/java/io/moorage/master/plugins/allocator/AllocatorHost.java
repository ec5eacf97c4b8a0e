package io.moorage.master.plugins.allocator;

import io.moorage.api.Epoch;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.PlanFault;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.engine.allocation.Snapshot;
import io.moorage.engine.command.Command.PlanAnswer;
import io.moorage.engine.command.Command.PlanMade;
import io.moorage.engine.effect.Effect.PlanJudged;
import io.moorage.engine.explain.AllocatorReasons;
import io.moorage.engine.explain.Explanation;
import io.moorage.engine.offer.Allocators.Outside;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginFailure;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.UnpackedZips;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.runtime.CallbackGuard;
import io.moorage.master.plugins.status.PluginSource;
import io.moorage.master.plugins.status.PluginState;
import io.moorage.master.plugins.status.PluginStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The code of an allocator and its thread: is given one snapshot at a time, looks whether the plan breaks a rule of that snapshot, and
 * hands it to the loop. Whatever the code does, the loop is answered or gives up waiting; it never waits itself.
 */
public final class AllocatorHost implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AllocatorHost.class);

    /** After which a plan is not waited for. */
    static final Duration PLAN_TIMEOUT = Duration.ofSeconds(1);

    /** After which an explanation leaves without its reasons. */
    public static final Duration REASONS_TIMEOUT = Duration.ofSeconds(1);

    /** Questions that wait for it beside a snapshot. */
    private static final int QUESTIONS_MAX = 8;

    /** Rows that one plan may have. */
    static final int ROWS_MAX = 500_000;

    /** Of what is kept of a reason: rows and exceptions are texts of the plugin's. */
    private static final int SENTENCE_MAX = 2_000;

    private final AllocatorZip zip;
    private final UnpackedZips unpacked;
    private final MasterLoop loop;
    private final CallbackGuard guard = new CallbackGuard(System::nanoTime);
    /** Snapshots first: offers wait for them. */
    private final BlockingDeque<Work> work = new LinkedBlockingDeque<>(1 + QUESTIONS_MAX);

    private final Semaphore room = new Semaphore(1);
    private final Semaphore roomForQuestions = new Semaphore(QUESTIONS_MAX);
    private final Thread thread;
    private PluginState state = PluginState.LOADING;
    private String reason = "";
    private long plans;
    private long offers;
    private long cut;
    private long failures;
    private final Map<PlanFault, Long> dropped = new EnumMap<>(PlanFault.class);

    private sealed interface Work {}

    /** It is to plan. */
    private record Asked(Epoch epoch, Snapshot snapshot) implements Work {}

    /** It is to say why it left what it did. */
    private record Questioned(Explanation explanation, Snapshot snapshot, Consumer<Explanation> answer)
            implements Work {}

    public AllocatorHost(AllocatorZip zip, Path unpackDir, MasterLoop loop) {
        this.zip = zip;
        this.unpacked = new UnpackedZips(unpackDir);
        this.loop = loop;
        thread = new Thread(this::run, "allocator-" + name());
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    private String name() {
        return zip.zip().id().value();
    }

    // ---- on the loop

    /** As the engine of that leadership asks it. */
    public Outside in(Epoch epoch) {
        return new Outside(name(), snapshot -> ask(new Asked(epoch, snapshot)), PLAN_TIMEOUT);
    }

    private void ask(Asked one) {
        var now = status();
        if (now.state() == PluginState.FAILED) {
            fail(one, now.reason());
        } else if (!room.tryAcquire()) {
            fail(one, "an earlier call has not returned");
        } else {
            work.addFirst(one);
        }
    }

    /**
     * Adds to an explanation why the allocator left what it did. The answer comes on its thread, or at once without reasons where it
     * cannot be asked; from one that does not return none comes, see {@link #REASONS_TIMEOUT}.
     */
    public void explain(Explanation explanation, Snapshot left, Consumer<Explanation> answer) {
        if (status().state() == PluginState.RUNNING && roomForQuestions.tryAcquire()) {
            work.addLast(new Questioned(explanation, left, answer));
        } else {
            answer.accept(explanation);
        }
    }

    private void fail(Asked one, String sentence) {
        var shown = sentence.length() <= SENTENCE_MAX ? sentence : sentence.substring(0, SENTENCE_MAX) + " ...";
        answer(one, new PlanAnswer.Failed(shown));
    }

    private void answer(Asked one, PlanAnswer answer) {
        loop.insist(one.epoch(), new PlanMade(one.snapshot().number(), answer));
    }

    /** What became of a plan, at its release. */
    public synchronized void judged(PlanJudged judged) {
        if (judged.failed().isPresent()) {
            failures++;
            reason = judged.failed().get();
            var stack = guard.becameLate(PLAN_TIMEOUT) ? guard.stack() : "";
            LOG.warn(
                    "Allocator '{}' is temporarily suspended; using the built-in allocator: {}.{}",
                    name(),
                    reason,
                    stack);
            return;
        }
        plans++;
        offers += judged.offered();
        cut += judged.cut();
        judged.dropped().forEach((fault, rows) -> dropped.merge(fault, (long) rows, Long::sum));
    }

    // ---- on its thread

    private void run() {
        LoadedPlugin loaded = null;
        try {
            var origin = LoadedPlugin.Origin.of(zip.bundled(), zip.trusted());
            loaded = guard.call(
                    () -> LoadedPlugin.load(zip.zip(), ExtensionKind.ALLOCATOR, zip.settings(), origin, unpacked));
            var allocator = loaded.extensions(SnapshotAllocator.class).getFirst();
            thread.setContextClassLoader(allocator.getClass().getClassLoader());
            become(PluginState.RUNNING, "");
            LOG.info("Allocator '{}' is active.", name());
            while (!Thread.currentThread().isInterrupted()) {
                switch (work.take()) {
                    case Asked one -> {
                        room.release();
                        plan(allocator, one);
                    }
                    case Questioned one -> {
                        roomForQuestions.release();
                        one.answer().accept(reasons(allocator, one));
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) {
            become(PluginState.FAILED, "failed to load: " + PluginFailure.sentence(e));
            LOG.warn("Cannot load allocator '{}'; using the built-in allocator.", name(), PluginFailure.of(e));
        } finally {
            release(loaded);
        }
    }

    private void plan(SnapshotAllocator allocator, Asked one) {
        try {
            var snapshot = one.snapshot().values();
            var plan = guard.call(() -> checked(snapshot, allocator.plan(snapshot)));
            answer(one, new PlanAnswer.Planned(plan));
        } catch (Throwable e) {
            LOG.debug("Allocator '{}' failed.", name(), PluginFailure.of(e));
            fail(one, PluginFailure.sentence(e).replaceFirst("\\.$", ""));
        }
    }

    private Explanation reasons(SnapshotAllocator allocator, Questioned one) {
        try {
            return guard.call(() -> AllocatorReasons.add(one.explanation(), one.snapshot(), allocator));
        } catch (Throwable e) {
            LOG.debug("Allocator '{}' failed to explain why resources were not offered.", name(), PluginFailure.of(e));
            return one.explanation();
        }
    }

    /** A list of its own may do anything when it is read, so it is read here, once. */
    private static List<Grant> checked(AllocationSnapshot snapshot, List<Grant> rows) throws PluginRefusedException {
        var plan = new ArrayList<Grant>();
        for (var row : rows) {
            if (plan.size() == ROWS_MAX) {
                throw new PluginRefusedException("its plan has more than %d rows".formatted(ROWS_MAX));
            }
            plan.add(row);
        }
        var mistakes = PlanDraft.mistakes(snapshot, plan);
        if (!mistakes.isEmpty()) {
            throw new PluginRefusedException("its plan is invalid (violations: %d%s): %s"
                    .formatted(
                            mistakes.size(),
                            mistakes.size() == PlanDraft.MISTAKES_MAX ? " or more" : "",
                            mistakes.getFirst()));
        }
        return plan;
    }

    private void release(@Nullable LoadedPlugin loaded) {
        Thread.interrupted(); // closing has done its work
        thread.setContextClassLoader(null);
        try {
            if (loaded != null) {
                loaded.close();
            }
        } catch (Throwable e) {
            LOG.warn("Cannot unload allocator '{}'.", name(), PluginFailure.of(e));
        }
    }

    private synchronized void become(PluginState next, String why) {
        state = next;
        reason = why;
    }

    // ---- from anyone

    public synchronized AllocatorStatus status() {
        var now = state == PluginState.RUNNING && guard.late() ? PluginState.UNRESPONSIVE : state;
        return new AllocatorStatus(name(), zip.zip().version(), now, reason, plans, offers, cut, dropped, failures);
    }

    public PluginStatus pluginStatus() {
        var now = status();
        return new PluginStatus(
                now.name(),
                now.version(),
                zip.zip().file().toString(),
                zip.bundled(),
                zip.zip().sha256(),
                PluginSource.MASTER,
                now.state(),
                now.reason(),
                List.of(),
                "",
                now.failures(),
                work.size(),
                List.of());
    }

    /** Code that does not return keeps its thread and classes until it does. */
    @Override
    public void close() {
        unpacked.close();
        thread.interrupt();
    }
}
