package io.moorage.master.plugins.runtime;

import io.moorage.api.Blob;
import io.moorage.api.OfferId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.effect.UnrenderedOffers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The queue of one plugin's thread. Events keep their order, except that a few offers overtake a few status updates,
 * status updates overtake many offers, and the offers in a long queue are joined.
 */
public final class PluginWork {
    /** With a longer queue, offers wait their turn, or a burst of launches would hold up all of its status updates. */
    static final int OVERTAKEN_MAX = 100;

    /** More offers than this in one event make a long round, which status updates should not wait for. */
    static final int OVERTAKING_MAX = 16;

    /** The most status updates that go before one long round, so that a stream of them cannot stop all launches. */
    static final int UPDATES_FIRST_MAX = 500;

    private final LinkedBlockingQueue<Item> items = new LinkedBlockingQueue<>();
    /** Those in {@link #items} that have overtaken nothing yet; guarded by itself. */
    private final ArrayDeque<DeliverOffers> offers = new ArrayDeque<>();

    private final long behindMaxNanos;
    private final LongSupplier nanoClock;

    // Of the thread that delivers.
    private long delivered;
    private boolean behind;
    private long behindSince;
    /** So many of all that were delivered it has to have taken by the end of that time, or it does not keep up. */
    private long takenByThen;

    /** The plugin's thread's own: what was overtaken. */
    private @Nullable Item overtaken;

    private int updatesFirst;

    public sealed interface Item {}

    /** A new scheduler is wanted, from this of the plugin's committed. */
    public record Begin(Incarnation incarnation, Map<String, Blob> entries) implements Item {}

    /** An event of either family for the present scheduler. */
    public sealed interface Event extends Item {
        Incarnation incarnation();
    }

    public record DeliverIo(Incarnation incarnation, IoEvent event) implements Event {}

    /** A {@link SchedulerEvent}. */
    public sealed interface Deliver extends Event {
        /** Asked for once, when its turn has come, on the plugin's thread. */
        SchedulerEvent event();
    }

    public record DeliverEvent(Incarnation incarnation, SchedulerEvent event) implements Deliver {}

    /** The offers of one or more cycles. They become records on the plugin's thread, for there may be many. */
    public record DeliverOffers(Incarnation incarnation, List<UnrenderedOffers> cycles) implements Deliver {
        public DeliverOffers(Incarnation incarnation, UnrenderedOffers offers) {
            this(incarnation, List.of(offers));
        }

        @Override
        public SchedulerEvent event() {
            return new SchedulerEvent.Offers(cycles.stream()
                    .flatMap(cycle -> cycle.render().offers().stream())
                    .toList());
        }

        public List<OfferId> ids() {
            return cycles.stream().flatMap(cycle -> cycle.ids().stream()).toList();
        }

        public boolean held() {
            return cycles.stream().anyMatch(UnrenderedOffers::held);
        }

        int size() {
            return cycles.stream().mapToInt(UnrenderedOffers::size).sum();
        }
    }

    public record Quit() implements Item {}

    /** @param behindMax for so long more may wait than may for long; for longer, as long as half of them are dealt with in that time */
    public PluginWork(Duration behindMax, LongSupplier nanoClock) {
        behindMaxNanos = behindMax.toNanos();
        this.nanoClock = nanoClock;
    }

    public void begin(Incarnation incarnation, Map<String, Blob> entries) {
        items.add(new Begin(incarnation, entries));
    }

    /** False if too many events wait already, or many for too long. One thread at a time delivers. */
    public boolean deliver(Event event) {
        int waiting = items.size();
        if (waiting >= PluginHostConfig.EVENTS_MAX || behindTooLong(waiting)) {
            return false;
        }
        if (event instanceof DeliverOffers some) {
            synchronized (offers) {
                offers.add(some);
            }
        }
        delivered++;
        return items.add(event);
    }

    /** Takes back the offers that wait. Held ones stay: declining them would give away the place that their work has waited for. */
    public List<DeliverOffers> takeOffers() {
        synchronized (offers) {
            var taken = new ArrayList<>(offers);
            taken.removeIf(some -> some.held());
            offers.removeIf(some -> !some.held());
            return taken;
        }
    }

    private boolean behindTooLong(int waiting) {
        if (waiting < PluginHostConfig.EVENTS_LASTING_MAX) {
            behind = false;
            return false;
        }
        long now = nanoClock.getAsLong();
        long taken = delivered - waiting;
        boolean over = behind && now - behindSince > behindMaxNanos;
        if (over && taken < takenByThen) {
            return true;
        }
        if (over || !behind) {
            behind = true;
            behindSince = now;
            takenByThen = taken + waiting / 2;
        }
        return false;
    }

    public void forgetEvents() {
        synchronized (offers) {
            offers.clear();
        }
        items.removeIf(Event.class::isInstance);
    }

    public void quit() {
        items.clear();
        items.add(new Quit());
    }

    public Item take() throws InterruptedException {
        var next = poll();
        while (next == null) {
            next = inTurn(items.take());
        }
        return next;
    }

    /** Without waiting. */
    @Nullable
    public Item poll() {
        var waited = overtaken;
        overtaken = null;
        var next = waited == null ? items.poll() : waited;
        while (next != null) {
            var turn = inTurn(next);
            if (turn != null) {
                return turn;
            }
            next = items.poll();
        }
        return null;
    }

    /** That item, or offers that overtake it; null for offers that somebody has taken already. */
    private @Nullable Item inTurn(Item item) {
        if (item instanceof DeliverOffers some) {
            if (some.size() > OVERTAKING_MAX && updatesFirst < UPDATES_FIRST_MAX && isUpdate(items.peek())) {
                updatesFirst++;
                overtaken = item;
                return items.poll();
            }
            updatesFirst = 0;
            synchronized (offers) {
                return offers.peek() == some ? joinLater(offers.remove()) : null;
            }
        }
        if (items.size() < OVERTAKEN_MAX && isUpdate(item)) {
            synchronized (offers) {
                if (!offers.isEmpty() && offers.element().size() <= OVERTAKING_MAX) {
                    overtaken = item;
                    return offers.poll();
                }
            }
        }
        return item;
    }

    /**
     * Behind a long queue, each cycle would offer only the few agents that the last round has given back. Such rounds cost more for
     * each task, and cannot spread a workload. So later offers join the first, unless an event between them may concern them.
     */
    private DeliverOffers joinLater(DeliverOffers first) {
        if (items.size() < OVERTAKEN_MAX || offers.isEmpty() || first.held()) {
            return first;
        }
        var cycles = new ArrayList<>(first.cycles());
        for (var item : items) {
            if (item instanceof DeliverOffers later
                    && later.incarnation().equals(first.incarnation())
                    && !later.held()) {
                if (offers.peek() == later) {
                    cycles.addAll(offers.remove().cycles());
                }
            } else if (!(item instanceof DeliverEvent other && mayBeOvertaken(other.event()))) {
                break;
            }
        }
        return new DeliverOffers(first.incarnation(), cycles);
    }

    private static boolean mayBeOvertaken(SchedulerEvent event) {
        return event instanceof SchedulerEvent.Update
                || event instanceof SchedulerEvent.TimerFired
                || event instanceof SchedulerEvent.Requested;
    }

    private static boolean isUpdate(@Nullable Item item) {
        return item instanceof DeliverEvent deliver && deliver.event() instanceof SchedulerEvent.Update;
    }

    public int size() {
        return items.size();
    }
}
