package io.moorage.simulation;

import java.time.Duration;

/** A node pool with a faulty provider. {@link BatchPart} submits a job that only its machines can run. */
final class PoolPart implements MixedPart {
    static final String POOL = "rental";
    static final int MACHINES_MAX = 2;

    private final PoolWorld pools;
    private final PoolWorld.Pool pool;

    PoolPart(MixedWorld mixed) {
        pools = new PoolWorld(mixed.cluster);
        pool = new PoolWorld.Pool(POOL, mixed.world.chance(0.5), 0, MACHINES_MAX, 5, 5 + mixed.world.below(30));
    }

    @Override
    public void start() {
        pools.define(pool);
        pools.provider.injectFaults();
    }

    /** The provider's faults last longer than the others, because machines take up to a minute to start. */
    @Override
    public void calm() {
        pools.world.after(Duration.ofMinutes(2), pools.provider::heal);
    }

    @Override
    public void remove() {
        pools.provider.heal();
        pools.requireNoLeak(pool);
    }
}
