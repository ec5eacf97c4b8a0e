package io.moorage.master.plugins;

import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.endpoints.SteadyClock;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.UnrenderedOffers;
import io.moorage.engine.state.LiveFramework;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.link.previous.PreviousMasters;
import io.moorage.master.loop.Published;
import io.moorage.master.plugins.runtime.PluginHostConfig;
import io.moorage.master.plugins.runtime.PluginWork;
import io.moorage.master.plugins.status.PluginListing;
import io.moorage.master.plugins.status.PluginSource;
import io.moorage.master.plugins.status.PluginState;
import io.moorage.master.plugins.status.PluginStatus;
import io.moorage.master.plugins.status.StopHistory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One plugin, whoever's code runs it: at most one incarnation at a time, stopped before the next one is made. A replacement is opened
 * beside what runs, takes over once the stop of that is committed, and gives way again if it cannot make its scheduler. Called by
 * its runners, the loop, the watchdog and HTTP; all fields are guarded by the plugin.
 */
final class HostedPlugin {
    private static final Logger LOG = LoggerFactory.getLogger(HostedPlugin.class);
    private static final Duration REOPEN_AFTER = Duration.ofSeconds(1);

    private final PluginId id;
    private final PluginHost host;
    private final Conversation conversation;
    private final IncarnationStage stage = new IncarnationStage();
    private final RestartBackoff backoff = new RestartBackoff();
    private final StopHistory stops = new StopHistory();
    private final Succession runners;
    private Optional<Command> pin = Optional.empty();
    private boolean open;
    private boolean everOpened;
    private boolean everLost;
    private boolean failsRepeatedly;
    private boolean reopening;
    private boolean waiting;
    private boolean failed;
    private boolean amongPreviousMasters;
    private boolean ended;
    private boolean closed;
    private Optional<FrameworkId> subscribed = Optional.empty();
    private String reason = "";
    private String remark = "";
    private long errors;

    HostedPlugin(PluginSource source, PluginHost host) {
        this.id = source.id();
        this.host = host;
        this.conversation = new Conversation(this, host);
        this.runners = new Succession(new PluginRunner(source, this, host));
    }

    void start() {
        runners.present().start();
    }

    /** As {@link #replace}, for one that was not there. */
    synchronized CompletableFuture<Void> install(Optional<Command> pinned) {
        pin = pinned;
        var installed = runners.begin();
        runners.present().start();
        return installed;
    }

    // ---- replacing

    /**
     * Lets this source take over, which may be another one of the same id or the same once more. Done when its scheduler is made and
     * its subscription handed over; fails with a {@link PluginRefusedException} if it cannot, and what ran before runs on.
     *
     * @param pinned goes to the loop before the subscription
     */
    synchronized CompletableFuture<Void> replace(PluginSource source, Optional<Command> pinned) {
        if (runners.underWay() || closed) {
            return CompletableFuture.failedFuture(new PluginRefusedException(
                    "Plugin '%s' is already being installed, restarted or removed. Retry when that has finished."
                            .formatted(id.value())));
        }
        pin = pinned;
        return runners.begin(new PluginRunner(source, this, host));
    }

    /** The code of a runner can be used no more: its scheduler is stopped, its source opened again until that works. */
    void lost(PluginRunner runner, String why) {
        if (isNext(runner)) {
            notOpened(runner, why);
            return;
        }
        synchronized (this) {
            runners.dropFallback(runner);
            if (closed || !runners.isPresent(runner)) {
                return;
            }
            everLost = true;
            if (runners.underWay() && runners.next() == null && !stage.runs()) {
                giveWay(why);
            } else {
                restart(why);
            }
        }
        runner.close();
        host.changed();
    }

    private void restart(String why) {
        if (!stage.runs()) {
            stops.add(host.clock().read().wall(), why);
        }
        stop(why);
        endCreation();
        reason = why;
        open = false;
        reopenLater();
    }

    /** Whether the code runs in a process that ends with its runner. */
    private boolean isSupervised() {
        return source() instanceof ChildSource;
    }

    private synchronized boolean isNext(PluginRunner runner) {
        return runners.isNext(runner);
    }

    private void reopenLater() {
        var pause = isSupervised() ? backoff.stopped(host.clock().instant()) : REOPEN_AFTER;
        failsRepeatedly = isSupervised() && pause.isPositive();
        var runner = new PluginRunner(source(), this, host);
        runners.reopen(runner);
        reopening = true;
        host.timers().schedule(() -> startIfPresent(runner), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void startIfPresent(PluginRunner runner) {
        if (!closed && runners.isPresent(runner)) {
            runner.start();
        }
    }

    // ---- from the runners

    /** False if the runner is not wanted any more. */
    boolean opened(PluginRunner runner, SchedulerDescription told) throws PluginRefusedException {
        host.paths().claim(this, told.servedPaths());
        synchronized (this) {
            if (closed || !(runners.isPresent(runner) || runners.isNext(runner))) {
                return false;
            }
            if (runners.isNext(runner)) {
                takeOver(runner);
            }
            open = true;
            everOpened = true;
            reopening = false;
            failed = false;
            beginIfIdle();
        }
        host.changed();
        return true;
    }

    private void takeOver(PluginRunner runner) {
        stop("The plugin is being replaced.");
        stops.markExpected();
        endCreation();
        runners.takeOver(runner, open && !failed && !runners.present().late());
        waiting = false;
    }

    /** What is still being made was never subscribed, so nothing of it is to be stopped. */
    private void endCreation() {
        if (stage.stage() == IncarnationStage.Stage.CREATING) {
            stage.over();
        }
    }

    void notOpened(PluginRunner runner, String sentence) {
        synchronized (this) {
            if (runners.isNext(runner)) {
                runners.dropNext();
                refuseReplacement(sentence);
            } else if (runners.isPresent(runner)) {
                reason = sentence;
                failed = !reopening;
                if (reopening) {
                    reopenLater();
                } else {
                    refuseReplacement(sentence);
                }
            }
        }
        host.changed();
    }

    /** Its source is not there yet. */
    void awaited(PluginRunner runner, String sentence) {
        synchronized (this) {
            if (closed) {
                return;
            }
            if (runners.isPresent(runner)) {
                reason = sentence;
                failed = false;
                reopenLater();
            }
        }
        host.changed();
    }

    synchronized boolean wants(PluginRunner runner, Incarnation incarnation) {
        return !closed
                && runners.isPresent(runner)
                && stage.isCurrent(incarnation)
                && host.led().leadsIn(incarnation.epoch());
    }

    void created(PluginRunner runner, Incarnation incarnation, SchedulerDescription told, boolean previousMasters) {
        Optional<Command> first;
        synchronized (this) {
            if (!wants(runner, incarnation)) {
                return;
            }
            first = pin;
            pin = Optional.empty();
            stage.subscribing();
            amongPreviousMasters = previousMasters;
            ended = false;
            reason = "";
            conversation.begin(incarnation);
        }
        first.ifPresent(command -> host.submit(incarnation.epoch(), command));
        var framework = PreviousMasters.label(id, host.subscription(id, told.framework()), previousMasters);
        host.submit(incarnation.epoch(), new Command.SubscribePlugin(id, incarnation, framework));
        host.paths().keep(this, told.servedPaths());
        synchronized (this) {
            if (stage.isCurrent(incarnation) && stage.subscribed()) {
                submitStop(incarnation);
            }
            runners.succeeded();
        }
        host.changed();
    }

    void notCreated(PluginRunner runner, Incarnation incarnation, String sentence) {
        synchronized (this) {
            if (!wants(runner, incarnation)) {
                return;
            }
            giveWay(sentence);
        }
        host.changed();
    }

    /** The present code cannot make its scheduler. */
    private void giveWay(String sentence) {
        stage.over();
        if (!runners.fallBack()) {
            failed = true;
            reason = sentence;
        }
        refuseReplacement(sentence);
        beginIfIdle();
    }

    private void refuseReplacement(String sentence) {
        var told = runners.present().description();
        host.paths().keep(this, told == null ? List.of() : told.servedPaths());
        pin = Optional.empty();
        runners.failed(sentence);
    }

    synchronized boolean runs(Incarnation incarnation) {
        return !closed && stage.runs(incarnation);
    }

    synchronized void failed(PluginRunner runner, String eventName, String sentence) {
        if (runners.isPresent(runner)) {
            errors++;
            reason = "Failed to handle '%s': %s".formatted(eventName, sentence);
        }
    }

    // ---- from the loop

    /** Makes the next scheduler if none is there and one is due. */
    synchronized void beginIfIdle() {
        boolean may = open && !failed && !closed && !waiting && stage.idle();
        if (may && (pin.isPresent() || host.led().isPlaced(source()))) {
            host.led()
                    .committed(id)
                    .ifPresent(entries ->
                            runners.present().begin(stage.begin(host.led().epoch()), entries));
        }
    }

    /** The leadership is over: the scheduler is thrown away. */
    synchronized void end() {
        if (stage.runs()) {
            stops.add(host.clock().read().wall(), "This master lost its leadership.");
            stops.markExpected();
        }
        stage.over();
        subscribed = Optional.empty();
        ended = false;
        waiting = false;
        runners.giveUp();
        runners.present().forgetEvents();
        conversation.forgetRequests();
        refuseReplacement("This master is no longer the leader.");
    }

    void tell(FrameworkId frameworkId, Incarnation incarnation, SchedulerEvent event) {
        synchronized (this) {
            if (!stage.isCurrent(incarnation)) {
                return;
            }
            if (event instanceof SchedulerEvent.Subscribed) {
                subscribed = Optional.of(frameworkId);
            }
            if (event instanceof SchedulerEvent.Error error) {
                ended = true;
                conversation.io().reset();
                reason = error.message();
                stops.add(host.clock().read().wall(), reason);
            }
        }
        enqueue(incarnation, event);
    }

    void tell(Incarnation incarnation, UnrenderedOffers offers) {
        enqueue(new PluginWork.DeliverOffers(incarnation, offers));
    }

    void enqueue(Incarnation incarnation, SchedulerEvent event) {
        enqueue(new PluginWork.DeliverEvent(incarnation, event));
    }

    synchronized void enqueue(PluginWork.Event event) {
        if (runs(event.incarnation()) && !runners.present().enqueue(event)) {
            punish("The plugin did not keep up: %d events were queued."
                    .formatted(runners.present().waiting()));
        }
    }

    /** Makes the next scheduler once the stop of the last is released: from then on nothing of it can be committed any more. */
    synchronized void released(Published published) {
        var stopping = stage.stopping();
        if (stopping.isEmpty() || subscribed.isEmpty()) {
            return;
        }
        var connected = published.state().live().framework(subscribed.get()).flatMap(LiveFramework::incarnation);
        if (!connected.equals(stopping)) {
            stage.over();
            subscribed = Optional.empty();
            beginIfIdle();
        }
    }

    // ---- from anyone

    /** False if it does not run or has too much to answer already. */
    synchronized boolean request(RequestId requestId, Request request) {
        return state() == PluginState.RUNNING && conversation.request(stage.latest(), requestId, request);
    }

    Conversation conversation() {
        return conversation;
    }

    /** By the watchdog, a few times a second. */
    void watch() {
        conversation.giveBack(runner().takeOffersBlockedFor(PluginHostConfig.offersKept(host.callbackTimeout())));
        refuseHeld();
        synchronized (this) {
            restartIfClockStepped();
            restartIfMastersUpgraded();
            var timeout = host.callbackTimeout();
            var sentence = "A callback has not returned within %s.".formatted(timeout);
            var next = runners.next();
            runners.present().advanceClock();
            if (next != null) {
                next.advanceClock();
            }
            if (next != null && next.becameLate(timeout)) {
                next.close();
                notOpened(next, sentence);
            } else if (runners.present().becameLate(timeout)) {
                if (isSupervised()) {
                    lost(runners.present(), sentence);
                } else if (!stage.runs() && runners.underWay()) {
                    giveWay(sentence);
                } else {
                    punish(sentence);
                    reason = sentence;
                }
            }
        }
        host.changed();
    }

    /** A scheduler's memory is full of times from before the step, so it is created again from its stored state. */
    private void restartIfClockStepped() {
        var step = conversation.clock().pendingStep();
        if (stage.runs() && !ended && !step.isZero() && !runners.underWay()) {
            stop(SteadyClock.describe(step));
            stops.markExpected();
        }
    }

    /** A scheduler reads its configuration only when it is created. */
    private void restartIfMastersUpgraded() {
        if (stage.runs() && !ended && !runners.underWay() && amongPreviousMasters != host.reportsPreviousMasters(id)) {
            stop("The releases of the masters have changed.");
            stops.markExpected();
        }
    }

    /** Asks the scheduler to delete old history, unless it is busy. */
    synchronized void trimHistory() {
        if (connected() && runners.present().waiting() == 0) {
            enqueue(stage.latest(), Conversation.TRIM_HISTORY);
        }
    }

    private void refuseHeld() {
        Incarnation incarnation;
        synchronized (this) {
            if (!stage.runs()) {
                return;
            }
            incarnation = stage.latest();
        }
        conversation.refuseHeld(incarnation).ifPresent(sentence -> {
            LOG.warn("Plugin '{}': {}", id.value(), sentence);
            synchronized (this) {
                reason = sentence;
            }
        });
    }

    synchronized PluginRunner runner() {
        return runners.present();
    }

    /** Ends what runs for what it did; who does that often waits before it may again. */
    private void punish(String why) {
        if (!stage.runs()) {
            return;
        }
        stop(why);
        var wait = backoff.stopped(host.clock().instant());
        if (wait.isPositive()) {
            waiting = true;
            host.timers().schedule(this::waited, wait.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private synchronized void waited() {
        waiting = false;
        beginIfIdle();
    }

    /** Ends what runs, if anything does. What is still being made is left to return. */
    private void stop(String why) {
        if (!stage.runs()) {
            return;
        }
        LOG.warn("Stopped plugin '{}': {}", id.value(), why);
        reason = why;
        stops.add(host.clock().read().wall(), why);
        runners.present().forgetEvents();
        conversation.breakOff("Plugin '%s' was stopped: %s".formatted(id.value(), why));
        if (stage.stop()) {
            submitStop(stage.latest());
        }
    }

    private void submitStop(Incarnation incarnation) {
        host.loop().insist(incarnation.epoch(), new Command.PluginStopped(id, incarnation));
    }

    PluginId id() {
        return id;
    }

    synchronized PluginSource source() {
        return runners.present().source();
    }

    synchronized PluginState state() {
        if (runners.present().late()) {
            return PluginState.UNRESPONSIVE;
        }
        if (failed || (reopening && failsRepeatedly)) {
            return PluginState.FAILED;
        }
        return switch (stage.stage()) {
            case SUBSCRIBING, RUNNING -> ended ? PluginState.ENDED : PluginState.RUNNING;
            case STOP_LATER, STOPPING -> PluginState.RESTARTING;
            case CREATING -> stage.count() > 1 ? PluginState.RESTARTING : PluginState.STANDBY;
            case IDLE ->
                reopening || waiting ? PluginState.RESTARTING : open ? PluginState.STANDBY : PluginState.LOADING;
        };
    }

    /** Whether the plugin is still expected to claim its paths. */
    synchronized boolean pathsPending() {
        return !everOpened
                && !everLost
                && !failed
                && (source().bundled() || !runners.present().late());
    }

    /** Why it cannot run; empty if it may. */
    synchronized Optional<String> failure() {
        return failed ? Optional.of(reason) : Optional.empty();
    }

    /** Opens its source again if it could not run. */
    void tryAgain() {
        synchronized (this) {
            if (!failed || closed) {
                return;
            }
            failed = false;
            reopening = true;
            runners.reopen(new PluginRunner(source(), this, host));
            runners.present().start();
        }
        host.changed();
    }

    synchronized Optional<FrameworkId> frameworkId() {
        return subscribed;
    }

    /** Whether its subscription is released. */
    synchronized boolean connected() {
        return state() == PluginState.RUNNING && subscribed.isPresent();
    }

    /** Whether its subscription is released, also if it does not return since. */
    synchronized boolean hears() {
        return stage.runs() && subscribed.isPresent();
    }

    synchronized boolean hearsAs(String sha256) {
        return hears() && !source().bundled() && source().sha256().equals(sha256);
    }

    /** Is told where nothing graver is. */
    synchronized void remark(String sentence) {
        remark = sentence;
    }

    synchronized Optional<PluginListing> listing() {
        return Optional.ofNullable(runners.present().description())
                .filter(declared -> everOpened && !failed)
                .map(declared -> new PluginListing(
                        id, declared, subscribed, conversation.io().metrics()));
    }

    synchronized PluginStatus status() {
        var present = runners.present();
        var told = Optional.ofNullable(present.description());
        return new PluginStatus(
                id.value(),
                present.version(),
                present.source().name(),
                present.source().bundled(),
                present.source().sha256(),
                present.source().place(),
                state(),
                Stream.of(reason, remark)
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElseGet(stops::summary),
                told.map(SchedulerDescription::pathPrefixes).orElse(List.of()),
                told.map(description -> description.framework().name()).orElse(""),
                errors,
                present.waiting(),
                stops.newestFirst());
    }

    void close() {
        synchronized (this) {
            closed = true;
            stage.over();
            conversation.begin(IncarnationStage.NOBODY);
            conversation.breakOff("Plugin '%s' is no longer available.".formatted(id.value()));
            runners.close();
            runners.failed("Plugin '%s' is being removed.".formatted(id.value()));
        }
        host.paths().keep(this, List.of());
    }
}
