package io.moorage.cli;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.service.App;
import io.moorage.cli.service.Services;
import io.moorage.cli.workload.WorkloadReport;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "scale", description = "Set the number of instances of an app, or of one component of a workload.")
final class ScaleVerb extends ChangingVerb {
    @Parameters(index = "1", paramLabel = "[COMPONENT=]N", description = "number of instances, such as 3 or worker=3")
    private String size = "";

    private Optional<String> component = Optional.empty();
    private int instances;

    ScaleVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    String verb() {
        return "scale";
    }

    @Override
    Answer change(Services services, App app, boolean force) {
        if (component.filter(name -> !name.equals("instances")).isPresent()) {
            throw FailedException.refused(
                    "Cannot scale '%s'.".formatted(app.id()),
                    "An app has no component '%s'.".formatted(component.orElseThrow()),
                    "Specify only the number.");
        }
        return services.update(app.id(), Json.object().put("instances", instances), force);
    }

    @Override
    ExitCode run() throws InterruptedException {
        int separator = size.lastIndexOf('=');
        component = separator < 0 ? Optional.empty() : Optional.of(size.substring(0, separator));
        try {
            instances = Integer.parseInt(size.substring(separator + 1));
        } catch (NumberFormatException invalid) {
            throw FailedException.usage(
                    "Cannot scale to '%s'.".formatted(size),
                    "The count must be a whole number.",
                    "Examples: 3, worker=3");
        }
        if (instances < 0) {
            throw FailedException.usage(
                    "Cannot scale to %d.".formatted(instances),
                    "The instance count cannot be negative.",
                    "Specify 0 or more.");
        }
        return super.run();
    }

    @Override
    String done(App before) {
        return "Scaled %s from %d to %d.".formatted(before.id(), before.instances(), instances);
    }

    @Override
    boolean changeWorkload(WorkloadReport workload, boolean force) {
        var result = workload.kind().scale(workload.id(), component, instances, force);
        say("Scaled %s of %s to %d.".formatted(result.path("component").asText(), workload.reference(), instances));
        return true;
    }
}
