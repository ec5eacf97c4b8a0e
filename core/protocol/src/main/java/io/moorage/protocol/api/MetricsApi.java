package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.AGENT_METRICS;
import static io.moorage.protocol.Permission.METRICS;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;

/** Prometheus targets and the metrics of agents and tasks. */
public final class MetricsApi {
    public static final Operation<Empty, Void> LIST_PROMETHEUS_TARGETS = Operation.get(
                    "/discovery/prometheus", AGENT_METRICS, "List the agents for Prometheus' HTTP service discovery")
            .needs(LEADER)
            .returns(200, "One target group for each agent.", schema("TargetGroups"));

    public static final Operation<Empty, Void> GET_AGENT_METRICS = Operation.get(
                    "/agents/{agentId}/metrics", AGENT_METRICS, "Scrape an agent through the master")
            .needs(LEADER)
            .returns(200, "The metrics, in Prometheus' text format.", media("text/plain"));

    public static final Operation<Empty, Void> GET_TASK_METRICS = Operation.get(
                    "/metrics/tasks", METRICS, "Scrape the tasks that the caller may see")
            .needs(LEADER)
            .with(
                    Parameter.text("role", "A role, including its sub-roles."),
                    Parameter.text("workload", "A workload ID. A workflow includes its steps."))
            .returns(200, "The metrics, in Prometheus' text format.", media("text/plain"));

    private MetricsApi() {}
}
