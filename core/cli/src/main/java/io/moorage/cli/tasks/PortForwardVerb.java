package io.moorage.cli.tasks;

import io.moorage.api.TaskKey;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.PortForward;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.FollowedWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "port-forward",
        description = "Forward local ports to ports of a running task, through the master.",
        footer = {
            "",
            "It runs until Ctrl-C, or until a connection finds that the task or workload has ended.",
            "After a restart, new connections go to a current task of the workload.",
            "Example: moor port-forward db 5432:PORT0"
        })
public final class PortForwardVerb extends AskingVerb {
    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "ID or KIND:ID of a workload (its first running task), or a task ID")
    private String id = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "[LOCAL:]PORT",
            description =
                    "a port of the task: its number, its name, or PORT0 for the first; LOCAL is the same number by default, and 0 picks a free one")
    private List<String> ports = new ArrayList<>();

    public PortForwardVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        ports.stream()
                .filter(port -> !port.matches("(\\d{0,5}:)?[^:]+"))
                .findFirst()
                .ifPresent(port -> {
                    throw FailedException.usage(
                            "Invalid port '%s'.".formatted(port),
                            "Expected PORT or LOCAL:PORT.",
                            "Example: moor port-forward web 8080:http");
                });
        var master = master();
        var workload = new WorkloadResolver(master).find(id);
        var task = ExecVerb.runningTask(this, workload, "Cannot forward a port of '%s'.".formatted(id));
        var fatal = new LinkedBlockingQueue<FailedException>();
        var instance = new CurrentInstance(new FollowedWorkload(master, workload), task, this::warn, fatal::add);
        var forwards = new ArrayList<PortForward>();
        try {
            for (var port : ports) {
                forwards.add(forward(master, task, port, instance));
            }
            throw fatal.take();
        } finally {
            forwards.forEach(PortForward::close);
        }
    }

    private PortForward forward(MasterClient master, TaskKey task, String given, CurrentInstance instance) {
        int colon = given.indexOf(':');
        var remote = given.substring(colon + 1);
        int number = PortForward.request(master, task, remote).port();
        var forward = new PortForward(colon < 0 ? number : Integer.parseInt("0" + given.substring(0, colon)));
        forward.start(master, () -> instance.open(remote), failure -> warn(failure.why()));
        say("Forwarding %s to port %d of %s."
                .formatted(forward.address(), number, task.taskId().value()));
        answerLine(Json.object()
                .put("address", forward.address())
                .put("port", number)
                .put("taskId", task.taskId().value()));
        return forward;
    }
}
