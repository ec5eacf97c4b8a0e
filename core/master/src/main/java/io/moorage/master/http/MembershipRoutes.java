package io.moorage.master.http;

import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.membership.Membership;
import io.moorage.master.membership.MembershipChanges;
import io.moorage.master.membership.PeerInfo;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.peers.Peers;
import io.moorage.master.secrets.KeyExchange;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;

/** The routes that add and remove masters, and the guard of all routes between masters. */
public final class MembershipRoutes {
    private static final String MEMBER = "/moorage/v1/masters/:address";

    /** A large registry takes longer to copy than clients wait, so they are asked to repeat the request. */
    private static final long RESPONSE_SECONDS = 12;

    private final Membership membership;
    private final MasterLoop loop;
    private final Authority authority;
    private final KeyExchange keys;
    private final AtomicBoolean changing = new AtomicBoolean();

    public MembershipRoutes(Membership membership, MasterLoop loop, Authority authority, KeyExchange keys) {
        this.keys = keys;
        this.membership = membership;
        this.loop = loop;
        this.authority = authority;
    }

    /** Mounts the routes. Other routes below {@link Peers#PATH} must be mounted later. */
    public void mount(Router router) {
        router.route(Peers.PATH + "/*").handler(membership.peers()::requireMaster);
        router.get(PeerInfo.PATH)
                .handler(context -> PeerInfo.json(membership.peers())
                        .ifPresentOrElse(
                                json -> Answers.json(context, 200, json),
                                () -> Answers.later(context, "This master is starting.")));
        router.put(MEMBER).handler(context -> change(context, MembershipChanges::add));
        router.delete(MEMBER).handler(context -> change(context, MembershipChanges::remove));
    }

    private void change(
            RoutingContext context, BiFunction<MembershipChanges, MasterAddress, MembershipChanges.Result> change) {
        // A master runs plugins and holds all state, so adding one grants as much as installing any plugin.
        if (!authority.manages(Caller.of(context), Optional.empty())) {
            Answers.refuse(context, 403, "Changing the masters requires permission to manage all plugins.");
            return;
        }
        var address = MasterAddress.parse(context.pathParam("address"));
        var changes = membership.changes();
        if (changes.isEmpty() || !loop.published().leads()) {
            Answers.later(context, "No leader is elected.");
        } else if (!changing.compareAndSet(false, true)) {
            Answers.later(context, "A membership change is in progress.");
        } else {
            context.vertx()
                    .executeBlocking(() -> change.apply(changes.get(), address), false)
                    .andThen(result -> changing.set(false))
                    .compose(result -> keys.shareUsed().map(result))
                    .timeout(RESPONSE_SECONDS, TimeUnit.SECONDS)
                    .onSuccess(result -> respond(context, result))
                    .onFailure(error -> {
                        if (error instanceof TimeoutException) {
                            Answers.later(context, "A membership change is in progress.");
                        } else {
                            context.fail(error);
                        }
                    });
        }
    }

    private void respond(RoutingContext context, MembershipChanges.Result result) {
        switch (result) {
            case MembershipChanges.Done done -> Answers.json(context, 200, membership.json());
            case MembershipChanges.Rejected rejected -> Answers.refuse(context, 409, rejected.reason());
            case MembershipChanges.Retry retry -> Answers.later(context, retry.reason() + " Repeat the request.");
        }
    }
}
