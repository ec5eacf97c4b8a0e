package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.definition.VariableOptions;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.kind.KindClient;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "pool",
        description = "Check the definition of a node pool, or act on a running pool.",
        footer = {
            "",
            "check FILE              rent one machine, which the provider bills",
            "pause ID, resume ID     stop or continue renting and returning machines",
            "terminate-unknown ID    terminate the pool's tagged machines that have not joined this cluster",
            "",
            "The check waits for the machine to join, runs a task on it, connects to that task from",
            "another agent, and returns the machine. It names the step that failed, with the",
            "provider's message. A pool that runs under the file's ID is not changed.",
            "The machine belongs to a temporary pool, which removes itself if this command is killed.",
            "Other waiting work may use the machine meanwhile, and is drained from it."
        })
public final class PoolVerb extends AskingVerb {
    enum Action {
        check
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "check, or an action below")
    private Action action = Action.check;

    @Parameters(index = "1", paramLabel = "FILE", description = "the pool's JSON or YAML file, or - for standard input")
    private String file = "";

    @Option(names = "--type", paramLabel = "NAME", description = "the machine type to rent (default: the cheapest)")
    private Optional<String> type = Optional.empty();

    @Option(names = "--no-connect", description = "do not connect to the task, for machines that serve no ports")
    private boolean noConnect;

    @Mixin
    private VariableOptions variables = new VariableOptions();

    public PoolVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        var trial = Trial.of(read(), type, "check-" + Long.toString(now().toEpochMilli(), Character.MAX_RADIX));
        new PoolCheck(this, trial, !noConnect).run();
        return ExitCode.OK;
    }

    private ObjectNode read() {
        var definitions = UserFile.read(file, text -> DefinitionFile.parse(file, text, variables.values(), this::warn));
        if (definitions.size() != 1 || !definitions.getFirst().kindName().equals("pool")) {
            throw FailedException.usage(
                    "Cannot %s '%s'.".formatted(action, file),
                    "It must have exactly one definition, with 'kind: pool'.",
                    "See the fields with 'moor fields pool'.");
        }
        var pool = definitions.getFirst();
        var converted = KindClient.named(master(), "pool").put("convert=true", pool.json());
        return Rejections.check(
                        converted, pool, "Cannot check pool '%s'.".formatted(pool.id()), "Fix the file and retry.")
                .json()
                .withObjectProperty("complete");
    }

    /** Returns whether a command line starts with this command's name, but lists or names the kind's actions. */
    public static boolean leavesToKind(String... args) {
        return args[0].equals("pool") && (args.length == 1 || args[1].matches("(?!check$)[a-z][a-z-]*"));
    }
}
