package io.moorage.cli;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.service.App;
import io.moorage.cli.service.Following;
import io.moorage.cli.service.Lookup;
import io.moorage.cli.service.Services;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.WorkloadFollower;
import io.moorage.cli.workload.WorkloadReport;
import java.time.Duration;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes an app, and follows it until it is as it is wanted. */
abstract class ChangingVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "workload ID")
    private String id = "";

    @Option(names = "--detach", description = "do not wait for the deployment to finish")
    private boolean detach;

    @Option(names = "--force", description = "override a deployment in progress")
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "stop waiting after this long without progress (default: ${DEFAULT-VALUE})")
    private int timeoutSeconds = 60;

    ChangingVerb(Surroundings surroundings) {
        super(surroundings);
    }

    abstract String verb();

    abstract Answer change(Services services, App app, boolean force);

    abstract String done(App before);

    /** Changes a workload through the workload API. Returns false if the command applies only to apps. */
    boolean changeWorkload(WorkloadReport workload, boolean force) {
        return false;
    }

    @Override
    ExitCode run() throws InterruptedException {
        MasterClient master = master();
        var services = new Services(master);
        var target = new Lookup(services).find(id);
        if (target instanceof Lookup.Target.AWorkload(var workload) && changeWorkload(workload, force)) {
            var follower = new WorkloadFollower(workload.kind(), Duration.ofSeconds(timeoutSeconds), this::say);
            answer((detach ? workload.kind().get(workload.id()) : follower.await(workload.id())).json());
            return ExitCode.OK;
        }
        App before = Lookup.app(target, id, verb());
        try (var following = Following.of(master, before.id(), this::say)) {
            Answer answer = change(services, before, force);
            answer.orFail(
                    "Cannot %s '%s'.".formatted(verb(), before.id()),
                    answer.conflict()
                            ? "Wait for the current deployment ('moor describe %s'), or override it with --force."
                                    .formatted(before.id())
                            : "Inspect the app with 'moor describe %s'.".formatted(before.id()));
            say(done(before));
            App after = detach
                    ? services.app(before.id()).orElse(before)
                    : following.until(before.id(), Duration.ofSeconds(timeoutSeconds));
            answer(after.json());
            if (!detach) {
                say("%s is running: %d of %s."
                        .formatted(after.id(), after.running(), Words.count(after.instances(), "instance")));
            }
        }
        return ExitCode.OK;
    }
}
