package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;

/** Usage history and cost. */
public final class UsageApi {
    private static final Parameter ROLE = Parameter.text("role", "A role, including its sub-roles.");
    private static final Parameter KIND =
            Parameter.text("kind", "The ID of a scheduler plugin, or `mesos` for external frameworks.");
    private static final Parameter WORKLOAD =
            Parameter.text("workload", "A workload ID. A workflow includes its steps.");
    static final Parameter FROM = Parameter.text(
            "from", "An age (90m, 24h, 7d), a UTC date or an ISO time. The default is 24 hours before `to`.");
    static final Parameter TO = Parameter.text("to", "The exclusive end, written like `from`. The default is now.");
    private static final Parameter PRICES = Parameter.text(
            "prices", "Replaces the master's prices, as in `cpus=0.04,mem=0.005,disk=0.0001,gpus=1.2,currency=USD`.");
    private static final Parameter FORMAT =
            Parameter.text("format", "CSV has all rows instead of one page.").oneOf("json", "csv");

    public static final Operation<Empty, Void> LIST_CURRENT_USAGE = Operation.get(
                    "/usage/top", READ, "List current allocation and use")
            .needs(LEADER)
            .with(
                    ROLE,
                    KIND,
                    WORKLOAD,
                    ListApi.OWNER,
                    ListApi.SEARCH,
                    ListApi.OFFSET,
                    ListApi.LIMIT,
                    Parameter.text("by", "The grouping.")
                            .oneOf("task", "workload", "agent", "role")
                            .with("default", "task"),
                    Parameter.text("agent", "An agent ID."),
                    Parameter.text("task", "A task ID."),
                    Parameter.text("sort", "usedCpus, usedMem, cpus, mem or tasks; - reverses.")
                            .with("default", "-usedCpus"))
            .returns(200, "The usage that the caller may see.", schema("CurrentUsagePage"));

    public static final Operation<Empty, Void> LIST_EVICTIONS = Operation.get(
                    "/usage/evictions", READ, "List recent evictions of revocable tasks")
            .needs(LEADER)
            .with(
                    ROLE,
                    KIND,
                    WORKLOAD,
                    ListApi.OWNER,
                    ListApi.SEARCH,
                    ListApi.OFFSET,
                    ListApi.LIMIT,
                    Parameter.text("agent", "An agent ID."),
                    Parameter.text("sort", "at; - reverses.").with("default", "-at"))
            .returns(200, "The evictions that the caller may see.", schema("EvictionPage"));
    public static final Operation<Empty, Void> GET_SAVINGS = Operation.get(
                    "/usage/savings", READ, "Compare the pool with a separate cluster for each role")
            .needs(LEADER)
            .with(
                    FROM,
                    TO,
                    ROLE,
                    PRICES,
                    ListApi.SEARCH,
                    ListApi.OFFSET,
                    ListApi.LIMIT,
                    Parameter.text("sort", "role, cpus or mem; - reverses.").with("default", "-cpus"))
            .returns(200, "The comparison for the roles that the caller may see.", schema("SavingsReport"));
    public static final Operation<Empty, Void> GET_USAGE_SERIES = Operation.get(
                    "/usage/series", READ, "Get mean allocation and use over time")
            .needs(LEADER)
            .with(
                    FROM,
                    TO,
                    ROLE,
                    KIND,
                    WORKLOAD,
                    ListApi.OWNER,
                    Parameter.text(
                            "agent", "An agent ID, instead of the other filters. Needs permission to view all tasks."))
            .returns(200, "The usage that the caller may see.", schema("UsageSeries"));

    public static final Operation<Empty, Void> GET_USAGE_REPORT = Operation.get(
                    "/usage/report", READ, "Report resource-hours and cost")
            .needs(LEADER)
            .with(
                    FROM,
                    TO,
                    ROLE,
                    KIND,
                    WORKLOAD,
                    ListApi.OWNER,
                    PRICES,
                    FORMAT,
                    ListApi.SEARCH,
                    ListApi.OFFSET,
                    ListApi.LIMIT,
                    Parameter.text("by", "The grouping.")
                            .oneOf("workload", "role")
                            .with("default", "workload"),
                    Parameter.text(
                                    "sort",
                                    "role, kind, workload, cpus, mem, disk, gpus, usedCpus, usedMem, coverage, cost or idleCost; - reverses.")
                            .with("default", "-cost"))
            .returns(200, "The usage that the caller may see.", schema("UsageReport"), media("text/csv"));

    public static final Operation<Empty, Void> LIST_OVERSIZED_REQUESTS = Operation.get(
                    "/usage/oversized", READ, "List oversized requests with a suggested size")
            .needs(LEADER)
            .with(
                    FROM,
                    TO,
                    ROLE,
                    KIND,
                    WORKLOAD,
                    ListApi.OWNER,
                    PRICES,
                    FORMAT,
                    ListApi.SEARCH,
                    ListApi.OFFSET,
                    ListApi.LIMIT,
                    Parameter.text("sort", "role, kind, workload, savedCpus, savedMem or savedCost; - reverses.")
                            .with("default", "-savedCost"))
            .returns(200, "The usage that the caller may see.", schema("OversizedReport"), media("text/csv"));

    private UsageApi() {}
}
