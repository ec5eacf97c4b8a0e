package io.moorage.cli.tasks;

import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.text.Words;
import io.moorage.cli.usage.UsageQueryVerb;
import io.moorage.cli.usage.UsageTables;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "top", description = "Show the CPU and memory that tasks use now.")
public final class TopVerb extends UsageQueryVerb {
    enum View {
        tasks,
        workloads,
        agents,
        roles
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

    public TopVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        var master = master();
        var by = view.name().replaceFirst("s$", "");
        var page = request(
                        master,
                        "top",
                        Map.of(
                                "by",
                                by,
                                "sort",
                                sort == Sort.cpu ? "-usedCpus" : "-usedMem",
                                "agent",
                                agent.map(new Agents(master)::find).orElse("")))
                .json();
        answer(page);
        if (page.path("total").asInt() == 0) {
            say(view == View.agents ? "No agents are registered." : "No running tasks found.");
            return ExitCode.OK;
        }
        var rows = Json.elements(page.path("items"));
        say(UsageTables.current(by, rows));
        sayIfTruncated(page);
        int unmeasured = rows.stream()
                .mapToInt(row ->
                        row.path("tasks").asInt() - row.path("measuredTasks").asInt())
                .sum();
        if (unmeasured > 0) {
            say("Not measured: %s. The first measurement takes about 10 s.".formatted(Words.count(unmeasured, "task")));
        }
        return ExitCode.OK;
    }
}
