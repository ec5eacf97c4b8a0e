package io.moorage.simulation;

import static io.moorage.simulation.MixedFeature.EXECUTORS;
import static io.moorage.simulation.MixedFeature.HAND_OVERS;
import static io.moorage.simulation.MixedFeature.HTTP_SCHEDULER;
import static io.moorage.simulation.MixedFeature.OFFER_CONSTRAINTS;
import static io.moorage.simulation.MixedFeature.OPTIMISTIC_OFFERS;
import static io.moorage.simulation.MixedFeature.PLUGIN_CHANGES;
import static io.moorage.simulation.MixedFeature.PREEMPTION;
import static io.moorage.simulation.MixedFeature.QUOTAS;
import static io.moorage.simulation.MixedFeature.RECLAIM;
import static io.moorage.simulation.MixedFeature.SECRETS;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.simulation.DemandScheduler.Trait;
import io.moorage.wire.Encoding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The simulation's own frameworks, which keep a number of tasks running, and the operator of roles, secrets and plugins. */
final class KeeperPart implements MixedPart {
    static final SecretId SECRET = new SecretId(SimCluster.OWNER, KeepRunning.SECRET);

    private static final Duration WEEK = Duration.ofDays(7);
    private static final List<Role> ROLES =
            List.of(SimCluster.OWNER, RoleOperator.SHOP, new Role("jobs"), new Role("db"));

    /** Tasks of 2 CPUs that fill the cluster. */
    private static final int FILL = 6;

    private final MixedWorld mixed;
    private final SimCluster cluster;
    private final SimWorld world;
    private final RoleOperator roles;

    /** Frameworks whose number of tasks changes. Each has one task after the faults. */
    private final List<String> keepers = new ArrayList<>();

    /** Frameworks that take all that is left until the faults end. */
    private final List<String> fillers = new ArrayList<>();

    private final List<SimReclaim> estimators = new ArrayList<>();

    KeeperPart(MixedWorld mixed) {
        this.mixed = mixed;
        cluster = mixed.cluster;
        world = mixed.world;
        roles = new RoleOperator(cluster, ROLES);
        add(
                EXECUTORS,
                () -> cluster.keepRunning("hosted", KeepRunning.IN_EXECUTOR)
                        .keepRunning("grouped", KeepRunning.IN_GROUP),
                "hosted",
                "grouped");
        add(SECRETS, () -> cluster.keepRunning("secret", SECRET.role(), "run", WEEK), "secret");
        add(PREEMPTION, () -> cluster.keepRunning("steady", RoleOperator.SHOP, "run", WEEK), "steady");
        add(
                RECLAIM,
                () -> cluster.keepRunning(new KeepRunning(
                        "spot",
                        new Role("jobs"),
                        "run",
                        Resources.of(0.5, 64, 0).asRevocable(),
                        WEEK)),
                "spot");
        add(OFFER_CONSTRAINTS, cluster::withChoosy, "far", "picky");
        add(OPTIMISTIC_OFFERS, cluster::withOptimists, "eager", "keen", "rash");
        add(HTTP_SCHEDULER, () -> cluster.withHttpScheduler(world.chance(0.5) ? Encoding.JSON : Encoding.PROTOBUF));
        add(PLUGIN_CHANGES, () -> cluster.withOperator("guest"));
        if (mixed.has(PREEMPTION)) {
            cluster.keepRunning(new KeepRunning("filler", RoleOperator.LOW, "run", Resources.of(2, 256, 0), WEEK));
            fillers.add("filler");
        }
        if (mixed.has(HAND_OVERS)) {
            cluster.keepRunning(DemandScheduler.of("elastic", "engine", 2, "run", Trait.COOPERATIVE));
            fillers.add("elastic");
        }
    }

    private void add(MixedFeature feature, Runnable install, String... names) {
        if (mixed.has(feature)) {
            install.run();
            keepers.addAll(List.of(names));
        }
    }

    @Override
    public void start() {
        if (mixed.has(SECRETS)) {
            setSecret();
        }
        if (mixed.has(PREEMPTION)) {
            roles.makeLowPreemptible();
        }
        if (mixed.has(RECLAIM)) {
            cluster.agents().forEach(agent -> estimators.add(new SimReclaim(world, agent).start()));
        }
        cluster.http().ifPresent(scheduler -> scheduler.want(2));
        cluster.operator().ifPresent(SimOperator::install);
        keepers.forEach(name -> cluster.want(name, 1));
        fillers.forEach(name -> cluster.want(name, FILL));
        cluster.run(Duration.ofSeconds(1));
    }

    @Override
    public void change() {
        for (var name : keepers) {
            if (world.chance(0.3)) {
                cluster.want(name, world.below(4));
            }
        }
        if (mixed.has(SECRETS) && world.chance(0.3)) {
            setSecret();
        }
        if (mixed.has(QUOTAS)) {
            roles.decide();
        }
        if (mixed.has(PREEMPTION) && world.chance(0.5)) {
            roles.provokePreemption();
        }
    }

    private void setSecret() {
        var secret = new StoredSecret(SECRET, "key", Blob.utf8(world.now().toString()), world.wallClock());
        world.trace("operator: sets the secret");
        cluster.master().operate(ticket -> new Command.SetSecret(ticket, secret, Optional.empty()), () -> {});
    }

    @Override
    public void calm() {
        estimators.forEach(SimReclaim::steady);
        want(fillers, 0);
        mixed.await("the quotas are removed", () -> {
            if (cluster.master().idle() && !hasQuotas()) {
                return true;
            }
            roles.removeQuotas();
            return false;
        });
        want(keepers, 1);
    }

    private boolean hasQuotas() {
        return cluster.master().image().decided().roles().values().stream()
                .anyMatch(role -> !role.quota().equals(Quota.NONE));
    }

    @Override
    public void verify() {
        keepers.forEach(name -> mixed.await("one task of '%s' runs".formatted(name), () -> cluster.running(name) == 1));
    }

    @Override
    public void remove() {
        cluster.http().ifPresent(scheduler -> scheduler.want(0));
        cluster.operator().ifPresent(operator -> mixed.await("'guest' is removed", operator::removedAtLast));
        want(keepers, 0);
    }

    /** Repeats the requests until they are committed. */
    private void want(List<String> names, int tasks) {
        var wanted = Blob.utf8(Integer.toString(tasks));
        mixed.await("%s want %d tasks".formatted(names, tasks), () -> {
            var open = names.stream()
                    .filter(name -> !cluster.master().idle()
                            || !wanted.equals(stored(name).orElse(Blob.EMPTY)))
                    .toList();
            open.forEach(name -> cluster.want(name, tasks));
            return open.isEmpty();
        });
    }

    private Optional<Blob> stored(String name) {
        return Optional.ofNullable(cluster.master()
                .image()
                .decided()
                .plugin(new PluginId(name))
                .entries()
                .get(KeepRunning.WANTED));
    }
}
