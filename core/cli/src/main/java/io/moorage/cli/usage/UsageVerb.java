package io.moorage.cli.usage;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Surroundings;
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
        description = "Report resource-hours, cost and oversized requests.",
        footer = {"", "TIME is an age (90m, 24h, 7d), a UTC date (2026-03-01) or a time (2026-03-01T08:00:00Z)."})
public final class UsageVerb extends UsageQueryVerb {
    enum View {
        workloads,
        roles,
        oversized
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

    public UsageVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        if (csv && json()) {
            throw FailedException.usage(
                    "Cannot print usage.", "Both CSV and JSON were requested.", "Choose one format.");
        }
        var response = request(
                master(),
                view == View.oversized ? "oversized" : "report",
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
                        csv ? "csv" : ""));
        if (csv) {
            response.text().lines().forEach(this::say);
        } else {
            answer(response.json());
            print(response.json());
        }
        return ExitCode.OK;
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

    private static Instant time(JsonNode text) {
        return Instant.parse(text.asText()).truncatedTo(ChronoUnit.SECONDS);
    }
}
