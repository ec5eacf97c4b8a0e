package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;

/** Paged lists for the console. They do not wait for all agents after a failover, when operators need them most. */
public final class ListApi {
    static final Parameter SEARCH = Parameter.text("q", "Words that must all occur, in any case.");
    static final Parameter STATUS = Parameter.text("status", "Statuses, separated by commas.");
    static final Parameter SORT = Parameter.text("sort", "A sort key; a leading minus reverses it.");
    static final Parameter OFFSET = Parameter.integer("offset", "How many items to skip.")
            .with("minimum", 0)
            .with("default", 0);
    static final Parameter LIMIT = Parameter.integer("limit", "The size of the page.")
            .with("minimum", 0)
            .with("maximum", 500)
            .with("default", 50);
    static final Parameter OWNER =
            Parameter.text("owner", "KIND:ID. Only this workload and its children, such as an application's parts.");
    static final Parameter[] PAGING = {SEARCH, STATUS, SORT, OFFSET, LIMIT};

    public static final Operation<Empty, Void> PAGE_WORKLOADS = Operation.get(
                    "/lists/workloads", READ, "List one page of workloads")
            .needs(DECISIONS)
            .with(PAGING)
            .with(
                    Parameter.text("kind", "Workload kinds, separated by commas."),
                    Parameter.text("role", "A role, with its sub-roles."),
                    Parameter.flag("deploying", "Whether a deployment is in progress."),
                    Parameter.text("prefix", "The start of the ID."),
                    Parameter.text("type", "Types, separated by commas."))
            .returns(schema("WorkloadPage"));

    public static final Operation<Empty, Void> PAGE_TASKS = Operation.get(
                    "/lists/tasks", READ, "List one page of tasks")
            .needs(DECISIONS)
            .with(PAGING)
            .with(
                    Parameter.text("kind", "Workload kinds, separated by commas."),
                    Parameter.text("workload", "A workload ID."),
                    Parameter.text("agent", "An agent ID."),
                    Parameter.text("framework", "A framework ID."),
                    Parameter.text("role", "A role, with its sub-roles."),
                    Parameter.text("phase", "Either active or ended."))
            .returns(schema("TaskPage"));

    public static final Operation<Empty, Void> PAGE_AGENTS = Operation.get(
                    "/lists/agents", READ, "List one page of agents")
            .needs(DECISIONS)
            .with(PAGING)
            .returns(schema("AgentPage"));

    public static final Operation<Empty, Void> PAGE_AGENT_PLUGINS = Operation.get(
                    "/lists/agent-plugins", READ, "List one page of agent-plugins")
            .needs(DECISIONS)
            .with(PAGING)
            .returns(schema("AgentPluginPage"));

    public static final Operation<Empty, Void> PAGE_FRAMEWORKS = Operation.get(
                    "/lists/frameworks", READ, "List one page of frameworks")
            .needs(DECISIONS)
            .with(PAGING)
            .with(Parameter.text("id", "A framework ID."), Parameter.text("role", "A role, with its sub-roles."))
            .returns(schema("FrameworkPage"));

    public static final Operation<Empty, Void> PAGE_ROLES = Operation.get(
                    "/lists/roles", READ, "List one page of roles")
            .needs(DECISIONS)
            .with(PAGING)
            .with(Parameter.text("role", "A role, with its sub-roles."))
            .returns(schema("RolePage"));

    public static final Operation<Empty, Void> PAGE_PROBLEMS = Operation.get(
                    "/lists/problems", READ, "List one page of problems")
            .needs(DECISIONS)
            .with(PAGING)
            .with(Parameter.text("type", "Types, separated by commas."))
            .returns(schema("ProblemPage"));

    public static final Operation<Empty, Void> PAGE_CHANGES = Operation.get(
                    "/lists/changes", READ, "List one page of changes")
            .needs(DECISIONS)
            .with(PAGING)
            .with(
                    Parameter.text("type", "Types, separated by commas."),
                    Parameter.text("agent", "An agent ID."),
                    Parameter.text("kind", "Workload kinds, separated by commas."),
                    Parameter.text("workload", "A workload ID."),
                    OWNER)
            .returns(schema("ChangePage"));

    public static final Operation<Empty, Void> GET_SUMMARY = Operation.get(
                    "/summary", READ, "Get the totals of the cluster")
            .needs(DECISIONS)
            .returns(schema("ClusterSummary"));

    public static final Operation<Empty, Void> GET_TASK = Operation.get(
                    "/tasks/{frameworkId}/{taskId}", READ, "Get an active or recently ended task with its events")
            .needs(DECISIONS)
            .returns(schema("TaskDetail"));

    private ListApi() {}
}
