package io.moorage.engine.sharing;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskKey;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.SupplyNote;
import io.moorage.engine.command.View;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.NextStep;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the planner keeps between passes. A pass only reads it; {@link #apply} changes it afterwards. It belongs to the leader's loop and ends with the leadership. */
final class PlannerState {
    final DemandTable demands = new DemandTable();
    final Releases releases = new Releases();
    final OpenOffers openOffers = new OpenOffers();
    final Withholding withholding = new Withholding();
    final EveryAgentWork everyAgent = new EveryAgentWork();
    final ReplacementHolds replacements = new ReplacementHolds(demands, openOffers, withholding);

    ClaimantDelays delays = new ClaimantDelays();
    RevocableState revocable = RevocableState.NONE;

    /**
     * When the turns end of finite tasks that a hold took above their share. Preempting them for that share at once would keep
     * them from ever finishing.
     */
    final Map<TaskKey, Instant> onTurn = new HashMap<>();

    /** The notes of each plugin that rents machines. */
    private final Map<FrameworkId, List<SupplyNote>> supply = new LinkedHashMap<>();

    private @Nullable Map<DemandKey, SupplyNote> supplyNotes;

    /** The machines that each such plugin could rent, as of its last survey. */
    final Map<FrameworkId, List<MachineTemplate>> templates = new LinkedHashMap<>();

    /** The demands that have a claim. */
    Set<Waiting> holders = Set.of();

    /** The tasks that were expected to stop on request at the last pass. */
    Set<TaskKey> asked = Set.of();

    Map<DemandKey, Remedy> remedies = Map.of();
    Map<DemandKey, NextStep> due = Map.of();

    long heldOffers;
    long backfillOffers;
    long preempted;

    /** Applies a plan, and adds its release requests to its changes and effects. */
    void apply(View view, Plan plan, Instant now) {
        plan.works.forEach(work -> work.waiting.history = work.history);
        delays = plan.delays;
        revocable = plan.revocable;
        for (var offer : plan.offers) {
            var waiting = offer.work().waiting;
            openOffers.add(offer.ids(), waiting.claimant(), Optional.of(waiting), offer.rows(), offer.stoppedTasks());
        }
        heldOffers += plan.heldOffers;
        backfillOffers += plan.backfillOffers;
        preempted += plan.preempted;
        for (var request : plan.releases) {
            releases.ask(
                    view,
                    plan.draft,
                    List.copyOf(request.keySet()),
                    task -> request.getOrDefault(task, Instant.MAX),
                    now);
        }
        releases.askIfIdle(view, plan.draft, plan.idleReleases, now);
        for (var waiting : holders) {
            waiting.claim = null;
            waiting.history.stoppedTasks &= plan.claims.containsKey(waiting);
        }
        plan.claims.forEach((waiting, claim) -> waiting.claim = claim);
        holders = plan.claims.keySet();
        remedies = Collections.unmodifiableMap(plan.remedies);
        due = Collections.unmodifiableMap(plan.due);
        withholding.plan(plan.draft, plan.holds, plan.paused.keySet());
    }

    /** Returns the plugins' note on each demand. A starting machine matters more than another plugin's reason for starting none. */
    Map<DemandKey, SupplyNote> supplyNotes() {
        if (supplyNotes == null) {
            supplyNotes = supply.values().stream()
                    .flatMap(List::stream)
                    .collect(Collectors.toUnmodifiableMap(
                            note -> new DemandKey(note.frameworkId(), note.demandId()),
                            note -> note,
                            (one, other) -> other.starting() && !one.starting() ? other : one));
        }
        return supplyNotes;
    }

    void supply(FrameworkId frameworkId, List<SupplyNote> notes) {
        supply.put(frameworkId, notes);
        supplyNotes = null;
    }

    void forget(FrameworkId frameworkId) {
        demands.forget(frameworkId);
        releases.forget(frameworkId);
        everyAgent.forget(frameworkId);
        templates.remove(frameworkId);
        supply.remove(frameworkId);
        supplyNotes = null;
    }

    /** Restarts the delays after a step of the clock. */
    void clockStepped(Duration step, Instant now) {
        demands.restart(step, now);
        releases.clear();
        replacements.shift(step);
        onTurn.replaceAll((task, until) -> until.plus(step));
        delays = delays.restarted(now);
        revocable = revocable.restarted(now);
    }
}
