package io.moorage.pools;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.api.machine.Shortage;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The plugin on a simulated master, with a cloud and a survey that the test controls. */
final class PoolHost {
    static final String PATH = "/moorage/v1/workloads/pool";
    static final String SMALL = "{'name': 'small', 'resources': {'cpus': 1, 'mem': 1024}, 'pricePerHour': 0.5}";
    static final String LARGE = "{'name': 'large', 'resources': {'cpus': 4, 'mem': 4096}, 'pricePerHour': 1.6}";

    /** The ID with which the plugin is started next. */
    ClusterId cluster = new ClusterId("11111111-2222-4333-8444-555555555555");

    final SchedulerHost host = new SchedulerHost(
            new SchedulerFactory() {
                private final SchedulerFactory pools = new PoolsSchedulerFactory();

                @Override
                public SchedulerDescription describe() {
                    return pools.describe();
                }

                @Override
                public Scheduler create(Start start) {
                    var incarnation = new Incarnation(
                            new Epoch(cluster, 1), start.incarnation().startNumber());
                    return pools.create(
                            new Start(incarnation, start.state(), start.now(), start.entropy(), start.config()));
                }
            },
            1);

    /** The provider's machines. Their IDs start with that of their pool. */
    final Map<String, Machine.State> cloud = new LinkedHashMap<>();

    final Map<String, RentedAgent> agents = new LinkedHashMap<>();
    final List<ProviderCall.CreateMachine> creates = new ArrayList<>();
    final List<String> deletes = new ArrayList<>();
    Function<IoCall.CallProvider, Optional<ProviderException.Kind>> fault = call -> Optional.empty();
    Predicate<IoCall.CallProvider> hangs = call -> false;
    boolean complete = true;
    boolean gang;
    Map<String, Resources> overhead = Map.of();
    int waiting;
    String reason = "";
    double cpus = 1;
    Instant since = host.now();

    PoolHost() {
        host.capacity()
                .respondWith(templates ->
                        new CapacitySurvey(complete, shortages(templates), List.copyOf(agents.values()), overhead));
    }

    private List<Shortage> shortages(List<MachineTemplate> templates) {
        var tasks = new Shortage.Tasks(
                Resources.of(cpus, 128, 0),
                waiting,
                1000,
                templates.stream().map(MachineTemplate::id).toList());
        var options = List.of(new Shortage.Option(List.of(tasks)));
        return waiting == 0
                ? List.of()
                : List.of(new Shortage(
                        new FrameworkId("f"), "job", Role.DEFAULT, since, Optional.empty(), gang, options));
    }

    Response submit(String id, String types, String fields) {
        return host.request(
                "POST", PATH, "{'id': '%s', 'provider': 'fake', 'types': [%s], %s}".formatted(id, types, fields));
    }

    /** Starts pool {@code p} with the small type. */
    void start(String fields) {
        var response = submit("p", SMALL, fields);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        run(2);
    }

    /** Starts pool {@code p} with one busy machine, and returns the machine's ID. */
    String startWithMachine() {
        waiting = 1;
        start("'max': 3, 'idleSeconds': 60");
        waiting = 0;
        var id = creates.getFirst().machineId();
        agent(id, RentedAgent.State.ACTIVE, false);
        run(6);
        return id;
    }

    /** Continues as a cluster that was restored from a backup of this moment. */
    void restore() {
        cluster = ClusterLineage.successor(cluster, host.now());
        host.restart();
    }

    void agent(String id, RentedAgent.State state, boolean idle, String... keptBy) {
        var allocated = new RentedAgent.RoleAllocation(new Role("shop"), Resources.of(0.5, 128, 0));
        agents.put(
                id,
                new RentedAgent(
                        new AgentId(id),
                        id,
                        id.substring(0, 1),
                        state,
                        idle ? Optional.of(host.now()) : Optional.empty(),
                        List.of(keptBy),
                        idle ? List.of() : List.of(allocated)));
    }

    void failCalls(Class<? extends ProviderCall> type, ProviderException.Kind kind) {
        fault = call -> Optional.of(kind).filter(any -> type.isInstance(call.call()));
    }

    void run(int seconds) {
        for (int i = 0; i < seconds; i += 2) {
            respond();
            host.advance(Duration.ofSeconds(2));
        }
        respond();
    }

    private void respond() {
        var providers = host.io().providers();
        while (!providers.calls().stream().allMatch(hangs)) {
            var call = providers.calls().stream()
                    .filter(hangs.negate())
                    .findFirst()
                    .orElseThrow();
            if (call.call() instanceof ProviderCall.CreateMachine create) {
                assertThat(host.committed()).containsKey("machine/" + create.machineId());
                creates.add(create);
            }
            fault.apply(call)
                    .ifPresentOrElse(
                            kind -> providers.fail(call.id(), kind, "Account 1234 has a fault."),
                            () -> providers.respond(call.id(), perform(call)));
        }
    }

    private List<Machine> perform(IoCall.CallProvider call) {
        return switch (call.call()) {
            case ProviderCall.CheckSettings check -> List.of();
            case ProviderCall.CreateMachine create -> {
                cloud.putIfAbsent(create.machineId(), Machine.State.RUNNING);
                yield List.of(machine(create.machineId()));
            }
            case ProviderCall.ListMachines list ->
                cloud.keySet().stream()
                        .filter(id -> id.startsWith(call.account().pool()))
                        .map(this::machine)
                        .toList();
            case ProviderCall.DeleteMachine delete -> {
                deletes.add(delete.machineId());
                cloud.remove(delete.machineId());
                yield List.of();
            }
        };
    }

    private Machine machine(String id) {
        return new Machine(id, "i-" + id, cloud.get(id), reason);
    }

    List<Retirement> retirements() {
        return host.capacity().takeRetirements().stream()
                .map(SchedulerCall.RetireAgent::retirement)
                .distinct()
                .toList();
    }

    /** Returns and clears the last retirement of each machine. */
    Map<String, Retirement> retirementsByMachine() {
        var last = new LinkedHashMap<String, Retirement>();
        host.capacity()
                .takeRetirements()
                .forEach(call -> last.put(call.agentId().value(), call.retirement()));
        return last;
    }

    List<String> createdTypes() {
        return creates.stream().map(create -> create.type().name()).toList();
    }

    String note() {
        return host.capacity().notes().getFirst().message();
    }

    String field(String name) {
        return host.get(PATH + "/p").path(name).asText();
    }

    JsonNode machines() {
        return host.get("/moorage/v1/pools/machines").path("machines");
    }
}
