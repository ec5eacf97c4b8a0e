package io.moorage.benchmarks.offers;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.Epoch;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.Offer;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferId;
import io.moorage.api.OfferTerms;
import io.moorage.api.PluginId;
import io.moorage.api.Quota;
import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.api.Value.Ranges;
import io.moorage.api.Value.Scalar;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.explain.Question;
import io.moorage.engine.explain.Question.Subject.OfFramework;
import io.moorage.engine.offer.Allocators;
import io.moorage.engine.registry.AppendResult;
import io.moorage.engine.state.Decided;
import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Released;
import io.moorage.link.ToMaster;
import io.moorage.replay.cluster.DiscardingCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A leader with agents and frameworks and nothing around it: commands go in, turns come out, and every command of the registry is
 * committed at once. What is measured is the engine that a master runs.
 */
final class OfferBench {
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final OfferConstraints.Selector RACK = new OfferConstraints.Attribute("rack");
    private static final int RACKS = 40;
    static final EngineConfig CONFIG = new EngineConfig(Duration.ofSeconds(75), Duration.ofDays(10_000));
    static final Role OWNER = new Role("owner");
    private static final Epoch EPOCH = new Epoch(new ClusterId("00000000-1111-2222-3333-444444444444"), 1);

    private final Leadership leadership;
    private final Map<PluginId, FrameworkId> frameworks = new LinkedHashMap<>();
    private final List<Effect.SendOffers> offers = new ArrayList<>();
    private Instant now = BEGIN;
    private long commands;
    private boolean inFlight;
    private long sessions;
    private boolean constraints;

    OfferBench() {
        this(Allocators.bundled(new DrfAllocator()));
    }

    OfferBench(Allocators allocators) {
        this(allocators, CONFIG);
    }

    OfferBench(Allocators allocators, EngineConfig config) {
        leadership = new Leadership(
                EPOCH,
                Decided.EMPTY,
                config,
                allocators,
                new DiscardingCodec(),
                command -> inFlight = true,
                () -> true,
                this::released);
        leadership.begin(now);
        commit();
    }

    private void released(Released released) {
        for (var effect : released.turn().effects()) {
            switch (effect) {
                case Effect.SendOffers made -> offers.add(made);
                case Effect.SendToFramework told -> {
                    if (told.event() instanceof SchedulerEvent.Subscribed subscribed) {
                        frameworks.put(new PluginId("p" + told.incarnation().startNumber()), subscribed.frameworkId());
                    }
                }
                default -> {}
            }
        }
    }

    private void commit() {
        while (inFlight) {
            inFlight = false;
            leadership.appended(new AppendResult.Committed(++commands));
        }
    }

    private void submit(Command command) {
        leadership.submit(command, now);
        commit();
    }

    /** From now on agents are in racks, and each framework wants none of one of them. */
    OfferBench withConstraints() {
        constraints = true;
        return this;
    }

    private Map<Role, OfferTerms> terms(int number, Role role) {
        var others = new OfferConstraints.TextNotEquals(rack(number));
        return constraints
                ? Map.of(
                        role,
                        OfferTerms.NONE.with(OfferConstraints.all(
                                new OfferConstraints.Constraint(RACK, others),
                                new OfferConstraints.Constraint(RACK, new OfferConstraints.TextMatches("rack-\\d+")))))
                : Map.of();
    }

    private static String rack(int number) {
        return "rack-" + number % RACKS;
    }

    void subscribe(int number) {
        subscribe(number, Role.DEFAULT);
    }

    void subscribe(int number, Role role) {
        var info = new FrameworkInfo(
                "framework" + number,
                "",
                List.of(role),
                Duration.ofDays(1),
                Set.of(FrameworkCapability.PARTITION_AWARE),
                "",
                "",
                terms(number, role),
                Optional.empty(),
                FrameworkProfile.NONE);
        submit(new Command.SubscribePlugin(new PluginId("p" + number), new Incarnation(EPOCH, number), info));
    }

    /** What so many agents have. */
    static SortedMap<String, Scalar> agents(int count) {
        return new TreeMap<>(Map.of(
                Resources.CPUS,
                Scalar.of(24.0 * count),
                Resources.MEM,
                Scalar.of(4096.0 * count),
                Resources.DISK,
                Scalar.of(4096.0 * count)));
    }

    /** As in Mesos' workloads: 24 cpus, and with {@code busy} a task on 16 of them with 16 ranges of ports. */
    void register(int number, boolean busy) {
        register(number, Resources.of(24, 4096, 4096).with(Resources.PORTS, Ranges.of(31_000, 32_000)), busy);
    }

    /** The same amounts, half of them reserved. */
    void registerReserved(int number) {
        var half = Resources.of(12, 2048, 2048);
        register(
                number,
                half.plus(half.reserve(Reservation.fixed(OWNER))).with(Resources.PORTS, Ranges.of(31_000, 32_000)),
                false);
    }

    void register(int number, Resources resources, boolean busy) {
        var attributes = new TreeMap<String, Value>();
        if (constraints) {
            attributes.put("rack", new Value.Text(rack(number)));
        }
        var info = new AgentInfo("host" + number, "10.0.0.1", 5051, resources, attributes, "bench");
        ++sessions;
        for (var named : List.of(Optional.<AgentId>empty(), Optional.of(agentId(number)))) {
            submit(new Command.RegisterAgent(
                    sessions,
                    new ToMaster.Register(
                            named,
                            Optional.empty(),
                            "boot",
                            info,
                            1,
                            Resources.NONE,
                            Optional.empty(),
                            busy ? List.of(task(number)) : List.of(),
                            List.of(),
                            Optional.empty()),
                    Optional.empty()));
        }
    }

    private static AgentId agentId(int number) {
        return new AgentId(EPOCH.clusterId().value() + "-A" + number);
    }

    private ToMaster.ReportedTask task(int number) {
        var owners = List.copyOf(frameworks.values());
        var ports = IntStream.range(0, 16)
                .mapToObj(i -> new Ranges.Range(31_000 + 20L * i, 31_009 + 20L * i))
                .toList();
        var info = new TaskInfo(
                new TaskId("task" + number),
                "task",
                agentId(number),
                Resources.of(16, 2014, 1024).with(Resources.PORTS, new Ranges(ports)),
                CommandInfo.shell("run", Map.of()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
        return new ToMaster.ReportedTask(
                owners.get(number % owners.size()),
                info,
                TaskState.TASK_RUNNING,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    void setQuotas(Map<Role, Quota> quotas) {
        submit(new Command.SetQuotas(new Ticket(1), quotas, true));
    }

    /** What a cycle offered to the framework of each number. */
    Map<Integer, List<Offer>> offered() {
        var byId = numbers();
        var offered = new HashMap<Integer, List<Offer>>();
        offers.forEach(made -> offered.put(
                Objects.requireNonNull(byId.get(made.frameworkId())),
                made.offers().render().offers()));
        return offered;
    }

    /** The resources of each framework's tasks according to the engine, by framework number. */
    Map<Integer, Resources> allocated() {
        var numbers = numbers();
        var allocated = new HashMap<Integer, Resources>();
        for (var agent : leadership.released().agents()) {
            for (var task : agent.tasks().values()) {
                int number = Objects.requireNonNull(numbers.get(task.key().frameworkId()));
                allocated.merge(number, task.info().resources(), Resources::plus);
            }
        }
        return allocated;
    }

    private Map<FrameworkId, Integer> numbers() {
        var numbers = new HashMap<FrameworkId, Integer>();
        frameworks.forEach(
                (plugin, id) -> numbers.put(id, Integer.parseInt(plugin.value().substring(1))));
        return numbers;
    }

    /** One batch of a framework. */
    void call(int number, List<SchedulerCall> calls) {
        submit(new Command.PluginBatch(new PluginId("p" + number), new Incarnation(EPOCH, number), new Batch(calls)));
    }

    /** A framework that wants nothing; in the next cycle every agent is due, as if all had changed. */
    void idle(int number) {
        subscribe(number);
        call(number, List.of(new SchedulerCall.Suppress(Set.of())));
    }

    /** Why the framework of that number is not offered more. */
    void explain(int number) {
        var id = Objects.requireNonNull(frameworks.get(new PluginId("p" + number)));
        submit(new Command.Explain(
                new Ticket(1), new Question(new OfFramework(id, Optional.empty()), Optional.empty(), Resources.NONE)));
    }

    /** One cycle, whose offers are then outstanding. */
    void cycle() {
        offers.clear();
        leadership.makeOffers(now);
        commit();
    }

    /** An allocator elsewhere answers that it offers nothing. */
    void planNothing(long snapshot) {
        submit(new Command.PlanMade(snapshot, new Command.PlanAnswer.Planned(List.of())));
    }

    /** What a cycle's offers are to their frameworks. */
    Map<FrameworkId, List<OfferId>> render() {
        var rendered = new HashMap<FrameworkId, List<OfferId>>();
        for (var made : offers) {
            rendered.put(
                    made.frameworkId(),
                    made.offers().render().offers().stream()
                            .map(offer -> offer.id())
                            .toList());
        }
        return rendered;
    }

    void decline(Map<FrameworkId, List<OfferId>> made, Duration refuse) {
        frameworks.forEach((plugin, id) -> {
            var own = made.get(id);
            if (own != null) {
                long number = Long.parseLong(plugin.value().substring(1));
                submit(new Command.PluginBatch(
                        plugin,
                        new Incarnation(EPOCH, number),
                        Batch.of(new SchedulerCall.Decline(own, new Filters(refuse)))));
            }
        });
    }

    /** Returns how many demands the last pass of the planner has judged. */
    int remedies() {
        return leadership.sharing().remedies().size();
    }

    Instant now() {
        return now;
    }

    void pass(Duration duration) {
        now = now.plus(duration);
        leadership.passTime(now);
        commit();
    }
}
