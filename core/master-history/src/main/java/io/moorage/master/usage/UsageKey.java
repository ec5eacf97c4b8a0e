package io.moorage.master.usage;

import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.PluginTraits;
import io.moorage.link.RunningExecutor;
import io.moorage.link.WorkloadName;
import io.moorage.link.volume.NamedVolume;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The account that a task is charged to.
 *
 * @param kind the ID of the scheduler plugin, or {@code mesos} for an external framework
 * @param part separates the tasks of a workload that differ in size; see {@link WorkloadName}
 */
public record UsageKey(UsageOwner owner, String kind, String workload, String part) {
    static final String OTHERS = "(other)";

    private static final Pattern RUN = Pattern.compile(".+-[0-9a-f]{8}");

    public static UsageKey of(ClusterState state, FrameworkId framework, Role role, TaskInfo task) {
        return named(state, framework, role, traits -> WorkloadName.of(traits, task));
    }

    /**
     * Returns the account for a live task's usage. A run that names its schedule is charged to that schedule, because an account for
     * each run would hide their sum; see {@link io.moorage.api.scheduler.PluginLabels#RUNS_IN}.
     */
    public static UsageKey charged(ClusterState state, FrameworkId framework, Role role, TaskInfo task) {
        var own = of(state, framework, role, task);
        var schedule = task.command().environment().getOrDefault("MOORAGE_JOB", own.workload);
        if (schedule.equals(own.workload) || !RUN.matcher(own.workload).matches()) {
            return own;
        }
        return state.decided().frameworks().values().stream()
                .filter(other -> other.traits().runsIn().equals(Optional.of(own.kind)))
                .flatMap(other -> other.plugin().stream())
                .findFirst()
                .map(plugin -> new UsageKey(own.owner, plugin.value(), WorkloadName.shortened(schedule), ""))
                .orElse(own);
    }

    /** Returns the account of an executor's own resources. */
    public static UsageKey of(ClusterState state, RunningExecutor executor) {
        return named(
                state, executor.frameworkId(), executor.role(), traits -> WorkloadName.of(traits, executor.info()));
    }

    /** Returns the account of a named volume, which has the kind {@code volume}. */
    public static UsageKey of(NamedVolume volume) {
        var owner = new UsageOwner(volume.role().value(), "", List.of(volume.role()));
        return new UsageKey(owner, "volume", volume.name(), "");
    }

    private static UsageKey named(
            ClusterState state, FrameworkId id, Role role, Function<PluginTraits, WorkloadName> naming) {
        var framework = state.decided().frameworks().get(id);
        if (framework == null) {
            return others(new UsageOwner(role.value(), "", List.of()));
        }
        var kind = framework.plugin().map(PluginId::value).orElse("mesos");
        var name = naming.apply(framework.traits());
        var workload = framework.plugin().isPresent()
                ? name.id()
                : WorkloadName.shortened(framework.info().name()) + "/" + name.id();
        return new UsageKey(UsageOwner.of(framework, role), kind, workload, name.part());
    }

    /** Returns the account for the sum of an owner's workloads that are not listed by name. */
    public static UsageKey others(UsageOwner owner) {
        return new UsageKey(owner, "", OTHERS, "");
    }

    /** Returns the workflow of a step named {@code WORKFLOW--STEP}, and any other name unchanged. */
    public static String workflowOf(String workload) {
        int end = workload.indexOf("--");
        return end < 0 ? workload : workload.substring(0, end);
    }
}
