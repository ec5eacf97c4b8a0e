package io.moorage.cli;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.service.AgentResources;
import io.moorage.cli.service.Agents;
import io.moorage.cli.text.Words;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "volume",
        description = "Create, resize and destroy persistent volumes on an agent's reserved disk.",
        footer = {
            "",
            "create AGENT ROLE ID    create a volume from the role's reserved disk: --size MIB --path data",
            "grow AGENT ROLE ID      add reserved disk to a volume: --by MIB",
            "shrink AGENT ROLE ID    return part of a volume to the reservation: --by MIB",
            "destroy AGENT ROLE ID   delete a volume and all its data"
        })
final class VolumeVerb extends AskingVerb {
    enum Action {
        create,
        grow,
        shrink,
        destroy
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.create;

    @Parameters(index = "1", paramLabel = "AGENT", description = "agent ID, ID suffix (A1) or hostname")
    private String agent = "";

    @Parameters(index = "2", paramLabel = "ROLE", description = "role for which the disk is reserved")
    private String role = "";

    @Parameters(index = "3", paramLabel = "ID", description = "volume ID, unique per agent and role")
    private String volume = "";

    @Option(names = "--size", paramLabel = "MIB", description = "for create: volume size")
    private Optional<Double> size = Optional.empty();

    @Option(names = "--by", paramLabel = "MIB", description = "for grow and shrink: amount to add or remove")
    private Optional<Double> by = Optional.empty();

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "for create: path of the volume in the task sandbox (default: ${DEFAULT-VALUE})")
    private String path = "data";

    VolumeVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        var agents = new Agents(master());
        String id = agents.find(agent);
        var has = new AgentResources(agents, id);
        Answer answer = switch (action) {
            case create -> has.create(role, volume, size(), path);
            case grow -> has.resize(role, volume, action.name(), "addition", by());
            case shrink -> has.resize(role, volume, action.name(), "subtraction", by());
            case destroy -> has.destroy(role, volume);
        };
        answer(answer.json());
        say(
                switch (action) {
                    case create -> "Agent '%s' now has volume '%s' for role '%s'.".formatted(id, volume, role);
                    case grow -> "Grew volume '%s' by %s MiB.".formatted(volume, Words.number(by()));
                    case shrink -> "Shrank volume '%s' by %s MiB.".formatted(volume, Words.number(by()));
                    case destroy -> "Destroyed volume '%s'.".formatted(volume);
                });
        return ExitCode.OK;
    }

    private double size() {
        return size.orElseThrow(() -> wrong("--size is required.", "--size"));
    }

    private double by() {
        return by.orElseThrow(() -> wrong("--by is required.", "--by"));
    }

    private FailedException wrong(String why, String option) {
        return FailedException.usage(
                "Invalid arguments for 'moor volume %s'.".formatted(action),
                why,
                "moor volume %s %s %s %s %s 500".formatted(action, agent, role, volume, option));
    }
}
