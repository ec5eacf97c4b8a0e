package io.moorage.engine.explain;

import java.util.List;

/** All rules about agents, in the order in which an allocation asks them; the first that says no is the answer. */
final class Rules {
    static final List<Rule> IN_ORDER = List.of(
            new ClusterOnHold(),
            new AgentNotConnected(),
            new AgentWithheld(),
            new Barred("region"),
            new Barred("gpus"),
            new Barred("interruptible"),
            new Barred("offer constraints"),
            new Barred("firewall"),
            new Barred("environments"),
            new AgentTooSmall(),
            new NoDeviceFits(true),
            new TooMuchReserved(),
            new SliceTooSmall(),
            new QuotaLimit(true),
            new KeptForGuarantees(true),
            new RolePaused(),
            new KeptForPreemption(),
            new AlreadyOffered(),
            new HeldForWaitingWork(),
            new NothingFree(),
            new BelowMinimum(),
            new UnknownKind(),
            new ReservedForOthers(),
            new TooLittleFree(),
            new NoDeviceFits(false),
            new EnoughOffers(),
            new OthersFurtherBehind(),
            new Filtered(),
            new QuotaLimit(false),
            new KeptForGuarantees(false),
            new NotDecidedYet(),
            new LeftByAllocator(),
            new NotLookedAt());

    private Rules() {}
}
