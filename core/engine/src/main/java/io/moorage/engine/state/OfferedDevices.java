package io.moorage.engine.state;

import io.moorage.api.Devices;
import io.moorage.api.FrameworkId;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.MadeOffer;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The devices that the holder of an offer may use. Offers divide an agent's totals but not its devices, so two of them can count on
 * the same one. A framework that sees only totals cannot tell, so the whole units in its offer are kept for it, oldest offer first. Among
 * the others the first launch wins.
 */
public final class OfferedDevices {
    private OfferedDevices() {}

    /** Returns whether the framework is a plugin that checks devices. */
    public static boolean checkedBy(ClusterState state, FrameworkId id) {
        return state.decided()
                .framework(id)
                .filter(framework -> framework.plugin().isPresent() && Devices.declaredBy(framework.info()))
                .isPresent();
    }

    /**
     * Returns the devices for the offers of one claimant.
     *
     * @param all the agent's offers, oldest first; called only if they matter
     */
    public static Devices of(
            ClusterState state,
            LiveAgent agent,
            Claimant claimant,
            Predicate<MadeOffer> own,
            Supplier<List<MadeOffer>> all) {
        var devices = agent.devices();
        if (!devices.restricts()) {
            return devices;
        }
        var reservedForOthers = agent.unused().filter(kind -> !kind.allocatableTo(claimant.role()));
        devices = devices.after(devices.whole(reservedForOthers));
        boolean checks = checkedBy(state, claimant.frameworkId());
        for (var offer : all.get()) {
            if (own.test(offer)) {
                if (!checks) {
                    break;
                }
            } else if (!checkedBy(state, offer.frameworkId())) {
                devices = devices.after(
                        devices.whole(offer.resources().nonRevocable().allocatableTo(claimant.role())));
            }
        }
        return devices;
    }
}
