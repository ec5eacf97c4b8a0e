package io.moorage.engine.turn;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.DrainConfig;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.OperationId;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.Unavailability;
import io.moorage.api.Value.Scalar;
import io.moorage.api.VolumeSettings;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.tenancy.IdPrefix;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.engine.change.ClusterRules;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.DurableChange.AgentAdmitted;
import io.moorage.engine.change.DurableChange.AgentDeactivated;
import io.moorage.engine.change.DurableChange.AgentDrainStarted;
import io.moorage.engine.change.DurableChange.AgentDrained;
import io.moorage.engine.change.DurableChange.AgentIdentified;
import io.moorage.engine.change.DurableChange.AgentMarkedGone;
import io.moorage.engine.change.DurableChange.AgentMarkedUnreachable;
import io.moorage.engine.change.DurableChange.AgentReactivated;
import io.moorage.engine.change.DurableChange.AgentReadmitted;
import io.moorage.engine.change.DurableChange.AgentTakenDown;
import io.moorage.engine.change.DurableChange.FrameworkDisconnected;
import io.moorage.engine.change.DurableChange.FrameworkSubscribed;
import io.moorage.engine.change.DurableChange.FrameworkTornDown;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.DurableChange.KillSettled;
import io.moorage.engine.change.DurableChange.MachinesBroughtUp;
import io.moorage.engine.change.DurableChange.MachinesTakenDown;
import io.moorage.engine.change.DurableChange.MaintenanceScheduled;
import io.moorage.engine.change.DurableChange.NumbersGiven;
import io.moorage.engine.change.DurableChange.OperationAcknowledged;
import io.moorage.engine.change.DurableChange.OperationFinished;
import io.moorage.engine.change.DurableChange.PluginConfigured;
import io.moorage.engine.change.DurableChange.PluginEntriesChanged;
import io.moorage.engine.change.DurableChange.PluginEntryDeleted;
import io.moorage.engine.change.DurableChange.PluginEntryPut;
import io.moorage.engine.change.DurableChange.PluginForgotten;
import io.moorage.engine.change.DurableChange.PluginPlaced;
import io.moorage.engine.change.DurableChange.PluginUnwanted;
import io.moorage.engine.change.DurableChange.PluginWanted;
import io.moorage.engine.change.DurableChange.ResourcesConverted;
import io.moorage.engine.change.DurableChange.RolePrioritySet;
import io.moorage.engine.change.DurableChange.RoleQuotaSet;
import io.moorage.engine.change.DurableChange.RoleWeightSet;
import io.moorage.engine.change.DurableChange.TokenIssued;
import io.moorage.engine.change.DurableChange.TokenRevoked;
import io.moorage.engine.change.GoneCause;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.change.PolicyExemption;
import io.moorage.engine.change.Preemption;
import io.moorage.engine.change.RentedMachine;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.change.RuleFile;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.link.volume.NamedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Durable changes at random, about things that are there and things that are not, some of them twice. One rule of the handlers
 * is kept: a plugin has one framework at a time, and a new one only after the old one is over.
 */
final class RandomDecisions {
    private final Random random;

    RandomDecisions(Random random) {
        this.random = random;
    }

    DurableChange next(Decided decided) {
        return switch (random.nextInt(34)) {
            case 0 ->
                new AgentAdmitted(
                        new AgentId("a" + decided.nextAgentNumber()),
                        decided.nextAgentNumber(),
                        "host",
                        instant(),
                        Resources.NONE,
                        Optional.of((long) decided.nextAgentNumber()),
                        Optional.of(new RentedMachine("m", "pool"))
                                .filter(machine -> decided.nextAgentNumber() % 2 == 0));
            case 1 -> new AgentMarkedUnreachable(agent(), instant());
            case 2 ->
                new AgentReadmitted(agent(), instant(), Optional.of("renamed").filter(name -> random.nextBoolean()));
            case 3, 4 -> subscribed(decided);
            case 5 -> new FrameworkDisconnected(framework(decided), instant());
            case 6 -> new FrameworkTornDown(framework(decided), instant());
            case 7 ->
                new KillIntended(
                        task(decided), chance() ? Optional.of(agent()) : Optional.empty(), grace(), preemption());
            case 8 -> new KillSettled(task(decided));
            case 9 ->
                new PluginEntriesChanged(
                        plugin(),
                        List.of("put" + random.nextInt(200), key()),
                        List.of(Blob.utf8("v" + random.nextInt()), Blob.EMPTY),
                        List.of("put" + random.nextInt(200)));
            case 10 ->
                chance()
                        ? new PluginEntryDeleted(plugin(), key())
                        : new PluginEntryPut(plugin(), key(), Blob.utf8("v" + random.nextInt()));
            case 11 -> new PluginWanted(plugin(), "1." + random.nextInt(3), "sha" + random.nextInt(3));
            case 12 -> new PluginUnwanted(plugin(), chance());
            case 13 -> new PluginForgotten(plugin());
            case 15 ->
                new ResourcesConverted(
                        agent(),
                        chance()
                                ? Resources.NONE
                                : Resources.of(1, random.nextInt(99), 0)
                                        .reserve(Reservation.dynamic(new Role("web"), Optional.empty())));
            case 14 ->
                chance()
                        ? new PluginPlaced(plugin(), chance())
                        : chance()
                                ? new PluginConfigured(plugin(), Map.of("key", key()))
                                : new DurableChange.PluginExempted(
                                        plugin(), new PolicyExemption(key(), List.of(key())));
            case 16 -> new RoleQuotaSet(role(), chance() ? Quota.NONE : quota());
            case 17 -> chance() ? new RoleWeightSet(role(), 1 + random.nextInt(3)) : volumeChange();
            case 27 ->
                new RolePrioritySet(
                        role(),
                        chance() ? Optional.of(new RolePriority(random.nextInt(9), chance())) : Optional.empty());
            case 31 ->
                chance()
                        ? new TokenIssued(token())
                        : new DurableChange.SecretSet(StoredSecret.of(
                                new SecretId(role(), "db"),
                                chance() ? List.of(secretVersion(1)) : List.of(secretVersion(4), secretVersion(3))));
            case 32 ->
                chance()
                        ? new DurableChange.SecretRemoved(
                                new SecretId(role(), "db"),
                                chance() ? Optional.of(1 + random.nextInt(9)) : Optional.empty())
                        : chance()
                                ? new TokenRevoked("t" + random.nextInt(5))
                                : chance()
                                        ? rulesChanged()
                                        : new DurableChange.SecretKeyRotated(new RotatedKey(key(), instant()));
            case 18 ->
                chance()
                        ? new AgentDeactivated(agent(), instant())
                        : chance()
                                ? new DurableChange.ClusterResourcesHeld(
                                        agent(), Resources.NONE.with("seats", Scalar.of(random.nextInt(3))))
                                : chance()
                                        ? new DurableChange.ResourceNamesReported(agent().value(), List.of("fpga"))
                                        : new DurableChange.ClusterResourceSet(
                                                "seats",
                                                Optional.of(Scalar.of(random.nextInt(3)))
                                                        .filter(any -> chance()));
            case 19 -> new AgentReactivated(agent());
            case 20 -> new AgentDrainStarted(agent(), new DrainConfig(grace(), chance()), instant());
            case 21 -> new AgentDrained(agent());
            case 22 ->
                new AgentMarkedGone(
                        agent(), instant(), List.of(GoneCause.values()).get(random.nextInt(GoneCause.values().length)));
            case 23 ->
                chance()
                        ? new AgentTakenDown(agent(), instant(), chance() ? List.of() : List.of(task(decided)))
                        : chance()
                                ? new AgentIdentified(agent(), "host" + random.nextInt(5))
                                : new DurableChange.AgentMeshChanged(
                                        agent(),
                                        Optional.of(new MeshPeer(
                                                        "10.213.0.1",
                                                        "key",
                                                        5053,
                                                        "10.0.0.1",
                                                        "",
                                                        "",
                                                        random.nextInt(3)))
                                                .filter(any -> chance()));
            case 24 -> new MaintenanceScheduled(schedule());
            case 25 -> new MachinesTakenDown(List.of(machine(), machine()));
            case 26 -> new MachinesBroughtUp(List.of(machine()));
            case 28, 29 ->
                new OperationFinished(
                        framework(decided),
                        new OperationStatus(
                                new OperationId("o" + random.nextInt(4)),
                                OperationState.OPERATION_FINISHED,
                                "",
                                Resources.of(1, 0, 0),
                                Optional.of(agent()),
                                Optional.of(new StatusUuid("u" + random.nextInt(9)))),
                        instant());
            case 30 -> new OperationAcknowledged(framework(decided), new OperationId("o" + random.nextInt(4)));
            default -> new NumbersGiven(random.nextInt(40), random.nextInt(40));
        };
    }

    private IssuedToken token() {
        var at = instant();
        return new IssuedToken(
                "t" + random.nextInt(5), "p", List.of(role()), chance(), at, at.plusSeconds(1 + random.nextInt(20)));
    }

    private MaintenanceSchedule schedule() {
        return chance()
                ? MaintenanceSchedule.NONE
                : new MaintenanceSchedule(List.of(
                        new MaintenanceWindow(
                                List.of(MachineId.named("host0"), MachineId.named("host1")),
                                new Unavailability(instant(), grace())),
                        new MaintenanceWindow(
                                List.of(MachineId.named("host2")), new Unavailability(instant(), grace()))));
    }

    private MachineId machine() {
        return MachineId.named("host" + random.nextInt(4));
    }

    private FrameworkSubscribed subscribed(Decided decided) {
        Optional<PluginId> plugin = random.nextInt(4) > 0 ? Optional.of(plugin()) : Optional.empty();
        var id = plugin.flatMap(known -> decided.plugin(known).frameworkId())
                .orElseGet(() -> new FrameworkId("f" + decided.nextFrameworkNumber()));
        return new FrameworkSubscribed(id, info(), plugin);
    }

    private FrameworkInfo info() {
        return new FrameworkInfo(
                "name" + random.nextInt(9),
                "",
                List.of(Role.DEFAULT),
                Duration.ofMillis(random.nextInt(9999)),
                chance() ? Set.of(FrameworkCapability.PARTITION_AWARE) : Set.of(),
                "",
                "");
    }

    private FrameworkId framework(Decided decided) {
        var known =
                decided.frameworks().values().stream().map(DecidedFramework::id).toList();
        return known.isEmpty() || random.nextInt(8) == 0
                ? new FrameworkId("unknown")
                : known.get(random.nextInt(known.size()));
    }

    private TaskKey task(Decided decided) {
        return new TaskKey(framework(decided), new TaskId("t" + random.nextInt(4)));
    }

    private AgentId agent() {
        return new AgentId("a" + random.nextInt(15));
    }

    private PluginId plugin() {
        return new PluginId("p" + random.nextInt(3));
    }

    private Role role() {
        return new Role("r" + random.nextInt(3));
    }

    private Quota quota() {
        return new Quota(
                new TreeMap<>(Map.of("cpus", new Scalar(random.nextInt(9)))),
                new TreeMap<>(Map.of("mem", new Scalar(random.nextInt(9)))));
    }

    private String key() {
        return "k" + random.nextInt(6);
    }

    private Optional<Preemption> preemption() {
        return chance() ? Optional.of(new Preemption(role(), "why")) : Optional.empty();
    }

    private Optional<Duration> grace() {
        return chance() ? Optional.of(Duration.ofMillis(random.nextInt(9000))) : Optional.empty();
    }

    private Instant instant() {
        return Instant.ofEpochSecond(1_700_000_000L + random.nextInt(1_000_000), random.nextInt(1_000_000_000));
    }

    private boolean chance() {
        return random.nextBoolean();
    }

    private DurableChange rulesChanged() {
        var policy = new LaunchPolicy(
                Map.of(role(), LaunchRules.RESTRICTED),
                Optional.empty(),
                chance(),
                List.of(new IdPrefix("/a", role())),
                Map.of(),
                Optional.empty(),
                List.of());
        return new DurableChange.RulesChanged(new ClusterRules(
                1 + random.nextInt(9),
                Map.of("acls", new RuleFile(Blob.utf8(key()), "applied", "ann", instant())),
                Optional.of(policy)));
    }

    private DurableChange volumeChange() {
        var id = "%032d".formatted(random.nextInt(3));
        var volume = NamedVolume.create(id, role(), id, instant(), 64, VolumeSettings.DEFAULT)
                .edit()
                .holder(Optional.of(agent()))
                .destroyedAt(Optional.of(instant()).filter(at -> chance()))
                .build();
        return random.nextInt(4) == 0 ? new DurableChange.VolumeForgotten(id) : new DurableChange.VolumeSet(volume);
    }

    private StoredSecret.Version secretVersion(int number) {
        return new StoredSecret.Version(number, "key", Blob.utf8(key()), instant());
    }
}
