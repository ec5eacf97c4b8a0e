package io.moorage.simulation;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

/** A feature of a {@link MixedWorld}, and the event that shows that it took effect there. */
enum MixedFeature {
    DEPLOYMENTS(0.5, "two versions of an app ran"),
    VOLUMES(0.35, "a volume was used again"),
    CRON(0.35, "ran tick"),
    ARRAYS(0.35, "ran sweep"),
    GANGS(0.35, "ran gang"),
    WORKFLOWS(0.3, "ran flow--pack"),
    BURSTS(0.3, "short run"),
    GPUS(0.3, "tasks shared a GPU"),
    EXECUTORS(0.3, "ran hosted"),
    SECRETS(0.3, "ran secret"),
    QUOTAS(0.4, "change RoleQuotaSet"),
    PREEMPTION(0.3, "reason CONTAINER_PREEMPTED"),
    HAND_OVERS(0.3, "event ReleaseRequested"),
    RECLAIM(0.25, "ran spot"),
    DRAINS(0.4, "an owned agent was drained"),
    POOLS(0.2, "ran rented"),
    ALLOCATOR(0.25, "plan offered"),
    FAILOVERS(0.25, "warm failover"),
    UNREACHABLE_AGENTS(0.2, "change AgentMarkedUnreachable"),
    CLOCK_STEPS(0.2, "fault clock stepped"),
    OFFER_CONSTRAINTS(0.08, "ran picky"),
    OPTIMISTIC_OFFERS(0.08, "change OffersShared"),
    HTTP_SCHEDULER(0.08, "ran http"),
    PLUGIN_CHANGES(0.08, "change PluginWanted");

    /** The share of worlds that have every feature. Independent draws would never give one. */
    private static final double ALL = 0.02;

    private final double probability;
    private final String evidence;

    MixedFeature(double probability, String evidence) {
        this.probability = probability;
        this.evidence = evidence;
    }

    static Set<MixedFeature> drawnFrom(long seed) {
        // The split keeps these draws independent of the world's own, which start from the same seed.
        var random = new SplittableRandom(seed).split();
        var features = EnumSet.allOf(MixedFeature.class);
        if (random.nextDouble() >= ALL) {
            features.removeIf(feature -> random.nextDouble() >= feature.probability);
        }
        return features;
    }

    /** Returns the features that took effect in a world that has ended. */
    static Set<MixedFeature> reachedIn(SimWorld world) {
        var features = drawnFrom(world.seed());
        features.removeIf(feature -> !world.reached().containsKey(feature.evidence));
        return features;
    }
}
