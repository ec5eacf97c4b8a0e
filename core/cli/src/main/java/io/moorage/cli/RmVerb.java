package io.moorage.cli;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.service.App;
import io.moorage.cli.service.Lookup;
import io.moorage.cli.service.Services;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.KindClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove a workload and stop its tasks.")
final class RmVerb extends AskingVerb {
    @Parameters(paramLabel = "ID", description = "workload ID, or KIND:ID")
    private String id = "";

    @Option(names = "--purge", description = "also delete the data that the workload's kind would keep")
    private boolean purge;

    RmVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        var services = new Services(master());
        var target = new Lookup(services).find(id);
        return switch (target) {
            case Lookup.Target.AWorkload(var workload) -> remove(workload.kind(), workload.id());
            case Lookup.Target.AJob(var job) -> remove(KindClient.named(services.master(), "cron"), job.name());
            case Lookup.Target.ABatch(var job) -> remove(KindClient.named(services.master(), "batch"), job.id());
            default -> remove(services, Lookup.app(target, id, "rm"));
        };
    }

    private ExitCode remove(KindClient kind, String workloadId) {
        answer(kind.remove(workloadId, purge));
        say("Removed %s.".formatted(kind.reference(workloadId)));
        return ExitCode.OK;
    }

    private ExitCode remove(Services services, App app) {
        Answer answer = services.remove(app.id())
                .orFail(
                        "Cannot remove '%s'.".formatted(app.id()),
                        "Inspect the app with 'moor describe %s'.".formatted(app.id()));
        answer(answer.json());
        int stopping = app.running() + app.staged();
        say("Removed %s%s.".formatted(app.id(), stopping == 0 ? "" : "; stopping " + Words.count(stopping, "task")));
        return ExitCode.OK;
    }
}
