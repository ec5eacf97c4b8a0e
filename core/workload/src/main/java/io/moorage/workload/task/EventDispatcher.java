package io.moorage.workload.task;

import io.moorage.api.Experimental;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.scheduler.SchedulerCall.DeclineInverseOffers;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A dispatcher that routes every scheduler event except HTTP requests to its handler. */
@Experimental
public final class EventDispatcher<I extends LaunchedTask> {
    private static final Filters STAYS = new Filters(Duration.ofMinutes(5));

    private final Reconciliation<I> reconciliation;
    private final StatusUpdates<I> updates;
    private final Planner planner;
    private Optional<FrameworkId> frameworkId = Optional.empty();

    /** The part of a framework that decides which tasks to launch and kill. */
    public interface Planner {
        /** Called after subscription. The master now accepts calls and has no record of earlier demand for offers. */
        void subscribed();

        /** Accepts or declines all of the offers in this turn. */
        void offered(Turn turn, List<Offer> offers);

        /** Handles inverse offers. The default declines them, so tasks stay on the agents until they terminate. */
        default void asked(Turn turn, List<InverseOffer> offers) {
            turn.call(new DeclineInverseOffers(
                    offers.stream().map(InverseOffer::id).toList(), STAYS));
        }

        /** Called when a timer fires. */
        void awake(Turn turn);
    }

    public EventDispatcher(Reconciliation<I> reconciliation, StatusUpdates<I> updates, Planner planner) {
        this.reconciliation = reconciliation;
        this.updates = updates;
        this.planner = planner;
    }

    public void on(Turn turn, SchedulerEvent event) {
        switch (event) {
            case SchedulerEvent.Subscribed subscribed -> {
                frameworkId = Optional.of(subscribed.frameworkId());
                reconciliation.subscribed(turn);
                planner.subscribed();
            }
            case SchedulerEvent.Offers offers -> planner.offered(turn, offers.offers());
            case SchedulerEvent.InverseOffers asked -> planner.asked(turn, asked.inverseOffers());
            case SchedulerEvent.Update update -> updates.apply(turn, update.status());
            case SchedulerEvent.AgentRecovered recovered ->
                reconciliation.recovered(turn, recovered.agentId(), recovered.fate());
            case SchedulerEvent.Recovered recovered -> reconciliation.recovered(turn);
            case SchedulerEvent.TimerFired timer -> {
                reconciliation.awake(turn);
                planner.awake(turn);
            }
            // Offers are answered in the batch that brings them, and updates say what became of tasks.
            case SchedulerEvent.Rescind rescind -> {}
            case SchedulerEvent.RescindInverseOffer rescind -> {}
            case SchedulerEvent.UpdateOperationStatus update -> {}
            case SchedulerEvent.UpdateRefused refused -> {}
            case SchedulerEvent.ExecutorMessage message -> {}
            case SchedulerEvent.ExecutorExited exited -> {}
            case SchedulerEvent.CapacitySurveyed surveyed -> {}
            case SchedulerEvent.AgentsChanged changed -> {}
            case SchedulerEvent.VolumesChanged changed -> {}
            case SchedulerEvent.StopRequested stop -> {}
            case SchedulerEvent.ConnectionsCounted counted -> {}
            case SchedulerEvent.RoutesReported reported -> {}
            case SchedulerEvent.RoutesPublished published -> {}
            case SchedulerEvent.ReleaseRequested release -> {}
            case SchedulerEvent.Failure failure -> {}
            case SchedulerEvent.Requested requested -> {}
            case SchedulerEvent.Error error -> {}
        }
    }

    /** Returns the framework ID, or empty until the master has assigned one. */
    public Optional<FrameworkId> frameworkId() {
        return frameworkId;
    }
}
