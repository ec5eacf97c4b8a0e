package io.moorage.simulation;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Attribute;
import io.moorage.api.OfferConstraints.Constraint;
import io.moorage.api.OfferConstraints.Exists;
import io.moorage.api.OfferConstraints.Hostname;
import io.moorage.api.OfferConstraints.NotExists;
import io.moorage.api.OfferConstraints.Region;
import io.moorage.api.OfferConstraints.TextEquals;
import io.moorage.api.OfferConstraints.TextMatches;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.OfferTerms.Holding;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps tasks running on agents of its choice.
 *
 * @param choices which agents it wants and how much of each, one after the other
 */
record Choosy(KeepRunning keeper, Set<FrameworkCapability> capabilities, List<OfferTerms> choices)
        implements SchedulerFactory {
    /** Another choice once in so many events. */
    private static final int EVENTS_PER_CHOICE = 8;

    private static final Resources TASK = Resources.of(0.5, 64, 0);
    private static final OfferSlice SLICE = OfferSlice.of(TASK.plus(TASK), 2);

    static Choosy far(String name) {
        return new Choosy(
                keeper(name),
                Set.of(
                        FrameworkCapability.PARTITION_AWARE,
                        FrameworkCapability.REGION_AWARE,
                        FrameworkCapability.GPU_RESOURCES),
                List.of(of(
                        new Constraint(new Region(), new TextEquals("us")),
                        new Constraint(new Attribute("rack"), new Exists()))));
    }

    static Choosy picky(String name) {
        return new Choosy(
                keeper(name),
                Set.of(FrameworkCapability.PARTITION_AWARE),
                List.of(
                        of(new Constraint(new Hostname(), new TextMatches("host[01]"))),
                        of(new Constraint(new Hostname(), new TextEquals("host2"))),
                        of(new Constraint(new Attribute("rack"), new NotExists()))
                                .with(SLICE),
                        OfferTerms.NONE.with(SLICE),
                        OfferTerms.NONE));
    }

    /** Shares what it is offered, but for a while now and then. */
    static Choosy optimist(String name, Role role) {
        var optimistic = OfferTerms.NONE.with(Holding.OPTIMISTIC);
        return new Choosy(
                keeper(name, role),
                Set.of(FrameworkCapability.PARTITION_AWARE),
                List.of(optimistic, optimistic.with(SLICE), OfferTerms.NONE, optimistic));
    }

    private static OfferTerms of(Constraint... constraints) {
        return OfferTerms.NONE.with(OfferConstraints.all(constraints));
    }

    private static KeepRunning keeper(String name) {
        return keeper(name, Role.DEFAULT);
    }

    private static KeepRunning keeper(String name, Role role) {
        return new KeepRunning(name, role, "run", TASK, Duration.ofDays(7));
    }

    private FrameworkInfo info(OfferTerms terms) {
        var plain = keeper.describe().framework();
        return new FrameworkInfo(
                plain.name(),
                plain.user(),
                plain.roles(),
                plain.failoverTimeout(),
                capabilities,
                plain.hostname(),
                plain.webuiUrl(),
                Map.of(keeper.role(), terms),
                Optional.empty(),
                FrameworkProfile.NONE);
    }

    @Override
    public SchedulerDescription describe() {
        return new SchedulerDescription(
                info(choices.getFirst()), keeper.describe().pathPrefixes());
    }

    @Override
    public Scheduler create(Start start) {
        var scheduler = keeper.create(start);
        return delivery -> {
            var calls = new ArrayList<>(scheduler.on(delivery).calls());
            long chance = delivery.entropy() >>> 8;
            if (choices.size() > 1 && chance % EVENTS_PER_CHOICE == 0) {
                int choice = (int) (chance / EVENTS_PER_CHOICE % choices.size());
                calls.add(new SchedulerCall.UpdateFramework(info(choices.get(choice))));
            }
            return new Batch(calls);
        };
    }
}
