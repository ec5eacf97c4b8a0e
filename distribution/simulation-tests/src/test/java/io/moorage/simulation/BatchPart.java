package io.moorage.simulation;

import static io.moorage.simulation.BatchWatch.BATCH;
import static io.moorage.simulation.MixedFeature.ARRAYS;
import static io.moorage.simulation.MixedFeature.BURSTS;
import static io.moorage.simulation.MixedFeature.GANGS;
import static io.moorage.simulation.MixedFeature.GPUS;
import static io.moorage.simulation.MixedFeature.POOLS;
import static io.moorage.simulation.MixedFeature.WORKFLOWS;

import io.moorage.api.AgentInfo;
import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Scalar;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.turn.Turn;
import io.moorage.link.Capabilities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An array, a gang, a workflow, a burst of short tasks, and jobs for GPUs and rented machines. Most are submitted during faults. */
final class BatchPart implements MixedPart {
    private static final String PATH = "/moorage/v1/batch";
    private static final String RETRY =
            "'retry':{'attempts':50},'unreachableTimeoutSeconds':20,'retryUnreachable':true,";
    private static final int ARRAY_SIZE = 7;
    private static final int GANG_SIZE = 2;
    private static final int GPU_COUNT = 2;
    private static final Map<String, Integer> INPUTS = Map.of("flow--build", 0, "flow--test", 1, "flow--pack", 2);

    private final MixedWorld mixed;
    private final SimCluster cluster;
    private final SimWorld world;
    private final BatchWatch array;
    private final List<Job> jobs = new ArrayList<>();
    private final Set<Job> confirmed = new HashSet<>();
    private final Map<String, String> finishedAs = new HashMap<>();
    private int round;

    /** @param round the round of faults in which the job is submitted */
    private record Job(String id, String json, int round) {}

    static Optional<MixedPart> of(MixedWorld mixed) {
        return Stream.of(ARRAYS, GANGS, WORKFLOWS, BURSTS, GPUS, POOLS).anyMatch(mixed::has)
                ? Optional.of(new BatchPart(mixed))
                : Optional.empty();
    }

    private BatchPart(MixedWorld mixed) {
        this.mixed = mixed;
        cluster = mixed.cluster;
        world = mixed.world;
        array = new BatchWatch(cluster);
        cluster.host(BATCH, new BatchSchedulerFactory());
        cluster.observe((epoch, turn) -> released(turn));
        if (mixed.has(ARRAYS)) {
            cluster.checkTasks(array::look);
            cluster.observe((epoch, turn) -> array.recordUnreachableTasks());
        }
        define(GANGS, "gang", RETRY + "'cpus':1,'gang':true,'array':" + GANG_SIZE);
        define(WORKFLOWS, "flow", RETRY + """
                'cpus':0.5,'steps':[{'name':'build','outputs':['bin']},
                 {'name':'test','after':['build'],'matrix':{'A':[1,2]},'outputs':['log']},{'name':'pack','after':['test']}]""");
        define(BURSTS, "burst", "'cpus':0.1,'array':6");
        define(
                GPUS,
                "gpu",
                RETRY + "'cpus':0.5,'array':3,'gpus':"
                        + List.of(0.25, 0.4, 0.5, 0.7).get(world.below(4)));
        define(
                POOLS,
                "rented",
                RETRY
                        + "'cpus':1,'array':2,'interruptible':true,'constraints':[['%s','IS','%s']]"
                                .formatted(MachineAttributes.POOL, PoolPart.POOL));
        if (mixed.has(GPUS)) {
            addGpuAgent();
        }
    }

    private void define(MixedFeature feature, String id, String fields) {
        if (mixed.has(feature)) {
            int seconds = feature == BURSTS ? 0 : 1 + world.below((int) mixed.round.toSeconds());
            var json = "{'id':'%s','role':'jobs','mem':32,'command':'exit 0 %d',%s}".formatted(id, seconds, fields);
            jobs.add(new Job(id, json, world.below(3)));
        }
    }

    private void addGpuAgent() {
        var resources = Resources.of(2, 1024, 1024).with(Resources.GPUS, Scalar.of(GPU_COUNT));
        var agent = cluster.addAgent(
                new AgentInfo(
                        "gpu",
                        "10.0.0.8",
                        5051,
                        resources,
                        new TreeMap<>(),
                        "sim",
                        Optional.empty(),
                        Capabilities.AGENT),
                SimHost::asCommandSays);
        cluster.checkTasks(() -> {
            var tasks =
                    agent.runningTasks().stream().map(config -> config.task()).toList();
            if (tasks.size() > 1 && DeviceWatch.check(tasks, GPU_COUNT) > 1) {
                world.reach("tasks shared a GPU");
            }
        });
    }

    @Override
    public void start() {
        if (mixed.has(ARRAYS) && array.createMixed(ARRAY_SIZE, 2 * (int) mixed.round.toSeconds()) != 201) {
            throw world.broken("The array was not created.");
        }
    }

    @Override
    public void change() {
        for (var job : jobs) {
            if (job.round() == round) {
                Http.attempt(cluster, BATCH, "POST", PATH, job.json(), () -> confirmed.add(job));
            }
        }
        round++;
    }

    private void released(Turn turn) {
        int members = 0;
        for (var change : turn.changes()) {
            if (change instanceof LiveChange.TasksLaunched launched) {
                for (var task : launched.tasks()) {
                    members += task.name().equals("gang") ? 1 : 0;
                    int inputs =
                            task.files().map(files -> files.inputs().size()).orElse(0);
                    if (inputs != INPUTS.getOrDefault(task.name(), 0)) {
                        throw world.broken("Task '%s' is launched with %d inputs."
                                .formatted(task.taskId().value(), inputs));
                    }
                }
            } else if (change instanceof LiveChange.TaskUpdated updated
                    && updated.latest() == TaskState.TASK_FINISHED) {
                finished(updated.task().taskId().value());
            }
        }
        if (members != 0 && members != GANG_SIZE) {
            throw world.broken("One decision launched %d of a gang's %d members.".formatted(members, GANG_SIZE));
        }
    }

    /** The burst has no retries. An ID has the form JOB.TAG.INDEX.LAUNCH. */
    private void finished(String id) {
        if (id.startsWith("burst.")) {
            var first = finishedAs.computeIfAbsent(id.substring(0, id.lastIndexOf('.')), index -> id);
            if (!first.equals(id)) {
                throw world.broken("I1: one index finished as '%s' and as '%s'.".formatted(first, id));
            }
        }
    }

    @Override
    public void verify() {
        for (var job : jobs) {
            if (Http.require(cluster, BATCH, "GET", PATH + "/" + job.id(), "", 200, 404)
                            .status()
                    == 404) {
                if (confirmed.contains(job)) {
                    throw world.broken("I3: the confirmed job '%s' was lost.".formatted(job.id()));
                }
                Http.requireApplied(cluster, BATCH, "POST", PATH, job.json(), 201, 409);
            }
        }
        for (var job : jobs) {
            // A task of the burst fails if nobody saw its exit.
            var ends = job.id().equals("burst") ? List.of("succeeded", "failed") : List.of("succeeded");
            boolean rented = job.id().equals("rented");
            mixed.await(
                    "job '%s' has %s".formatted(job.id(), ends),
                    () -> ends.contains(state(job)) || (rented && isPoolTaken(cluster)));
            if (rented && isPoolTaken(cluster)) {
                Http.require(cluster, BATCH, "DELETE", PATH + "/" + job.id(), "", 200, 404);
            }
        }
        if (mixed.has(ARRAYS)) {
            mixed.await("the array has ended", array::ended);
            array.checkMixed(ARRAY_SIZE);
        }
    }

    /**
     * Returns whether the pool is at its maximum, and other frameworks have left no CPU for the job on any machine. It reads the
     * hosts, so that resources that the master has leaked cannot excuse the job.
     */
    static boolean isPoolTaken(SimCluster cluster) {
        return cluster.agents().stream()
                        .filter(agent -> agent.name().startsWith(PoolPart.POOL))
                        .filter(agent -> agent.runningTasks().stream()
                                .noneMatch(config -> config.task().name().equals("rented")))
                        .filter(agent -> agent.usedResources().thousandths(Resources.CPUS)
                                > agent.info().resources().thousandths(Resources.CPUS) - 1000)
                        .count()
                >= PoolPart.MACHINES_MAX;
    }

    private String state(Job job) {
        var body = Http.require(cluster, BATCH, "GET", PATH + "/" + job.id(), "", 200)
                .body()
                .toUtf8();
        world.trace("operator: reads %s", body);
        return CronWatch.json(body).path("state").asText();
    }
}
