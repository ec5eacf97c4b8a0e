package io.moorage.pools.growth;

/** A reason not to rent a machine. Tenants read the messages, so these name no pool and quote no provider. */
enum Obstacle {
    NO_TYPE(
            "no machine type of any pool fits. Check the resources and constraints, 'remoteRegions' and 'interruptible', and what 'everyAgent' services take"),
    PROVIDER("the provider is failing or has no capacity. The pool will try again"),
    MAXIMUM("a pool would exceed its maximum size"),
    BUDGET("a pool would exceed its budget"),
    SOON("resources are expected to be free sooner than a machine can start"),
    JOINED("a machine has just joined for this work"),
    MISFIT(
            "a machine that was rented for this work could not take it. Check that the machines have the ports and everything else that it needs. The pool will try again later"),
    UNUSED("the machines that were rented for this work were not used. The pool will try again later");

    private final String cause;

    Obstacle(String cause) {
        this.cause = cause;
    }

    String cause() {
        return cause;
    }
}
