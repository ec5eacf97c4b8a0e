package io.moorage.cli.workload;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.kind.ChangeOptions;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "scale", description = "Set the number of instances of a service, or of one component of a workload.")
public final class ScaleVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "ID", description = "workload ID, or KIND:ID")
    private String id = "";

    @Parameters(index = "1", paramLabel = "[COMPONENT=]N", description = "number of instances, such as 3 or worker=3")
    private String size = "";

    @Mixin
    private ChangeOptions options = new ChangeOptions();

    public ScaleVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        int separator = size.lastIndexOf('=');
        int instances;
        Optional<String> component = separator < 0 ? Optional.empty() : Optional.of(size.substring(0, separator));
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
        new WorkloadResolver(master()).find(id).scale(this, component, instances, options);
        return ExitCode.OK;
    }
}
