package io.moorage.cli.tasks;

import io.moorage.api.Signals;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.protocol.api.TaskApi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "signal",
        description = "Send a signal to the main process of a task, or of each running task of a workload.",
        footer = {"", "Example: moor signal web HUP"})
public final class SignalVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "ID of a workload or task, or KIND:ID")
    private String id = "";

    @Parameters(index = "1", paramLabel = "SIGNAL", description = "a name such as HUP or SIGUSR1, or a number")
    private String signal = "";

    public SignalVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var name = name();
        var tasks = new WorkloadResolver(master()).find(id).running();
        if (tasks.isEmpty()) {
            throw FailedException.refused(
                    "Cannot signal '%s'.".formatted(id),
                    "It has no running task.",
                    "Run 'moor describe %s' to see why.".formatted(id));
        }
        var json = Json.object().put("signal", name);
        var sent = json.putArray("sent");
        var failed = json.putArray("failed");
        for (var task : tasks) {
            try {
                send(task, name);
                sent.add(task.taskId());
                say("Sent signal %s to %s.".formatted(name, task.taskId()));
            } catch (FailedException e) {
                if (tasks.size() == 1) {
                    throw e;
                }
                failed.addObject().put("taskId", task.taskId()).put("why", e.why());
                warn(e.what() + " " + e.why());
            }
        }
        answer(json);
        return failed.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private String name() {
        try {
            return Signals.name(Signals.parse(signal));
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    "Unknown signal '%s'.".formatted(signal),
                    String.valueOf(e.getMessage()),
                    "Example: moor signal web HUP");
        }
    }

    private static void send(Sandbox task, String name) {
        task.master()
                .send(ApiRequest.of(TaskApi.SIGNAL, task.frameworkId(), task.taskId())
                        .with(new TaskApi.SignalRequest(name)))
                .orFail(
                        "Cannot signal '%s'.".formatted(task.taskId()),
                        "Inspect it with 'moor describe %s'.".formatted(task.taskId()));
    }
}
