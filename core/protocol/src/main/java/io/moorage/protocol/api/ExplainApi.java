package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;

/** Why work is waiting. */
public final class ExplainApi {
    private static final Parameter AGENT = Parameter.text("agent", "Considers only this agent.");
    private static final Parameter CPUS = Parameter.number("cpus", "CPUs per task.");
    private static final Parameter MEM = Parameter.number("mem", "MiB per task.");
    private static final Parameter DISK = Parameter.number("disk", "MiB per task.");
    private static final Parameter GPUS =
            Parameter.number("gpus", "GPUs per task. Specify other resources as `resource.NAME`.");

    public static final Operation<Empty, Void> EXPLAIN_FRAMEWORK = Operation.get(
                    "/explain/frameworks/{frameworkId}", READ, "Explain why a framework is not offered more")
            .with(AGENT, CPUS, MEM, DISK, GPUS, Parameter.text("role", ""))
            .returns(schema("OfferExplanation"));

    public static final Operation<Empty, Void> EXPLAIN_ROLE = Operation.get(
                    "/explain/roles/{role*}", READ, "Explain why a role is not offered more")
            .with(AGENT, CPUS, MEM, DISK, GPUS)
            .returns(schema("OfferExplanation"));

    public static final Operation<Empty, Void> EXPLAIN_WORKLOAD = Operation.get(
                    "/explain/workloads/{kind}/{workloadId*}", READ, "Explain the state of a workload of any kind")
            .needs(DECISIONS)
            .returns(schema("WorkloadExplanation"));

    private ExplainApi() {}
}
