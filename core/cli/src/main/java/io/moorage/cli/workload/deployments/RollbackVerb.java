package io.moorage.cli.workload.deployments;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.workload.service.App;
import io.moorage.cli.workload.service.History;
import io.moorage.cli.workload.service.Services;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "rollback", description = "Return an app to an earlier configuration, overriding any deployment.")
public final class RollbackVerb extends ChangingVerb {
    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "number or timestamp from 'moor history' (default: the last healthy configuration)")
    private Optional<String> to = Optional.empty();

    private String version = "";

    public RollbackVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    String verb() {
        return "roll back";
    }

    @Override
    Answer change(Services services, App app, boolean force) {
        var history = History.read(services, app.id());
        version = to.map(history::find)
                .orElseGet(history::rollbackTarget)
                .path("version")
                .asText();
        return services.rollBack(app.id(), version);
    }

    @Override
    String done(App before) {
        return "Rolling %s back to version %s.".formatted(before.id(), version);
    }
}
