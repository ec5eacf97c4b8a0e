package io.moorage.service.discovery;

import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Publishes every app and pod to the master. The first list comes from the stored instances, so those on agents that have not
 * re-registered after a failover stay in it.
 */
public final class AddressPublisher implements EngineListener {
    public static final String TIMER = "addresses";

    /** A turn ends with the service that reaches this size. The next turn follows at once. */
    private static final int TURN_BYTES = 1024 * 1024;

    /** Publishing visits every instance, so the status updates of a larger app are combined. */
    private static final int PUBLISHED_PER_STATUS_MAX = 100;

    private static final Duration DELAY_PER_INSTANCE = Duration.ofNanos(50_000);

    private final ServiceState state;
    private final Optional<String> home;
    private final Discovery catalog;
    private final TreeSet<AppId> due = new TreeSet<>();
    private final TreeSet<AppId> delayed = new TreeSet<>();
    private final TreeSet<AppId> initial = new TreeSet<>();
    private Duration delay = Duration.ZERO;
    private Instant timerAt = Instant.MAX;
    private boolean subscribed;
    private boolean complete;

    /** @param home the masters' region, if they have one */
    public AddressPublisher(ServiceState state, Optional<String> home, Discovery catalog) {
        this.catalog = catalog;
        this.home = home;
        this.state = state;
        state.listen(this);
    }

    public void subscribed() {
        subscribed = true;
        complete = false;
        timerAt = Instant.MAX;
        state.apps().forEach(app -> initial.add(app.id()));
    }

    public void timerFired() {
        timerAt = Instant.MAX;
        delay = Duration.ZERO;
        due.addAll(delayed);
        delayed.clear();
    }

    @Override
    public void appChanged(Optional<App> before, Optional<App> after) {
        due.add(after.or(() -> before).orElseThrow().id());
    }

    @Override
    public void instanceChanged(Optional<Instance> before, Optional<Instance> after) {
        var id = after.or(() -> before).orElseThrow().appId();
        if (address(before).equals(address(after))) {
            return;
        }
        int count = state.instanceCount(id);
        if (count <= PUBLISHED_PER_STATUS_MAX
                || after.filter(Instance::stopping).isPresent()) {
            due.add(id);
        } else if (delayed.add(id)) {
            delay = delay.plus(DELAY_PER_INSTANCE.multipliedBy(count));
        }
    }

    /** Publishes the turn's changes. Call it after the framework has joined the roles of new apps. */
    public void settle(Turn turn) {
        due.addAll(catalog.settleRoutes(turn));
        if (!subscribed) {
            return;
        }
        var changed = new ArrayList<ServiceAddresses>();
        var removed = new ArrayList<String>();
        for (int bytes = 0; bytes < TURN_BYTES && !(due.isEmpty() && initial.isEmpty()); ) {
            var id = (due.isEmpty() ? initial : due).removeFirst();
            initial.remove(id);
            delayed.remove(id);
            var service = state.app(id)
                    .map(app -> AppAddresses.of(
                            state,
                            app,
                            home,
                            address -> catalog.isRouted(app.definition().roles().role(), address)));
            service.ifPresentOrElse(changed::add, () -> removed.add(id.value()));
            bytes += service.map(ServiceAddresses::sizeBytes).orElse(AppId.LENGTH_MAX);
        }
        boolean completes = !complete && initial.isEmpty() && due.isEmpty();
        complete |= completes;
        if (completes || !changed.isEmpty() || !removed.isEmpty()) {
            turn.call(new SchedulerCall.PublishAddresses(changed, removed, completes));
        }
        if (!due.isEmpty() || !initial.isEmpty()) {
            wakeAt(turn, turn.now());
        } else if (!delayed.isEmpty()) {
            wakeAt(turn, turn.now().plusMillis(delay.toMillis()));
        }
    }

    private void wakeAt(Turn turn, Instant at) {
        if (at.isBefore(timerAt)) {
            timerAt = at;
            turn.call(new SchedulerCall.SetTimer(TIMER, at));
        }
    }

    private static Optional<Instance.Place> address(Optional<Instance> instance) {
        return instance.filter(Instance::serves).map(Instance::place);
    }
}
