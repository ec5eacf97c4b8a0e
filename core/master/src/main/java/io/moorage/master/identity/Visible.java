package io.moorage.master.identity;

import io.moorage.engine.state.Sight;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.Published;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** What is published, as far as a caller may see it: whatever a route shows comes from here. */
public final class Visible {
    private static final String PINNED = "identity.published";

    private final MasterLoop loop;
    private final Authority authority;

    public Visible(MasterLoop loop, Authority authority) {
        this.loop = loop;
        this.authority = authority;
    }

    /** The very value that is published for those who may see all; made anew for others, which takes as long as the cluster is large. */
    public Published to(RoutingContext context) {
        return unfiltered(context).seenBy(sight(context));
    }

    /** Returns the state that the request reads, before {@link #sight} is applied. */
    public Published unfiltered(RoutingContext context) {
        return pinned(context).orElseGet(loop::published);
    }

    /** Fixes the state that the request reads, so that a failover cannot replace it after it was checked. */
    public static void pin(RoutingContext context, Published published) {
        context.put(PINNED, published);
    }

    /** Releases the pinned state, which a long-lived request would otherwise keep in memory. */
    public static void unpin(RoutingContext context) {
        context.remove(PINNED);
    }

    public static Optional<Published> pinned(RoutingContext context) {
        return Optional.ofNullable(context.get(PINNED));
    }

    /** Whether they are shown the same as everybody who may see all. */
    public boolean all(RoutingContext context) {
        return sight(context) == Sight.ALL;
    }

    public Sight sight(RoutingContext context) {
        return authority.sight(Caller.of(context));
    }

    public Authority authority() {
        return authority;
    }
}
