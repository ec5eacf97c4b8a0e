package io.moorage.master.membership;

import io.moorage.api.volume.DataLoss;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.secrets.KeyExchange;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.MembershipApi;
import io.moorage.protocol.api.PeerApi;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Lists, adds and removes masters. */
public final class MembershipRoutes implements Feature {

    /** A large registry takes longer to copy than clients wait, so they are asked to repeat the request. */
    private static final long RESPONSE_SECONDS = 12;

    private final Membership membership;
    private final MasterLoop loop;
    private final KeyExchange keys;
    private final Function<MasterAddress, List<DataLoss>> losses;
    private final AtomicBoolean changing = new AtomicBoolean();

    /** {@code losses} returns the data that only a master has, and may block. */
    public MembershipRoutes(
            Membership membership, MasterLoop loop, KeyExchange keys, Function<MasterAddress, List<DataLoss>> losses) {
        this.losses = losses;
        this.keys = keys;
        this.membership = membership;
        this.loop = loop;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(
                PeerApi.GET_PEER,
                context -> PeerInfo.describe(membership.peers())
                        .ifPresentOrElse(
                                peer -> Answers.json(context, 200, peer),
                                () -> Answers.later(context, "This master is starting.")));
        routes.add(MembershipApi.LIST_MASTERS, context -> {
            if (loop.published().leads()) {
                Answers.json(context, 200, membership.masters());
            } else {
                Answers.later(context, "No leader is elected.");
            }
        });
        routes.add(MembershipApi.ADD_MASTER, context -> change(context, MembershipChanges::add));
        routes.add(MembershipApi.REMOVE_MASTER, this::remove);
    }

    private void remove(RoutingContext context) {
        var address = MasterAddress.parse(context.pathParam("address"));
        var lose = context.queryParam("lose");
        if (!loop.published().leads()) {
            Answers.later(context, "No leader is elected.");
            return;
        }
        // The last master cannot be removed, so its data is not at stake.
        boolean atStake = !membership.peers().others().isEmpty();
        context.vertx()
                .executeBlocking(() -> atStake ? losses.apply(address) : List.<DataLoss>of(), false)
                .onSuccess(lost -> {
                    if (!DataLoss.allNamed(lost, lose)) {
                        var message = DataLoss.refusal("remove master " + address, lost);
                        Answers.json(context, 409, new PendingTickets.Unconfirmed(message, lost));
                    } else {
                        change(context, MembershipChanges::remove);
                    }
                })
                .onFailure(context::fail);
    }

    private void change(
            RoutingContext context, BiFunction<MembershipChanges, MasterAddress, MembershipChanges.Result> change) {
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
            case MembershipChanges.Done done -> Answers.json(context, 200, membership.masters());
            case MembershipChanges.Rejected rejected -> Answers.refuse(context, 409, rejected.reason());
            case MembershipChanges.Retry retry -> Answers.later(context, retry.reason() + " Repeat the request.");
        }
    }
}
