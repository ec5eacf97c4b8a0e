package io.moorage.cli.tasks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.Words;
import io.moorage.cli.traffic.RequestFigures;
import io.moorage.cli.usage.UsageQueryVerb;
import io.moorage.cli.usage.UsageTables;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "top",
        description = "Show the CPU and memory that tasks use now, their requests, and recent evictions.")
public final class TopVerb extends UsageQueryVerb {
    enum View {
        tasks,
        workloads,
        agents,
        roles,
        evictions
    }

    enum Sort {
        cpu,
        mem
    }

    @Parameters(arity = "0..1", paramLabel = "VIEW", description = "one of ${COMPLETION-CANDIDATES} (default: tasks)")
    private View view = View.tasks;

    @Option(names = "--sort", paramLabel = "cpu|mem", description = "the use to sort by (default: cpu)")
    private Sort sort = Sort.cpu;

    @Option(names = "--agent", paramLabel = "AGENT", description = "only this agent: ID, ID suffix (A1) or hostname")
    private Optional<String> agent = Optional.empty();

    public TopVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var master = master();
        var agentId = agent.map(new Agents(master)::find).orElse("");
        if (view == View.evictions) {
            printEvictions(
                    request(master, "evictions", Map.of("agent", agentId)).json());
            return ExitCode.OK;
        }
        var by = view.name().replaceFirst("s$", "");
        var page = request(
                        master,
                        "top",
                        Map.of("by", by, "sort", sort == Sort.cpu ? "-usedCpus" : "-usedMem", "agent", agentId))
                .json();
        var rows = Json.elements(page.path("items"));
        if (!rows.isEmpty() && (view == View.tasks || view == View.workloads)) {
            RequestFigures.current(master)
                    .ifPresent(figures -> rows.forEach(
                            row -> figures.ofRow(row).ifPresent(own -> ((ObjectNode) row).set("traffic", own))));
        }
        answer(page);
        if (page.path("total").asInt() == 0) {
            say(view == View.agents ? "No agents are registered." : "No running tasks found.");
            return ExitCode.OK;
        }
        say(UsageTables.current(by, rows));
        if (view == View.tasks && rows.stream().anyMatch(row -> row.has("traffic"))) {
            say((Object) ("\n" + UsageTables.requests(rows)));
        }
        sayIfTruncated(page);
        printReclaim(page.path("totals"));
        int unmeasured = rows.stream()
                .mapToInt(row ->
                        row.path("tasks").asInt() - row.path("measuredTasks").asInt())
                .sum();
        if (unmeasured > 0) {
            say("Not measured: %s. The first measurement takes about 10 s.".formatted(Words.count(unmeasured, "task")));
        }
        return ExitCode.OK;
    }

    /** Prints nothing for a cluster that neither reclaims nor runs revocable work. */
    private void printReclaim(JsonNode totals) {
        if (totals.at("/reclaimed/cpus").asDouble() > 0
                || totals.path("revocableTasks").asInt() > 0) {
            say("CPUs in all: regular tasks request %s%s%s; revocable tasks hold %s%s."
                    .formatted(
                            cpus(totals, "allocated"),
                            totals.has("used")
                                    ? " and use "
                                            + UsageTables.decimal(
                                                    totals.at("/used/cpus").asDouble()
                                                            - totals.at("/usedByRevocable/cpus")
                                                                    .asDouble(),
                                                    2)
                                    : "",
                            totals.has("reclaimed") ? "; %s are reclaimed".formatted(cpus(totals, "reclaimed")) : "",
                            cpus(totals, "revocableInUse"),
                            totals.has("used") ? " and use " + cpus(totals, "usedByRevocable") : ""));
        }
        if (totals.path("evictions").asInt() > 0) {
            say("See the causes of evictions with 'moor top evictions'.");
        }
    }

    private static String cpus(JsonNode row, String field) {
        return UsageTables.decimal(row.path(field).path("cpus").asDouble(), 2);
    }

    private void printEvictions(JsonNode page) {
        answer(page);
        if (page.path("total").asInt() == 0) {
            say("No recent evictions found.");
        } else {
            say(UsageTables.evictions(Json.elements(page.path("items")), this::ago));
            sayIfTruncated(page);
        }
    }
}
