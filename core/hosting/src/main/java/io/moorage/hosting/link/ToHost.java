package io.moorage.hosting.link;

import io.moorage.api.Blob;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.TypeName;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Start;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the master tells a host. One call is under way at a time; its number comes back with the answer. */
public sealed interface ToHost {
    /** The plugin is hosted from here on. */
    @TypeName("Welcome")
    record Welcome(String masterVersion) implements ToHost {}

    /**
     * The plugin is not hosted, and the link ends.
     *
     * @param permanent whether dialling again is useless until somebody has changed something
     */
    @TypeName("Refused")
    record Refused(String sentence, boolean permanent) implements ToHost {}

    /** Some of the entries that the next {@link Create} begins with. */
    @TypeName("State")
    record State(SortedMap<String, Blob> entries) implements ToHost {
        public State {
            entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
        }
    }

    /** Makes a scheduler in place of the last one, from the pages before this and the start's own. */
    @TypeName("Create")
    record Create(long call, Start start) implements ToHost {}

    /** One event for the scheduler that was made last. */
    @TypeName("Deliver")
    record Deliver(long call, Delivery delivery) implements ToHost {}

    /** The result of a call that the current scheduler made. */
    @TypeName("DeliverIo")
    record DeliverIo(long call, IoDelivery delivery) implements ToHost {}

    /** Calls {@code StateLimitListener.trimHistory}. */
    @Compatible("Sent only to a host that has reported a listener.")
    @TypeName("TrimHistory")
    record TrimHistory(long call, Instant now, long entropy, boolean urgent) implements ToHost {}

    /** Calls {@code StateLimitListener.acceptsWhenFull}. */
    @Compatible("Sent only to a host that has reported a listener.")
    @TypeName("AcceptsWhenFull")
    record AcceptsWhenFull(long call, Request request, Instant now) implements ToHost {}
}
