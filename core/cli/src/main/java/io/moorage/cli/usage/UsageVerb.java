package io.moorage.cli.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "usage",
        description = "Report resource-hours, cost, oversized requests and savings.",
        footer = {"", "TIME is an age (90m, 24h, 7d), a UTC date (2026-03-01) or a time (2026-03-01T08:00:00Z)."})
public final class UsageVerb extends UsageQueryVerb {
    enum View {
        workloads,
        roles,
        oversized,
        savings,
        machines
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "VIEW",
            description = "one of ${COMPLETION-CANDIDATES} (default: workloads)")
    private View view = View.workloads;

    @Option(names = "--since", paramLabel = "TIME", description = "start of the period (default: 24 h before its end)")
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "end of the period, exclusive (default: now)")
    private String until = "";

    @Option(
            names = "--prices",
            paramLabel = "PRICES",
            description = "hourly prices, such as cpus=0.04,mem=0.005,currency=USD (default: the master's)")
    private String prices = "";

    @Option(names = "--csv", description = "print all rows as CSV")
    private boolean csv;

    public UsageVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (csv && json()) {
            throw FailedException.usage(
                    "Cannot print usage.", "Both CSV and JSON were requested.", "Choose one format.");
        }
        if (csv && view == View.savings) {
            throw FailedException.usage("Cannot print savings as CSV.", "The report is not one table.", "Use --json.");
        }
        if (view == View.machines && (selectsWorkload() || !prices.isEmpty())) {
            throw FailedException.usage(
                    "Cannot report the cost of rented machines.",
                    "It is recorded by pool and role, at the pools' prices.",
                    "Leave out --workload and --prices.");
        }
        var master = master();
        var response = request(
                master,
                view == View.oversized || view == View.savings ? view.name() : "report",
                Map.of(
                        "by",
                        view == View.roles ? "role" : "",
                        "from",
                        since,
                        "to",
                        until,
                        "prices",
                        prices,
                        "format",
                        csv && view != View.machines ? "csv" : ""));
        if (view == View.machines) {
            printOnlyMachines(master, response.json());
        } else if (csv) {
            response.text().lines().forEach(this::say);
        } else {
            var costs = costsBeside(master, response.json());
            if (!costs.rows().isEmpty()) {
                ((ObjectNode) response.json()).set("machines", costs.json());
            }
            answer(response.json());
            print(response.json());
            if (!costs.rows().isEmpty()) {
                say("");
                say("Rented machines");
                printMachines(costs);
            }
        }
        return ExitCode.OK;
    }

    /** Returns the costs that go with a report. The report is still useful if the pools plugin is down. */
    private MachineCosts costsBeside(MasterClient master, JsonNode report) {
        try {
            return (view == View.workloads || view == View.roles) && !selectsWorkload()
                    ? MachineCosts.read(master, report, role())
                    : MachineCosts.NONE;
        } catch (FailedException failed) {
            warn(failed.what() + " " + failed.why());
            return MachineCosts.NONE;
        }
    }

    private void printOnlyMachines(MasterClient master, JsonNode report) {
        var costs = MachineCosts.read(master, report, role());
        answer(report.<ObjectNode>deepCopy().retain("from", "to").set("machines", costs.json()));
        if (csv) {
            costs.csvLines().forEach(this::say);
        } else if (costs.rows().isEmpty()) {
            say("No cost of rented machines is recorded for this period.");
        } else {
            say("Rented machines from %s to %s".formatted(time(report.path("from")), time(report.path("to"))));
            printMachines(costs);
        }
    }

    private void printMachines(MachineCosts costs) {
        say(costs.table());
        say("(unused) is boot time, idle time and the share of a machine that no task held.");
    }

    private void print(JsonNode report) {
        if (report.path("recordedSeconds").asDouble() == 0) {
            say("No usage is recorded for this period. Usage is recorded every 10 s.");
            return;
        }
        say("Usage from %s to %s".formatted(time(report.path("from")), time(report.path("to"))));
        if (report.path("total").asInt() == 0) {
            say(
                    view == View.oversized
                            ? "No oversized requests found. A workload needs a minute of measurements."
                            : "No tasks found.");
        } else if (view == View.savings) {
            printSavings(report);
        } else if (view == View.oversized) {
            say(UsageTables.oversized(report));
            say(
                    "Sizes are per task. A suggestion is the peak plus 25%; choose a period that includes the highest load.");
        } else {
            say(UsageTables.hours(report, view == View.roles));
            say("CPU-H and GIB-H are allocated. USED covers only the MEASURED share of the tasks' run time.");
        }
        sayIfTruncated(report);
        long unrecorded = Math.round(report.path("unrecordedSeconds").asDouble());
        if (unrecorded > 0) {
            say("Not included: %s that no master recorded.".formatted(Words.duration(Duration.ofSeconds(unrecorded))));
        }
    }

    private void printSavings(JsonNode report) {
        double separate = report.at("/separate/cpus").asDouble();
        if (separate > 0) {
            say("One pool needed %s%% fewer CPUs than a separate cluster for each role."
                    .formatted(
                            UsageTables.decimal(100 * report.at("/saved/cpus").asDouble() / separate, 0)));
        }
        if (report.path("evictions").asInt() > 0) {
            say("That includes %s CPU-seconds of work that was lost in %s; see 'moor top evictions'."
                    .formatted(
                            UsageTables.decimal(report.path("lostCpuSeconds").asDouble(), 0),
                            Words.count(report.path("evictions").asInt(), "eviction")));
        }
        say("");
        say(UsageTables.savings(report));
        say("");
        say(UsageTables.rolePeaks(report));
        say("");
        say("Peaks are the highest mean requests over %s. Separate clusters need the sum of the roles' peaks."
                .formatted(Words.duration(
                        Duration.ofSeconds(report.path("stepSeconds").asLong()))));
        if (report.has("capacity")) {
            say("The pool had up to %s CPUs."
                    .formatted(UsageTables.decimal(report.at("/capacity/cpus").asDouble(), 2)));
        }
        say(
                report.has("prices")
                        ? "COST is the price of keeping that size for the recorded time."
                        : "Add --prices, such as cpus=0.04,mem=0.005,currency=USD, to see the cost.");
        say("Smaller requests save more. 'moor usage oversized' suggests them.");
    }

    static Instant time(JsonNode text) {
        return Instant.parse(text.asText()).truncatedTo(ChronoUnit.SECONDS);
    }
}
