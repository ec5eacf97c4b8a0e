package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Derives an app's {@link Plan} from its definition and instances alone, so that it continues after any restart. */
final class AppPlanner {
    /** While both canaries and old instances are missing, they take turns, so that neither can starve the other. */
    private static final int ALTERNATE_SECONDS = 5;

    /** An instance with stale files runs this long before it is replaced, which limits the rate of restarts. */
    static final int RESTART_AGE_SECONDS = 30;

    /** How long a replacement must work by default in a restart, and in a deployment after a recent failure. */
    private static final int PROOF_SECONDS = 10;

    /** The same in a restart after a recent failure, so that replacements that keep failing halt the restart. */
    private static final int RESTART_PROOF_AFTER_FAILURE_SECONDS = 120;

    private final App app;
    private final List<Instance> live;
    private final List<Instance> counted;
    private final Predicate<Instance> moving;

    /** Whether an instance must be replaced by one of the same version, because it moves or restarts. */
    private final Predicate<Instance> leaving;

    private final Instant now;
    private final Instant observedSince;
    private final int wanted;
    private final int stopping;
    /** The stopping instances that finish their requests without a time limit. No deployment waits for them. */
    private final int scaledDown;

    /** Whether an instance that had to move is stopping. Its replacement keeps waiting, or it would lose the room made for it. */
    private final boolean movedIsStopping;

    private final int hidden;
    private final List<Instance> stop = new ArrayList<>();
    private boolean failedRecently;
    private boolean completeWhenWorking;
    private boolean keepsOld;
    private Instant reviewAt = Instant.MAX;
    private UnaryOperator<Plan> adjustment = UnaryOperator.identity();

    /**
     * Creates a planner for one plan.
     *
     * @param inactive whether an instance has been unreachable for so long that it no longer counts
     * @param leaving whether an instance must move to another agent
     * @param hidden the number of instances that may be running, but are unreadable, or stopping on an unreachable agent
     * @param observedSince since when exits are reported; an instance may have exited unnoticed before
     */
    AppPlanner(
            App app,
            List<Instance> instances,
            Predicate<Instance> inactive,
            Predicate<Instance> leaving,
            int hidden,
            Instant observedSince,
            Instant now) {
        this.observedSince = observedSince;
        this.app = app;
        moving = leaving;
        this.leaving = leaving.or(this::restarts);
        this.hidden = hidden;
        this.now = now;
        wanted = app.definition().instances();
        live = select(instances, instance -> !instance.stopping());
        counted = select(live, inactive.or(this::beyondCount).negate());
        stopping = select(instances, instance -> instance.stopping() && !instance.unreachable())
                .size();
        scaledDown = select(instances, instance -> instance.serving().scaledDown() && !instance.unreachable())
                .size();
        movedIsStopping = instances.stream().filter(Instance::stopping).anyMatch(moving);
    }

    /** Makes this planner pass its plan through a function. */
    AppPlanner adjusted(UnaryOperator<Plan> function) {
        adjustment = function;
        return this;
    }

    /** Tells this planner whether an instance of the app has failed recently. */
    AppPlanner afterFailure(boolean failed) {
        failedRecently = failed;
        return this;
    }

    /** Lets a deployment that replaces nothing complete as soon as the instances work. */
    AppPlanner completeWhenWorking() {
        completeWhenWorking = true;
        return this;
    }

    /** Lets no instance of the new version take an old one's place yet. */
    AppPlanner keepingOld() {
        keepsOld = true;
        return this;
    }

    /** Makes the plan due again at a time, because it depends on another app or on traffic. */
    AppPlanner reviewedAt(Instant time) {
        reviewAt = time;
        return this;
    }

    /** Scales the app and replaces outdated instances. */
    Plan rolling() {
        if (wanted == 0) {
            stop.addAll(live);
            return plan(0, Optional.empty(), 0, live.isEmpty() && stopping == 0);
        }
        stop.addAll(select(live, this::beyondCount));
        int missing = converge(counted, app::matches, wanted);
        boolean updated = counted.stream().allMatch(app::matches);
        int goal = updated ? app.definition().instancesToProve() : wanted;
        // Moving instances do not delay completion, because there may be no room elsewhere.
        boolean complete = updated
                && stop.isEmpty()
                && stopping == scaledDown
                && select(counted, completeWhenWorking ? Instance::works : this::available)
                                .size()
                        >= goal;
        int most = ceiling(wanted);
        if (updated && !movedIsStopping && counted.stream().noneMatch(moving)) {
            most = replacing() ? Math.min(most, wanted + budget(wanted).step()) : wanted;
        }
        return plan(Math.min(missing, room(most)), Optional.empty(), goal, complete);
    }

    /** Keeps the earlier version running, if there is one, while the app waits for its dependencies. */
    Plan waiting(Optional<App> earlier) {
        int count = earlier.map(version ->
                        app.scaledOnHold() ? wanted : version.definition().instances())
                .orElse(0);
        stop.addAll(Victims.onHold(app, select(counted, leaving.negate()), wanted));
        int missing = maintain(counted, count);
        return plan(
                Math.min(missing, room(replacing() || movedIsStopping ? ceiling(count) : count)),
                earlier,
                wanted,
                false);
    }

    /** Replaces nothing, and makes up for lost capacity with the earlier version. */
    Plan halted(Optional<App> earlier, boolean canary) {
        if ((counted.stream().allMatch(app::matches) && !canary) || wanted == 0) {
            return rolling();
        }
        var serving = select(counted, instance -> !app.matches(instance) || (!canary && instance.works()));
        var additional = select(counted, instance -> app.matches(instance) && (canary || !instance.works()));
        stop.addAll(Victims.onHold(app, select(serving, leaving.negate()), wanted));
        stop.addAll(Victims.onHold(app, additional, canary ? canaries() : ceiling(wanted) - wanted));
        int launch = Math.min(maintain(serving, wanted), room(canary ? canaryCeiling() : ceiling(wanted)));
        return plan(launch, earlier, canary ? canaries() : wanted, false);
    }

    /** Runs the canaries in addition to a full set of old instances. */
    Plan canary(Optional<App> earlier) {
        if (wanted == 0) {
            return rolling();
        }
        int newMissing = maintain(select(counted, app::matches), canaries());
        var old = select(counted, instance -> !app.matches(instance));
        // The canaries of an overridden deployment go first.
        Predicate<Instance> proven =
                instance -> earlier.map(version -> version.matches(instance)).orElse(true);
        int oldMissing = converge(old, select(old, proven).size() >= wanted ? proven : instance -> true, wanted);
        boolean restore = oldMissing > 0 && earlier.isPresent();
        // A service that wakes needs its proven version first.
        if (restore && newMissing > 0 && !(old.isEmpty() && app.definition().canSleep())) {
            long slot = now.getEpochSecond() / ALTERNATE_SECONDS;
            reviewAt = Instant.ofEpochSecond((slot + 1) * ALTERNATE_SECONDS);
            restore = slot % 2 == 0;
        }
        int launch = Math.min(restore ? oldMissing : newMissing, room(canaryCeiling()));
        return plan(launch, restore ? earlier : Optional.empty(), canaries(), false);
    }

    /** Stops the surplus and the replaceable instances of a set. Returns how many instances it lacks. */
    private int converge(List<Instance> members, Predicate<Instance> upToDate, int count) {
        var stays = upToDate.and(leaving.negate());
        var current = select(members, stays);
        stop.addAll(Victims.choose(current, current.size() - count, app.definition()));
        int floor = members.stream().allMatch(upToDate)
                ? floorOfSameVersion(members, count)
                : budget(count).capacity();
        replace(select(members, stays.negate()), current, floor);
        return count - current.size();
    }

    /** Stops only instances that have moved. Returns how many instances the set lacks. */
    private int maintain(List<Instance> members, int count) {
        var current = select(members, leaving.negate());
        replace(select(members, leaving), current, floorOfSameVersion(members, count));
        return count - current.size();
    }

    /** Stops the old instances that have never worked, and as many others as the floor allows. */
    private void replace(List<Instance> old, List<Instance> current, int floor) {
        if (old.isEmpty()) {
            return;
        }
        var working = select(old, Instance::works);
        // A failing check may pass again, while the replacements may never work. So these count as capacity too.
        Predicate<Instance> mayRecover = instance -> instance.running()
                && (instance.serving().workingSince().isPresent() || (restarts(instance) && app.matches(instance)));
        var broken = select(old, instance -> !instance.works());
        var failing = select(broken, mayRecover);
        stop.addAll(select(broken, mayRecover.negate()));
        var proven = proven(old.stream().anyMatch(this::restarts));
        int replacements = select(current, proven.and(instance -> !(keepsOld && app.matches(instance))))
                .size();
        int spare = working.size() + replacements - floor;
        // If no replacement is on its way, the next one may need the place of a failing instance.
        boolean stalled =
                replacements == current.size() && stopping == 0 && !failedRecently && counted.size() >= wanted;
        stop.addAll(Victims.choose(failing, Math.max(spare + failing.size(), stalled ? 1 : 0), app.definition()));
        var unproven = select(working, instance -> !available(instance));
        stop.addAll(Victims.choose(unproven, spare, app.definition()));
        stop.addAll(Victims.choose(select(working, this::available), spare - unproven.size(), app.definition()));
    }

    /** Returns the test whether a replacement lets an old instance stop. A user watches a deployment, but nobody a restart. */
    private Predicate<Instance> proven(boolean restart) {
        int seconds = restart
                ? (failedRecently ? RESTART_PROOF_AFTER_FAILURE_SECONDS : PROOF_SECONDS)
                : (failedRecently ? PROOF_SECONDS : 0);
        return seconds == 0 || app.rollout().minHealthySeconds() > 0
                ? this::available
                : instance -> available(instance) && hasWorkedFor(instance, seconds);
    }

    private boolean hasWorkedFor(Instance instance, int seconds) {
        var provenAt = instance.provenAt(seconds);
        if (provenAt.isAfter(now) && provenAt.isBefore(reviewAt)) {
            reviewAt = provenAt;
        }
        return !provenAt.isAfter(now);
    }

    private Plan plan(int launch, Optional<App> earlier, int goal, boolean complete) {
        var next = Stream.concat(
                        counted.stream()
                                .filter(instance -> instance.works() && !available(instance))
                                .map(this::availableAt),
                        counted.stream().map(AppPlanner::restartAt).filter(now::isBefore))
                .reduce(reviewAt, BinaryOperator.minBy(Comparator.naturalOrder()));
        int available = select(counted, instance -> app.matches(instance) && available(instance))
                .size();
        return adjustment.apply(new Plan(stop, Math.max(0, launch), earlier, available, goal, complete, next));
    }

    private boolean available(Instance instance) {
        return instance.works()
                && (app.rollout().minHealthySeconds() == 0
                        || !availableAt(instance).isAfter(now));
    }

    private Instant availableAt(Instance instance) {
        int seconds = app.rollout().minHealthySeconds();
        return Collections.max(List.of(instance.provenAt(seconds), observedSince.plusSeconds(seconds)));
    }

    /** Scaling down stops the highest indexes, so that the first volumes stay in use. */
    private boolean beyondCount(Instance instance) {
        return instance.index().orElse(-1) >= wanted;
    }

    private boolean restarts(Instance instance) {
        return !restartAt(instance).isAfter(now);
    }

    private static Instant restartAt(Instance instance) {
        return instance.details().stale() && instance.running() ? instance.stableAt(RESTART_AGE_SECONDS) : Instant.MAX;
    }

    private DisruptionBudget budget(int count) {
        return new DisruptionBudget(app.definition(), count);
    }

    private boolean replacing() {
        return counted.stream().anyMatch(leaving);
    }

    /** Stopping instances keep their place until they are gone, so that two of a singleton never run together. */
    private int room(int ceiling) {
        return ceiling + besideStopping() - counted.size() - stopping - hidden;
    }

    /** Waiting requests need not wait for a slow exit, as long as the service stays within its maximum. */
    private int besideStopping() {
        var definition = app.definition();
        return definition.requestScale().isEmpty() || definition.indexed() || definition.resident()
                ? 0
                : Math.clamp(definition.autoscale().orElseThrow().maxInstances() - wanted, 0, stopping);
    }

    private int canaries() {
        return Math.min(wanted, app.rollout().canaries());
    }

    private int canaryCeiling() {
        return (replacing() || movedIsStopping ? ceiling(wanted) : wanted) + canaries();
    }

    /**
     * A move keeps the full capacity, unless the strategy allows no additional instance. A restart may use the health
     * capacity like a deployment, because its replacement may need the place of the old instance.
     */
    private int floorOfSameVersion(List<Instance> members, int count) {
        if (members.stream().anyMatch(this::restarts)) {
            return budget(count).keptInRestart();
        }
        return ceiling(count) > count
                ? count
                : Math.max(budget(count).capacity(), budget(count).kept());
    }

    private int ceiling(int count) {
        return budget(count).ceiling();
    }

    private static List<Instance> select(List<Instance> instances, Predicate<Instance> test) {
        var selected = new ArrayList<Instance>(instances.size());
        for (var instance : instances) {
            if (test.test(instance)) {
                selected.add(instance);
            }
        }
        return selected;
    }
}
