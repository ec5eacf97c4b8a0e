package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.AppCommands;
import io.moorage.cli.workload.ChangeOptions;
import io.moorage.cli.workload.WorkloadLookup;
import io.moorage.cli.workload.service.App;
import io.moorage.cli.workload.service.Services;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that changes an app and follows its deployment. */
abstract class ChangingVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "workload ID")
    private String id = "";

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    ChangingVerb(Surroundings surroundings) {
        super(surroundings);
    }

    abstract String verb();

    abstract Answer change(Services services, App app, boolean force);

    abstract String done(App before);

    @Override
    protected ExitCode run() throws InterruptedException {
        var services = new Services(master());
        var app = new WorkloadLookup(this, services.master()).find(id).app(verb());
        new AppCommands(this, services, app)
                .change(verb(), options, () -> change(services, app, options.force()), () -> done(app));
        return ExitCode.OK;
    }
}
