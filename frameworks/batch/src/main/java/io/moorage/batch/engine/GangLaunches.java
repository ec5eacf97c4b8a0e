package io.moorage.batch.engine;

import io.moorage.api.HealthCheck;
import io.moorage.api.Offer;
import io.moorage.api.TaskInfo;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobLimits;
import io.moorage.batch.model.JobWriter;
import io.moorage.workload.Turn;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.gang.Assignment;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.gang.GangLauncher;
import io.moorage.workload.gang.GangPlacer;
import io.moorage.workload.gang.Member;
import io.moorage.workload.offer.TaskSize;
import io.moorage.workload.spec.HomeRegion;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The gang jobs that are ready to start. */
final class GangLaunches implements GangLauncher {
    private final BatchState state;
    private final GangPlacer placer = new GangPlacer(this);
    private final Set<Job> ready = new LinkedHashSet<>();
    private long launchedChars;

    GangLaunches(BatchState state, DemandReporter demands, HomeRegion home) {
        this.state = state;
        placer.reportTo(demands);
        placer.keepInOneRegion(home);
    }

    /** Estimates the size of the task descriptions of all members. */
    static long chars(JobDefinition gang) {
        var json = JobWriter.write(gang);
        return json.path("tasks").toString().length()
                + (long) json.without("tasks").toString().length() * gang.tasks();
    }

    GangPlacer placer() {
        return placer;
    }

    boolean isEmpty() {
        return ready.isEmpty();
    }

    /** Sets whether a gang waits for offers. */
    void set(Turn turn, Job job, boolean wanted) {
        if (wanted && ready.add(job)) {
            placer.submit(turn, gang(job), demand -> JobDemand.withDetails(job, demand));
            placer.evicted(turn, job.id(), job.definition().claim().revocable() ? job.evictions() : 0);
        } else if (!wanted && ready.remove(job)) {
            placer.cancel(turn, job.id());
        }
    }

    /** Launches the gangs that fit, and returns the other offers. */
    List<Offer> offered(Turn turn, List<Offer> offers, Predicate<Gang> eligible) {
        launchedChars = 0;
        return placer.offered(turn, offers, eligible);
    }

    private static Gang gang(Job job) {
        var spec = job.definition().spec().withRevocable(job.prefersRevocable(0));
        var members = IntStream.range(0, job.tasks())
                .mapToObj(rank -> new Member(
                        "rank", rank, spec, job.definition().options().hostPorts()))
                .toList();
        return new Gang(job.id(), job.definition().priority(), members, Map.of());
    }

    @Override
    public boolean hasRoom() {
        return launchedChars <= JobLimits.GANG_CHARS_MAX && state.liveCount() < state.liveMax();
    }

    @Override
    public List<TaskInfo> launch(Turn turn, Gang gang, List<Assignment> members) {
        var job = state.job(gang.id()).orElseThrow();
        ready.remove(job);
        var launches = new Launches(state, turn);
        var gangVariables = new GangVariables(job.definition());
        var tasks = new ArrayList<TaskInfo>();
        boolean revocable = gang.members().getFirst().spec().claim().revocable();
        for (var member : members) {
            var checks = new ArrayList<HealthCheck>();
            var task =
                    launches.launch(job, member.rank(), revocable, member.agentId(), member.location(), variables -> {
                        variables.putAll(gangVariables.of(member, members));
                        var builder = member.task(variables);
                        checks.addAll(JobPorts.prepare(job, member, builder));
                        return builder;
                    });
            tasks.add(
                    checks.isEmpty()
                            ? task
                            : task.toBuilder().healthChecks(checks).build());
            state.ports().launched(job, member, tasks.getLast());
        }
        launchedChars += tasks.stream().mapToLong(TaskSize::of).sum();
        return tasks;
    }
}
