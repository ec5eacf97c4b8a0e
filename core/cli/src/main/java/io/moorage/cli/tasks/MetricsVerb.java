package io.moorage.cli.tasks;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.protocol.api.MetricsApi;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "metrics",
        description = "Print the Prometheus metrics of your tasks that have run for at least 10 seconds.")
public final class MetricsVerb extends AskingVerb {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "only this workload or task")
    private Optional<String> id = Optional.empty();

    @Option(names = "--role", paramLabel = "ROLE", description = "only this role and its sub-roles")
    private String role = "";

    public MetricsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var master = master();
        var workload = id.map(
                        text -> new WorkloadResolver(master).findOrPast(text).id())
                .orElse("");
        var response = master.send(ApiRequest.of(MetricsApi.GET_TASK_METRICS)
                .query("workload", workload)
                .query("role", role));
        var text = response.orFail("Cannot read the tasks' metrics.", "Fix the error above and retry.")
                .text();
        text.lines().forEach(this::say);
        answer(Json.object().put("text", text));
        if (!text.contains("task_id=")) {
            warn("No task has metrics. They appear 10 seconds after a task starts.");
        }
        return ExitCode.OK;
    }
}
