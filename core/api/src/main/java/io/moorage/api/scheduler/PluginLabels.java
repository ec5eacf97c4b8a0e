package io.moorage.api.scheduler;

import io.moorage.api.Experimental;

/**
 * The labels with which a scheduler plugin tells the master about its workloads and routes. Set them with {@link
 * SchedulerDescription#withLabel}. They have no effect on a framework that uses the Mesos API.
 *
 * @since 0.6
 */
@Experimental
public final class PluginLabels {
    /**
     * How a task names its workload, for task lists, history, usage and metrics.
     *
     * <ul>
     *   <li>{@code members}, the default: the name is {@code ID} or {@code ID.COMPONENT-N}.
     *   <li>{@code names}: the name is the ID.
     *   <li>{@code steps}: the name is {@code ID} or {@code ID--STEP}. A step has its ID in the variable {@code MOORAGE_WORKFLOW}.
     *   <li>{@code instances}: the task's ID is {@code PATH.instance-UUID.CONTAINER.NUMBER}, with {@code _} for each slash.
     *       Task groups belong to the plugin's last kind, and other tasks to its first.
     * </ul>
     */
    public static final String NAMING = "moorage.workloads.naming";

    /** What messages call a workload, such as {@code Cron job}. The default is the name of its kind. */
    public static final String NOUN = "moorage.workloads.noun";

    /**
     * The ID of the plugin that executes a workload's runs, as workloads named {@code ID-TAG}. A tag has eight hex digits. That plugin
     * shares the exemptions of {@link SchedulerCall.DeclareStored}. The usage of a run is charged to the workload that its
     * variable {@code MOORAGE_JOB} names, if that is not the run itself.
     */
    public static final String RUNS_IN = "moorage.workloads.runs-in";

    /**
     * If {@code true}, a workload must always have a ready task. It is down without one, also while it waits or starts, and a drain
     * announces that its tasks are replaced.
     */
    public static final String ALWAYS_ON = "moorage.workloads.always-on";

    /** The plugin's path below which proxies, DNS servers and the master read the catalog of services and their routes. */
    public static final String CATALOG = "moorage.routes.catalog";

    /**
     * The plugin's paths, separated by spaces, that its tasks call with a token of the scope {@code engine}. The audit log omits them.
     * Reading or changing checkpoints needs the right to use such plugins.
     */
    public static final String TASK_ROUTES = "moorage.routes.tasks";

    /** The plugin's path that answers requests for {@code /metrics} that ask only for JSON. */
    public static final String JSON_METRICS = "moorage.routes.json-metrics";

    private PluginLabels() {}
}
