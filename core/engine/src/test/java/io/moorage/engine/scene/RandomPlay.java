package io.moorage.engine.scene;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.Disk;
import io.moorage.api.DrainConfig;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.InverseOffer;
import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.MinAllocatable;
import io.moorage.api.Offer;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferId;
import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.Quota;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.ResourceOperation;
import io.moorage.api.ResourceOperation.Create;
import io.moorage.api.ResourceOperation.Destroy;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.ResourceOperation.Unreserve;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import io.moorage.api.Value.Ranges;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.SchedulerCall.AcceptInverseOffers;
import io.moorage.api.scheduler.SchedulerCall.Acknowledge;
import io.moorage.api.scheduler.SchedulerCall.AcknowledgeOperationStatus;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.DeclineInverseOffers;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerCall.ReconcileOperations;
import io.moorage.api.scheduler.SchedulerCall.Revive;
import io.moorage.api.scheduler.SchedulerCall.Suppress;
import io.moorage.engine.change.IssuedToken;
import io.moorage.engine.change.RuleFile;
import io.moorage.engine.change.SecretId;
import io.moorage.engine.change.StoredSecret;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Agents, frameworks and operators of a {@link Scene} who do anything they may do, at random. Two plays of one seed are the same. */
public final class RandomPlay {
    private static final ResourceKind REVOCABLE = new ResourceKind(List.of(), Optional.empty(), false, true);

    private final Scene scene;
    private final Random random;
    private final List<FakeAgent> agents = new ArrayList<>();
    private final List<FakeFramework> frameworks = new ArrayList<>();
    private int tasks;
    private boolean quotas;
    private boolean rules;
    private boolean slices;
    private boolean priorities;
    private boolean kinds;
    private boolean identity;
    private boolean optimists;

    public RandomPlay(Scene scene, long seed) {
        this.scene = scene;
        this.random = new Random(seed);
        for (int i = 0; i < 1 + random.nextInt(3); i++) {
            var framework = new FakeFramework(scene, "p" + i)
                    .in(random.nextBoolean() ? "*" : "eng", i == 0 ? "ops" : "eng/ops" + i)
                    .failover(Duration.ofSeconds(random.nextInt(60)));
            frameworks.add(framework.subscribe());
        }
        for (int i = 0; i < 1 + random.nextInt(4); i++) {
            agents.add(new FakeAgent(scene, "host" + i).has(resources(i)).register());
        }
    }

    /** The first agent is everybody's; of others some is reserved, and to a role and one below it, or to one nobody is in. */
    private Resources resources(int agent) {
        var all = Resources.of(4, 1024, 1024).with(Resources.PORTS, Ranges.of(31000, 31099));
        if (agent > 0) {
            all = all.plus(reserved("eng", 2));
            all = random.nextBoolean() ? all.plus(reserved("eng/ops" + random.nextInt(3), 1)) : all;
        }
        return agent == 2 ? reserved("ops", 1) : all;
    }

    private static Resources reserved(String role, int cpus) {
        return Resources.of(cpus, 256, 0).reserve(Reservation.fixed(new Role(role)));
    }

    /** Operators set quotas and weights, too. */
    public RandomPlay withQuotas() {
        quotas = true;
        return this;
    }

    /** Operators set quotas, weights and priorities. */
    public RandomPlay withPriorities() {
        priorities = true;
        return withQuotas();
    }

    public List<FakeAgent> agents() {
        return agents;
    }

    public List<FakeFramework> frameworks() {
        return frameworks;
    }

    /** Agents differ and change, and frameworks say anew of which of them they want offers. */
    public RandomPlay withRules() {
        rules = true;
        return this;
    }

    /** Frameworks want offers of a size, and now and then of another. */
    public RandomPlay withSlices() {
        slices = true;
        return this;
    }

    /** Agents have what may be taken back, frameworks make volumes that are shared, and know of these or not. */
    public RandomPlay withKinds() {
        kinds = true;
        return this;
    }

    /** Two more frameworks are of one role, and all share their offers, or now and then do not. */
    public RandomPlay withOptimists() {
        optimists = true;
        for (int i = 0; i < 2; i++) {
            frameworks.add(new FakeFramework(scene, "optimist" + i)
                    .in("eng")
                    .on(OfferTerms.NONE.with(OfferTerms.Holding.OPTIMISTIC))
                    .subscribe());
        }
        return this;
    }

    /** Agents may show certificates, and operators issue and revoke tokens. */
    public RandomPlay withIdentity() {
        identity = true;
        return this;
    }

    /** One thing that an agent, a framework, an operator or time may do. */
    public void step() {
        var agent = agents.get(random.nextInt(agents.size()));
        var framework = frameworks.get(random.nextInt(frameworks.size()));
        if (quotas && random.nextInt(8) == 0) {
            decide();
            return;
        }
        if (slices && random.nextInt(8) == 0) {
            wantSlices(framework);
            return;
        }
        if (rules && random.nextInt(5) == 0) {
            change(framework, agent);
            return;
        }
        if (kinds && random.nextInt(6) == 0) {
            changeKinds(framework, agent);
            return;
        }
        if (optimists && random.nextInt(8) == 0) {
            share(framework);
            return;
        }
        if (identity && random.nextInt(12) == 0) {
            identify(agent);
            return;
        }
        switch (random.nextInt(30)) {
            case 26 -> convert(agent);
            case 27, 28, 29 -> rarely(() -> maintain(agent));
            case 23 ->
                scene.submit(new Command.DrainAgent(
                        new Ticket(6), agent.id(), new DrainConfig(Optional.empty(), random.nextInt(4) == 0)));
            case 24 -> scene.submit(new Command.ReactivateAgent(new Ticket(5), agent.id()));
            case 25 -> rarely(() -> rarely(() -> scene.submit(new Command.MarkAgentGone(new Ticket(7), agent.id()))));
            case 21 -> scene.submit(new Command.DeactivateAgent(new Ticket(4), agent.id()));
            case 22 -> scene.submit(new Command.ReactivateAgent(new Ticket(5), agent.id()));
            case 0 -> agent.closeLink();
            case 1, 2 -> agent.register();
            case 3 -> agent.losesTasks().register();
            case 4 -> scene.advance(Duration.ofMillis(random.nextInt(2_000)));
            case 5 -> scene.advance(Duration.ofSeconds(random.nextInt(100)));
            case 6 -> subscribeOrStop(framework);
            case 7 -> rarely(() -> scene.submit(new Command.TearDownFramework(new Ticket(1), framework.id())));
            case 8 -> rarely(scene::takeOver);
            case 9, 10, 11 -> update(agent);
            case 12 -> wanted(framework);
            default -> {
                if (framework.connected()) {
                    call(framework, agent);
                }
            }
        }
    }

    private void identify(FakeAgent agent) {
        var id = "token" + random.nextInt(5);
        switch (random.nextInt(3)) {
            case 0 -> agent.shows(agent.hostname()).register();
            case 1 -> {
                scene.submit(new Command.RevokeToken(new Ticket(12), id));
                var acls = new RuleFile(Blob.utf8(id), "applied", "ann", scene.now());
                scene.submit(new Command.ChangeRules(
                        new Ticket(12), Map.of("acls", acls), Optional.empty(), Optional.empty()));
                scene.submit(new Command.RemoveSecret(new Ticket(12), new SecretId(Role.DEFAULT, id)));
                scene.submit(new Command.RotateSecretKey(new Ticket(12), "key"));
            }
            default -> {
                var end = scene.now().plusSeconds(1 + random.nextInt(100));
                var token = new IssuedToken(id, "ann", List.of(), random.nextBoolean(), scene.now(), end);
                scene.submit(new Command.IssueToken(new Ticket(13), token));
                var personal = new IssuedToken("sso-" + id, "sso:ann", List.of(), false, scene.now(), end);
                scene.submit(new Command.IssueToken(new Ticket(13), personal, Optional.of(id)));
                var secret = new StoredSecret(new SecretId(Role.DEFAULT, id), "key", Blob.utf8(id), end);
                scene.submit(new Command.SetSecret(new Ticket(13), secret, Optional.empty()));
            }
        }
    }

    private void maintain(FakeAgent agent) {
        var machine = MachineId.named(agent.hostname());
        var other = MachineId.named(agents.getFirst().hostname());
        switch (random.nextInt(4)) {
            case 0 ->
                scene.submit(new Command.UpdateMaintenanceSchedule(
                        new Ticket(8),
                        new MaintenanceSchedule(Stream.of(machine, other)
                                .distinct()
                                .map(named -> new MaintenanceWindow(
                                        List.of(named), new Unavailability(scene.now(), Optional.empty())))
                                .toList())));
            case 1, 2 -> scene.submit(new Command.StartMaintenance(new Ticket(9), List.of(machine)));
            default -> scene.submit(new Command.StopMaintenance(new Ticket(10), List.of(machine)));
        }
    }

    private void wanted(FakeFramework framework) {
        var plugin = framework.pluginId();
        switch (random.nextInt(8)) {
            case 0 -> scene.submit(new Command.RemovePlugin(plugin, random.nextBoolean()));
            case 1, 2 -> scene.submit(new Command.ForgetPlugin(plugin));
            case 3 -> scene.submit(new Command.PlacePlugin(plugin, random.nextBoolean(), Map.of()));
            default -> scene.submit(new Command.InstallPlugin(plugin, "1", "sha" + random.nextInt(2)));
        }
    }

    private void decide() {
        var roles = List.of("eng", "eng/ops1", "eng/ops2", "ops", "nobody/in", "nobody");
        var role = new Role(roles.get(random.nextInt(roles.size())));
        if (priorities && random.nextInt(2) == 0) {
            var priority = random.nextInt(4) == 0
                    ? Optional.<RolePriority>empty()
                    : Optional.of(new RolePriority(random.nextInt(3) - 1, random.nextInt(3) > 0));
            scene.submit(new Command.SetPriorities(new Ticket(11), Map.of(role, priority)));
        } else if (random.nextInt(3) == 0) {
            scene.submit(new Command.SetWeights(new Ticket(2), Map.of(role, 1 + random.nextInt(8) / 4.0)));
        } else {
            scene.submit(new Command.SetQuotas(new Ticket(3), Map.of(role, quota()), random.nextInt(5) > 0));
        }
    }

    private void change(FakeFramework framework, FakeAgent agent) {
        if (random.nextInt(3) == 0) {
            var rack = random.nextInt(4) == 0 ? Scalar.of(1) : new Value.Text("r" + random.nextInt(3));
            agent.like("rack", rack).in(random.nextInt(3) == 0 ? "us/a" : "eu/" + random.nextInt(2));
            var gpus = new Scalar(random.nextInt(2) * 1000L);
            agent.has(agent.resources().with(Resources.GPUS, gpus)).register();
            return;
        }
        framework.wanting(random.nextInt(3) == 0 ? OfferConstraints.NONE : constraints());
        var aware = List.of(FrameworkCapability.REGION_AWARE, FrameworkCapability.GPU_RESOURCES);
        framework.capableOf(aware.stream().filter(one -> random.nextBoolean()).toArray(FrameworkCapability[]::new));
        if (framework.connected() && random.nextInt(4) > 0) {
            framework.update();
        } else {
            framework.subscribe();
        }
    }

    private void changeKinds(FakeFramework framework, FakeAgent agent) {
        if (random.nextInt(4) == 0) {
            var revocable = Resource.of(Resources.CPUS, new Scalar(500L * (1 + random.nextInt(6))), REVOCABLE);
            agent.has(agent.resources().nonRevocable().with(revocable)).register();
            return;
        }
        if (framework.connected() && random.nextInt(3) == 0) {
            framework.offers().stream().findFirst().ifPresent(offer -> convert(framework, offer));
            return;
        }
        var known = List.of(
                FrameworkCapability.REVOCABLE_RESOURCES,
                FrameworkCapability.SHARED_RESOURCES,
                FrameworkCapability.RESERVATION_REFINEMENT);
        framework.capableOf(known.stream().filter(one -> random.nextInt(3) > 0).toArray(FrameworkCapability[]::new));
        if (framework.connected()) {
            framework.update();
        } else {
            framework.subscribe();
        }
    }

    private void share(FakeFramework framework) {
        var minimum = MinAllocatable.parse(random.nextBoolean() ? "cpus:2" : "");
        var terms = random.nextInt(4) == 0 ? OfferTerms.NONE : OfferTerms.NONE.with(OfferTerms.Holding.OPTIMISTIC);
        framework.on(random.nextInt(3) == 0 ? terms.with(minimum) : terms);
        if (framework.connected()) {
            framework.update();
        } else {
            framework.subscribe();
        }
    }

    private void wantSlices(FakeFramework framework) {
        var size = new TreeMap<String, Scalar>();
        size.put(Resources.CPUS, new Scalar(500L * (1 + random.nextInt(3))));
        if (random.nextBoolean()) {
            size.put(Resources.MEM, new Scalar(100_000L * (1 + random.nextInt(3))));
        }
        if (random.nextBoolean()) {
            size.put(Resources.PORTS, Scalar.of(1 + random.nextInt(40)));
        }
        var terms = random.nextInt(3) == 0
                ? OfferTerms.NONE
                : OfferTerms.NONE.with(new OfferSlice(size, 1 + random.nextInt(5)));
        var minimums = List.of("cpus:0.7", "cpus:2;mem:500|disk:1024", "", "none:1");
        var minimum = MinAllocatable.parse(minimums.get(random.nextInt(minimums.size())));
        framework.on(random.nextInt(3) == 0 ? terms.with(minimum) : terms);
        if (framework.connected()) {
            framework.update();
        } else {
            framework.subscribe();
        }
    }

    private OfferConstraints constraints() {
        var groups = new ArrayList<OfferConstraints.Group>();
        for (int i = 0; i <= random.nextInt(2); i++) {
            var constraints = new ArrayList<OfferConstraints.Constraint>();
            for (int j = 0; j <= random.nextInt(2); j++) {
                constraints.add(new OfferConstraints.Constraint(selector(), predicate()));
            }
            groups.add(new OfferConstraints.Group(constraints));
        }
        return new OfferConstraints(groups);
    }

    private OfferConstraints.Selector selector() {
        return switch (random.nextInt(5)) {
            case 0 -> new OfferConstraints.Hostname();
            case 1 -> new OfferConstraints.Region();
            case 2 -> new OfferConstraints.Zone();
            default -> new OfferConstraints.Attribute("rack");
        };
    }

    private OfferConstraints.Predicate predicate() {
        var texts = List.of("r0", "r1", "eu", "0", "host1");
        var text = texts.get(random.nextInt(texts.size()));
        return switch (random.nextInt(6)) {
            case 0 -> new OfferConstraints.Exists();
            case 1 -> new OfferConstraints.NotExists();
            case 2 -> new OfferConstraints.TextEquals(text);
            case 3 -> new OfferConstraints.TextNotEquals(text);
            case 4 -> new OfferConstraints.TextMatches(".*[01]");
            default -> new OfferConstraints.TextNotMatches("r1|host[0-2]|e.*");
        };
    }

    private Quota quota() {
        var guarantees = new TreeMap<String, Scalar>();
        var limits = new TreeMap<String, Scalar>();
        for (var resource : List.of(Resources.CPUS, Resources.MEM, "licences")) {
            long unit = resource.equals(Resources.MEM) ? 100_000 : 500;
            long guarantee = random.nextInt(3) == 0 ? unit * random.nextInt(12) : 0;
            guarantees.put(resource, new Scalar(guarantee));
            if (random.nextInt(3) == 0) {
                limits.put(resource, new Scalar(guarantee + unit * random.nextInt(12)));
            }
        }
        return random.nextInt(4) == 0 ? Quota.NONE : new Quota(guarantees, limits);
    }

    private void rarely(Runnable action) {
        if (random.nextInt(4) == 0) {
            action.run();
        }
    }

    private void subscribeOrStop(FakeFramework framework) {
        if (framework.connected() && random.nextBoolean()) {
            framework.stop();
        } else {
            framework.subscribe();
        }
    }

    private void update(FakeAgent agent) {
        var held = List.copyOf(agent.held().values());
        if (held.isEmpty()) {
            return;
        }
        var task = held.get(random.nextInt(held.size()));
        var framework = task.frameworkId();
        var taskId = task.task().taskId();
        switch (random.nextInt(5)) {
            case 0 -> agent.acceptsLaunch(framework, taskId);
            case 1 -> agent.hasShutDown(framework);
            default -> {
                var states = TaskState.values();
                var latest = task.state().terminal() ? task.state() : states[random.nextInt(states.length)];
                var uuid = agent.says(framework, taskId, latest);
                frameworks.stream()
                        .filter(known -> known.connected() && known.id().equals(framework) && random.nextBoolean())
                        .forEach(known -> known.call(new Acknowledge(taskId, agent.id(), uuid)));
            }
        }
    }

    private void answerInverseOffers(FakeFramework framework) {
        var ids = framework.inverseOffers().stream()
                .map(InverseOffer::id)
                .filter(id -> random.nextBoolean())
                .toList();
        var filters = new Filters(Duration.ofSeconds(random.nextInt(100)));
        framework.call(
                random.nextBoolean() ? new AcceptInverseOffers(ids, filters) : new DeclineInverseOffers(ids, filters));
    }

    private void call(FakeFramework framework, FakeAgent agent) {
        switch (random.nextInt(10)) {
            case 9 -> answerInverseOffers(framework);
            case 8 -> framework.offers().stream().findFirst().ifPresent(offer -> convert(framework, offer));
            case 0 -> framework.call(new Suppress(roles()));
            case 1 -> framework.call(new Revive(roles()));
            case 2 -> {
                framework.call(new Reconcile(List.of()), new ReconcileOperations(List.of()));
                framework.operationStatuses().reversed().stream()
                        .filter(status -> status.uuid().isPresent())
                        .findFirst()
                        .ifPresent(status -> framework.call(new AcknowledgeOperationStatus(
                                status.operationId(), status.uuid().orElseThrow())));
            }
            case 3 ->
                framework.call(new Kill(new TaskId("t" + random.nextInt(1 + tasks)), named(agent), Optional.empty()));
            case 4 -> framework.call(new Decline(some(framework.offers()), filters()));
            default -> framework.accept(some(framework.offers()), filters(), newTasks(agent));
        }
    }

    /** An operator does, of what is free, offered or held by a task. */
    private void convert(FakeAgent agent) {
        var live = scene.state().agent(agent.id());
        var held = live.map(known -> known.info().resources().converted().special())
                .orElse(List.of());
        var some = Resources.of(random.nextInt(3), random.nextInt(100), 64)
                .reserve(Reservation.dynamic(new Role(random.nextBoolean() ? "eng" : "ops"), Optional.empty()));
        ResourceOperation change = new Reserve(some);
        if (!held.isEmpty() && random.nextBoolean()) {
            var one = Resources.NONE.with(held.get(random.nextInt(held.size())));
            change = one.persistentVolumes().isEmpty() ? unreserve(one) : new Destroy(one);
        }
        scene.submit(new Command.ConvertResources(new Ticket(8), agent.id(), change));
    }

    /** Or makes it another's, which an offer's framework may do for its own role alone. */
    private ResourceOperation unreserve(Resources reserved) {
        var other = Reservation.dynamic(new Role(tasks % 3 == 0 ? "eng" : "ops"), Optional.of("other"));
        return tasks % 2 == 0
                ? new Unreserve(reserved)
                : new Reserve(Optional.of(reserved), reserved.unreserve().reserve(other));
    }

    /** Reserves or creates some of what is offered, or undoes what others did, and now and then what is not there. */
    private void convert(FakeFramework framework, Offer offer) {
        var held = offer.resources().converted().special();
        if (!held.isEmpty() && random.nextBoolean()) {
            var one = Resources.NONE.with(held.get(random.nextInt(held.size())));
            framework.convert(offer, one.persistentVolumes().isEmpty() ? unreserve(one) : new Destroy(one));
            return;
        }
        if (offer.role().equals(Role.DEFAULT)) {
            return;
        }
        var dynamic = Reservation.dynamic(offer.role(), Optional.empty());
        var reserved = Resources.of(random.nextInt(3), random.nextInt(100), 64).reserve(dynamic);
        var volume = new Disk(
                Optional.of(new Disk.Persistence("v" + random.nextInt(4), Optional.empty())),
                Optional.of(new Disk.Volume("data", Disk.Volume.Mode.RW)),
                Optional.empty());
        var kind = ResourceKind.reserved(dynamic).on(Optional.of(volume), kinds && random.nextInt(3) > 0);
        var created = Resources.NONE.with(Resource.of(Resources.DISK, Value.Scalar.of(64), kind));
        framework.convert(offer, new Reserve(reserved), new Create(created));
    }

    private List<OfferId> some(List<Offer> offers) {
        return offers.stream()
                .filter(offer -> random.nextInt(3) > 0)
                .limit(2)
                .map(Offer::id)
                .toList();
    }

    private TaskInfo[] newTasks(FakeAgent agent) {
        var made = new TaskInfo[random.nextInt(4)];
        for (int i = 0; i < made.length; i++) {
            long port = 31000 + random.nextInt(100);
            var wanted = wanted(agent);
            made[i] = NewTask.named("t" + tasks++)
                    .on(agent.id())
                    .with(
                            random.nextInt(3) == 0
                                    ? wanted.reserve(Reservation.fixed(new Role("eng")))
                                    : wanted.with(Resources.PORTS, Ranges.of(port, port)))
                    .build();
        }
        return made;
    }

    private Resources wanted(FakeAgent agent) {
        var plain = Resources.of(random.nextInt(30) / 10.0, random.nextInt(600), 0);
        if (!kinds) {
            return plain;
        }
        var shared = scene.state()
                .agent(agent.id())
                .map(live -> live.info().resources().shared())
                .orElse(Resources.NONE);
        var mem = Resources.of(0, random.nextInt(600), 0);
        return switch (random.nextInt(3)) {
            case 0 -> mem.with(Resource.of(Resources.CPUS, new Scalar(100L * random.nextInt(10)), REVOCABLE));
            case 1 -> plain;
            default -> plain.plus(shared);
        };
    }

    private Optional<AgentId> named(FakeAgent agent) {
        return random.nextBoolean() ? Optional.of(agent.id()) : Optional.empty();
    }

    private Filters filters() {
        return new Filters(Duration.ofMillis(random.nextInt(3) == 0 ? 0 : random.nextInt(10_000)));
    }

    private Set<Role> roles() {
        return random.nextBoolean() ? Set.of() : Set.of(new Role("eng"));
    }
}
